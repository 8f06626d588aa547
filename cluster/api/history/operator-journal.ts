/** What the operator of a local ensemble has done since it started. It is kept in memory. */
import type { EnsembleView } from '../ensemble/ensemble.ts';

export interface JournalCommand {
  readonly name: string;
  /** Null if it was too large to keep. */
  readonly input: Readonly<Record<string, unknown>> | null;
  readonly atMs: number;
  readonly endedAtMs: number;
  readonly before: EnsembleView;
}

/** The leader and the voters from that time on. */
export interface JournalState {
  readonly atMs: number;
  readonly leader: number;
  readonly voters: readonly number[];
}

/** Both lists are oldest first. */
export interface OperatorJournal {
  /** The commands that have changed the ensemble or its tree. */
  readonly commands: readonly JournalCommand[];
  readonly states: readonly JournalState[];
}
