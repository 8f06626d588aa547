/** An application may finish its work or release its lock by itself, later than the first control has lasted. */

import type { TestFinding } from '../../../../api/faults/application-tests.ts';
import { type Comparison, compare, type Period } from './comparison.ts';
import { type ControlEnd, expectationOf, observationMs } from './expectation.ts';
import { siblingsKey } from './keys.ts';
import type { RunRecord } from './run-record.ts';

/** Whether the findings could also be those of a run without a fault. */
export function mayBeVoluntary(findings: readonly TestFinding[], run: RunRecord): boolean {
  const hasReleased = [...run.holdings.values()].some(({ paths: [path] }) =>
    run.activities.has(siblingsKey('delete', path ?? '')),
  );
  const isVoluntary = ({ kind }: TestFinding) => {
    if (kind === 'exit') return run.ends.length > 0 && run.ends.every(({ code }) => code === 0);
    if (kind === 'registration' || kind === 'watcher')
      return hasReleased || findings.some((it) => it.kind === 'candidate');
    return kind === 'activity' || kind === 'candidate';
  };
  return findings.length > 0 && findings.every(isVoluntary);
}

/** How long a control must last, from its first session on, to cover the round. */
export function horizonOf(run: RunRecord, { toMs }: Period): number {
  return Math.max(observationMs, 1.2 * (toMs - (run.connectedAtMs ?? toMs)) + 2_000);
}

/** Keeps the findings that also hold against the control at the same age. */
export function confirmFindings(
  {
    findings,
    period,
    record,
  }: Pick<Comparison, 'findings'> & { readonly period: Period; readonly record: RunRecord },
  control: { readonly record: RunRecord; readonly end: ControlEnd },
): Omit<Comparison, 'progress'> {
  const atMs = Math.min(control.end.atMs, (control.record.connectedAtMs ?? 0) + horizonOf(record, period));
  const isFinished = control.end.isFinished && atMs === control.end.atMs;
  const second = compare(expectationOf(control.record, { ...control.end, atMs, isFinished }), record, period);
  const kept = second.findings.filter(({ kind }) => findings.some((finding) => finding.kind === kind));
  // A round that has neither ended nor recovered is best described by what it lacks.
  if (isFinished)
    return { evidence: second.evidence, findings: record.ends.length === 0 ? findings : second.findings };
  return { evidence: kept.some(({ kind }) => kind === 'exit') ? [] : second.evidence, findings: kept };
}
