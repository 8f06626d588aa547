/** Merges the faults, ensemble events, milestones and operator actions of a run into one chronological list. */

import type { DrillReport } from '#api/drills/drill-report.ts';
import type { Diagnosis, LocalText, OperatorAction } from '#api/drills/drills.ts';
import { defaultEngine } from '#api/engine/engines.ts';
import { classifyEvent, eventText } from '#api/history/events.ts';
import type { DisplayText } from '#i18n/message.ts';
import { asSentence, concatText } from '#i18n/message.ts';
import { causesMessages } from '#i18n/messages/causes.en.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import { fieldOf } from '../actions/action-context.ts';
import { settingName } from '../answers/setting-names.ts';
import { composeOn, localTextOn } from '../localize.ts';

/** `well` marks restored service or full recovery. */
export type ReportEventKind =
  | 'fault'
  | 'decoy'
  | 'symptom'
  | 'alarm'
  | 'operator'
  | 'unsafe'
  | 'ensemble'
  | 'command'
  | 'well';

export interface ReportEvent {
  /** Since the injection. */
  readonly atMs: number;
  readonly kind: ReportEventKind;
  readonly text: LocalText;
  /** What the operator typed. It follows `text`, and has no markup. */
  readonly typed?: string;
  /** The member in whose shell a command was typed. */
  readonly member?: number | null;
  /** Muster observed an action on that member before the next command there. */
  readonly hasEffect?: boolean;
  /** The operator has changed the ensemble. */
  readonly isAction?: boolean;
  /** A typed command has caused the action. */
  readonly hasCommand?: boolean;
}

/** Later events are available only in the JSON report. */
const entriesMax = 200;

export function reportEvents(report: DrillReport): readonly ReportEvent[] {
  const injected = injectionEvents(report);
  const entries = [
    ...injected.filter(({ kind }) => kind === 'fault'),
    ...ensembleEvents(report),
    ...milestoneEvents(report),
    ...injected.filter(({ kind }) => kind === 'decoy'),
    ...operatorEvents(report),
  ];
  // The sort is stable, so causes stay ahead of simultaneous effects.
  const byTime = (a: ReportEvent, b: ReportEvent) => a.atMs - b.atMs;
  const listed = entries.sort(byTime).slice(0, entriesMax);
  return [...listed, ...commandEvents(report)].sort(byTime);
}

/** An action is observed within this time of the command that caused it. */
const effectDelayMaxMs = 30_000;

/** The last command before the action in the shell of each of its members. */
function causesOf({ atMs: actedAtMs, members }: OperatorAction, commands: DrillReport['commands'] = []) {
  return members.flatMap(
    (id) =>
      commands.findLast(
        ({ atMs, member }) => member === id && atMs <= actedAtMs && actedAtMs - atMs < effectDelayMaxMs,
      ) ?? [],
  );
}

/** The command that caused the action at this time. A client's request has no member, so any shell can have sent it. */
export function typedFor(atMs: number, { actions, commands }: DrillReport): string | undefined {
  const action = actions.find((it) => it.atMs === atMs);
  if (action === undefined) return undefined;
  const path = String(fieldOf(action.input, 'path'));
  const namesPath = (text: string) =>
    text.split(/\s+/).some((word) => word.startsWith('/') && path.startsWith(word));
  const request = commands.findLast(
    (it) => it.atMs <= atMs && atMs - it.atMs < effectDelayMaxMs && namesPath(it.text),
  );
  return (causesOf(action, commands)[0] ?? request)?.text;
}

export function commandEvents(report: DrillReport): readonly ReportEvent[] {
  const { commands, actions } = report;
  const causes = actions.flatMap((action) => causesOf(action, commands));
  return commands.map((command) => {
    const { atMs, member, text: typed } = command;
    const text = member === null ? reportMessages.typedAtPrompt : reportMessages.typedInShell({ member });
    return {
      atMs,
      kind: 'command',
      text: localTextOn(report.engine, text),
      typed,
      member,
      hasEffect: causes.includes(command),
    };
  });
}

function injectionEvents({ injected: steps }: DrillReport): readonly ReportEvent[] {
  return steps.map(({ atMs, what, decoy }) => ({ atMs, kind: decoy ? 'decoy' : 'fault', text: what }));
}

function milestoneEvents({
  engine,
  moments: times,
  declaredAtMs,
  reportedMs,
  unassisted,
}: DrillReport): readonly ReportEvent[] {
  const eventAt = (atMs: number | null, kind: ReportEventKind, message: DisplayText) =>
    atMs === null ? [] : [{ atMs, kind, text: localTextOn(engine, message) }];
  const isExplicit = times.declaredMs !== null && declaredAtMs.includes(times.declaredMs);
  // In a guided run, the health status can show the problem before the alert arrives.
  const alertMs = reportedMs ?? (unassisted ? times.alarmedMs : null);
  const findingMs = times.alarmedMs === alertMs ? null : times.alarmedMs;
  const falseAlarms = declaredAtMs.filter((atMs) => atMs < 0);
  return [
    ...falseAlarms.flatMap((atMs) => eventAt(atMs, 'operator', reportMessages.falseAlarm)),
    ...eventAt(times.breachedMs, 'symptom', reportMessages.serviceDegraded),
    ...eventAt(findingMs, 'alarm', reportMessages.findingRaised),
    ...eventAt(alertMs, 'alarm', reportMessages.alertRaised),
    ...eventAt(
      times.declaredMs,
      'operator',
      isExplicit ? reportMessages.incidentDeclared : reportMessages.incidentDetected,
    ),
    ...eventAt(times.mitigatedMs, 'well', reportMessages.serviceRestored),
    ...eventAt(times.recoveredMs, 'well', reportMessages.ensembleRecovered),
  ];
}

function operatorEvents({
  engine,
  diagnoses,
  actions,
  decision,
  commands,
}: DrillReport): readonly ReportEvent[] {
  const decided = ({ atMs, right, question, choice }: NonNullable<typeof decision>): ReportEvent => ({
    atMs,
    kind: 'operator',
    text: composeOn(engine, (translate) =>
      reportMessages[right ? 'correctAnswer' : 'wrongAnswer']({
        question: translate(question),
        choice: translate(choice),
      }),
    ),
  });
  return [
    ...(decision === undefined ? [] : [decided(decision)]),
    ...diagnoses.map(({ atMs, diagnosis, right, partly, isSecondary, isConsequence }): ReportEvent => {
      const secondary = isConsequence ? 'consequenceDiagnosis' : 'secondaryDiagnosis';
      const mistake = isSecondary ? secondary : partly ? 'partialDiagnosis' : 'wrongDiagnosis';
      const message = reportMessages[right ? 'correctDiagnosis' : mistake];
      return {
        atMs,
        kind: 'operator',
        text: localTextOn(engine, message({ diagnosis: describeDiagnosis(diagnosis) })),
      };
    }),
    ...actions.map((action): ReportEvent => {
      const { atMs, outcome, unsafe } = action;
      return {
        atMs,
        kind: unsafe.length > 0 ? 'unsafe' : 'operator',
        isAction: outcome === 'done',
        hasCommand: causesOf(action, commands).length > 0,
        text: composeOn(engine, (translate) => {
          const text = translate(action.text);
          return asSentence(outcome === 'refused' ? reportMessages.actionRejected({ action: text }) : text);
        }),
      };
    }),
  ];
}

/** An action with its price, its rejection and the reasons why it was unsafe, for formats without markup. */
export function actionLine({ text, outcome, unsafe, price = 0 }: OperatorAction): LocalText {
  // The texts of the action already have the engine's noun, and these messages add none.
  return composeOn(defaultEngine, (translate) => {
    const name =
      price === 0
        ? translate(text)
        : concatText`${translate(text)} (${reportMessages.price({ points: price })})`;
    const action = outcome === 'refused' ? reportMessages.actionRejected({ action: name }) : name;
    const reasons = unsafe.map(({ why }) => translate(why)).join(' ');
    return reasons === '' ? action : reportMessages.actionUnsafe({ action, reasons });
  });
}

export function describeDiagnosis({ members, cause: kind, setting }: Diagnosis): DisplayText {
  const name = setting === undefined ? setting : settingName(setting);
  const cause = name === undefined ? causesMessages[kind] : concatText`${causesMessages[kind]} (${name})`;
  if (members.length === 0) return cause;
  return reportMessages.causeWithMembers({
    cause,
    members: members.toSorted((a, b) => a - b).join(', '),
    count: members.length,
  });
}

function ensembleEvents(report: DrillReport): readonly ReportEvent[] {
  const { timeline, injectedAtMs } = report;
  if (injectedAtMs === null) return [];
  return timeline
    .filter((event) => classifyEvent(event).isInReport && event.atMs >= injectedAtMs)
    .map((event) => ({
      atMs: event.atMs - injectedAtMs,
      kind: 'ensemble',
      text: localTextOn(report.engine, asSentence(eventText(event, report.engine))),
    }));
}
