/** The server implementations that Muster can run. */

/** The engines that run Muster's own members. They differ only in the consensus algorithm. */
export const embeddedEngineNames = ['raft', 'paxos'] as const;
export type EmbeddedEngineName = (typeof embeddedEngineNames)[number];

/** `zookeeper` runs Apache ZooKeeper servers. */
export const engineNames = [...embeddedEngineNames, 'zookeeper'] as const;
export type EngineName = (typeof engineNames)[number];

export const defaultEngine: EngineName = 'raft';

export const engineTitles: Readonly<Record<EngineName, string>> = {
  raft: 'Raft',
  paxos: 'Multi-Paxos',
  zookeeper: 'Apache ZooKeeper',
};

/** Builds a per-engine table in which all embedded engines have the same entry. */
export function byImplementation<Value>(entries: {
  readonly embedded: Value;
  readonly zookeeper: Value;
}): Readonly<Record<EngineName, Value>> {
  return { raft: entries.embedded, paxos: entries.embedded, zookeeper: entries.zookeeper };
}
