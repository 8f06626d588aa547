/** The interface through which benchmarks control a three-member Muster or Apache ZooKeeper ensemble. */

export const faultKinds = ['kill', 'pause', 'partition'] as const;
export type FaultKind = (typeof faultKinds)[number];

export interface Engine {
  /** `muster` is measured against one of the others. `raft` is the baseline when `muster` runs Paxos. */
  readonly name: 'muster' | 'zookeeper' | 'raft';
  /** Creates folders and configuration without starting any process. */
  prepare(): Promise<PreparedEnsemble>;
}

export interface PreparedEnsemble {
  /** Starts the processes. Resolves once the addresses are known, possibly before any member is serving. */
  launch(): Promise<Ensemble>;
  /** Stops the processes and removes the folders. Idempotent. */
  close(): Promise<void>;
}

export interface Ensemble {
  readonly members: readonly number[];
  /** ZooKeeper connection string of these members. */
  connectionString(members: readonly number[]): string;
  /** The member's client port on localhost. */
  port(member: number): number;
  /** Waits until every member is serving. Rejects on timeout. */
  untilHealthy(): Promise<void>;
  leader(): Promise<number>;
  /** Includes only running members. */
  pids(): readonly number[];
  /** Returns 0 if the member is not running. */
  pid(member: number): number;
  /** Resolves when the snapshot is complete. */
  snapshot(member: number): Promise<void>;
  /** The fault takes effect during the call, or at most one IPC message later. */
  inject(fault: FaultKind, member: number): Promise<void>;
  /** Restarts, resumes or reconnects the member. */
  heal(fault: FaultKind, member: number): Promise<void>;
}

/** Benchmarks avoid unsupported actions by returning 0 from `runsMax`. */
export function unsupportedAction(engine: Engine['name'], action: FaultKind | 'snapshot'): Error {
  return new Error(`the ${engine} engine does not support ${action}`);
}
