/**
 * Health rule for peer links. Members ping each other twice a second, so a link without traffic is broken,
 * and the end that receives nothing shows the direction. Fully disconnected groups are reported as a
 * partition.
 */
import type { HealthReason } from '../../api/health.ts';
import { atSight } from './judge.ts';
import type { Reporting, Scene } from './scene.ts';

const silenceMaxMs = 2_000;
/** Event loop lag of this size explains missing messages without a link failure. */
const heldUpMs = 500;
/**
 * A link is slow from this round trip if it is also `slowFactor` times the fastest, and always from
 * `absoluteLimitMs`.
 */
const slowRoundTripMs = 60;
const slowFactor = 10;
const slowForAllMs = 250;
/** A single reconnect causes one loss. */
const lossesMin = 3;

interface Pair {
  readonly a: Reporting;
  readonly b: Reporting;
  /** Time since `b` last received from `a`, or null if that is within the timeout. */
  readonly silentAtB: number | null;
  readonly silentAtA: number | null;
}

export const links = atSight((scene) => {
  const pairs = pairsOf(scene);
  const groups = groupsOf(scene.reporting, pairs);
  const sides = new Map(groups.flatMap((group, side) => group.map((id) => [id, side] as const)));
  const within = pairs.filter(({ a, b }) => sides.get(a.id) === sides.get(b.id));
  const parted: HealthReason[] = groups.length > 1 ? [{ kind: 'partitioned', groups }] : [];
  return [...parted, ...within.flatMap(brokenLink), ...lossyLinks(pairs), ...slowLinks(pairs)];
});

function pairsOf({ reporting }: Scene): readonly Pair[] {
  return reporting.flatMap((a, at) =>
    reporting
      .slice(at + 1)
      .map((b) => ({ a, b, silentAtB: silence({ of: a, at: b }), silentAtA: silence({ of: b, at: a }) })),
  );
}

/** Capped by both members' uptimes, because a member that was down could not send or receive. */
function silence({ of, at }: { readonly of: Reporting; readonly at: Reporting }): number | null {
  const link = at.report.links.find(({ id }) => id === of.id);
  if (link === undefined) return null;
  if (at.report.loopLagMs >= heldUpMs || of.report.loopLagMs >= heldUpMs) return null;
  const silentMs = Math.min(link.heardMsAgo ?? at.report.uptimeMs, at.report.uptimeMs, of.report.uptimeMs);
  return silentMs > silenceMaxMs ? silentMs : null;
}

/** Connected components, ordered by member ID. A link that works in either direction connects its ends. */
function groupsOf(reporting: readonly Reporting[], pairs: readonly Pair[]): number[][] {
  const groups: number[][] = [];
  const joined = new Map<number, number[]>();
  for (const { id } of reporting) {
    if (joined.has(id)) continue;
    const group = [id];
    groups.push(group);
    joined.set(id, group);
    for (const reached of group) {
      for (const other of neighbours(reached, pairs)) {
        if (joined.has(other)) continue;
        joined.set(other, group);
        group.push(other);
      }
    }
    group.sort((one, other) => one - other);
  }
  return groups;
}

function neighbours(id: number, pairs: readonly Pair[]): readonly number[] {
  const open = pairs.filter(({ silentAtA, silentAtB }) => silentAtA === null || silentAtB === null);
  return open.flatMap(({ a, b }) => (a.id === id ? [b.id] : b.id === id ? [a.id] : []));
}

function brokenLink({ a, b, silentAtA, silentAtB }: Pair): readonly HealthReason[] {
  if (silentAtA !== null && silentAtB !== null)
    return [{ kind: 'linkDead', members: [a.id, b.id], silentMs: Math.max(silentAtA, silentAtB) }];
  if (silentAtB !== null) return [{ kind: 'linkCut', from: a.id, to: b.id, silentMs: silentAtB }];
  return silentAtA === null ? [] : [{ kind: 'linkCut', from: b.id, to: a.id, silentMs: silentAtA }];
}

function lossyLinks(pairs: readonly Pair[]): readonly HealthReason[] {
  return pairs.flatMap(({ a, b, silentAtA, silentAtB }) => {
    const losses = Math.max(lossesOf(a, b.id), lossesOf(b, a.id));
    const isOpen = silentAtA === null && silentAtB === null;
    return isOpen && losses >= lossesMin ? [{ kind: 'linkLossy', members: [a.id, b.id], losses }] : [];
  });
}

export function isLossy(from: Reporting, to: number): boolean {
  return lossesOf(from, to) >= lossesMin;
}

function lossesOf({ report }: Reporting, to: number): number {
  return report.links.find(({ id }) => id === to)?.losses ?? 0;
}

function slowLinks(pairs: readonly Pair[]): readonly HealthReason[] {
  const measured = pairs.flatMap(({ a, b, silentAtA, silentAtB }) => {
    const roundTripMs = Math.max(roundTrip(a, b), roundTrip(b, a));
    const isOpen = silentAtA === null && silentAtB === null && roundTripMs > 0;
    return isOpen ? [{ a, b, roundTripMs }] : [];
  });
  const fastestMs = Math.min(...measured.map(({ roundTripMs }) => roundTripMs));
  return measured
    .filter(({ a, b, roundTripMs }) => {
      // Event loop lag inflates round trips even on a fast link.
      const lagMs = Math.max(a.report.loopLagMs, b.report.loopLagMs);
      // With a single link, only the absolute limit applies.
      const besideMs = measured.length > 1 ? slowFactor * fastestMs : slowForAllMs;
      const limitMs = Math.min(slowForAllMs, Math.max(slowRoundTripMs, besideMs));
      return roundTripMs >= Math.max(limitMs, 4 * lagMs);
    })
    .map(({ a, b, roundTripMs }) => ({
      kind: 'linkSlow',
      members: [a.id, b.id],
      roundTripMs: Math.round(roundTripMs),
      fastestMs: Math.round(fastestMs * 10) / 10,
    }));
}

function roundTrip(from: Reporting, to: Reporting): number {
  return from.report.links.find(({ id }) => id === to.id)?.roundTripMs ?? 0;
}
