/** The timeline of a run: the lanes of the Overview, the phases of the response, and what the operator did. */

import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { LaneMark, Lanes, TimeRange } from '#api/history/timeline.ts';
import { describeTimeline } from '#api/timeline/describe-timeline.ts';
import { longestOf, writeStops } from '#api/timeline/interruptions.ts';
import type { Lane, Mark, Span } from '#api/timeline/lane-model.ts';
import { savedTimeline } from '#api/timeline/saved-timeline.ts';
import { endOfStop } from '#api/timeline/story.ts';
import { type Html, html } from '#base/html.ts';
import { localizeIn } from '../localize.ts';
import { responseTimes } from '../scoring/response-times.ts';
import { type Sleeps, toRunTime } from '../sleep.ts';
import { reportEvents } from './events.ts';
import type { RenderContext } from './header.ts';
import type { ReportLabels } from './labels.ts';
import { storyLanes } from './story-lanes.ts';

/** Minimum time shown after the recovery. */
const afterRecoveryMinMs = 8_000;

/** All times of the chart are relative to the injection. */
export function chartRange({ moments, seconds, injectedAtMs }: DrillReport): TimeRange {
  const last = seconds.at(-1);
  const endMs = last === undefined || injectedAtMs === null ? 10_000 : last.atMs + 1_000 - injectedAtMs;
  const { recoveredMs, locatedMs } = moments;
  // The diagnosis can follow the recovery.
  const doneMs = recoveredMs === null ? null : Math.max(recoveredMs, locatedMs ?? 0);
  const toMs = doneMs === null ? endMs : Math.min(endMs, doneMs + Math.max(afterRecoveryMinMs, doneMs / 4));
  const shownMs = Math.max(toMs, 10_000);
  return { fromMs: -Math.min(10_000, shownMs / 6), toMs: shownMs };
}

/** An action and the repair that the ensemble has observed of it are at most this far apart. */
const effectMsMax = 5_000;

/** Empty for a run that has ended before its injection. */
export function timelineChart(report: DrillReport, context: RenderContext, range = chartRange(report)): Html {
  const { language, labels } = context;
  const story = storyLanes(report, language);
  if (report.injectedAtMs === null || story === undefined) return html``;
  const lanes = spansAfter(range.fromMs, sinceInjection(story, report.sleeps ?? [], report.injectedAtMs));
  // The ensemble's own mark of an action does not know who has acted.
  const isOwn = ({ kind, atMs, members, by }: LaneMark) =>
    kind === 'repair' &&
    report.actions.some(
      (it) =>
        it.outcome === 'done' &&
        (Math.abs(it.atMs - atMs) < effectMsMax || (by === 'outside' && it.members[0] === members[0])),
    );
  const described = describeTimeline(
    { ...lanes, marks: lanes.marks.filter((mark) => !isOwn(mark)) },
    { engine: report.engine, localize: localizeIn(language, report.engine) },
  );
  const own = ownMarks(report, context);
  const marks = [...described.marks, ...own, ...lossMarks(report, labels)].sort((a, b) => a.atMs - b.atMs);
  const added = [...lostWritesLane(report, range, labels), ...phaseLane(report, range, labels)];
  const data = { ...described, lanes: [...described.lanes, ...added], marks };
  const stop = longestOf(writeStops(lanes));
  const steps = marks.map((mark) => ({
    ...mark,
    kind: mark.kind === 'action' || mark.kind === 'autopilot' ? 'repair' : mark.kind,
  }));
  const ending = stop !== undefined && stop.toMs < lanes.toMs ? endOfStop(steps, stop) : undefined;
  return html`<div class="chart">${savedTimeline(data, { range, originMs: 0, label: labels.timeline })}
${ending === undefined ? '' : html`<p class="quiet">${labels.writesResumedAfter({ event: ending.text })}</p>`}</div>`;
}

/** The longest stop gets the label, so one in the drill's preparation must not count. */
function spansAfter(fromMs: number, lanes: Lanes): Lanes {
  const isShown = ({ toMs }: TimeRange) => toMs > fromMs;
  return {
    ...lanes,
    writes: lanes.writes.filter(isShown),
    clients: lanes.clients.map((lane) => ({ ...lane, spans: lane.spans.filter(isShown) })),
  };
}

function sinceInjection(lanes: Lanes, sleeps: Sleeps, injectedAtMs: number): Lanes {
  const since = (wallMs: number) => toRunTime(wallMs, sleeps) - injectedAtMs;
  const shift = <Span extends TimeRange>(span: Span) => ({
    ...span,
    fromMs: since(span.fromMs),
    toMs: since(span.toMs),
  });
  const shiftMark = <Mark extends Pick<LaneMark, 'atMs'>>(mark: Mark) => ({
    ...mark,
    atMs: since(mark.atMs),
  });
  return {
    ...shift(lanes),
    writes: lanes.writes.map(shift),
    members: lanes.members.map((lane) => ({ ...lane, spans: lane.spans.map(shift) })),
    clients: lanes.clients.map((lane) => ({
      ...lane,
      spans: lane.spans.map(shift),
      laterSessions: lane.laterSessions?.map(shiftMark),
    })),
    marks: lanes.marks.map(shiftMark),
  };
}

function lossMarks({ writesAtRisk }: DrillReport, labels: ReportLabels): readonly Mark[] {
  const last = writesAtRisk?.locations.findLastIndex(({ holders }) => holders.length > 0) ?? -1;
  const gone = writesAtRisk?.locations[last + 1];
  if (writesAtRisk === undefined || gone === undefined) return [];
  const label = labels.leftService({ count: writesAtRisk.count });
  return [{ kind: 'fault', atMs: gone.atMs, label, text: label }];
}

function lostWritesLane(
  { writesAtRisk }: DrillReport,
  range: TimeRange,
  labels: ReportLabels,
): readonly Lane[] {
  if (writesAtRisk === undefined) return [];
  const { locations, copy, count } = writesAtRisk;
  const spans = locations.map(({ atMs, holders, isBypassed }): Span => {
    const times = { fromMs: atMs, toMs: range.toMs };
    const names = { members: holders.join(', '), count: holders.length };
    if (holders.length === 0)
      return { ...times, style: 'down', label: copy === null ? labels.onNoMember : labels.onlyInCopy };
    const label = isBypassed ? labels.besideQuorum(names) : labels.onMembers(names);
    return {
      ...times,
      style: isBypassed || holders.length === 1 ? 'warn' : 'neutral',
      label,
      shortLabel: names.members,
    };
  });
  const changes = spans.filter(({ label }, at) => label !== spans[at - 1]?.label);
  const merged = changes.map((span, at) => ({ ...span, toMs: changes[at + 1]?.fromMs ?? range.toMs }));
  return [{ key: 'lost', group: 'lost', name: labels.writesLane({ count }), spans: merged }];
}

/** The operator's commands and actions. A command that has caused an action stands for it. */
function ownMarks(report: DrillReport, { language, labels }: RenderContext): readonly Mark[] {
  const hasFaults = storyLanes(report, language)?.marks.some(({ kind }) => kind === 'fault') === true;
  return reportEvents(report).flatMap(
    ({ kind, atMs, typed, member, hasEffect, isAction, hasCommand, ...event }): Mark[] => {
      const text = textIn(event.text, language).replaceAll('`', '');
      if (typed !== undefined) {
        const label = typeof member === 'number' ? labels.commandOnMember({ member, command: typed }) : typed;
        return [{ kind: hasEffect ? 'action' : 'command', atMs, label, text: `${text} ${typed}` }];
      }
      const label = text.replace(/[.。]$/, '');
      if (isAction && !hasCommand) return [{ kind: 'action', atMs, label, text }];
      return kind === 'fault' && !hasFaults ? [{ kind, atMs, label, text }] : [];
    },
  );
}

/** The first two phases are the times to detect and to diagnose. A phase that never ended has no duration. */
function phaseLane(
  { moments, firstSymptomMs: startMs }: DrillReport,
  range: TimeRange,
  labels: ReportLabels,
): readonly Lane[] {
  const { detectMs, locateMs } = responseTimes(moments, startMs);
  const detectedMs = detectMs === null ? null : startMs + detectMs;
  const diagnosedMs = detectedMs === null || locateMs === null ? null : detectedMs + locateMs;
  const phases = [
    { name: labels.undetected, fromMs: startMs, toMs: detectedMs },
    { name: labels.diagnosing, fromMs: detectedMs, toMs: diagnosedMs },
    { name: labels.repairing, fromMs: diagnosedMs, toMs: moments.recoveredMs },
  ];
  const spans = phases.flatMap(({ name, fromMs, toMs }) => {
    if (fromMs === null || (toMs ?? range.toMs) <= fromMs) return [];
    const label = toMs === null ? name : `${name} ${labels.duration(toMs - fromMs)}`;
    return { style: 'phase' as const, label, shortLabel: name, fromMs, toMs: toMs ?? range.toMs };
  });
  return spans.length === 0 ? [] : [{ key: 'operator', group: 'operator', name: labels.operator, spans }];
}
