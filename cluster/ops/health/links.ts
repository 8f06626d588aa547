/**
 * Who hears whom. Every member asks every other for an echo twice a second, so silence on a link is a broken
 * link; silence at one end tells the direction. Where whole groups hear nothing of each other it is a partition.
 */
import type { HealthReason } from '../../api/health.ts';
import { atSight } from './judge.ts';
import type { Reporting, Scene } from './scene.ts';

/** Silence on a link that two reporting members should be using several times a second. */
const silenceMaxMs = 2_000;
/** A member that was held up itself for so long heard nobody meanwhile: that says nothing about links. */
const heldUpMs = 500;
/** Round trips from which a link is slow: by itself, and beside the fastest other; and whatever the others take. */
const slowRoundTripMs = 60;
const slowFactor = 10;
const slowForAllMs = 250;
/** A connection that is made anew loses messages once. */
const lossesMin = 3;

interface Pair {
  readonly a: Reporting;
  readonly b: Reporting;
  /** How long `b` has heard nothing of `a`; null: it has. */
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

/** Since one of them started at most: who was not there could not be heard. */
function silence({ of, at }: { readonly of: Reporting; readonly at: Reporting }): number | null {
  const link = at.report.links.find(({ id }) => id === of.id);
  if (link === undefined) return null;
  if (at.report.loopLagMs >= heldUpMs || of.report.loopLagMs >= heldUpMs) return null;
  const silentMs = Math.min(link.heardMsAgo ?? at.report.uptimeMs, at.report.uptimeMs, of.report.uptimeMs);
  return silentMs > silenceMaxMs ? silentMs : null;
}

/** Members between whom anything passes, in either direction, each group and all groups by number. */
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

/** Whether what it asks of that member may have to be asked again. */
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
      // A process that is held up answers late over the best of links.
      const lagMs = Math.max(a.report.loopLagMs, b.report.loopLagMs);
      // The only link has nothing to be compared with.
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
