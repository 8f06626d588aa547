/** The verdicts with which a debrief opens. Each is yes only with evidence. */

import type { DrillReport, EndState } from '#api/drills/drill-report.ts';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { hexId } from '#base/ids.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import { localTextOn } from '../localize.ts';
import { consistencyOf, divergenceOf } from '../scoring/consistency.ts';
import { unknownLossReason } from '../scoring/loss.ts';

export interface Verdict {
  /** `accepted` is a loss that the drill allows. */
  readonly answer: 'yes' | 'accepted' | 'no' | 'unknown';
  readonly reasons: readonly LocalText[];
}

export type Verdicts = Readonly<Record<'serviceIsBack' | 'nothingWasLost' | 'survivesRestart', Verdict>> & {
  readonly applicationRecovered?: Verdict;
};

export function verdictsOf(report: DrillReport): Verdicts {
  const engine = report.engine;
  const divergence = divergenceOf(report.verdict);
  const found = [
    ...(divergence === null ? [] : [localTextOn(engine, divergence)]),
    ...harmOfKinds(report, 'service'),
  ];
  // The workload and the check of the end state can find the same members.
  const harm = [...new Map(found.map((text) => [textIn(text, 'en'), text])).values()];
  // The first problem of a run without a recovery says how it ended.
  const reasons = report.moments.recoveredMs === null ? [...report.problems.slice(0, 1), ...harm] : harm;
  return {
    serviceIsBack: {
      answer: report.moments.recoveredMs === null || harm.length > 0 ? 'no' : 'yes',
      reasons,
    },
    nothingWasLost: judgeData(report),
    survivesRestart: judgeRestart(report),
    ...(report.application && { applicationRecovered: report.application }),
  };
}

export function harmOfKinds(
  { endState }: DrillReport,
  ...kinds: readonly EndState['harm'][number]['kind'][]
): LocalText[] {
  return (endState?.harm ?? []).flatMap(({ kind, what }) => (kinds.includes(kind) ? [what] : []));
}

function judgeData(report: DrillReport): Verdict {
  const { loss, verdict, endState } = report;
  const { application, phantom = 0, duplicate = 0 } = verdict ?? {};
  const damage = [
    ...(loss !== null && loss.excess > 0 ? [reportMessages.avoidableLoss({ count: loss.excess })] : []),
    ...(application?.lostCount ? [application.summary] : []),
    ...(phantom > 0 ? [reportMessages.phantomValues({ count: phantom })] : []),
    ...(duplicate > 0 ? [reportMessages.duplicateValues({ count: duplicate })] : []),
    ...(consistencyOf(verdict) === 'inconsistent' && divergenceOf(verdict) === null
      ? [reportMessages.inconsistent]
      : []),
  ];
  const reasons = [
    ...damage.map((text) => localTextOn(report.engine, text)),
    ...harmOfKinds(report, 'znodes'),
  ];
  if (reasons.length > 0) return { answer: 'no', reasons };
  if (loss === null)
    return { answer: 'unknown', reasons: [localTextOn(report.engine, unknownLossReason(verdict))] };
  if (application?.lostCount === null)
    return { answer: 'unknown', reasons: [localTextOn(report.engine, application.summary)] };
  const shared = verdict?.changedByOthers;
  const remarks = [
    ...(loss.lost > 0 ? [reportMessages.acceptedLoss({ count: loss.lost })] : []),
    ...(shared ? [reportMessages.changedByOthers({ ...shared, session: hexId(shared.session) })] : []),
  ].map((text) => localTextOn(report.engine, text));
  const isChecked = shared === undefined && endState?.isTreeCompared !== false;
  return { answer: loss.lost > 0 ? 'accepted' : isChecked ? 'yes' : 'unknown', reasons: remarks };
}

function judgeRestart(report: DrillReport): Verdict {
  const reasons = harmOfKinds(report, 'restart');
  if (reasons.length > 0) return { answer: 'no', reasons };
  if (report.endState?.hasRestarted === true) return { answer: 'yes', reasons: [] };
  const isDown = report.moments.recoveredMs === null;
  return {
    answer: 'unknown',
    reasons: isDown ? [localTextOn(report.engine, reportMessages.notRestarted)] : [],
  };
}
