/** The texts that the Diagnose screen and the reports derive from a diagnosis. */
import { periodText } from '#api/outage/logged-time.ts';
import type {
  DiagnosedCause,
  EvidenceLine,
  InputKind,
  OutageDiagnosis,
  ServerHistory,
} from '#api/outage/outage-diagnosis.ts';
import type { PlanStep } from '#api/outage/repair-plan.ts';
import { concatText, type DisplayText, joinText } from '#i18n/message.ts';
import { diagnosisReportMessages as messages } from '#i18n/messages/diagnosis-report.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';

export function locationText({ file, line }: Pick<EvidenceLine, 'file' | 'line'>): string {
  return line === null ? file : `${file}:${line}`;
}

export function roleText({
  role,
  epoch,
}: Pick<ServerHistory['roles'][number], 'role' | 'epoch'>): DisplayText {
  return epoch === null ? messages[role] : messages.withEpoch({ role: messages[role], epoch });
}

export function kindsText(kinds: readonly InputKind[]): DisplayText {
  return joinText(
    kinds.map((kind) => messages[kind]),
    ', ',
  );
}

/** The summary of an active cause can be that cause's own description, which follows it. */
export function isSummaryRepeated({ summary, causes }: OutageDiagnosis): boolean {
  return String(summary) === String(causes[0]?.what);
}

/** Joins the causes that differ only in their server. Each group has the evidence of all its servers. */
export function groupCauses(
  causes: readonly DiagnosedCause[],
): readonly { readonly cause: DiagnosedCause; readonly members: readonly number[] }[] {
  const groups = new Map<string, { cause: DiagnosedCause; members: number[] }>();
  for (const cause of causes) {
    const { state, consequenceOf, what, fix, member, evidence } = cause;
    const description = typeof what === 'string' ? what : [what.key, { ...what.params, server: '' }];
    const key = JSON.stringify([
      cause.cause,
      state,
      consequenceOf,
      description,
      typeof fix === 'string' ? fix : fix?.key,
    ]);
    const group = groups.get(key);
    groups.set(key, {
      cause:
        group === undefined
          ? cause
          : {
              ...group.cause,
              evidence: [
                ...group.cause.evidence,
                ...evidence.filter(
                  (line) =>
                    !group.cause.evidence.some(
                      (it) => it.text === line.text && locationText(it) === locationText(line),
                    ),
                ),
              ],
            },
      members: [...new Set([...(group?.members ?? []), ...(member === null ? [] : [member])])].sort(
        (a, b) => a - b,
      ),
    });
  }
  return [...groups.values()];
}

/** The errors for which the runbook is searched. Empty if a rule explains the outage. */
export function unexplainedLines({ causes: [first], notes }: OutageDiagnosis): readonly string[] {
  const sources =
    first?.state === 'active'
      ? [first].filter(({ cause }) => cause === 'unexplainedError')
      : notes.filter(({ kind }) => kind === 'notUnderstood');
  return sources.flatMap(({ evidence }) => evidence.map(({ text }) => text));
}

/** The affected server, the period of the evidence and the cause that explains this one. */
export function causeFacts(
  cause: DiagnosedCause,
  causes: readonly DiagnosedCause[],
  members: readonly number[],
): readonly DisplayText[] {
  const { firstAt, lastAt, consequenceOf } = cause;
  const origin = causes.find((other) => other.cause === consequenceOf);
  const names = members.map(
    (member) =>
      causes.find((it) => it.cause === cause.cause && it.member === member)?.server ??
      messages.server({ member }),
  );
  return [
    ...(names.length === 0 ? [] : [joinText(names, ', ')]),
    ...(firstAt === null ? [] : [periodText(firstAt, lastAt ?? firstAt)]),
    ...(origin === undefined ? [] : [messages.consequenceOf({ title: origin.title })]),
  ];
}

export const stepTitle = ({ place, text }: PlanStep): DisplayText => concatText`${place}: ${text}`;

export const stepOutcome = ({ checks, expect, otherwise }: PlanStep): DisplayText =>
  joinText(
    [
      ...(checks ? [checks] : []),
      ...(expect === null ? [] : [planMessages.expected({ text: expect })]),
      ...(otherwise === null ? [] : [planMessages.failed({ text: otherwise })]),
    ],
    ' ',
  );

/**
 * The steps that collect missing evidence. There are none if the fix is enough, or if the plan collects the evidence
 * anyway.
 */
export const missingSteps = ({ plan, missing }: OutageDiagnosis): readonly PlanStep[] =>
  plan?.isOptional || plan?.steps.some(({ action }) => action === 'collect') ? [] : missing;

/** Joins the steps that end a plan into one command. No other step's number changes, because they are the last. */
export function shownSteps(steps: readonly PlanStep[]): readonly PlanStep[] {
  const start = steps.findIndex(({ action }) => action === 'createFolder');
  const [create, ...rest] = start === -1 ? [] : steps.slice(start);
  const last = rest.at(-1);
  // A collection from a server without an id has a placeholder, and is repeated for each server.
  if (
    last === undefined ||
    rest.some((step) => step.command === null || (step !== last && step.member === null))
  )
    return steps;
  const command = `${create?.command} && { ${rest.map((step) => step.command).join('; ')}; }`;
  return [
    ...steps.slice(0, start),
    { ...last, command, text: concatText`${planMessages.collectAll} ${last.text}` },
  ];
}

export const phaseTitles = {
  save: planMessages.savePhase,
  stop: planMessages.stopPhase,
  repair: planMessages.repairPhase,
  start: planMessages.startPhase,
  rejoin: planMessages.rejoinPhase,
  verify: planMessages.verifyPhase,
};

/** The title of the phase that starts at this step. Mere advice has no phases. */
export function phaseTitle(steps: readonly PlanStep[], index: number): DisplayText | null {
  const phase = steps[index]?.phase;
  const hasPhases = steps.some((step) => step.action !== 'advice' && step.phase !== 'verify');
  return hasPhases && phase !== undefined && phase !== steps[index - 1]?.phase ? phaseTitles[phase] : null;
}
