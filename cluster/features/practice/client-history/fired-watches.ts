/** The one-time watches of a session that have fired, and whether it has set each again. */

import type { ConnectionReport, FiredWatch } from '#engine/observation/traffic-report.ts';
import { firedPerReportMax, watchBits } from '#engine/observation/watched-paths.ts';

export interface Firing extends Omit<FiredWatch, 'bits'> {
  readonly kind: 'data' | 'child';
  setAgainAtMs: number | null;
}

const kinds = [
  ['data', watchBits.data],
  ['child', watchBits.children],
] as const;

export class FiredWatches {
  readonly #firings = { data: new Map<string, Firing>(), child: new Map<string, Firing>() };

  /** Null returns those of every path. */
  on(path: string | null): readonly Firing[] {
    return Object.values(this.#firings).flatMap((firings) =>
      path === null ? [...firings.values()] : (firings.get(path) ?? []),
    );
  }

  /** The changes of a report are the state after its firings. */
  add({ fired = [], watchChanges }: ConnectionReport, atMs: number): void {
    for (const [kind, mask] of kinds) {
      const firings = this.#firings[kind];
      for (const { bits, path, event, atMs: firedAtMs, afterZxid } of fired)
        if ((bits & mask) !== 0)
          firings.set(path, { path, event, atMs: firedAtMs, afterZxid, kind, setAgainAtMs: null });
      if (firings.size === 0) continue;
      for (const [path, bits] of watchChanges) {
        const firing = firings.get(path);
        // A persistent watch reports the same changes.
        if (firing !== undefined && (bits & (mask | watchBits.persistent)) !== 0)
          firing.setAgainAtMs ??= atMs;
      }
      if (firings.size > 2 * firedPerReportMax) trim(firings);
    }
  }
}

/** A watch that was set again, or whose znode is gone, tells the least. */
function trim(firings: Map<string, Firing>): void {
  const isExpendable = ({ setAgainAtMs, event }: Firing) => setAgainAtMs !== null || event === 'nodeDeleted';
  for (const dropsAny of [false, true])
    for (const [path, firing] of firings)
      if (firings.size > firedPerReportMax && (dropsAny || isExpendable(firing))) firings.delete(path);
}
