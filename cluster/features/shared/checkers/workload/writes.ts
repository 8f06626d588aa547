/** Extracts the writes and their serials (`values.ts`) from a workload history. */
import { isObject, numberField, type Value } from '../history.ts';
import type { Operation } from '../history-operations.ts';
import { findRollback, type Rollback } from './rollbacks.ts';

export interface Write {
  readonly process: string;
  readonly path: string;
  readonly serial: string;
  readonly creates: boolean;
  readonly deletes: boolean;
  /** `unknown` if there was no response or the write overlapped a rollback. */
  readonly outcome: 'ok' | 'unknown';
  /** The rollback that discarded the write. */
  readonly rollback: Rollback | null;
  /** Only an upper bound for deletes. 0 if unknown. */
  readonly zxid: number;
  readonly calledAt: number;
  readonly returnedAt: number;
  readonly returnedMs: number;
}

/** Includes every write that was or may have been applied. */
export function writesByPath(
  operations: readonly Operation[],
  rollbacks: readonly Rollback[],
): ReadonlyMap<string, readonly Write[]> {
  return groupBy(
    operations.flatMap((operation) => toWrite(operation, rollbacks) ?? []),
    ({ path }) => path,
  );
}

function toWrite(operation: Operation, rollbacks: readonly Rollback[]): Write | null {
  const { process, f, key, input, output, calledAt, returnedAt } = operation;
  const isRead = f !== 'create' && f !== 'setData' && f !== 'delete';
  if (isRead || key === null || stringField(output, 'error') !== null) return null;
  const calledMs = operation.calledMs ?? 0;
  const returnedMs = operation.returnedMs ?? 0;
  const zxid = numberField(output, 'zxid');
  const rollback =
    operation.outcome === 'ok' ? findRollback({ zxid, calledMs, returnedMs }, rollbacks) : null;
  return {
    process,
    path: key,
    serial: stringField(input, f === 'delete' ? 'serial' : 'data') ?? '',
    creates: f === 'create',
    deletes: f === 'delete',
    outcome: rollback === 'perhaps' ? 'unknown' : operation.outcome,
    rollback: rollback === 'perhaps' ? null : rollback,
    zxid,
    calledAt,
    returnedAt,
    returnedMs,
  };
}

/** Compares by zxid. Deletes have no exact zxid, so they use real time and are unordered if they overlap. */
export function isAfter(write: Write, other: Write): boolean {
  if (write.deletes || other.deletes) return write.calledAt > other.returnedAt;
  return write.zxid > other.zxid;
}

export function groupBy<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): ReadonlyMap<string, readonly Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return groups;
}

function stringField(value: Value, name: string): string | null {
  const found = isObject(value) ? value[name] : undefined;
  return typeof found === 'string' ? found : null;
}
