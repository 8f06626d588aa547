/**
 * What is recorded of an ensemble: what tells a story as soon as it changes, and what moves with each report (memory,
 * round trips, counters) less than once a second. So an idle ensemble is recorded in a few bytes.
 */
import type { EnsembleView, MemberReport, MemberView } from '../../api/ensemble.ts';
import { type Health, reasonKey } from '../../api/health.ts';

/** With the time between two reports it stays below a second: an age that is shown is still "now". */
export const settleEveryMs = 750;

/** `before` was recorded last. `isDue`: that was long enough ago for what belongs to no member. */
export function settled(
  before: EnsembleView,
  now: EnsembleView,
  { isDue }: { readonly isDue: boolean },
): EnsembleView {
  const known = new Map(before.members.map((member) => [member.id, member]));
  const members = now.members.map((member) => settledMember(known.get(member.id), member));
  if (isDue) return { ...now, members };
  const health = isSameTrouble(before.health, now.health) ? before.health : now.health;
  return { ...now, members, health, autopilot: before.autopilot };
}

function settledMember(before: MemberView | undefined, now: MemberView): MemberView {
  if (before === undefined || before.report === null || now.report === null) return now;
  const sinceMs = Math.abs((now.reportedAtMs ?? 0) - (before.reportedAtMs ?? 0));
  if (sinceMs >= settleEveryMs || before.report.life !== now.report.life) return now;
  return {
    ...now,
    reportedAtMs: before.reportedAtMs,
    report: { ...before.report, ...storyOf(now.report), followers: followersOf(before.report, now.report) },
  };
}

/** Elections, the log as it grows, and what keeps a member from its work. */
function storyOf(report: MemberReport): Partial<MemberReport> {
  const { role, term, leader, votedFor, last, persisted, commit, applied, serving } = report;
  const { transferTo, repairing, fenced, disk, membership, membershipIndex, clientsAway } = report;
  return {
    ...{ role, term, leader, votedFor, last, persisted, commit, applied, serving },
    ...{ transferTo, repairing, fenced, disk, membership, membershipIndex, clientsAway },
  };
}

/** How far each has come and how it is served; for how long it said nothing moves all the time. */
function followersOf(before: MemberReport, now: MemberReport): MemberReport['followers'] {
  const known = new Map(before.followers.map(({ id, silentMs }) => [id, silentMs]));
  return now.followers.map((follower) => ({
    ...follower,
    silentMs: known.get(follower.id) ?? follower.silentMs,
  }));
}

function isSameTrouble(before: Health, now: Health): boolean {
  const keyOf = ({ level, working, total, tolerance, reasons }: Health) =>
    [level, working, total, tolerance, ...reasons.map(reasonKey)].join('|');
  return keyOf(before) === keyOf(now);
}
