/** The start of every debrief: harm, skipped precautions, what happened, the decisive clue, and what to do differently. */

import type { DrillReport, ObservedEvidence } from '../../api/drill-report.ts';
import { type LocalText, textIn } from '../../api/drills.ts';
import { isPlannedWork } from '../../api/incident-causes.ts';
import { asSentence } from '../../i18n/message.ts';
import { capitalize } from '../../i18n/template.ts';
import { localize } from '../localize.ts';
import { adviceFor } from './advice.ts';
import { describeDiagnosis } from './events.ts';
import type { RenderContext } from './header.ts';
import { sourceLabel } from './lessons.ts';

export interface Takeaway {
  readonly title: string;
  /** The main statement, which is emphasized; empty for a side note. */
  readonly lead: string;
  /** A quoted log line or value. */
  readonly excerpt: string | null;
  readonly detail: string;
}

/** The timeline lists all steps. */
const stepsShownMax = 10;

/** Empty for a run that ended before the injection. */
export function takeawaysOf(report: DrillReport, context: RenderContext): readonly Takeaway[] {
  if (report.injectedAtMs === null) return [];
  const clue = isPlannedWork(report.answer) ? undefined : decisiveClue(report);
  const { language, labels } = context;
  const { skippedPrecautions = [], relevantRemark, endState } = report;
  const note = (title: string, text: LocalText) => ({
    title,
    lead: '',
    excerpt: null,
    detail: textIn(text, language),
  });
  return [
    ...(endState?.harm ?? []).map(({ what }) => ({
      ...note(labels.lastingHarm, ''),
      lead: textIn(what, language),
    })),
    ...(endState?.unknown ?? []).map((text) => note(labels.notChecked, text)),
    ...skippedPrecautions.map(({ what, risk }) => ({
      title: labels.skippedPrecaution,
      lead: textIn(what, language),
      excerpt: null,
      detail: textIn(risk, language),
    })),
    ...whatHappened(report, context),
    ...(relevantRemark === undefined ? [] : [note(labels.relevantRemark, relevantRemark)]),
    ...(clue === undefined ? [] : [describeClue(clue, report, context)]),
    ...unmetConditions(report, context),
    ...(report.result === 'aborted'
      ? []
      : [{ title: labels.nextTime, excerpt: null, ...adviceFor(report, context) }]),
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

function whatHappened(
  { answer, diagnoses, injected }: DrillReport,
  { language, labels }: RenderContext,
): readonly Takeaway[] {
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
    { title: labels.whatHappened, lead: localize(cause, language), excerpt: null, detail },
    ...(decoys === '' ? [] : [{ title: labels.distraction, lead: '', excerpt: null, detail: decoys }]),
  ];
}

/**
 * Without a marked item, the last one is taken, because drills list their evidence from symptom to cause. The fault has
 * changed the files even if they were repaired before they were read, but any other item may not have appeared.
 */
function decisiveClue({ evidence }: DrillReport): ObservedEvidence | undefined {
  const observed = evidence.filter(({ atMs }) => atMs !== null);
  return (
    observed.find(({ isDecisive }) => isDecisive) ??
    observed.at(-1) ??
    evidence.findLast(({ source }) => source === 'files')
  );
}

function describeClue(
  clue: ObservedEvidence,
  { moments: { locatedMs } }: DrillReport,
  { language, labels }: RenderContext,
): Takeaway {
  const { atMs, excerpt } = clue;
  const heading = { title: labels.decisiveClue, lead: textIn(clue.text, language), excerpt };
  if (atMs === null) return { ...heading, detail: labels.clueNotRecorded };
  const timing = { source: sourceLabel(clue, labels), after: labels.duration(atMs) };
  return {
    ...heading,
    detail:
      locatedMs !== null && locatedMs - atMs >= 1
        ? labels.clueBeforeDiagnosis({ ...timing, before: labels.duration(locatedMs - atMs) })
        : labels.clueAppeared(timing),
  };
}
