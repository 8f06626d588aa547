/**
 * Checks that acknowledged writes survive. Each write stores a unique serial (`values.ts`), so the final
 * state identifies a znode's current write: earlier ones were overwritten, and later ones were lost. A write
 * without a response may be applied at most once, and then counts as `resurrected`.
 */
import { stripSequenceNumber } from '#base/path.ts';
import { readSerial } from './values.ts';
import { groupBy, isAfter, type Write } from './writes.ts';

export interface FinalZnode {
  readonly path: string;
  readonly data: string;
  /** The ephemeral owner's session id, or 0. */
  readonly owner: number;
  /** The zxid of the last modification. */
  readonly zxid: number;
}

export interface LostWrite {
  readonly path: string;
  readonly serial: string;
  readonly zxid: number;
  readonly acknowledgedAtMs: number;
}

export interface Durability {
  readonly lost: readonly LostWrite[];
  readonly resurrected: number;
  readonly phantom: number;
  /** The phantom values whose path no client wrote. */
  readonly foreignZnodes: number;
  readonly duplicate: number;
}

/** `found` is one member's final state. If it is null, only losses from known rollbacks are reported. */
export function checkDurability(
  writes: ReadonlyMap<string, readonly Write[]>,
  found: readonly FinalZnode[] | null,
): Durability {
  const persistent = (found ?? []).filter(({ owner }) => owner === 0);
  const znodesByPath = groupBy(persistent, ({ path }) => stripSequenceNumber(path));
  const result = { lost: [] as LostWrite[], resurrected: 0, phantom: 0, foreignZnodes: 0, duplicate: 0 };
  for (const path of new Set([...writes.keys(), ...znodesByPath.keys()])) {
    const known = writes.get(path) ?? [];
    const znodes = znodesByPath.get(path) ?? [];
    const serials = znodes.map(({ data }) => readSerial(data));
    const sources = serials.map((serial) => known.find((write) => !write.deletes && write.serial === serial));
    const [current = null] = sources;
    result.duplicate += Math.max(0, serials.length - 1);
    result.phantom += sources.filter((write) => write === undefined).length;
    if (known.length === 0) result.foreignZnodes += znodes.length;
    result.resurrected += sources.filter((write) => write?.outcome === 'unknown').length;
    const lost = [
      ...rolledBackWrites(known, current),
      ...(found === null ? [] : missingWrites(known, withFinalZxid(current, znodes[0]))),
    ];
    for (const { serial, zxid, returnedMs } of lost)
      result.lost.push({ path, serial, zxid, acknowledgedAtMs: returnedMs });
  }
  result.lost.sort((a, b) => a.zxid - b.zxid);
  return result;
}

/** Excludes writes that had no net effect or that survived the rollback. */
function rolledBackWrites(writes: readonly Write[], current: Write | null): readonly Write[] {
  const rollbacks = new Set(writes.flatMap(({ rollback }) => rollback ?? []));
  return [...rollbacks].flatMap((rollback) => {
    const discarded = writes.filter((write) => write.rollback === rollback);
    if (current !== null && current.rollback === rollback)
      return discarded.filter((write) => isAfter(write, current));
    const before = writes.filter(
      (write) => write.outcome === 'ok' && discarded.every((other) => isAfter(other, write)),
    );
    const wasAbsent = latest(before)?.deletes ?? true;
    return wasAbsent && (latest(discarded)?.deletes ?? false) ? [] : discarded;
  });
}

/** A write without a response takes its zxid from the znode. Returns 'nothing' if the znode is absent. */
function withFinalZxid(current: Write | null, found: FinalZnode | undefined): Write | null | 'nothing' {
  if (found === undefined) return 'nothing';
  return current?.outcome === 'unknown' ? { ...current, zxid: found.zxid } : current;
}

/** Losses outside any rollback. `current` is the write whose value is stored, or null for a phantom value. */
function missingWrites(writes: readonly Write[], current: Write | null | 'nothing'): readonly Write[] {
  const acknowledged = writes.filter(({ outcome, rollback }) => outcome === 'ok' && rollback === null);
  if (current === null) return [latest(acknowledged)].filter((write) => write !== null);
  if (current !== 'nothing') return acknowledged.filter((write) => isNewer(write, current));
  if (writes.some(({ deletes, outcome }) => deletes && outcome === 'unknown')) return [];
  const deletion = latest(acknowledged.filter(({ deletes }) => deletes));
  return acknowledged.filter((write) => !write.deletes && (deletion === null || isAfter(write, deletion)));
}

/** An import can give a znode a lower zxid, but a write that was sent after another's response still follows it. */
function isNewer(write: Write, current: Write): boolean {
  const isOverwritten = current.outcome === 'unknown' && write.returnedAt < current.calledAt;
  return !isOverwritten && isAfter(write, current);
}

function latest(writes: readonly Write[]): Write | null {
  return writes.reduce<Write | null>(
    (last, write) => (last === null || write.zxid > last.zxid ? write : last),
    null,
  );
}
