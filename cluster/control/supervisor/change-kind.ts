/** Distinguishes a member's periodic reports from changes that the supervisor must act on at once. */
import type { MemberReport } from '../../api/ensemble.ts';

/** A periodic report of an active or idle member, or any other change of the ensemble's state. */
export type ChangeKind = 'activeReport' | 'idleReport' | 'state';

const stateFields = [
  'incarnation',
  'life',
  'role',
  'term',
  'leader',
  'serving',
  'fenced',
  'membershipIndex',
] as const;

/** Only one report shows a stall. It is sent late, so the next one could replace it before a delayed check. */
const stallMinMs = 40;

export function changeKindOf(
  previous: MemberReport | undefined,
  report: MemberReport,
  isIdle: boolean,
): ChangeKind {
  if (!hasSameState(previous, report) || report.loopLagMs >= stallMinMs) return 'state';
  return isIdle ? 'idleReport' : 'activeReport';
}

/** Ignores log positions and measurements, which change with every request. */
export function hasSameState(previous: MemberReport | undefined, report: MemberReport): boolean {
  return stateFields.every((field) => String(previous?.[field]) === String(report[field]));
}
