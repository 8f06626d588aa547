/** Health rule for problems that members report about themselves. */
import type { HealthReason } from '../../api/health.ts';
import { atSight } from './judge.ts';
import type { Reporting } from './scene.ts';

export const conditions = atSight(({ reporting }) => reporting.flatMap(conditionsOf));

function conditionsOf({ id, report }: Reporting): readonly HealthReason[] {
  const reasons: HealthReason[] = [];
  if (report.fenced !== null) reasons.push({ kind: 'memberFenced', member: id, reason: report.fenced });
  if (report.repairing) reasons.push({ kind: 'memberRepairing', member: id });
  const { kind: disk } = report.disk;
  if (disk !== 'ok') reasons.push({ kind: 'diskTrouble', member: id, disk });
  return reasons;
}
