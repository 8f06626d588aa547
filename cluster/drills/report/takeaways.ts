/** The start of every debrief: the verdicts, the lesson, other harm, what happened, and what to do differently. */

import {
  type DrillReport,
  headlineOf,
  type ObservedEvidence,
  type PastRun,
} from '#api/drills/drill-report.ts';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { isPlannedWork } from '#api/drills/incident-causes.ts';
import { asSentence } from '#i18n/message.ts';
import { capitalize } from '#i18n/template.ts';
import { decisiveClue } from '../evidence.ts';
import { bestTimeMs, summarizeDrillRun } from '../history/past-run.ts';
import { localizeIn } from '../localize.ts';
import { consistencyOf } from '../scoring/consistency.ts';
import { adviceFor } from './advice.ts';
import { describeDiagnosis, typedFor } from './events.ts';
import type { RenderContext } from './header.ts';
import { sourceLabel } from './lessons.ts';
import { harmOfKinds, type Verdict, type Verdicts, verdictsOf } from './verdicts.ts';

export interface Takeaway {
  readonly title: string;
  /** The main statement, which is emphasized; empty for a side note. */
  readonly lead: string;
  /** A quoted log line or value. */
  readonly excerpt: string | null;
  readonly detail: string;
}

export interface VerdictLine extends Takeaway {
  readonly name: keyof Verdicts;
  readonly answer: Verdict['answer'];
}

/** The timeline lists all steps. */
const stepsShownMax = 10;

/** Empty for an aborted run, which is not checked. The time is compared with the best of the `earlier` runs. */
export function verdictLines(
  report: DrillReport,
  earlier: readonly PastRun[],
  { language, labels }: RenderContext,
): readonly VerdictLine[] {
  if (report.result === 'aborted') return [];
  const verdicts = verdictsOf(report);
  const answers = { yes: labels.yes, no: labels.no, accepted: labels.no, unknown: labels.notChecked };
  const line = (name: keyof Verdicts, ifYes?: string): VerdictLine => {
    const { answer = 'unknown', reasons = [] } = verdicts[name] ?? {};
    const detail = (answer === 'yes' && ifYes) || reasons.map((reason) => textIn(reason, language)).join(' ');
    return { name, title: labels[name], answer, lead: answers[answer], excerpt: null, detail };
  };
  return [
    line('serviceIsBack', describeTime(summarizeDrillRun(report), earlier, labels)),
    line('nothingWasLost', labels.noLoss),
    line('survivesRestart', labels.restartPassed),
    ...(verdicts.applicationRecovered ? [line('applicationRecovered')] : []),
  ];
}

function describeTime(run: PastRun, earlier: readonly PastRun[], labels: RenderContext['labels']): string {
  const duration = labels.duration(run.recoverMs ?? 0);
  const bestMs = bestTimeMs(run, earlier);
  if (bestMs === null) return labels.recoveryTime({ duration });
  const times = { duration, best: labels.duration(bestMs) };
  return (run.recoverMs ?? 0) < bestMs && headlineOf(run) === 'passed'
    ? labels.newBestTime(times)
    : labels.timeAgainstBest(times);
}

/** Empty for a run that ended before the injection. */
export function takeawaysOf(report: DrillReport, context: RenderContext): readonly Takeaway[] {
  if (report.injectedAtMs === null) return [];
  const { language, labels } = context;
  const { skippedPrecautions, endState, drill } = report;
  const note = (title: string, text: LocalText) => ({
    title,
    lead: '',
    excerpt: null,
    detail: textIn(text, language),
  });
  const statement = (title: string, text: LocalText) => ({
    ...note(title, ''),
    lead: textIn(text, language),
  });
  const hasMistake = report.mistakes.length > 0;
  // The drill's lesson is about its foreseen mistake, so it must not look like advice about another one.
  const lesson =
    drill.lesson === undefined || report.result === 'aborted'
      ? []
      : [hasMistake ? note(labels.aboutDrill, drill.lesson) : statement(labels.lesson, drill.lesson)];
  const advice =
    report.result === 'aborted'
      ? []
      : [{ title: labels.nextTime, excerpt: null, ...adviceFor(report, context) }];
  const problems = unexplainedProblems(report).map((problem) => textIn(problem, language));
  return [
    ...(hasMistake ? [...whereTheDataIs(report, context), ...advice] : []),
    ...(report.result === 'failed' && problems.length > 0
      ? [
          (hasMistake ? note : statement)(
            hasMistake ? labels.alsoFailed : labels.whyFailed,
            problems.join(' '),
          ),
        ]
      : []),
    ...(hasMistake ? [] : lesson),
    ...harmOfKinds(report, 'cause', 'membership', 'settings').map((what) =>
      statement(labels.lastingHarm, what),
    ),
    ...(endState?.needlessChanges ?? []).map((text) => note(labels.needlessChange, text)),
    ...(endState?.differences ?? []).map((text) => note(labels.leftDifferent, text)),
    ...(endState?.unknown ?? []).map((text) => note(labels.notChecked, text)),
    ...(report.verdict !== null && consistencyOf(report.verdict) === 'undecided'
      ? [note(labels.notChecked, labels.undecided)]
      : []),
    ...(report.wasMachineSlow ? [note(labels.notScored, labels.machineSlow)] : []),
    ...skippedPrecautions.map(({ what, risk }) => ({
      title: labels.skippedPrecaution,
      lead: textIn(what, language),
      excerpt: null,
      // Its estimate would be a second number for the same loss.
      detail: report.writesAtRisk === undefined ? textIn(risk, language) : '',
    })),
    ...incidentTakeaways(report, context),
    ...unmetConditions(report, context),
    ...(hasMistake ? lesson : advice),
  ];
}

/** The decisive step of each failed outcome, with the command that was typed for it. They open the debrief. */
export function mistakeTakeaways(
  report: DrillReport,
  { language, labels }: RenderContext,
): readonly Takeaway[] {
  const { mistakes } = report;
  // One step can decide several outcomes.
  const distinct = mistakes.filter(
    ({ atMs }, at) => atMs === null || mistakes.findIndex((other) => other.atMs === atMs) === at,
  );
  return distinct.map(({ sentence, atMs }) => ({
    title: labels.decisiveStep,
    lead: textIn(sentence, language),
    excerpt: atMs === null ? null : (typedFor(atMs, report) ?? null),
    detail: '',
  }));
}

/** The reasons for a failure that the verdicts do not give. */
function unexplainedProblems(report: DrillReport): readonly LocalText[] {
  if (!report.mistakes.length) return report.problems;
  const given = Object.values(verdictsOf(report)).flatMap(({ reasons }) =>
    reasons.map((it) => textIn(it, 'en')),
  );
  return report.problems.filter((problem) => !given.includes(textIn(problem, 'en')));
}

function whereTheDataIs(
  { writesAtRisk, engine }: DrillReport,
  { labels }: RenderContext,
): readonly Takeaway[] {
  if (writesAtRisk === undefined) return [];
  const { copy, count, locations } = writesAtRisk;
  const holders = locations.at(-1)?.holders ?? [];
  const members = { members: holders.join(', '), count: holders.length };
  const lead =
    holders.length > 0
      ? labels.stillOnMembers(members)
      : copy === null
        ? labels.inNoCopy
        : labels.inCopy({ count });
  const howTo = engine === 'zookeeper' ? labels.bringBackServer : labels.bringBackMember;
  const isKept = holders.length > 0 || copy !== null;
  return [
    {
      title: labels.whereTheDataIs,
      lead,
      excerpt: holders.length > 0 ? null : copy,
      detail: isKept ? howTo : '',
    },
  ];
}

/** What happened, and the decisive clue. Both are known before the run is verified. */
export function incidentTakeaways(report: DrillReport, context: RenderContext): readonly Takeaway[] {
  const { answer, evidence, relevantRemark } = report;
  const { language, labels } = context;
  const clue = isPlannedWork(answer) ? undefined : decisiveClue(evidence);
  return [
    ...whatHappened(report, context),
    ...(relevantRemark === undefined
      ? []
      : [
          { title: labels.relevantRemark, lead: '', excerpt: null, detail: textIn(relevantRemark, language) },
        ]),
    ...(clue === undefined ? [] : [describeClue(clue, report, context)]),
  ];
}

function unmetConditions({ unmet }: DrillReport, { language, labels }: RenderContext): readonly Takeaway[] {
  if (unmet === undefined) return [];
  const join = (texts: readonly LocalText[]) =>
    capitalize(texts.map((text) => textIn(text, language)).join(labels.actionSeparator));
  return [
    { title: labels.notMet, lead: join(unmet.conditions), excerpt: null, detail: join(unmet.findings) },
  ];
}

function whatHappened(report: DrillReport, { language, labels }: RenderContext): readonly Takeaway[] {
  const { answer, diagnoses, injected } = report;
  // A step without a name is described by its command, which is not a sentence.
  const named = injected.filter(({ what }) => textIn(what, 'en').trimEnd().endsWith('.'));
  const describe = (steps: typeof injected) =>
    steps
      .slice(0, stepsShownMax)
      .map(({ what }) => textIn(what, language).trim())
      .join(language === 'en' ? ' ' : '');
  // Several sets of members can be correct. The one that was accepted must not look wrong.
  const members = diagnoses.find(({ right }) => right)?.diagnosis.members ?? answer.members;
  const namesNoMember = members.length === 0 || isPlannedWork(answer);
  const decoys = describe(named.filter(({ decoy }) => decoy));
  const cause = asSentence(describeDiagnosis(namesNoMember ? { ...answer, members: [] } : answer));
  const detail = describe(named.filter(({ decoy }) => !decoy));
  return [
    {
      title: labels.whatHappened,
      lead: localizeIn(language, report.engine)(cause),
      excerpt: null,
      detail,
    },
    ...(decoys === '' ? [] : [{ title: labels.distraction, lead: '', excerpt: null, detail: decoys }]),
  ];
}

function describeClue(
  clue: ObservedEvidence,
  { moments: { locatedMs }, decision }: DrillReport,
  { language, labels }: RenderContext,
): Takeaway {
  const { atMs, excerpt } = clue;
  const heading = { title: labels.decisiveClue, lead: textIn(clue.text, language), excerpt };
  if (atMs === null) return { ...heading, detail: labels.clueNotRecorded };
  const timing = { source: sourceLabel(clue, labels), after: labels.duration(atMs) };
  return {
    ...heading,
    detail:
      decision === undefined && locatedMs !== null && locatedMs - atMs >= 1
        ? labels.clueBeforeDiagnosis({ ...timing, before: labels.duration(locatedMs - atMs) })
        : labels.clueAppeared(timing),
  };
}
