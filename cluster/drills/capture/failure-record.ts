/** What is known of one repaired failure of a local ensemble. All times are wall times. */
import type { EngineName } from '#api/engine/engines.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { AccountFacts } from '#api/history/accounts.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { JournalCommand } from '#api/history/operator-journal.ts';
import type { ExportedZnode } from '../drill-tree.ts';

/** The writes with which a client has harmed a subtree. The paths are absolute. */
export interface TreeHarm {
  readonly root: string;
  readonly atMs: number;
  /** The roots of the deleted subtrees. */
  readonly deleted: readonly string[];
  readonly overwritten: readonly ExportedZnode[];
}

export interface FailureRecord {
  readonly engine: EngineName;
  /** Before the failure. */
  readonly leader: number;
  readonly voters: readonly number[];
  readonly hadBackup: boolean;
  readonly votersAfter: number;
  /** These four lists cover the time from its first cause to its repair. */
  readonly faults: readonly FaultRecord[];
  readonly commands: readonly JournalCommand[];
  readonly events: readonly EnsembleEvent[];
  readonly account: AccountFacts['events'];
  readonly harm: readonly TreeHarm[];
  /** The zxid of the tree, if the history does not reach the moment before the failure. */
  readonly olderTree: string | null;
}

/**
 * Whether the injection failed. Such a fault is listed, but has no `faultInjected` event. Returns false if the events of
 * that time are no longer retained.
 */
export function wasRefused({ id, injectedAtMs }: FaultRecord, events: readonly EnsembleEvent[]): boolean {
  return (
    events.some(({ atMs }) => atMs <= injectedAtMs) &&
    !events.some(({ kind, facts }) => kind === 'faultInjected' && facts['id'] === id)
  );
}
