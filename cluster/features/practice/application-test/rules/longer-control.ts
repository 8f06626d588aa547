/** An application can stop, change or extend its work by itself, later than the first control has lasted. */

import type { TestFinding } from '#api/faults/application-tests.ts';
import { siblingsKey } from '../../client-history/recovery-rules.ts';
import { compare, type Differences } from './comparison.ts';
import { type ControlEnd, type Expectation, expectationOf } from './expectation.ts';
import { observationMs } from './loops.ts';
import type { NamedPeriod } from './renames.ts';
import type { RunRecord } from './run-record.ts';

/** The only evidence for these findings is that the control has no such znode, request or error. */
const additionKinds: readonly TestFinding['kind'][] = ['duplicate', 'otherPath', 'extraRequests', 'error'];

/** Whether a run without a fault could have the same findings. After a signal, that needs a loop which has ended, or an addition. */
export function mayBeVoluntary(
  findings: readonly TestFinding[],
  run: RunRecord,
  { start: { hasSignal }, activities }: Expectation,
): boolean {
  // A znode that has gone with its session was not given up, and neither was one that has been created again.
  const hasReleased = [...run.holdings].some(
    ([key, { paths }]) =>
      run.activities.has(siblingsKey('delete', paths[0] ?? '')) &&
      (run.state.present.get(key)?.length ?? 0) < paths.length,
  );
  const hasFinished = run.state.ends.length > 0 && run.state.ends.every(({ code }) => code === 0);
  const isLate = ({ kind }: TestFinding) =>
    kind === 'activity' ||
    additionKinds.includes(kind) ||
    (kind === 'exit' && hasFinished && activities.size > 0);
  const isVoluntary = (finding: TestFinding) => {
    if (finding.kind === 'exit') return hasSignal ? isLate(finding) : run.state.ends.length > 0;
    return (
      isLate(finding) || (hasReleased && ['registration', 'candidate', 'watcher'].includes(finding.kind))
    );
  };
  return findings.length > 0 && findings.every(isVoluntary) && (!hasSignal || findings.some(isLate));
}

/** How long a control must last, from its first session on, to cover the round. */
export function horizonOf(run: RunRecord, toMs: number): number {
  return Math.max(observationMs, 1.2 * (toMs - (run.state.connectedAtMs ?? toMs)) + 2_000);
}

/** Keeps the findings that also hold against the control at the same age. */
export function confirmFindings(
  {
    findings,
    period,
    record,
  }: Pick<Differences, 'findings'> & { readonly period: NamedPeriod; readonly record: RunRecord },
  control: { readonly record: RunRecord; readonly end: ControlEnd },
): Differences {
  const atMs = Math.min(
    control.end.atMs,
    (control.record.state.connectedAtMs ?? 0) + horizonOf(record, period.toMs),
  );
  const isFinished = control.end.isFinished && atMs === control.end.atMs;
  period.names.addSample([...control.record.uses.values()]);
  const second = compare(expectationOf(control.record, { ...control.end, atMs, isFinished }), record, period);
  // Another trial of the watches can end differently, which does not bring a missing watch back.
  const groupOf = ({ kind }: TestFinding) => (kind === 'idleWatch' ? 'watcher' : kind);
  const kept = second.findings.filter((it) => findings.some((finding) => groupOf(finding) === groupOf(it)));
  // A round that has neither ended nor recovered is best described by what it lacks.
  if (isFinished) return { ...second, findings: record.state.ends.length === 0 ? findings : second.findings };
  return {
    ...second,
    evidence: kept.some(({ kind }) => kind === 'exit') ? [] : second.evidence,
    findings: kept,
  };
}
