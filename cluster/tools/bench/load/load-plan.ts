/** What the load generator is asked to do, and what it answers: messages between two processes. */

/** Requests of one kind over a few sessions, each with some under way. */
export const loadOperations = ['create', 'set', 'get', 'exists', 'mix', 'multi', 'list'] as const;
export type LoadOperation = (typeof loadOperations)[number];

/** A fill is a multi that creates a znode and 99 below it. */
export const znodesPerFill = 100;

export interface RequestLoad {
  readonly kind: 'requests';
  /** Client ports on this machine; sessions take them in turn. */
  readonly ports: readonly number[];
  readonly sessions: number;
  readonly inFlightPerSession: number;
  readonly valueBytes: number;
  readonly operation: LoadOperation | 'fill';
  /** Over all sessions: both engines do the same work, however long it takes them. */
  readonly requests: number;
  /** Exists already. Creates go below it; everything else uses its children `key-0` … */
  readonly folder: string;
  readonly keys: number;
}

/** Sessions that are opened and closed at once. */
export interface SessionLoad {
  readonly kind: 'sessions';
  readonly ports: readonly number[];
  readonly sessions: number;
  readonly parallel: number;
}

/** Sessions that all watch the same znodes, each of which is then written to: the latencies are those of the events. */
export interface WatchLoad {
  readonly kind: 'watches';
  readonly ports: readonly number[];
  readonly sessions: number;
  /** Its children `key-0` … are watched. */
  readonly folder: string;
  readonly keys: number;
  readonly rounds: number;
}

/** Sessions that ask and never read the answers: the latencies are those of a session beside them that does. */
export interface DeafLoad {
  readonly kind: 'deaf';
  readonly port: number;
  readonly sessions: number;
  readonly requestsEach: number;
  /** Has a child `key-0`, whose data they ask for. */
  readonly folder: string;
  readonly neighbourRequests: number;
}

export type LoadPlan = RequestLoad | SessionLoad | WatchLoad | DeafLoad;

export interface LoadResult {
  /** Requests, sessions or events, as the plan says. */
  readonly count: number;
  readonly elapsedMs: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly p999Ms: number;
  /** User and system time of the generator's process meanwhile. */
  readonly processorMs: number;
}

export type LoadAnswer =
  | { readonly kind: 'done'; readonly result: LoadResult }
  | { readonly kind: 'failed'; readonly what: string };
