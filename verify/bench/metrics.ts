/** Benchmark metrics, subjects (the scenarios measured) and performance budgets. */

export const metrics = {
  throughput: { text: 'throughput', unit: '/s', better: 'more' },
  p50: { text: 'p50', unit: 'ms', better: 'less' },
  p99: { text: 'p99', unit: 'ms', better: 'less' },
  p999: { text: 'p99.9', unit: 'ms', better: 'less' },
  minimalP99: { text: 'p99 of a minimal server', unit: 'ms', better: 'less' },
  minimalThroughput: { text: 'throughput of minimal servers', unit: '/s', better: 'more' },
  throughputLimit: { text: 'limit of the disk and loopback', unit: '/s', better: 'more' },
  /** User and system time of all members. */
  processor: { text: 'CPU per million ops', unit: 's', better: 'less' },
  core: { text: 'CPU, of one core', unit: '%', better: 'less' },
  duration: { text: 'duration', unit: 'ms', better: 'less' },
  speedup: { text: 'speed relative to kazoo', unit: '', better: 'more' },
  slowdown: { text: 'time relative to node -e 0', unit: '', better: 'less' },
  relativeTime: { text: 'time relative to the Java walk', unit: '', better: 'less' },
  relativeToNoUndo: { text: 'time relative to no undo file', unit: '', better: 'less' },
  relativeToSmallValues: { text: 'memory relative to small values', unit: '', better: 'less' },
  relativeToTenth: { text: 'time relative to a tenth of the files', unit: '', better: 'less' },
  relativeToLines: { text: 'time relative to reading its lines', unit: '', better: 'less' },
  relativeToStart: { text: "time relative to ZooKeeper's start", unit: '', better: 'less' },
  relativeMemory: { text: "memory relative to ZooKeeper's", unit: '', better: 'less' },
  cpuTime: { text: 'CPU time', unit: 'ms', better: 'less' },
  clientTime: { text: 'CPU time of the client', unit: 'ms', better: 'less' },
  serverTime: { text: 'CPU time of the server', unit: 'ms', better: 'less' },
  pause: { text: 'longest pause', unit: 'ms', better: 'less' },
  memory: { text: 'memory', unit: 'MB', better: 'less' },
  bytesEach: { text: 'memory per item', unit: 'B', better: 'less' },
  /** Peak growth of any one member. */
  growth: { text: 'memory growth', unit: 'MB', better: 'less' },
  /** Members whose process exited. */
  lost: { text: 'members lost', unit: '', better: 'less' },
  /** Disconnects and errors that clients of surviving members saw. */
  seen: { text: 'client errors', unit: '', better: 'less' },
} as const;
export type Metric = keyof typeof metrics;

/** The metrics of the machine, each with the baseline's metric that it is compared with. */
export const comparedMetrics: Partial<Record<Metric, Metric>> = {
  minimalP99: 'p99',
  minimalThroughput: 'throughput',
  throughputLimit: 'throughput',
};

export interface Reading {
  readonly subject: string;
  readonly metric: Metric;
  readonly value: number;
}

export interface Budget {
  /** Limits on the median. */
  readonly min?: number;
  readonly max?: number;
  /** Limits on the ratio to the baseline. */
  readonly ratioMin?: number;
  readonly ratioMax?: number;
}

export const subjects = {
  cold: 'cold start to first write',
  cliStart: 'muster status',
  serverStart: 'start of ZooKeeper on a large tree',
  fileRead: 'get --dir in a large tree',
  logSummary: 'log --dir --summary of a large tree',
  dataDiagnosis: 'diagnosis of three copies',
  verification: 'wal verify of a large tree',
  recovery: 'recovery from three copies',
  idle: 'idle member',
  idleCpu: 'idle ensemble',
  loaded: 'member after the loads',
  singleSet: 'set, one at a time',
  leaderSet: 'set, one at a time at the leader',
  followerSet: 'set, one at a time at a follower',
  syncedWrite: 'one synced write',
  roundTrip: 'one round trip on loopback',
  singleGet: 'get, one at a time',
  mix: 'mix of 90 % get, 10 % set',
  kill: 'leader killed to next write',
  pause: 'leader paused to next write',
  partition: 'leader cut off to next write',
  image: 'snapshot of a large tree under writes',
  load: 'loading a large tree',
  leaderProxies: 'set at a ZooKeeper leader, added by proxies',
  followerProxies: 'set at a ZooKeeper follower, added by proxies',
  export: 'export of a remote tree',
  javaWalk: 'pipelined Java walk of that tree',
  kazooWalk: 'sequential kazoo walk of that tree',
  largeExport: 'export of a large remote tree',
  undo: 'recursive delete with an undo file',
  withoutUndo: 'that delete without an undo file',
  largeUndo: 'that delete with an undo file and large values',
  setUndo: 'muster set beside 10,000 undo files',
  setWithoutUndo: 'that set without an undo file',
  diagnosisOfFiles: 'diagnosis of 10,000 files',
  diagnosis: 'diagnosis of a large log',
} as const;

export function pacedSubject(load: string): string {
  return `${load}, paced`;
}

export const retainedSubject = (subject: string): string => `${subject}, ten snapshots`;

/** Relative to the start of ZooKeeper. */
const fileTimesMax = [
  [subjects.fileRead, 0.5],
  [subjects.logSummary, 0.5],
  [subjects.verification, 1],
  [subjects.dataDiagnosis, 1.5],
  [subjects.recovery, 1.5],
] as const;

const third = 1 / 3;

/** Keyed by `rowKey`. */
export const budgets: ReadonlyMap<string, Budget> = new Map([
  ...fileTimesMax.flatMap(([name, max]) =>
    [name, retainedSubject(name)].flatMap((subject) => [
      budget(subject, 'relativeToStart', { max }),
      budget(subject, 'relativeMemory', { max: 1 }),
    ]),
  ),
  budget(subjects.cold, 'duration', { max: 500, ratioMax: 1 / 2 }),
  budget(subjects.cliStart, 'slowdown', { max: 2 }),
  budget(subjects.kill, 'duration', { max: 100, ratioMax: third }),
  budget(subjects.kill, 'seen', { max: 0 }),
  budget(subjects.pause, 'duration', { max: 1_000, ratioMax: 1 / 10 }),
  budget(subjects.partition, 'duration', { max: 1_000 }),
  budget('create', 'throughput', { ratioMin: 2 }),
  budget('set', 'throughput', { ratioMin: 2 }),
  budget('get', 'throughput', { ratioMin: 1.5 }),
  budget(subjects.mix, 'throughput', { ratioMin: 1.5 }),
  ...['create', 'set', 'get', subjects.mix].map((subject) =>
    budget(pacedSubject(subject), 'p99', { ratioMax: third }),
  ),
  budget(subjects.singleSet, 'p50', { ratioMax: 1 }),
  ...[subjects.leaderSet, subjects.followerSet].flatMap((subject) => [
    budget(subject, 'throughput', { ratioMin: 1 }),
    budget(subject, 'processor', { ratioMax: 1 }),
  ]),
  budget(subjects.singleGet, 'p50', { ratioMax: 1 }),
  budget(subjects.idle, 'memory', { max: 90 }),
  budget(subjects.idleCpu, 'core', { max: 3 }),
  budget(subjects.loaded, 'memory', { ratioMax: 1 / 2 }),
  budget(subjects.image, 'pause', { max: 20 }),
  budget(subjects.load, 'pause', { max: 20 }),
  budget(subjects.leaderProxies, 'p50', { max: 1 }),
  budget(subjects.followerProxies, 'p50', { max: 1 }),
  budget(subjects.export, 'relativeTime', { max: 0.6 }),
  budget(subjects.export, 'speedup', { min: 5 }),
  budget(subjects.largeExport, 'memory', { max: 250 }),
  budget(subjects.undo, 'relativeToNoUndo', { max: 1.5 }),
  budget(subjects.setUndo, 'relativeToNoUndo', { max: 1.2 }),
  budget(subjects.largeUndo, 'relativeToSmallValues', { max: 1.5 }),
  budget(subjects.diagnosis, 'relativeToLines', { max: 2 }),
  budget(subjects.diagnosisOfFiles, 'relativeToTenth', { max: 12 }),
  budget(subjects.diagnosis, 'memory', { max: 300 }),
]);

/** For Paxos, with Raft as the baseline. */
export const paxosBudgets: ReadonlyMap<string, Budget> = new Map([
  ...['create', 'set', 'get', subjects.mix].map((subject) =>
    budget(subject, 'throughput', { ratioMin: 0.8 }),
  ),
  ...[subjects.kill, subjects.pause, subjects.partition].map((subject) =>
    budget(subject, 'duration', { ratioMax: 2 }),
  ),
]);

/** Applies to every subject. */
export const lostBudget: Budget = { max: 0 };

export function rowKey({ subject, metric }: Pick<Reading, 'subject' | 'metric'>): string {
  return `${subject} ${metric}`;
}

function budget(subject: string, metric: Metric, limits: Budget): readonly [string, Budget] {
  return [rowKey({ subject, metric }), limits];
}
