/** What the bench measures: an ensemble of three processes, Muster's or Apache's, behind one interface. */

export const faultKinds = ['kill', 'pause', 'partition'] as const;
export type FaultKind = (typeof faultKinds)[number];

export interface Engine {
  readonly name: 'muster' | 'zookeeper';
  /** Everything up to the start of the first process: folders and configurations. */
  prepare(): Promise<PreparedEnsemble>;
}

export interface PreparedEnsemble {
  /** Starts the processes; done when the addresses are known, which may be before anybody serves. */
  launch(): Promise<Ensemble>;
  /** Ends what was launched, if anything, and removes the folders. Twice is harmless. */
  close(): Promise<void>;
}

export interface Ensemble {
  readonly members: readonly number[];
  /** ZooKeeper connection string of these members. */
  connect(members: readonly number[]): string;
  /** Where a member serves clients on this machine. */
  port(member: number): number;
  /** Waits until every member serves; fails after a deadline. */
  untilHealthy(): Promise<void>;
  leader(): Promise<number>;
  /** Of the processes that run. */
  pids(): readonly number[];
  /** Of one that runs. */
  pid(member: number): number;
  /** Has a member take a snapshot; done when it is taken. */
  snapshot(member: number): Promise<void>;
  /** The fault happens within the call, or at most one message later. */
  inject(fault: FaultKind, member: number): Promise<void>;
  /** Undoes it: starts, resumes or connects the member again. */
  repair(fault: FaultKind, member: number): Promise<void>;
}

/** A measure must not ask this of the engine (`Measure.runsMax`). */
export function cannotHave(engine: Engine['name'], what: FaultKind | 'snapshot'): Error {
  return new Error(`the bench cannot ${what} a member of ${engine}`);
}
