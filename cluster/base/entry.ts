/** The log entry type shared by consensus, the write-ahead log and the store. */
import type { LogIndex, Term } from './ids.ts';

/**
 * `noop` is a leader's first entry in its term (Raft paper §8), `command` holds a store command, and
 * `membership` holds a `MembershipRecord`.
 */
export type EntryKind = 'command' | 'noop' | 'membership';

/** Command payloads are opaque to consensus and to the write-ahead log. */
export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly kind: EntryKind;
  readonly payload: Uint8Array;
}
