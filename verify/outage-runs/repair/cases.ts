/** The outages that the operator repairs: fixed ones in which an obvious step loses data, and seeded combinations. */

import { createSeededRandom } from '#base/seeded-random.ts';
import { peerLine } from '../ensemble.ts';
import { hostName } from '../sandbox.ts';
import type { Step } from '../scenario.ts';
import { issueCertificate, quorumTls } from '../steps.ts';
import { nameForeignInputs, takeBackup } from './command-operator.ts';
import { faults, saveVolumes } from './faults.ts';
import type { Hosts, Layout } from './hosts.ts';
import {
  type Behaviour,
  collectFirst,
  type FirstEvidence,
  gatherEvidence,
  saveEvidence,
} from './operator.ts';
import {
  changeAddress,
  closeLargeSession,
  collectWithoutConfiguration,
  type Damage,
  deleteSome,
  deleteWhileRunning,
  expectLogged,
  expectServedTree,
  expectServing,
  expireCertificates,
  type Fault,
  failure,
  fillSnapshotVolume,
  keepWriting,
  onEach,
  restoreOldImages,
  scaleDownHalfway,
  stale,
  upgrade,
  writeIfServing,
} from './setups.ts';

export interface RepairResult {
  /** `stopped`: a plan gave a reason. `stuck`: the steps failed or did not end, or a server stayed down unnoticed. */
  readonly outcome: 'service' | 'stopped' | 'stuck' | 'lost' | 'corrupt';
  readonly detail: string;
}

export interface RepairCase extends Layout, Behaviour {
  readonly name: string;
  readonly release?: string;
  /** What the operator brings to the first diagnosis, and from which servers. By default, files copied from all. */
  readonly evidence?: FirstEvidence;
  readonly from?: readonly number[];
  /** A quorum is serving, and the repair must not interrupt it. */
  readonly keepsServing?: true;
  readonly description?: string;
  /** Such a case may end with a blocked plan, or without reaching its incident. */
  readonly isSeeded?: true;
  /** Runs before the first start. */
  readonly configure?: Step;
  /** Runs after all servers have started and have taken 60 writes. */
  readonly breakServers: (hosts: Hosts) => Promise<void>;
  /** Replaces the check that every write is back, if the repair may leave some out. */
  readonly judgeVerdict?: (hosts: Hosts, verdict: string, hasDecided: boolean) => Promise<RepairResult>;
}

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
const all = [1, 2, 3];
const standalone = { voters: 1 };

const purged = { ...standalone, hasLogVolume: true, snapshotsOften: true };
const oneDamaged = failure([[1, 'badChecksum']], [1], [1]);

const allDamaged = failure(
  all.map((id): Damage => [id, 'badChecksum', id / 4]),
  all,
);
const confirms = { confirms: true };
/** The history of server 3 replaces that of the quorum. */
const restores = { confirms: true, options: '--survivor 3', evidence: 'archivesWithData' } as const;
const collected = { evidence: 'archivesWithData' } as const;
/** Server 1 is stale, server 2 is blank, and all are stopped. */
const onlyThirdIsCurrent = [stale(1), failure([[2, 'noData']], [])];

const skips = (action: NonNullable<Behaviour['incident']>[0]): Behaviour => ({
  incident: [action, () => ': skipped'],
});
const truncatesTransfer: Behaviour = {
  incident: ['transfer', (_, command) => `export INPUT_BYTES=300; ${command}`],
};
const collectsAgain: Behaviour = {
  async whenBlocked(hosts) {
    await gatherEvidence(hosts, 'archivesWithData', hosts.zk.ids);
    return 'muster diagnose first';
  },
};
const withoutConfiguration = { hasLogVolume: true, from: [] };

export const fixedCases: readonly RepairCase[] = [
  row('two-volumes-no-myid', [failure(onEach([1, 2], 'blankVolumes'), [1, 2])], confirms),
  row(
    'two-volumes-running',
    [failure([], all), writeIfServing, failure(onEach([1, 2], 'noData'), [1, 2]), (hosts) => hosts.start(3)],
    confirms,
  ),
  row('backup-no-disks', [takeBackup, failure(onEach(all, 'blankVolumes'), [])], confirms),
  row(
    'backup-later-logs',
    [
      takeBackup,
      (hosts) => hosts.write(1, 20, '/w0'),
      failure([...onEach([1, 2], 'noData'), [3, 'badChecksum', 0.2]], []),
    ],
    { ...confirms, hasLogVolume: true, release: '3.4.14' },
  ),
  // Release 3.4 keeps serving, and the repair interrupts the service.
  row('disk-full-purge', [fillSnapshotVolume], { ...purged, ...confirms, release: '3.4.14' }),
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
  row('empty-majority', [failure([...onEach([1, 2], 'noData'), [3, 'emptyEpoch']], all)], confirms),
  row(
    'stale-majority',
    [
      stale(1),
      failure(
        [
          [2, 'noData'],
          [3, 'badChecksum', 0.2],
        ],
        all,
      ),
      writeIfServing,
    ],
    confirms,
  ),
  row('stale-epoch', [
    stale(1),
    ({ zk }) => zk.inData(1, 'printf 2 > version-2/acceptedEpoch'),
    failure([[1, 'emptyEpoch']], [1, 2]),
  ]),
  row('split-scale-down', [scaleDownHalfway], { ...confirms, voters: 5 }),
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
  row('torn-all', [failure(onEach(all, 'tornTail'), all)], { ...confirms, release: '3.9.3' }),
  row('log-gap', [stale(), failure([[1, 'logGap']], [1], [1])], { snapshotsOften: true }),
  row('log-volume-unmounted', [failure(onEach([1, 2], 'noLogs'), [1, 2])], {
    ...confirms,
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
  row('separate-log-folder', [oneDamaged], {
    keepsServing: true,
    hasLogVolume: true,
    evidence: 'logs',
    release: '3.9.3',
  }),
  row('under-load', [keepWriting, failure([[1, 'badSnapshots']], [1], [1])], {
    snapshotsOften: true,
    evidence: 'archivesWithData',
    keepsServing: true,
  }),
  row('leader-with-gap-3.5', [stale(), failure([[3, 'logGap']], [2, 3])], {
    ...confirms,
    snapshotsOften: true,
    release: '3.5.9',
  }),
  row('oversized-record', [closeLargeSession, failure([], [1])], standalone),
  row('leader-with-gap', [stale(), failure([[3, 'logGap']], [2, 3]), writeIfServing], {
    ...confirms,
    snapshotsOften: true,
  }),
  row(
    'standalone-by-mistake',
    [
      ({ zk }) => zk.configure([1], { 'server.1': null, 'server.2': null, 'server.3': null }),
      failure([], [1], [1]),
      (hosts) => hosts.write(1, 5),
      (hosts) => hosts.write(2, 20),
    ],
    confirms,
  ),
  row('wrong-id', [({ zk }) => zk.inData(1, 'echo 7 > myid'), failure([], [1], [1])], {
    evidence: 'logs',
    from: [1],
  }),
  row('logs-deleted-live', [deleteWhileRunning('logs'), deleteSome, expectServing(...all)], collected),
  row(
    'logs-deleted-restart',
    [
      deleteWhileRunning('logs'),
      async (hosts) => {
        const follower = hosts.zk.leader === 1 ? 2 : 1;
        await failure([], [follower], [follower])(hosts);
      },
      expectServing(...all),
    ],
    { evidence: 'archives' },
  ),
  row('files-deleted-live', [deleteWhileRunning('all'), deleteSome, expectServing(...all)], collected),
  row('files-deleted-standalone', [deleteWhileRunning('all'), deleteSome, expectServing(1)], {
    ...standalone,
    ...collected,
  }),
  row('old-images', [restoreOldImages], restores),
  row('choose-import', [restoreOldImages], { ...collected, ...confirms, keepsServing: true }),
  row('choose-discard', [restoreOldImages, expectServedTree], {
    ...collected,
    ...confirms,
    chooses: 'discard',
    keepsServing: true,
  }),
  row('foreign-inputs', [stale(1), nameForeignInputs], { ...collected, keepsServing: true }),
  row('groups', [stale(1), failure([], [])], {
    ...collected,
    configure: (zk) => zk.configure(all, { 'group.1': '1:2:3', 'weight.1': 1, 'weight.2': 1, 'weight.3': 2 }),
  }),
  row(
    'dirs-swapped',
    [failure(onEach(all, 'swappedFolders'), all), expectLogged(/DirContentCheckException/)],
    { ...collected, hasLogVolume: true },
  ),
  row('tls-expired', [expireCertificates, expectLogged(/CertificateExpired|NotAfter/), expectServing()], {
    ...collected,
    release: '3.9.3',
    configure: quorumTls({}),
    byHand: [/key store.*replace/, (_, id) => issueCertificate(id)],
  }),
  row('close-session-large', [closeLargeSession, expectLogged(/Unreasonable length/), failure([], all)], {
    ...collected,
    byHand: [
      /-Djute\.maxbuffer=\d+/,
      ({ zk }, id, [flag]) => zk.writeConf(id, 'java.env', `SERVER_JVMFLAGS=${flag}\n`),
    ],
  }),
  row('five-two-lost', [stale(1, 2), failure(onEach([4, 5], 'hostOff'), [1, 2]), expectServing()], {
    ...collected,
    voters: 5,
    whenBlocked: (_, command) => `${command} --without 4,5`,
  }),
  row(
    'changed-address',
    [changeAddress, expectLogged(/Cannot assign requested address/), expectServing(2, 3)],
    {
      ...collected,
      byHand: [/server line|`server\.1/, ({ zk }, id) => zk.configure([id], { 'server.1': peerLine(1) })],
    },
  ),
  row(
    'symlinked',
    [
      failure(
        [
          [1, 'badChecksum'],
          [1, 'linkedFolder'],
        ],
        [1],
        [1],
      ),
      expectServing(2, 3),
    ],
    { ...collected, keepsServing: true },
  ),
  row('upgrade-no-snapshot', [upgrade, expectLogged(/No snapshot found/)], {
    ...collected,
    release: '3.4.14',
    configure: (zk) => zk.configure([3], { snapCount: 30 }),
    byHand: [
      /snapshot\.trust\.empty=true/,
      ({ zk }, id) => zk.configure([id], { 'snapshot.trust.empty': 'true' }),
    ],
  }),
  row(
    'wrong-folder',
    [...onlyThirdIsCurrent, () => collectFirst(3, '--with-data --data-dir /var/lib/zookeeper-log')],
    { ...collected, ...collectsAgain, from: [1, 2] },
  ),
  row(
    'version-folder',
    [...onlyThirdIsCurrent, () => collectFirst(3, '--with-data --data-dir /var/lib/zookeeper/version-2')],
    { ...collected, from: [1, 2] },
  ),
  row('log-folder-unknown', [allDamaged, collectWithoutConfiguration('')], {
    ...withoutConfiguration,
    ...collectsAgain,
  }),
  row(
    'log-folder-variable',
    [allDamaged, collectWithoutConfiguration('ZOO_DATA_LOG_DIR=/var/lib/zookeeper-log')],
    withoutConfiguration,
  ),
  row('write-before-import', [restoreOldImages], {
    ...collected,
    ...confirms,
    options: '--survivor 1',
    keepsServing: true,
    incident: [
      'import',
      async (hosts, command) => {
        const before = hosts.acknowledged.get('/w0');
        await hosts.write(1, 0, '/w0');
        if (hosts.acknowledged.get('/w0') === before) throw new Error('The write before the import failed');
        return command;
      },
    ],
  }),
  row('truncated-transfer', [allDamaged, expectServing()], { ...collected, ...truncatesTransfer }),
  row('every-step-twice', [restoreOldImages], { ...restores, runsTwice: true }),
  row('skipped-stop', [restoreOldImages], { ...restores, ...skips('stop') }),
  row('skipped-install', [restoreOldImages], { ...restores, ...skips('install') }),
  row('skipped-import', [restoreOldImages], { ...restores, ...skips('import') }),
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

/** An earlier fault could remove a link, or need the space. */
const appliedLast: readonly Fault[] = ['linkedFolder', 'fullDisk'];

const mistakes: Readonly<Record<string, Behaviour>> = {
  runsTwice: { runsTwice: true },
  truncatesTransfer,
  skipsStop: skips('stop'),
  skipsClear: skips('clear'),
  skipsInstall: skips('install'),
  skipsStart: skips('start'),
};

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
  }).sort((a, b) => appliedLast.indexOf(a[1]) - appliedLast.indexOf(b[1]));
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
  const deletedLive = random.below(4) === 0 ? pick(['logs', 'all'] as const) : null;
  const mistake = random.below(3) === 0 ? pick(Object.keys(mistakes)) : 'none';
  const steps = [
    () => ids.map(saveVolumes),
    stale(...staleIds),
    failure(damage, started, killed),
    writeIfServing,
    async (hosts: Hosts) => deletedLive && deleteWhileRunning(deletedLive, await hosts.serving())(hosts),
  ];
  return row(`seed-${seed}`, steps, {
    ...choices,
    ...mistakes[mistake],
    ...confirms,
    isSeeded: true,
    description: JSON.stringify({ ...choices, staleIds, damage, killed, started, deletedLive, mistake }),
  });
}
