/**
 * The report's timeline chart: response phases, events, lanes, requests and latency. The SVG stretches
 * to the available width, so labels are HTML elements to avoid distortion.
 */
import type { DrillReport } from '../../api/drills/drill-report.ts';
import { laneBars } from '../../api/history/lane-bars.ts';
import type { WorkloadSecond } from '../../api/workload/workload.ts';
import { type Html, html } from '../../base/html.ts';
import type { DisplayText } from '../../i18n/message.ts';
import { localize } from '../localize.ts';
import { firstSymptomMs, responseTimes } from '../scoring/response-times.ts';
import { toRunTime } from '../sleep.ts';
import type { ReportEvent } from './events.ts';
import type { RenderContext } from './header.ts';
import type { ReportLabels } from './labels.ts';

/** Relative to the injection. */
export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Minimum time shown after the recovery. */
const afterRecoveryMinMs = 8_000;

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

/** An event without a marker has the number 0. */
type NumberedEvent = ReportEvent & { readonly number: number };
type ChartOptions = RenderContext & { readonly events: readonly NumberedEvent[]; readonly range: TimeRange };

export function timelineChart(report: DrillReport, options: ChartOptions): Html {
  const { events, labels, range } = options;
  const marked = events.filter(({ number, kind }) => number > 0 && kind !== 'command');
  const seconds = secondsIn(report, range);
  const leftOf = (ms: number) => `${percent(ms, range).toFixed(2)}%`;
  const lines = [firstSymptomMs(report.moments, report.score.formula), report.moments.recoveredMs].filter(
    (ms) => ms !== null,
  );
  const tickLabels = ticks(range).map(
    (ms) => html`<span style="left:${leftOf(ms)}">${labels.axisTime(ms)}</span>`,
  );
  const verticalLines = [0, ...lines].map((ms) => html`<i style="left:${leftOf(ms)}"></i>`);
  const availability = html`<div class="label">${labels.service}</div>
<div class="plot strip">${availabilityStrip(seconds, range)}</div>`;
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${labels.timeline}"><div class="chart">
<div class="label">${labels.operator}</div>
<div class="plot phases">${phaseBars(report, range, labels)}</div>
<div class="label">${labels.events}</div>
${eventMarkers(marked, range)}
${laneRows(report, options) ?? availability}
<div class="label">${labels.requests}<small>${labels.perSecond}</small></div>
<div class="plot requests">${requestBars(seconds, range)}</div>
<div class="label">${labels.writes}<small>p99</small></div>
<div class="plot latency">${latencyLine(seconds, range, labels)}</div>
<div class="label"></div>
<div class="plot axis">${tickLabels}</div>
<div class="lines" aria-hidden="true">${verticalLines}</div>
</div></div>`;
}

/** The lanes of the Overview, with each typed command on the lane of its member. Null for a report without lanes. */
function laneRows(report: DrillReport, { events, language, labels, range }: ChartOptions): Html | null {
  const { lanes, injectedAtMs, sleeps = [] } = report;
  if (lanes === undefined || injectedAtMs === null) return null;
  const sinceFault = (wallMs: number) => toRunTime(wallMs, sleeps) - injectedAtMs;
  const scale = {
    range,
    timeText: labels.offset,
    translate: (text: DisplayText) => localize(text, language),
  };
  const bars = (spans: Parameters<typeof laneBars>[0]) =>
    laneBars(
      spans.map((span) => ({ ...span, fromMs: sinceFault(span.fromMs), toMs: sinceFault(span.toMs) })),
      scale,
    );
  const command = ({ atMs, number, typed = '' }: NumberedEvent) => {
    const place = html`style="left:${percent(atMs, range).toFixed(2)}%" title="${typed}"`;
    return number === 0 ? html`<u ${place}></u>` : html`<b class="mark command" ${place}>${number}</b>`;
  };
  const members = lanes.members.map(({ member, spans }) => {
    const commands = events.filter((event) => event.member === member && event.atMs <= range.toMs);
    return html`<div class="label member">${labels.memberLane({ member })}</div>
<div class="lane member">${bars(spans)}${commands.map(command)}</div>`;
  });
  return html`<div class="label">${labels.writes}</div><div class="lane">${bars(lanes.writes)}</div>${members}`;
}

function percent(ms: number, { fromMs, toMs }: TimeRange): number {
  return Math.min(100, Math.max(0, (100 * (ms - fromMs)) / (toMs - fromMs)));
}

function secondsIn(
  { seconds, injectedAtMs }: DrillReport,
  { fromMs, toMs }: TimeRange,
): readonly WorkloadSecond[] {
  return seconds
    .map((second) => ({ ...second, atMs: second.atMs - (injectedAtMs ?? second.atMs) }))
    .filter(({ atMs }) => atMs + 1_000 > fromMs && atMs < toMs);
}

/** A narrower phase has room only for its duration, or for no text. */
const labelWidthMinPercent = 12;
const durationWidthMinPercent = 4;

/** The first two phases are the times to detect and to diagnose. A phase that never ended has no duration. */
function phaseBars({ moments, score }: DrillReport, range: TimeRange, labels: ReportLabels): readonly Html[] {
  const { detectMs, locateMs } = responseTimes(moments, score.formula);
  const { recoveredMs } = moments;
  const startMs = firstSymptomMs(moments, score.formula);
  const detectedMs = detectMs === null ? null : startMs + detectMs;
  const diagnosedMs = detectedMs === null || locateMs === null ? null : detectedMs + locateMs;
  const parts = [
    { name: 'unnoticed', text: labels.undetected, fromMs: startMs, toMs: detectedMs },
    { name: 'searching', text: labels.diagnosing, fromMs: detectedMs, toMs: diagnosedMs },
    { name: 'repairing', text: labels.repairing, fromMs: diagnosedMs, toMs: recoveredMs },
  ];
  return parts
    .flatMap(({ fromMs, ...part }) =>
      fromMs === null || (part.toMs ?? range.toMs) <= fromMs ? [] : { ...part, fromMs },
    )
    .map(({ name, text, fromMs, toMs }) => {
      const left = percent(fromMs, range);
      const width = percent(toMs ?? range.toMs, range) - left;
      const duration = toMs === null ? '' : labels.duration(toMs - fromMs);
      const label = `${text} ${duration}`.trimEnd();
      const shortLabel = width < durationWidthMinPercent ? '' : duration;
      const shown = width < labelWidthMinPercent ? shortLabel : label;
      const position = `left:${left.toFixed(2)}%;width:${width.toFixed(2)}%`;
      return html`<span class="${name}" style="${position}" title="${label}">${shown}</span>`;
    });
}

/** Numbered event markers, stacked where they would overlap. */
function eventMarkers(marked: readonly NumberedEvent[], range: TimeRange): Html {
  const widthPercent = 3;
  const lanes: number[] = [];
  const placed = marked.map(({ atMs, kind, number }) => {
    const left = percent(atMs, range);
    const free = lanes.findIndex((end) => end <= left);
    const lane = free === -1 ? lanes.length : free;
    lanes[lane] = left + widthPercent;
    return html`<b class="mark ${kind}" style="left:${left.toFixed(2)}%;--lane:${lane}">${number}</b>`;
  });
  return html`<div class="plot marks" style="--lanes:${Math.max(1, lanes.length)}">${placed}</div>`;
}

function stretchedSvg(range: TimeRange, height: number, shapes: readonly Html[]): Html {
  const width = (range.toMs - range.fromMs) / 100;
  const viewBox = `0 0 ${width.toFixed(1)} ${height}`;
  return html`<svg viewBox="${viewBox}" preserveAspectRatio="none" aria-hidden="true">${shapes}</svg>`;
}

/** Width of a one-second bar. Ranges up to 90 s leave a gap between bars. */
const barWidth = ({ fromMs, toMs }: TimeRange) => (toMs - fromMs > 90_000 ? 10.1 : 9.2);

const xOf = (ms: number, { fromMs }: TimeRange) => ((ms - fromMs) / 100).toFixed(1);

/** Good and bad seconds differ in height as well as color, for accessibility. */
function availabilityStrip(seconds: readonly WorkloadSecond[], range: TimeRange): Html {
  return stretchedSvg(
    range,
    10,
    seconds.map(({ atMs, probe }) =>
      probe === 'good'
        ? html`<rect class="good" x="${xOf(atMs, range)}" y="6" width="${barWidth(range)}" height="4"/>`
        : html`<rect class="bad" x="${xOf(atMs, range)}" y="0" width="${barWidth(range)}" height="10"/>`,
    ),
  );
}

function requestBars(seconds: readonly WorkloadSecond[], range: TimeRange): Html {
  const counted = seconds.map(({ atMs, writes, reads }) => {
    const done = writes.ok + reads.ok;
    return { atMs, done, failed: writes.failed + writes.unknown + reads.failed + reads.unknown };
  });
  const peak = Math.max(1, ...counted.map(({ done, failed }) => done + failed));
  const heightOf = (count: number) => (40 * count) / peak;
  const bars = counted.flatMap(({ atMs, done, failed }) => {
    const bar = (className: string, { base, count }: { readonly base: number; readonly count: number }) => {
      const y = (40 - heightOf(base) - heightOf(count)).toFixed(1);
      const size = html`width="${barWidth(range)}" height="${heightOf(count).toFixed(1)}"`;
      return html`<rect class="${className}" x="${xOf(atMs, range)}" y="${y}" ${size}/>`;
    };
    return [bar('done', { base: 0, count: done }), bar('bad', { base: done, count: failed })];
  });
  return html`${stretchedSvg(range, 40, bars)}<em style="top:0">${peak}</em>`;
}

const decades = [1, 10, 100, 1_000, 10_000];

/** The scale is logarithmic because latency can rise 1,000-fold. A gap means that no write completed. */
function latencyLine(seconds: readonly WorkloadSecond[], range: TimeRange, labels: ReportLabels): Html {
  const latencies = seconds.flatMap(({ writes }) => writes.p99Ms ?? []);
  const top = decades.find((decade) => decade >= Math.max(100, ...latencies)) ?? 10_000;
  const yOf = (ms: number) => 60 * (1 - Math.log10(Math.min(top, Math.max(1, ms))) / Math.log10(top));
  let path = '';
  let isDrawing = false;
  for (const { atMs, writes } of seconds) {
    if (writes.p99Ms !== null) {
      const y = yOf(writes.p99Ms).toFixed(1);
      path += `${isDrawing ? 'L' : 'M'}${xOf(atMs, range)} ${y}h9.9`;
    }
    isDrawing = writes.p99Ms !== null;
  }
  const grid = decades
    .filter((decade) => decade <= top)
    .map((decade) => {
      const topPercent = ((100 * yOf(decade)) / 60).toFixed(1);
      return html`<em class="grid" style="top:${topPercent}%">${labels.duration(decade)}</em>`;
    });
  return html`${stretchedSvg(range, 60, [html`<path d="${path}"/>`])}${grid}`;
}

/** At most about eight ticks, at round times. */
function ticks({ fromMs, toMs }: TimeRange): readonly number[] {
  const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600].map((seconds) => seconds * 1_000);
  const step = steps.find((candidate) => (toMs - fromMs) / candidate <= 8) ?? 3_600_000;
  const count = Math.floor(toMs / step);
  return Array.from({ length: count + 1 }, (_, index) => index * step).filter(
    (ms) => percent(ms, { fromMs, toMs }) < 97,
  );
}
