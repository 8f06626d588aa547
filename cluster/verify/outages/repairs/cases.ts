/** The outages that the operator repairs: fixed ones in which an obvious step loses data, and seeded combinations. */
import { createSeededRandom } from '../../../base/seeded-random.ts';
import { createZkClient } from '../../../client/client.ts';
import { address, hostName, shell } from '../sandbox.ts';
import { faults, saveVolumes } from './faults.ts';
import type { Hosts, Layout } from './hosts.ts';
import { type FirstEvidence, saveEvidence } from './operator.ts';

export interface RepairCase extends Layout {
  readonly name: string;
  readonly release?: string;
  /** What the operator brings to the first diagnosis, and from which servers. By default, files copied from all. */
  readonly evidence?: FirstEvidence;
  readonly from?: readonly number[];
  readonly description?: string;
  /** Runs after all servers have started and have taken 60 writes. */
  readonly breakServers: (hosts: Hosts) => Promise<void>;
}

type Fault = keyof typeof faults;
type Damage = readonly [id: number, fault: Fault, position?: number];

/** Kills the servers, damages their files and starts some of them. */
const failure =
  (damage: readonly Damage[], started: readonly number[], killed?: readonly number[]) =>
  async (hosts: Hosts): Promise<void> => {
    await hosts.kill(...(killed ?? hosts.zk.ids));
    for (const [id, fault, position] of damage) faults[fault](hosts, id, position);
    await hosts.start(...started.filter((id) => !hosts.isOff(id)));
  };

/** The servers miss 40 writes. */
const stale =
  (...ids: number[]) =>
  async (hosts: Hosts) => {
    await hosts.kill(...ids);
    await hosts.zk.untilServing(hosts.zk.ids.filter((id) => !ids.includes(id)));
    await hosts.write(hosts.zk.leader, 40, '/w0');
  };

const writeIfServing = async (hosts: Hosts) => {
  for (const id of (await hosts.serving()).slice(0, 1)) await hosts.write(id, 10);
};

const row = (
  name: string,
  steps: readonly ((hosts: Hosts) => unknown)[],
  rest: Partial<RepairCase> = {},
): RepairCase => ({
  name,
  async breakServers(hosts) {
    for (const step of steps) await step(hosts);
  },
  ...rest,
});
const onEach = (ids: readonly number[], fault: Fault) => ids.map((id): Damage => [id, fault]);
const all = [1, 2, 3];
const standalone = { voters: 1 };

/** Each restart on the full volume leaves another empty snapshot. */
async function fillSnapshotVolume(hosts: Hosts): Promise<void> {
  for (let round = 0; round < 4; round += 1) {
    faults.fullDisk(hosts, 1);
    if ((await hosts.serving()).length > 0) await hosts.write(1, 35);
    await failure([], [1])(hosts);
  }
}

async function scaleDownHalfway(hosts: Hosts): Promise<void> {
  await hosts.kill(...hosts.zk.ids);
  hosts.zk.configure([1, 2], { 'server.4': null, 'server.5': null });
  await hosts.form(1, 2);
  // Without a route to the first two, the others elect their own leader.
  shell(
    'for user in 1003 1004 1005; do for peer in 1 2; do ip rule add pref 5 uidrange $user-$user to 10.0.0.$peer prohibit; done; done',
  );
  await hosts.form(3, 4, 5);
  await hosts.write(1, 20, '/w0');
  await hosts.write(3, 30);
  shell('while ip rule del pref 5; do :; done');
}

async function closeLargeSession(hosts: Hosts): Promise<void> {
  const client = createZkClient({ servers: `${address(1)}:2181` });
  for (let index = 0; index < 24; index += 1)
    await client.create({ path: `/e${index}-`.padEnd(100_000, 'x'), mode: 'ephemeral' });
  await client.close();
  await hosts.write(1, 10);
}

async function deleteSome(hosts: Hosts): Promise<void> {
  const client = createZkClient({ servers: `${address(1)}:2181` });
  for (const path of [...hosts.acknowledged.keys()].slice(10))
    if ((await client.delete({ path })).ok) hosts.acknowledged.delete(path);
  await client.close();
}

/** The files keep changing while they are collected. The writer ends with the sandbox. */
function keepWriting({ zk }: Hosts): void {
  const client = createZkClient({ servers: zk.ids.map((id) => `${address(id)}:2181`).join() });
  setInterval(async () => {
    const created = await client.create({ path: '/load-', mode: 'ephemeralSequential' });
    if (created.ok) await client.delete({ path: created.value });
  }, 250);
}

const purged = { ...standalone, hasLogVolume: true, snapshotsOften: true };
const oneDamaged = failure([[1, 'badChecksum']], [1], [1]);

export const fixedCases: readonly RepairCase[] = [
  row('two-volumes-no-myid', [failure(onEach([1, 2], 'blankVolumes'), [1, 2])]),
  row('two-volumes-running', [
    failure([], all),
    writeIfServing,
    failure(onEach([1, 2], 'noData'), [1, 2]),
    (hosts) => hosts.start(3),
  ]),
  row('disk-full-purge', [fillSnapshotVolume], { ...purged, release: '3.4.14' }),
  row('disk-full-purge-3.8', [fillSnapshotVolume], purged),
  row(
    'disk-full-all',
    [
      (hosts) => all.map((id) => faults.fullDisk(hosts, id)),
      (hosts) => hosts.write(1, 100),
      failure([], all),
    ],
    { snapshotsOften: true },
  ),
  row('empty-majority', [failure([...onEach([1, 2], 'noData'), [3, 'emptyEpoch']], all)]),
  row('stale-majority', [
    stale(1),
    failure(
      [
        [2, 'noData'],
        [3, 'badChecksum', 0.2],
      ],
      all,
    ),
    writeIfServing,
  ]),
  row('stale-epoch', [
    stale(1),
    ({ zk }) => zk.inData(1, 'printf 2 > version-2/acceptedEpoch'),
    failure([[1, 'emptyEpoch']], [1, 2]),
  ]),
  row('split-scale-down', [scaleDownHalfway], { voters: 5 }),
  row('standalone-length', [failure([[1, 'hugeLength']], [1])], standalone),
  row('standalone-length-small', [failure([[1, 'badLength']], [1])], { ...standalone, evidence: 'logs' }),
  row('standalone-length-data', [failure([[1, 'badLength']], [1])], standalone),
  row('two-damaged-one-intact', [
    failure(
      [
        [2, 'badChecksum', 0.3],
        [3, 'badChecksum', 0.7],
      ],
      all,
    ),
  ]),
  row('torn-all', [failure(onEach(all, 'tornTail'), all)], { release: '3.9.3' }),
  row('log-gap', [stale(), failure([[1, 'logGap']], [1], [1])], { snapshotsOften: true }),
  row('log-volume-unmounted', [failure(onEach([1, 2], 'noLogs'), [1, 2])], {
    hasLogVolume: true,
    snapshotsOften: true,
  }),
  row(
    'one-server-evidence',
    [oneDamaged, async ({ zk }) => saveEvidence('survey.txt', `${await zk.srvr(2)}${await zk.srvr(3)}`)],
    { from: [1] },
  ),
  row('stale-srvr', [
    ({ zk }) =>
      Promise.all(all.map(async (id) => saveEvidence(`${hostName(id)}/srvr.txt`, await zk.srvr(id)))),
    stale(),
    failure(
      [
        [2, 'badChecksum', 0.3],
        [3, 'badChecksum', 0.7],
      ],
      all,
    ),
  ]),
  row(
    'time-zones',
    [
      ({ zk }) =>
        [1, 2].map((id) => zk.writeConf(id, 'java.env', 'SERVER_JVMFLAGS=-Duser.timezone=Asia/Tokyo\n')),
      failure([], all),
      stale(1),
      failure([[3, 'badChecksum']], [3]),
    ],
    { evidence: 'logs' },
  ),
  row('observers', [stale(1), failure([[3, 'badSnapshots']], [1, 3], all)], { observers: 2 }),
  row('deleteall', [deleteSome]),
  row('separate-log-folder', [oneDamaged], { hasLogVolume: true, evidence: 'logs', release: '3.9.3' }),
  row('under-load', [keepWriting, failure([[1, 'badSnapshots']], [1], [1])], {
    snapshotsOften: true,
    evidence: 'archivesWithData',
  }),
  row('leader-with-gap-3.5', [stale(), failure([[3, 'logGap']], [2, 3])], {
    snapshotsOften: true,
    release: '3.5.9',
  }),
  row('oversized-record', [closeLargeSession, failure([], [1])], standalone),
  row('leader-with-gap', [stale(), failure([[3, 'logGap']], [2, 3]), writeIfServing], {
    snapshotsOften: true,
  }),
  row('standalone-by-mistake', [
    ({ zk }) => zk.configure([1], { 'server.1': null, 'server.2': null, 'server.3': null }),
    failure([], [1], [1]),
    (hosts) => hosts.write(1, 5),
    (hosts) => hosts.write(2, 20),
  ]),
  row('wrong-id', [({ zk }) => zk.inData(1, 'echo 7 > myid'), failure([], [1], [1])], {
    evidence: 'logs',
    from: [1],
  }),
];

/** These would leave a standalone server without anything to repair. */
const needsPeers: readonly Fault[] = [
  'noData',
  'blankVolumes',
  'noLogs',
  'noMyid',
  'emptyEpoch',
  'lowEpoch',
  'highAcceptedEpoch',
  'hostOff',
];

export function seededCase(seed: number): RepairCase {
  const random = createSeededRandom(String(seed));
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item;
  const [voters, observers] = pick([
    [1, 0],
    [3, 0],
    [3, 0],
    [3, 0],
    [3, 1],
    [5, 0],
  ] as const);
  const ids = Array.from({ length: voters + observers }, (_, index) => index + 1);
  const kinds = (Object.keys(faults) as Fault[]).filter(
    (fault) => fault !== 'hostOff' && (voters > 1 || !needsPeers.includes(fault)),
  );
  const staleIds = [...new Set(Array.from({ length: random.below((voters + 1) / 2) }, () => pick(ids)))];
  const damage = Array.from({ length: 2 + random.below(2) }, (_, index): Damage => {
    // An unreachable host always ends in a decision, so it is rare.
    const fault = index === 2 && voters > 1 && random.below(10) === 0 ? 'hostOff' : pick(kinds);
    return [pick(ids), fault, random.below(11) / 10];
  }).sort((a, b) => Number(a[1] === 'fullDisk') - Number(b[1] === 'fullDisk'));
  const killed = random.below(3) > 0 ? ids : [...new Set([...staleIds, ...damage.map(([id]) => id)])];
  const started = killed.filter(() => random.below(3) > 0);
  const choices = {
    voters,
    observers,
    hasLogVolume: random.below(2) === 0,
    snapshotsOften: random.below(3) > 0,
    release: pick(['3.4.14', '3.5.9', '3.8.0-debian', '3.9.3']),
    evidence: pick(['logs', 'files', 'archives', 'archivesWithData'] as const),
    from: random.below(3) === 0 ? [damage[0]?.[0] ?? 1] : ids,
  };
  const steps = [
    () => ids.map(saveVolumes),
    stale(...staleIds),
    failure(damage, started, killed),
    writeIfServing,
  ];
  return row(`seed-${seed}`, steps, {
    ...choices,
    description: JSON.stringify({ ...choices, staleIds, damage, killed, started }),
  });
}
