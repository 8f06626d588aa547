/**
 * Health rule for peer links. Members ping each other twice a second, so a link without traffic is broken,
 * and the end that receives nothing shows the direction. Fully disconnected groups are reported as a
 * partition.
 */
import type { HealthReason } from '#api/findings/health.ts';
import type { HealthContext, ReportingMember } from './context.ts';
import { statelessRule } from './rule.ts';

const idleMaxMs = 2_000;
/** Event loop lag of this size explains missing messages without a link failure. */
const loopLagMaxMs = 500;
/**
 * A link is slow from this round trip if it is also `slowFactor` times the fastest, and always from
 * `absoluteLimitMs`.
 */
const slowRoundTripMs = 60;
const slowFactor = 10;
const absoluteLimitMs = 250;
/** A single reconnect causes one loss. */
const lossesMin = 3;

interface Pair {
  readonly a: ReportingMember;
  readonly b: ReportingMember;
  /** Time since `b` last received from `a`, or null if that is within the timeout. */
  readonly silentAtB: number | null;
  readonly silentAtA: number | null;
}

export const linkRule = statelessRule((context) => {
  const pairs = pairsOf(context);
  const groups = connectedGroups(context.reporting, pairs);
  const sides = new Map(groups.flatMap((group, side) => group.map((id) => [id, side] as const)));
  const within = pairs.filter(({ a, b }) => sides.get(a.id) === sides.get(b.id));
  const partitions: HealthReason[] = groups.length > 1 ? [{ kind: 'partitioned', groups }] : [];
  return [...partitions, ...within.flatMap(brokenLink), ...lossyLinks(pairs), ...slowLinks(pairs)];
});

function pairsOf({ reporting }: HealthContext): readonly Pair[] {
  return reporting.flatMap((a, index) =>
    reporting.slice(index + 1).map((b) => ({
      a,
      b,
      silentAtB: idleTime({ sender: a, receiver: b }),
      silentAtA: idleTime({ sender: b, receiver: a }),
    })),
  );
}

/** Capped by both members' uptimes, because a member that was down could not send or receive. */
function idleTime({
  sender,
  receiver,
}: {
  readonly sender: ReportingMember;
  readonly receiver: ReportingMember;
}): number | null {
  const link = receiver.report.links.find(({ id }) => id === sender.id);
  if (link === undefined) return null;
  if (receiver.report.loopLagMs >= loopLagMaxMs || sender.report.loopLagMs >= loopLagMaxMs) return null;
  const silentMs = Math.min(
    link.heardMsAgo ?? receiver.report.uptimeMs,
    receiver.report.uptimeMs,
    sender.report.uptimeMs,
  );
  return silentMs > idleMaxMs ? silentMs : null;
}

/** Connected components, ordered by member ID. A link that works in either direction connects its ends. */
function connectedGroups(reporting: readonly ReportingMember[], pairs: readonly Pair[]): number[][] {
  const groups: number[][] = [];
  const groupById = new Map<number, number[]>();
  for (const { id } of reporting) {
    if (groupById.has(id)) continue;
    const group = [id];
    groups.push(group);
    groupById.set(id, group);
    for (const reached of group) {
      for (const other of neighbours(reached, pairs)) {
        if (groupById.has(other)) continue;
        groupById.set(other, group);
        group.push(other);
      }
    }
    group.sort((first, other) => first - other);
  }
  return groups;
}

function neighbours(id: number, pairs: readonly Pair[]): readonly number[] {
  const open = pairs.filter(({ silentAtA, silentAtB }) => silentAtA === null || silentAtB === null);
  return open.flatMap(({ a, b }) => (a.id === id ? [b.id] : b.id === id ? [a.id] : []));
}

function brokenLink({ a, b, silentAtA, silentAtB }: Pair): readonly HealthReason[] {
  if (silentAtA !== null && silentAtB !== null)
    return [{ kind: 'linkDown', members: [a.id, b.id], silentMs: Math.max(silentAtA, silentAtB) }];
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

export function isLossy(from: ReportingMember, to: number): boolean {
  return lossesOf(from, to) >= lossesMin;
}

function lossesOf({ report }: ReportingMember, to: number): number {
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
      const relativeLimitMs = measured.length > 1 ? slowFactor * fastestMs : absoluteLimitMs;
      const limitMs = Math.min(absoluteLimitMs, Math.max(slowRoundTripMs, relativeLimitMs));
      return roundTripMs >= Math.max(limitMs, 4 * lagMs);
    })
    .map(({ a, b, roundTripMs }) => ({
      kind: 'linkSlow',
      members: [a.id, b.id],
      roundTripMs: Math.round(roundTripMs),
      fastestMs: Math.round(fastestMs * 10) / 10,
    }));
}

function roundTrip(from: ReportingMember, to: ReportingMember): number {
  return from.report.links.find(({ id }) => id === to.id)?.roundTripMs ?? 0;
}
