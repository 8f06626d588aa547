/**
 * The workload's history file, one record per line in real-time order: operations on persistent znodes (see
 * docs/reference/histories.md), and notes with the clients' other observations.
 */
import type { HistoryEvent } from '../history.ts';

/** The content of a note. `known` is the highest zxid that the client had seen. */
export type WorkloadObservation =
  /** A local read without sync, served at `zxid`. `known` is taken when the request is sent. */
  | {
      readonly f: 'read';
      readonly key: string;
      /** The value's serial and mzxid, or null if the znode was absent. */
      readonly seen: { readonly serial: string | null; readonly zxid: number } | null;
      readonly zxid: number;
      readonly known: number;
    }
  /** A watch set at zxid `since` fired, or its session ended. `known` is taken at that time. */
  | {
      readonly f: 'watched';
      readonly key: string;
      readonly of: 'data' | 'children';
      readonly since: number;
      readonly known: number;
    }
  /** An ephemeral znode was created. */
  | { readonly f: 'appeared'; readonly key: string; readonly zxid: number }
  /** A read after sync found an ephemeral znode owned by this session. */
  | { readonly f: 'owned'; readonly key: string; readonly owner: number }
  /** The server reported that the session has ended. */
  | { readonly f: 'ended'; readonly session: number }
  /** A znode guarded by a lock accepted a write with this fencing token. */
  | { readonly f: 'fenced'; readonly key: string; readonly token: number; readonly zxid: number }
  /** All accounts were read at one zxid. `due` is the expected total balance. */
  | { readonly f: 'audited'; readonly folder: string; readonly sum: number; readonly due: number };

export type ObservationKind = WorkloadObservation['f'];

export interface Note {
  readonly type: 'note';
  /** The client's name. */
  readonly process: string;
  /** Number of events recorded before the request (`calledAt`) and before the response (`at`). */
  readonly calledAt: number;
  readonly at: number;
  readonly timeMs: number;
  readonly observed: WorkloadObservation;
}

/** The stored form. `at` follows from the position in the file. */
export type WrittenNote = Omit<Note, 'at'>;

export interface WorkloadHistory {
  readonly events: readonly HistoryEvent[];
  readonly notes: readonly Note[];
}

export class HistoryReader implements WorkloadHistory {
  readonly events: HistoryEvent[] = [];
  readonly notes: Note[] = [];

  addLine(line: string): void {
    const record = JSON.parse(line) as HistoryEvent | WrittenNote;
    if (record.type === 'note') this.notes.push({ ...record, at: this.events.length });
    else this.events.push(record);
  }
}

/** Processes are named `client/number`, because a client has several operations in flight. */
export function clientOf(process: string | number): string {
  const name = String(process);
  return name.slice(0, name.lastIndexOf('/'));
}

export function notesOf<Kind extends ObservationKind>(
  notes: readonly Note[],
  kind: Kind,
): readonly (Note & { readonly observed: Extract<WorkloadObservation, { readonly f: Kind }> })[] {
  return notes.filter(
    (note): note is Note & { readonly observed: Extract<WorkloadObservation, { readonly f: Kind }> } =>
      note.observed.f === kind,
  );
}
