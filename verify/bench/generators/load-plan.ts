/** IPC messages between the benchmark runner and the load generator. */

export const loadOperations = ['create', 'set', 'get', 'exists', 'mix', 'multi', 'list'] as const;
export type LoadOperation = (typeof loadOperations)[number];

export const cClientOperations: readonly LoadOperation[] = ['create', 'set', 'get', 'mix'];

/** A fill is a multi that creates a znode and 99 children. */
export const znodesPerFill = 100;

export interface RequestLoad {
  readonly kind: 'requests';
  /** Local client ports, assigned to sessions round-robin. */
  readonly ports: readonly number[];
  readonly sessions: number;
  readonly inFlightPerSession: number;
  /** Sends at this rate without a limit on the requests in flight. Only the C client supports it. */
  readonly perSecond?: number;
  readonly valueBytes: number;
  readonly operation: LoadOperation | 'fill';
  /** Total across all sessions. A fixed count gives both engines the same work. */
  readonly requests: number;
  /** An existing parent znode. Creates add children to it; other operations use `key-0`, `key-1`, … */
  readonly folder: string;
  readonly keys: number;
}

/** Opens sessions and closes them immediately. */
export interface SessionLoad {
  readonly kind: 'sessions';
  readonly ports: readonly number[];
  readonly sessions: number;
  readonly parallel: number;
}

/** Measures notification latency when all sessions watch the same znodes. */
export interface WatchLoad {
  readonly kind: 'watches';
  readonly ports: readonly number[];
  readonly sessions: number;
  /** The parent of the watched znodes `key-0`, `key-1`, … */
  readonly folder: string;
  readonly keys: number;
  readonly rounds: number;
}

/** Measures the latency of one normal session while `sessions` others never read their responses. */
export interface StalledClientsLoad {
  readonly kind: 'deaf';
  readonly port: number;
  readonly sessions: number;
  readonly requestsEach: number;
  /** The stalled sessions request the data of its child `key-0`. */
  readonly folder: string;
  readonly neighbourRequests: number;
}

export type LoadPlan = RequestLoad | SessionLoad | WatchLoad | StalledClientsLoad;

export interface LoadResult {
  /** Number of requests, sessions or events, depending on the plan. */
  readonly count: number;
  readonly elapsedMs: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly p999Ms: number;
  /** User and system CPU time of the generator. */
  readonly processorMs: number;
}

export type LoadResponse =
  | { readonly kind: 'done'; readonly result: LoadResult }
  | { readonly kind: 'failed'; readonly what: string };
