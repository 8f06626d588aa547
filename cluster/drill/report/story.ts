/** Merges the faults, ensemble events, milestones and operator actions of a run into one chronological list. */

import type { DrillReport } from '../../api/drill-report.ts';
import type { Diagnosis, LocalText } from '../../api/drills.ts';
import type { TimelineEvent } from '../../api/timeline.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { asSentence } from '../../base/i18n/message.ts';
import { causesMessages } from '../../base/i18n/messages/causes.en.ts';
import { reportMessages } from '../../base/i18n/messages/report.en.ts';
import { composeBilingual } from '../localize.ts';

/** `well` marks restored service or full recovery. */
export type StoryKind = 'fault' | 'decoy' | 'symptom' | 'alarm' | 'operator' | 'unsafe' | 'ensemble' | 'well';

export interface StoryEntry {
  /** Since the injection. */
  readonly atMs: number;
  readonly kind: StoryKind;
  readonly text: LocalText;
}

/** Later events are available only in the JSON report. */
const entriesMax = 200;

export function storyOf(report: DrillReport): readonly StoryEntry[] {
  const entries = [...injected(report), ...ensemble(report), ...moments(report), ...operator(report)];
  // The sort is stable, so causes stay ahead of simultaneous effects.
  return entries.sort((a, b) => a.atMs - b.atMs).slice(0, entriesMax);
}

function injected({ injected: steps }: DrillReport): readonly StoryEntry[] {
  return steps.map(({ atMs, what, decoy }) => ({ atMs, kind: decoy ? 'decoy' : 'fault', text: what }));
}

function moments({ moments: at, declaredAtMs }: DrillReport): readonly StoryEntry[] {
  const told = (atMs: number | null, kind: StoryKind, message: DisplayText) =>
    atMs === null ? [] : [{ atMs, kind, text: bilingual(message) }];
  const byHand = at.declaredMs !== null && declaredAtMs.includes(at.declaredMs);
  const early = declaredAtMs.filter((atMs) => atMs < 0);
  return [
    ...early.flatMap((atMs) => told(atMs, 'operator', reportMessages.falseAlarm)),
    ...told(at.breachedMs, 'symptom', reportMessages.serviceDegraded),
    ...told(at.alarmedMs, 'alarm', reportMessages.alertRaised),
    ...told(
      at.declaredMs,
      'operator',
      byHand ? reportMessages.incidentDeclared : reportMessages.incidentDetected,
    ),
    ...told(at.mitigatedMs, 'well', reportMessages.serviceRestored),
    ...told(at.recoveredMs, 'well', reportMessages.ensembleRecovered),
  ];
}

function operator({ diagnoses, actions }: DrillReport): readonly StoryEntry[] {
  return [
    ...diagnoses.map(({ atMs, diagnosis, right, partly }): StoryEntry => {
      const message =
        reportMessages[right ? 'correctDiagnosis' : partly ? 'partialDiagnosis' : 'wrongDiagnosis'];
      return { atMs, kind: 'operator', text: bilingual(message({ diagnosis: diagnosisText(diagnosis) })) };
    }),
    ...actions.map(
      ({ atMs, text, outcome, unsafe }): StoryEntry => ({
        atMs,
        kind: unsafe.length > 0 ? 'unsafe' : 'operator',
        text: composeBilingual((translate) => {
          const action = translate(text);
          return asSentence(outcome === 'refused' ? reportMessages.actionRejected({ action }) : action);
        }),
      }),
    ),
  ];
}

export function diagnosisText({ members, cause: kind }: Diagnosis): DisplayText {
  const cause = causesMessages[kind];
  if (members.length === 0) return reportMessages.causeWithoutMembers({ cause });
  return reportMessages.causeWithMembers({ cause, members: members.join(', '), count: members.length });
}

/** Other event kinds are omitted from the list. */
const messageByEvent: Readonly<Partial<Record<TimelineEvent['kind'], typeof reportMessages.leaderElected>>> =
  {
    leaderLost: () => reportMessages.leaderLost,
    leaderElected: reportMessages.leaderElected,
    memberCrashed: reportMessages.memberCrashed,
    snapshotInstalled: reportMessages.snapshotInstalled,
    repaired: reportMessages.logRepaired,
    diverged: reportMessages.memberDiverged,
    fenced: reportMessages.memberFenced,
    changeFinished: reportMessages.changeFinished,
    changeFailed: reportMessages.changeFailed,
  };

function ensemble({ timeline, injectedAtMs }: DrillReport): readonly StoryEntry[] {
  if (injectedAtMs === null) return [];
  return timeline.flatMap(({ kind, member, atMs }) => {
    const text = messageByEvent[kind]?.({ member: member ?? 0 });
    return text === undefined || atMs < injectedAtMs
      ? []
      : [{ atMs: atMs - injectedAtMs, kind: 'ensemble' as const, text: bilingual(text) }];
  });
}
