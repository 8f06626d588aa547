/** Computes the index range and cell contents of the log grid. */
import type { MemberView } from '../../../cluster/api/ensemble.ts';
import type { LogEntryView } from '../../../cluster/api/log.ts';
import { chunkSize, entryAt, type LogState, type MemberLog } from '../../store/log.ts';

/** Browsers limit scroll height. Older entries are reached by jumping to their index. */
const rowsMax = 1_000_000;

export interface LogRange {
  readonly from: number;
  /** Inclusive; `from - 1` for an empty range. */
  readonly to: number;
}

/** Returns the newest indexes, or a range starting at `selected` if that index is older. */
export function logRange(log: LogState, selected: number | null): LogRange {
  let first = Number.POSITIVE_INFINITY;
  let last = 0;
  for (const member of log.members.values()) {
    first = Math.min(first, Math.max(1, member.first));
    last = Math.max(last, member.last);
  }
  if (last === 0) return { from: 1, to: 0 };
  const newest = Math.max(first, last - rowsMax + 1);
  const from = selected !== null && selected < newest ? Math.max(first, selected) : newest;
  return { from, to: Math.min(last, from + rowsMax - 1) };
}

export type LogMark = 'applied' | 'committed' | 'uncommitted';

export type LogCell =
  | { readonly kind: 'entry'; readonly entry: LogEntryView; readonly mark: LogMark }
  /** Not loaded yet, or not loadable if `failed`. */
  | { readonly kind: 'unread'; readonly failed: boolean }
  | { readonly kind: 'compacted' }
  | { readonly kind: 'absent' };

/** An entry is `absent` only on a responding member. Others may have appended since they were last read. */
export function cellOf(
  member: MemberView,
  log: MemberLog | undefined,
  index: number,
  responds: boolean,
): LogCell {
  if (log !== undefined && index <= log.last) return cellAt(log, index);
  const isAbsent = responds && log !== undefined && index > (member.report?.last ?? 0);
  return isAbsent ? { kind: 'absent' } : { kind: 'unread', failed: !responds };
}

function cellAt(log: MemberLog, index: number): LogCell {
  if (index < log.first) return { kind: 'compacted' };
  const entry = entryAt(log, index);
  if (entry === undefined) return { kind: 'unread', failed: log.failures.has(Math.floor(index / chunkSize)) };
  const mark = index <= log.applied ? 'applied' : index <= log.commit ? 'committed' : 'uncommitted';
  return { kind: 'entry', entry, mark };
}

export function isSameCell(a: LogCell, b: LogCell): boolean {
  if (a.kind === 'entry' && b.kind === 'entry') return a.entry === b.entry && a.mark === b.mark;
  if (a.kind === 'unread' && b.kind === 'unread') return a.failed === b.failed;
  return a.kind === b.kind;
}

/** True if members have entries of different terms at this index. */
export function hasTermConflict(log: LogState, index: number): boolean {
  const terms = new Set<number>();
  for (const member of log.members.values()) {
    const entry = index <= member.last ? entryAt(member, index) : undefined;
    if (entry !== undefined) terms.add(entry.term);
  }
  return terms.size > 1;
}
