/** The result of a round of `muster test`, from its runs. */

import type { RoundResult, TestFinding } from '#api/faults/application-tests.ts';
import { assert } from '#base/assert.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { faultText, verdictOf } from './fault-round.ts';
import type { ControlRun, RoundRun, Traces } from './round-runner.ts';
import { controlSummary } from './rules/coverage.ts';
import { controlName, type Round } from './rules/rounds.ts';
import type { RunRecord } from './rules/run-record.ts';
import type { Acceptances } from './rules/selection.ts';

export interface CommandRound extends Omit<RoundResult, 'status'>, Traces {
  readonly status: RoundResult['status'] | 'skipped';
  /** The findings that the team has accepted. They are not among `findings`. */
  readonly accepted: readonly TestFinding[];
  /** How often the round was run, and how many of those runs had its status. */
  readonly runs: { readonly total: number; readonly withStatus: number };
}

export type Verdict = Omit<CommandRound, 'durationMs'>;

const once = { total: 1, withStatus: 1 };

/** A round that has not run. */
export function omittedRound(
  { name, title }: Pick<Round, 'name' | 'title'>,
  status: 'skipped' | 'notTested',
  summary: DisplayText,
): CommandRound {
  const nothing = { findings: [], accepted: [], output: [], outputFile: null, lanes: null, warnings: [] };
  return {
    name,
    fault: title,
    status,
    summary,
    durationMs: 0,
    runs: { total: 0, withStatus: 0 },
    ...nothing,
  };
}

export function controlVerdict({ control, traces }: ControlRun & { readonly traces: Traces }): Verdict {
  const common = { name: controlName, fault: messages.control, accepted: [], runs: once, ...traces };
  if (!control.ok) return { ...common, status: 'failed', summary: '', findings: control.error };
  const summary = controlSummary(control.value.expectation, control.value.evidence);
  return { ...common, status: 'passed', summary, findings: [], output: [], lanes: null };
}

export function roundVerdict(
  round: Round,
  { judged, checks, record, traces }: RoundRun & { readonly traces: Traces },
  { accepts }: Acceptances,
): Verdict {
  const all = [...(judged.ok ? judged.value.findings : []), ...checks.findings];
  const findings = all.filter((finding) => !accepts(finding));
  const accepted = all.filter(accepts);
  const differences = judged.ok
    ? { ...judged.value, evidence: [...judged.value.evidence, ...checks.evidence] }
    : { evidence: [], isAlike: false, notes: [] };
  // A broken invariant is a failure, even if the round could not be completed.
  const verdict =
    judged.ok || findings.length > 0
      ? verdictOf({ ...differences, findings, isAlike: differences.isAlike && accepted.length === 0 }, record)
      : { ...judged.error, findings: [] };
  const { status, summary } = verdict;
  const isIdle = status === 'passed' && differences.evidence.length + accepted.length === 0;
  return {
    name: round.name,
    fault: record === null ? round.title : faultText(round, record),
    status,
    summary: sentences([
      isIdle ? messages.idleLikeControl : '',
      summary,
      ...(record === null ? [] : restartNotes(record)),
    ]),
    findings: verdict.findings,
    accepted,
    runs: once,
    ...traces,
    output: status === 'passed' || status === 'skipped' ? [] : traces.output,
    lanes: status === 'failed' ? traces.lanes : null,
  };
}

function restartNotes({ state: { ends } }: RunRecord): readonly DisplayText[] {
  const count = ends.filter(({ restart }) => restart === 'always').length;
  return [
    ...ends
      .filter(({ restart }) => restart === 'refusedStart')
      .map(({ instance }) => messages.refusedStart({ instance })),
    count === 0 ? '' : messages.restarted({ count }),
  ];
}

/** The worst run stands for a repeated round. */
export function combineRuns(runs: readonly CommandRound[]): CommandRound {
  const worst = ['failed', 'notTested', 'passed', 'skipped'].flatMap(
    (status) => runs.find((run) => run.status === status) ?? [],
  )[0];
  assert(worst !== undefined, 'a round has no run');
  const accepted = new Map(
    runs.flatMap((run) => run.accepted.map((it) => [`${it.kind} ${it.paths}`, it] as const)),
  );
  return {
    ...worst,
    accepted: [...accepted.values()],
    warnings: uniqueTexts(runs.flatMap(({ warnings }) => warnings)),
    durationMs: runs.reduce((sum, { durationMs }) => sum + durationMs, 0),
    runs: { total: runs.length, withStatus: runs.filter(({ status }) => status === worst.status).length },
  };
}

const sentences = (texts: readonly DisplayText[]): DisplayText =>
  joinText(
    texts.filter((text) => String(text) !== ''),
    ' ',
  );
