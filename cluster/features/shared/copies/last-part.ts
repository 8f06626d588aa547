/** Finds the history that the server of a copy loads. */
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { copiesOf, type History, type Part, supersedingSnapshot } from './trace-history.ts';

/**
 * The last part of the state that a server loads. A directory can also hold the remains of an earlier history with
 * higher zxids, so the time decides between histories that no snapshot supersedes.
 */
export function lastPartOf<Own extends History>(
  copy: Copy,
  histories: readonly Own[],
): { readonly history: Own; readonly part: Part } | null {
  const snapshots = histories.flatMap((history) => history.snapshots);
  const entered = histories.filter(({ enteredBy }) => enteredBy?.includes(copy));
  const held = (entered.length > 0 ? entered : histories).flatMap((history) => {
    const parts = [...history.parts].filter((part) => part.last > 0 && copiesOf(part).includes(copy));
    const [part] = parts;
    const timeMs = parts.reduce((latest, { lastTimeMs }) => Math.max(latest, lastTimeMs), 0);
    if (part === undefined) return [];
    const loaded = supersedingSnapshot(copy, part, snapshots);
    const isSuperseded =
      loaded !== undefined &&
      (!history.parts.has(loaded) || (part.last > loaded.last && history.head.last < loaded.zxid));
    return [{ history, part, timeMs, count: parts.length, isSuperseded }];
  });
  return (
    held.sort(
      (a, b) =>
        Number(a.isSuperseded) - Number(b.isSuperseded) ||
        b.timeMs - a.timeMs ||
        b.part.last - a.part.last ||
        b.count - a.count,
    )[0] ?? null
  );
}
