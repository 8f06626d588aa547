/** The parts of a situation, with the values of a healthy, stopped server. */
import { deployments } from '../deployments.ts';
import { endIdOf } from '../losses.ts';
import type { DataFiles, Fault, Member, Recovery, RepairSituation } from '../situation.ts';

export const sampleFiles = (lastZxid: number, epoch: number, rest: Partial<DataFiles> = {}): DataFiles => ({
  paths: [],
  lastZxid,
  endId: endIdOf(lastZxid, 0),
  votedZxid: lastZxid,
  hasLogs: true,
  hasFlawedLogs: false,
  invalidFiles: [],
  misplaced: [],
  epochs: { current: epoch, accepted: epoch, needRepair: false },
  needed: null,
  snapshotBytes: 0,
  listing: { names: [], checksums: {} },
  lacks: new Map(),
  ...rest,
});

export const sampleFault = (rest: Partial<Fault> = {}): Fault => ({
  cause: 'noQuorum',
  what: 'No quorum.',
  affects: 'quorum',
  isConsequence: false,
  needsData: false,
  changesFolders: false,
  advice: [],
  ...rest,
});

export const sampleMember = (id: number, rest: Partial<Member> = {}): Member => ({
  id,
  site: {
    id,
    name: `zk-${id}`,
    host: `zk-${id}`,
    hostName: undefined,
    pid: undefined,
    isLocal: false,
    sharesHost: false,
    usesSudo: false,
    deploymentName: 'apache',
    deployment: deployments.apache,
    supervisor: 'script',
    engineFolder: undefined,
    home: '/opt/zk',
    config: '/opt/zk/conf/zoo.cfg',
    dataDir: '/data',
    dataLogDir: '/logs',
    folderSettings: [],
    user: undefined,
    unit: undefined,
    namespace: undefined,
    client: { host: 'localhost', port: '2181', isLoopbackOnly: false },
  },
  role: 'voter',
  state: 'stopped',
  isKeptStopped: false,
  isLeader: false,
  isLooking: false,
  isSynchronizing: false,
  isStalled: false,
  blockedPorts: [],
  memoryZxid: null,
  hasUnsavedTree: false,
  data: { kind: 'unknown', reasons: [] },
  isIntact: false,
  isCopied: true,
  wasCollected: true,
  isDiskFull: false,
  myid: 'correct',
  otherVoters: null,
  correctedList: null,
  isConfiguredStandalone: false,
  snapCount: 100_000,
  faults: [],
  ...rest,
});

export const sampleSituation = (
  members: readonly Member[],
  rest: Partial<RepairSituation> = {},
): RepairSituation => ({
  members,
  omitted: [],
  retired: [],
  serverList: null,
  rivalList: null,
  topology: 'ensemble',
  groups: [],
  foreign: [],
  unproven: [],
  majority: 2,
  smallestMajority: 2,
  faults: [sampleFault()],
  earlier: null,
  previewRecovery: null,
  survivor: null,
  confirmed: [],
  givenUp: [],
  ...rest,
});

export const sampleRecovery = (
  plan: Partial<Recovery['plan']> = {},
  rest: Partial<Recovery> = {},
): Recovery => ({
  plan: {
    id: 'abc',
    history: 'A',
    epoch: 1_000,
    zxid: '9',
    znodes: 5,
    isComplete: true,
    missing: [],
    warnings: [],
    warningDetails: [],
    notes: [],
    ...plan,
  } as Recovery['plan'],
  copies: [],
  histories: [],
  inputs: ['evidence'],
  survivor: null,
  exportFile: 'other.jsonl',
  branches: [],
  ...rest,
});

/** A server without a zxid has unknown data. */
export type Sketch = Partial<Member> & {
  readonly zxid?: number;
  readonly epoch?: number;
  readonly files?: Partial<DataFiles>;
};

/** Servers whose data is of one history, except that those in `diverged` have their own. */
export function sketchMembers(
  sketches: readonly Sketch[],
  diverged: readonly number[] = [],
): readonly Member[] {
  const members = sketches.map(({ zxid, epoch = 1, files, ...rest }, index) =>
    sampleMember(index + 1, {
      ...(zxid !== undefined && {
        data: { kind: zxid === 0 ? 'empty' : 'known', files: sampleFiles(zxid, epoch, files) },
        isIntact: true,
      }),
      ...rest,
    }),
  );
  const copies = members.flatMap(({ id, data: { files } }) =>
    files ? [{ files, isApart: diverged.includes(id ?? 0) }] : [],
  );
  for (const { files, isApart } of copies)
    for (const other of copies) {
      const isDiverged = isApart !== other.isApart;
      const count = Math.max(Number(isDiverged), other.files.lastZxid - files.lastZxid);
      files.lacks.set(other.files, {
        transactions: count,
        writes: count,
        isContinuation: !isDiverged,
        isDiverged,
      });
    }
  return members;
}

/** The site of a server whose new process lacks these flags of the old one. */
export function siteWithout(id: number, flags: readonly string[]): Member['site'] {
  const process = { flags: [], user: undefined, supervisor: undefined };
  const start = { failed: {}, freeBytes: undefined, process, expected: { ...process, flags } };
  return { ...sampleMember(id).site, start };
}
