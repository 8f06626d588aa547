/** The server implementations that Muster can run. */
import { z } from 'zod';

/** The engines that run Muster's own members. They differ only in the consensus algorithm. */
export const embeddedEngineName = z.enum(['raft', 'paxos']);
export type EmbeddedEngineName = z.infer<typeof embeddedEngineName>;

/** `zookeeper` runs Apache ZooKeeper servers. */
export const engineName = z.enum([...embeddedEngineName.options, 'zookeeper']);
export type EngineName = z.infer<typeof engineName>;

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
