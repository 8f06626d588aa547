/**
 * Checks that acknowledged writes survive. Each write stores a unique serial (`values.ts`), so the final
 * state identifies a znode's current write: earlier ones were overwritten, and later ones were lost. A write
 * without a response may be applied at most once, and then counts as `resurrected`.
 */
import { serialIn } from './values.ts';
import { grouped, isAfter, type Write } from './writes.ts';

export interface FoundZnode {
  readonly path: string;
  readonly data: string;
  /** The ephemeral owner's session id, or 0. */
  readonly owner: number;
  /** The zxid of the last modification. */
  readonly zxid: number;
}

export interface Lost {
  readonly path: string;
  readonly serial: string;
  readonly zxid: number;
  readonly acknowledgedAtMs: number;
}

export interface Durability {
  readonly lost: readonly Lost[];
  readonly resurrected: number;
  readonly phantom: number;
  readonly duplicate: number;
}

/** `found` is one member's final state. If it is null, only losses from known rollbacks are reported. */
export function judgeDurability(
  writes: ReadonlyMap<string, readonly Write[]>,
  found: readonly FoundZnode[] | null,
): Durability {
  const lasting = (found ?? []).filter(({ owner }) => owner === 0);
  const there = grouped(lasting, ({ path }) => labelOf(path));
  const sum = { lost: [] as Lost[], resurrected: 0, phantom: 0, duplicate: 0 };
  for (const path of new Set([...writes.keys(), ...there.keys()])) {
    const known = writes.get(path) ?? [];
    const znodes = there.get(path) ?? [];
    const serials = znodes.map(({ data }) => serialIn(data));
    const holding = serials.map((serial) => known.find((write) => !write.deletes && write.serial === serial));
    const [holds = null] = holding;
    sum.duplicate += Math.max(0, serials.length - 1);
    sum.phantom += holding.filter((write) => write === undefined).length;
    sum.resurrected += holding.filter((write) => write?.outcome === 'unknown').length;
    const gone = [
      ...forgotten(known, holds),
      ...(found === null ? [] : missing(known, placed(holds, znodes[0]))),
    ];
    for (const { serial, zxid, returnedMs } of gone)
      sum.lost.push({ path, serial, zxid, acknowledgedAtMs: returnedMs });
  }
  sum.lost.sort((a, b) => a.zxid - b.zxid);
  return sum;
}

export function labelOf(path: string): string {
  return path.replace(/(?<=-)\d{10}$/, '');
}

/** Excludes writes that had no net effect or that survived the rollback. */
function forgotten(writes: readonly Write[], holds: Write | null): readonly Write[] {
  const cuts = new Set(writes.flatMap(({ cut }) => cut ?? []));
  return [...cuts].flatMap((cut) => {
    const taken = writes.filter((write) => write.cut === cut);
    if (holds !== null && holds.cut === cut) return taken.filter((write) => isAfter(write, holds));
    const before = writes.filter(
      (write) => write.outcome === 'ok' && taken.every((one) => isAfter(one, write)),
    );
    const wasAbsent = latest(before)?.deletes ?? true;
    return wasAbsent && (latest(taken)?.deletes ?? false) ? [] : taken;
  });
}

/** A write without a response takes its zxid from the znode. Returns 'nothing' if the znode is absent. */
function placed(holds: Write | null, found: FoundZnode | undefined): Write | null | 'nothing' {
  if (found === undefined) return 'nothing';
  return holds?.outcome === 'unknown' ? { ...holds, zxid: found.zxid } : holds;
}

/** Losses outside any rollback. `current` is the write whose value is stored, or null for a phantom value. */
function missing(writes: readonly Write[], holds: Write | null | 'nothing'): readonly Write[] {
  const acknowledged = writes.filter(({ outcome, cut }) => outcome === 'ok' && cut === null);
  if (holds === null) return [latest(acknowledged)].filter((write) => write !== null);
  if (holds !== 'nothing') return acknowledged.filter((write) => isAfter(write, holds));
  if (writes.some(({ deletes, outcome }) => deletes && outcome === 'unknown')) return [];
  const deletion = latest(acknowledged.filter(({ deletes }) => deletes));
  return acknowledged.filter((write) => !write.deletes && (deletion === null || isAfter(write, deletion)));
}

function latest(writes: readonly Write[]): Write | null {
  return writes.reduce<Write | null>(
    (last, write) => (last === null || write.zxid > last.zxid ? write : last),
    null,
  );
}
