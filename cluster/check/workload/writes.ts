/** Extracts the writes and their serials (`values.ts`) from a workload history. */
import { isObject, numberIn, type Value } from '../history.ts';
import type { Operation } from '../history-operations.ts';
import { type Cut, cutOf } from './cuts.ts';

export interface Write {
  readonly process: string;
  readonly path: string;
  readonly serial: string;
  readonly creates: boolean;
  readonly deletes: boolean;
  /** `unknown` if there was no response or the write overlapped a rollback. */
  readonly outcome: 'ok' | 'unknown';
  /** The rollback that discarded the write. */
  readonly cut: Cut | null;
  /** Only an upper bound for deletes. 0 if unknown. */
  readonly zxid: number;
  readonly calledAt: number;
  readonly returnedAt: number;
  readonly returnedMs: number;
}

/** Includes every write that was or may have been applied. */
export function writesByPath(
  operations: readonly Operation[],
  cuts: readonly Cut[],
): ReadonlyMap<string, readonly Write[]> {
  return grouped(
    operations.flatMap((operation) => writeOf(operation, cuts) ?? []),
    ({ path }) => path,
  );
}

function writeOf(operation: Operation, cuts: readonly Cut[]): Write | null {
  const { process, f, key, input, output, calledAt, returnedAt } = operation;
  const isRead = f !== 'create' && f !== 'setData' && f !== 'delete';
  if (isRead || key === null || textIn(output, 'error') !== null) return null;
  const [calledMs, returnedMs] = [operation.calledMs ?? 0, operation.returnedMs ?? 0];
  const zxid = numberIn(output, 'zxid');
  const cut = operation.outcome === 'ok' ? cutOf({ zxid, calledMs, returnedMs }, cuts) : null;
  return {
    process,
    path: key,
    serial: textIn(input, f === 'delete' ? 'serial' : 'data') ?? '',
    creates: f === 'create',
    deletes: f === 'delete',
    outcome: cut === 'perhaps' ? 'unknown' : operation.outcome,
    cut: cut === 'perhaps' ? null : cut,
    ...{ zxid, calledAt, returnedAt, returnedMs },
  };
}

/** Compares by zxid. Deletes have no exact zxid, so they use real time and are unordered if they overlap. */
export function isAfter(write: Write, other: Write): boolean {
  if (write.deletes || other.deletes) return write.calledAt > other.returnedAt;
  return write.zxid > other.zxid;
}

export function grouped<Item>(
  items: readonly Item[],
  nameOf: (item: Item) => string,
): ReadonlyMap<string, readonly Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const group = groups.get(nameOf(item));
    if (group === undefined) groups.set(nameOf(item), [item]);
    else group.push(item);
  }
  return groups;
}

function textIn(value: Value, name: string): string | null {
  const found = isObject(value) ? value[name] : undefined;
  return typeof found === 'string' ? found : null;
}
