/** Queries about the members in an ensemble view. */
import type { EnsembleView, MemberView } from '../api/ensemble.ts';
import { type HealthReason, membersOf } from '../api/health.ts';

export function memberOf(ensemble: EnsembleView, id: number): MemberView | null {
  return ensemble.members.find((member) => member.id === id) ?? null;
}

export function votersOf(ensemble: EnsembleView): readonly MemberView[] {
  return ensemble.members.filter(({ standing }) => standing === 'voter');
}

export function quorumOf(ensemble: EnsembleView): number {
  return Math.floor(votersOf(ensemble).length / 2) + 1;
}

/** Findings that make a running member unhealthy. */
const idle: ReadonlySet<HealthReason['kind']> = new Set([
  'memberSilent',
  'memberLagging',
  'applyStalled',
  'memberFenced',
  'memberLost',
]);

/** Whether a member is running, follows the current leader, serves clients and is caught up. */
export function works(ensemble: EnsembleView, id: number): boolean {
  const member = memberOf(ensemble, id);
  if (member?.process.kind !== 'up' || member.report === null || ensemble.leader === null) return false;
  const { serving, leader } = member.report;
  const isIdle = reasonsAbout(ensemble, id).some(({ kind }) => idle.has(kind));
  return serving && leader === ensemble.leader && !isIdle;
}

export function reasonsAbout(ensemble: EnsembleView, id: number): readonly HealthReason[] {
  return ensemble.health.reasons.filter((reason) => membersOf(reason).includes(id));
}
