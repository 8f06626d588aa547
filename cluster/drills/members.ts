/** Queries about the members in an ensemble view. */

import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { membersOf } from '#api/findings/findings.ts';
import type { HealthReason } from '#api/findings/health.ts';
import { majorityOf } from '#base/majority.ts';

export function memberOf(ensemble: EnsembleView, id: number): MemberView | null {
  return ensemble.members.find((member) => member.id === id) ?? null;
}

export function votersOf(ensemble: EnsembleView): readonly MemberView[] {
  return ensemble.members.filter(({ membership }) => membership === 'voter');
}

export function quorumOf(ensemble: EnsembleView): number {
  return majorityOf(votersOf(ensemble).length);
}

/** Findings that take a running member out of the quorum. */
const unhealthyFindings: ReadonlySet<HealthReason['kind']> = new Set([
  'memberUnresponsive',
  'applyStalled',
  'memberFenced',
  'memberLost',
]);

/** Whether a member is running, follows the current leader, serves clients and is caught up. */
export function isMemberHealthy(ensemble: EnsembleView, id: number): boolean {
  return (
    isInQuorum(ensemble, id) && !findingsForMember(ensemble, id).some(({ kind }) => kind === 'memberLagging')
  );
}

/** A member that lags still counts towards the quorum. */
export function isInQuorum(ensemble: EnsembleView, id: number): boolean {
  const member = memberOf(ensemble, id);
  if (member?.process.kind !== 'up' || member.report === null || ensemble.leader === null) return false;
  const { serving, leader } = member.report;
  const hasFinding = findingsForMember(ensemble, id).some(({ kind }) => unhealthyFindings.has(kind));
  return serving && leader === ensemble.leader && !hasFinding;
}

export function findingsForMember(ensemble: EnsembleView, id: number): readonly HealthReason[] {
  return ensemble.health.reasons.filter((reason) => membersOf(reason).includes(id));
}

export function isDown({ kind }: MemberView['process']): boolean {
  return kind === 'crashed' || kind === 'stopped';
}
