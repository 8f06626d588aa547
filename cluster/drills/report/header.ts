/** The facts of a run that every report format shows: its subtitle and its key figures. */

import type { DrillReport } from '#api/drills/drill-report.ts';
import { currentFormula } from '#api/drills/drill-report.ts';
import { isPlannedWork } from '#api/drills/incident-causes.ts';
import { engineTitles } from '#api/engine/engines.ts';
import { incidentSeconds } from '../scoring/milestones.ts';
import { responseTimes } from '../scoring/response-times.ts';
import type { ReportLabels } from './labels.ts';

export interface RenderContext {
  readonly language: 'en' | 'zh';
  readonly labels: ReportLabels;
}

export function runSubtitle(report: DrillReport, labels: ReportLabels): string {
  const { drill, operator, autopilot, unassisted, surprise, score } = report;
  const operatorLabel = operator === 'none' ? labels.noOperator : labels.scriptedRun({ name: operator });
  return [
    drill.id,
    engineTitles[report.engine],
    labels.level({ level: drill.level }),
    labels[drill.mode],
    unassisted ? labels.unassisted : labels.guided,
    ...(report.assisted ? [labels.assisted] : []),
    ...(surprise ? [labels.surprise] : []),
    ...(operator === 'person' ? [] : [operatorLabel]),
    ...(autopilot ? [labels.autopilot] : []),
    ...(score.formula < currentFormula ? [labels.earlierFormula] : []),
  ].join(' · ');
}

export interface Figure {
  readonly name: string;
  readonly value: string;
  readonly detail: string;
  readonly isBad: boolean;
}

/** The detail of each figure states its definition. The chart and the score use the same times. */
export function reportKeyFigures(report: DrillReport, labels: ReportLabels): readonly Figure[] {
  const { result, moments, par, availability } = report;
  const { recoverMs, detectMs, locateMs } = responseTimes(moments, report.firstSymptomMs);
  const timeFigure = (name: string, ms: number | null, detail: string): Figure => ({
    name,
    value: ms === null ? (result === 'aborted' ? '–' : labels.never) : labels.duration(ms),
    detail,
    isBad: ms === null && result !== 'aborted',
  });
  const incidentFigures = [
    timeFigure(labels.detected, detectMs, labels.sinceSymptom({ par: labels.duration(par.detectMs) })),
    timeFigure(labels.diagnosed, locateMs, labels.sinceDetection({ par: labels.duration(par.locateMs) })),
  ];
  return [
    ...(isPlannedWork(report.answer) ? [] : incidentFigures),
    timeFigure(labels.recovered, recoverMs, labels.sinceSymptom({ par: labels.duration(par.recoverMs) })),
    {
      name: labels.downtime,
      value: labels.downtimeValue({ seconds: downtimeSeconds(report) }),
      detail: labels.downtimeDetail({
        percent: formatPercent(availability.requests),
        duration: labels.duration(availability.longestOutageMs),
      }),
      isBad: false,
    },
    lossFigure(report, labels),
  ];
}

/** The seconds with a failed probe between the injection and the recovery. The score counts only the avoidable ones. */
function downtimeSeconds({ seconds, injectedAtMs, moments }: DrillReport): number {
  if (injectedAtMs === null) return 0;
  const untilAtMs = injectedAtMs + (moments.recoveredMs ?? Number.POSITIVE_INFINITY);
  return incidentSeconds({ seconds, startedWallMs: 0, injectedAtMs }, untilAtMs).filter(
    ({ probe }) => probe === 'bad',
  ).length;
}

function lossFigure({ loss }: DrillReport, labels: ReportLabels): Figure {
  const name = labels.lostWrites;
  if (loss === null) return { name, value: '?', detail: labels.notVerified, isBad: true };
  const { lost, excess, seconds } = loss;
  const duration = labels.duration(seconds * 1_000);
  const detail =
    excess > 0
      ? labels.avoidableLossDetail({ duration, count: excess })
      : labels.acceptedLossDetail({ duration });
  return {
    name,
    value: String(lost),
    detail: lost === 0 ? labels.allWritesRetained : labels.lossScope({ detail }),
    isBad: excess > 0,
  };
}

/** Rounds down, so that 100 % means no failure at all. */
function formatPercent(fraction: number): string {
  return `${Math.floor(fraction * 1_000) / 10} %`;
}
