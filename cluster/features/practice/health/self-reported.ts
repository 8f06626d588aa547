/** Health rule for problems that members report about themselves. */
import type { HealthReason } from '#api/findings/health.ts';
import type { ReportingMember } from './context.ts';
import { statelessRule } from './rule.ts';

export const selfReportedRule = statelessRule(({ reporting }) => reporting.flatMap(reportedProblems));

function reportedProblems({ id, report }: ReportingMember): readonly HealthReason[] {
  const reasons: HealthReason[] = [];
  if (report.fenced !== null) reasons.push({ kind: 'memberFenced', member: id, reason: report.fenced });
  if (report.repairing) reasons.push({ kind: 'memberRepairing', member: id });
  const { kind: disk } = report.disk;
  if (disk === 'full' || disk === 'failing') reasons.push({ kind: 'diskError', member: id, disk });
  return reasons;
}
