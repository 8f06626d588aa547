/** Combines a member's process state, Raft role and responsiveness into one display status. */
import { engineTerms, unresponsiveAfterMs } from '#api/engine/engine-terms.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export type MemberCondition =
  | 'leader'
  /** It still acts as the leader, but a later term has one. */
  | 'formerLeader'
  | 'follower'
  | 'candidate'
  | 'preCandidate'
  | 'starting'
  | 'stopping'
  | 'stopped'
  | 'paused'
  | 'crashed'
  /** Not running, and how the process ended is unknown. */
  | 'down'
  | 'silent';

/** Pass null for `nowMs` while the console is disconnected, to skip the responsiveness check. */
export function conditionOf(member: MemberView, nowMs: number | null): MemberCondition {
  const { process, report, reportedAtMs } = member;
  if (process.kind === 'crashed' && process.exitCode === null && process.signal === null) return 'down';
  if (process.kind !== 'up') return process.kind;
  if (report === null || reportedAtMs === null) return 'starting';
  if (nowMs !== null && nowMs - reportedAtMs > unresponsiveAfterMs) return 'silent';
  return report.role;
}

/** Like `conditionOf`, but only the leader of the latest term counts as the leader. */
export function conditionIn(
  { members }: Pick<EnsembleView, 'members'>,
  member: MemberView,
  nowMs: number | null,
): MemberCondition {
  const condition = conditionOf(member, nowMs);
  const isSuccessor = (other: MemberView) =>
    conditionOf(other, nowMs) === 'leader' && (other.report?.term ?? 0) > (member.report?.term ?? 0);
  return condition === 'leader' && members.some(isSuccessor) ? 'formerLeader' : condition;
}

/** Members report at different moments, so their latest reports can be this far apart. */
const reportSpreadMaxMs = 1_000;

/** If even the newest report is this old, delivery lag no longer explains it. */
const deliveryLagMaxMs = 10_000;

/**
 * The time against which report ages are measured. On a busy machine all reports arrive late, so a member
 * counts as unresponsive only if it lags the others or cluster health also reports one.
 */
export function livenessReferenceTime(
  { members, health }: Pick<EnsembleView, 'members' | 'health'>,
  nowMs: number,
): number {
  const newestMs = Math.max(0, ...members.map(({ reportedAtMs }) => reportedAtMs ?? 0));
  const isConfirmed = health.reasons.some(({ kind }) => kind === 'memberUnresponsive');
  return isConfirmed || nowMs - newestMs > deliveryLagMaxMs
    ? nowMs
    : Math.min(nowMs, newestMs + unresponsiveAfterMs - reportSpreadMaxMs);
}

export const conditionLabels: Readonly<Record<MemberCondition, LabelKey>> = {
  leader: 'role.leader',
  formerLeader: 'role.formerLeader',
  follower: 'role.follower',
  candidate: 'role.candidate',
  preCandidate: 'role.preCandidate',
  starting: 'process.starting',
  stopping: 'process.stopping',
  stopped: 'process.stopped',
  paused: 'process.paused',
  crashed: 'process.crashed',
  down: 'process.down',
  silent: 'process.silent',
};

/** Whether the member's last report is still valid. */
export function isCurrent(condition: MemberCondition): boolean {
  return (
    condition === 'leader' ||
    condition === 'formerLeader' ||
    condition === 'follower' ||
    condition === 'candidate' ||
    condition === 'preCandidate'
  );
}

/** Null if the member has no HTTP port. */
export function adminPortOf(engine: EngineName, { report, adminPort }: MemberView): number | null {
  return report?.adminPort ?? (engineTerms[engine].hasAdminPort ? adminPort : null);
}
