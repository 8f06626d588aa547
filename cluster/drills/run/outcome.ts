/** Tests a drill by comparing the report of a scripted run with the outcome that the drill specifies. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { Drill } from '../drill-file.ts';

type ExpectedFinding = Drill['operators']['wrong'][number]['expectedFindings'][number];

/** Empty if the run had the expected outcome. */
export function findOutcomeDeviations({ operators }: Drill, report: DrillReport): readonly string[] {
  const { operator, result, problems, injectedAtMs } = report;
  // Such a run did not test the script.
  if (result === 'aborted' || injectedAtMs === null) return problems.map((problem) => textIn(problem, 'en'));
  const [kind, name] = operator.split(':');
  const isSelected = (candidate: { readonly name: string }) => name === undefined || candidate.name === name;
  if (kind !== 'wrong') {
    if (result !== 'passed') return problems.map((problem) => textIn(problem, 'en'));
    const { minScore = 0 } = (kind === 'accepted' ? operators.accepted.find(isSelected) : undefined) ?? {};
    return report.score.total < minScore ? [`The run passed, but must score at least ${minScore}.`] : [];
  }
  const script = operators.wrong.find(isSelected);
  const missing = (script?.expectedFindings ?? []).filter((finding) => !hasFinding(finding, report));
  return [
    ...(result === 'passed' ? ['The run passed, but this script must fail.'] : []),
    ...missing.map((finding) => `The report lacks the expected finding ${finding}.`),
  ];
}

function hasFinding(finding: ExpectedFinding, { actions, loss, moments }: DrillReport): boolean {
  if (finding === 'excessLoss') return loss !== null && loss.excess > 0;
  if (finding === 'notRecovered') return moments.recoveredMs === null;
  return actions.some(({ unsafe }) => unsafe.some(({ kind }) => kind === finding));
}
