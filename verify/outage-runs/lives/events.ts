/** The ordinary events in the life of an ensemble. After each, every member serves and nothing is damaged. */
import { writeFileSync } from 'node:fs';
import { createZkClient } from '#client/client.ts';
import type { Acl } from '#engine/store/records.ts';
import { purge } from '../repair/ordinary.ts';
import { address, hostFolder, serverHosts } from '../sandbox.ts';
import { type Life, pick } from './life.ts';

export interface LifeEvent {
  /** How often it is chosen, relative to the others. It is 0 while the event is impossible. */
  readonly weight: (life: Life) => number;
  /** The hosts in `absent` are down. Only a change of membership is asked to do without them. */
  readonly run: (life: Life, absent?: readonly number[]) => Promise<void>;
}

/** Everyone may read and write the value, so that the other events need no login. */
export const protectedAcl: readonly Acl[] = [
  { permissions: 3, scheme: 'world', id: 'anyone' },
  { permissions: 31, scheme: 'digest', id: 'app:cV9RJ0Cg0z6YvB4mJ1Ns2R1e0xk=' },
];

export function setClassPath(classPath: string): void {
  for (const host of serverHosts)
    writeFileSync(`${hostFolder(host)}/conf/java.env`, `CLASSPATH='${classPath}'\n`);
}

const when = (isPossible: boolean, weight = 1) => (isPossible ? weight : 0);
const observersOf = ({ members }: Life) => members.servers.filter(({ isObserver }) => isObserver);
const runningVoter = ({ members, random }: Life, absent: readonly number[] = []) =>
  pick(
    random,
    members.voters.filter(({ host }) => !absent.includes(host)),
  );

async function rollingRestart({ members, random }: Life): Promise<void> {
  const hosts = members.memberHosts;
  await members.restartInTurn(random.below(2) === 0 ? members.leaderLast(hosts) : hosts);
}

export const changesOfMembership = {
  addVoter: {
    weight: ({ members }) => when(members.spareHosts > 0 && members.voters.length < 5, 2),
    run: ({ members }, absent) => members.change([...members.servers, members.provision(false)], absent),
  },
  addObserver: {
    weight: (life) => when(life.members.spareHosts > 0 && observersOf(life).length === 0, 2),
    run: ({ members }, absent) => members.change([...members.servers, members.provision(true)], absent),
  },
  removeVoter: {
    weight: ({ members }) => when(members.voters.length > 3, 4),
    run(life, absent) {
      const removed = runningVoter(life, absent);
      return life.members.change(
        life.members.servers.filter((it) => it !== removed),
        absent,
      );
    },
  },
  removeObserver: {
    weight: (life) => when(observersOf(life).length > 0),
    run: ({ members }, absent) => members.change(members.voters, absent),
  },
} satisfies Record<string, LifeEvent>;

export const events = {
  ...changesOfMembership,
  reduceToThree: {
    weight: ({ members }) => when(members.voters.length === 5, 3),
    run: ({ members }) => members.change(members.voters.slice(0, 3)),
  },
  promoteObserver: {
    // A static list cannot change the role of a server that has `peerType` while the others still run.
    weight: (life) => when(observersOf(life).length > 0 && life.members.usesReconfig, 2),
    run: ({ members }) => members.change(members.servers.map((it) => ({ ...it, isObserver: false }))),
  },
  replaceHost: {
    weight: ({ members }) => when(members.spareHosts > 0, 3),
    run(life) {
      const { members, random } = life;
      const old = runningVoter(life);
      const keepsId = !members.usesReconfig && random.below(2) === 0;
      const replacement = members.provision(false, keepsId ? old.id : undefined);
      return members.change([...members.servers.filter((it) => it !== old), replacement]);
    },
  },
  enableReconfig: {
    weight: ({ members }) => when(!members.runsRelease34 && !members.usesReconfig),
    run(life) {
      life.members.usesReconfig = true;
      life.members.writeList(life.members.servers, life.members.servers);
      return rollingRestart(life);
    },
  },
  upgrade: {
    weight: ({ upgrade }) => when(upgrade !== null, 6),
    run(life) {
      const { hosts, members } = life;
      // Release 3.4 may never have written a snapshot.
      if (members.runsRelease34)
        hosts.zk.configure(serverHosts, { 'admin.enableServer': 'false', 'snapshot.trust.empty': 'true' });
      setClassPath(life.upgrade ?? '');
      life.upgrade = null;
      members.runsRelease34 = false;
      return members.restartInTurn(members.leaderLast(members.memberHosts));
    },
  },
  rollingRestart: { weight: () => 3, run: rollingRestart },
  /** No client connects between them, so one epoch has no transaction. */
  twoElections: {
    weight: () => 1,
    async run({ members, hosts }) {
      await members.restartInTurn([hosts.zk.leader]);
      await members.restartInTurn([hosts.zk.leader]);
    },
  },
  purge: {
    weight: () => 2,
    async run({ members, hosts }) {
      await hosts.write(hosts.zk.leader, 150);
      for (const host of members.memberHosts) purge(hosts, host);
    },
  },
  setAcls: {
    weight: () => 1,
    async run({ hosts, protectedPaths }) {
      const client = createZkClient({ servers: `${address(hosts.zk.leader)}:2181` });
      for (const path of [...hosts.acknowledged.keys()].filter((it) => !protectedPaths.has(it)).slice(0, 5)) {
        if (!(await client.setAcl({ path, acl: protectedAcl })).ok)
          throw new Error(`No ACL was set on ${path}`);
        protectedPaths.add(path);
      }
      await client.close();
    },
  },
} satisfies Record<string, LifeEvent>;

export function chooseWeighted<Item extends Pick<LifeEvent, 'weight'>>(
  table: Readonly<Record<string, Item>>,
  life: Life,
): readonly [name: string, item: Item] {
  return pick(
    life.random,
    Object.entries(table).flatMap((entry) => Array.from({ length: entry[1].weight(life) }, () => entry)),
  );
}
