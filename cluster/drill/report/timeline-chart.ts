/**
 * The report's timeline chart: response phases, events, availability, requests and latency. The SVG stretches
 * to the available width, so labels are HTML elements to avoid distortion.
 */
import type { DrillReport } from '../../api/drill-report.ts';
import type { WorkloadSecond } from '../../api/workload.ts';
import { type Html, html } from '../../base/html.ts';
import { clockText, spanText } from './spans.ts';
import type { StoryEntry } from './story.ts';
import type { Words } from './words.ts';

/** Relative to the injection. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Minimum time shown after the recovery. */
const afterMinMs = 8_000;

export function spanOf({ moments, seconds, injectedAtMs }: DrillReport): Span {
  const last = seconds.at(-1);
  const endMs = last === undefined || injectedAtMs === null ? 10_000 : last.atMs + 1_000 - injectedAtMs;
  const { recoveredMs } = moments;
  const toMs =
    recoveredMs === null ? endMs : Math.min(endMs, recoveredMs + Math.max(afterMinMs, recoveredMs / 4));
  const shownMs = Math.max(toMs, 10_000);
  return { fromMs: -Math.min(10_000, shownMs / 6), toMs: shownMs };
}

export function timelineChart(
  report: DrillReport,
  {
    marked,
    words,
    span,
  }: {
    readonly marked: readonly (StoryEntry & { readonly number: number })[];
    readonly words: Words;
    readonly span: Span;
  },
): Html {
  const seconds = secondsIn(report, span);
  const at = (ms: number) => `${percent(ms, span).toFixed(2)}%`;
  const lines = [report.moments.breachedMs, report.moments.recoveredMs].filter((ms) => ms !== null);
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${words.timeline}"><div class="chart">
<div class="label">${words.operator}</div><div class="plot phases">${phases(report, span, words)}</div>
<div class="label">${words.events}</div>${marks(marked, span)}
<div class="label">${words.service}</div><div class="plot strip">${strip(seconds, span)}</div>
<div class="label">${words.requests}<small>/s</small></div><div class="plot requests">${requests(seconds, span)}</div>
<div class="label">${words.writes}<small>p99</small></div><div class="plot latency">${latency(seconds, span)}</div>
<div class="label"></div><div class="plot axis">${ticks(span).map((ms) => html`<span style="left:${at(ms)}">${clockText(ms)}</span>`)}</div>
<div class="lines" aria-hidden="true">${[0, ...lines].map((ms) => html`<i style="left:${at(ms)}"></i>`)}</div>
</div></div>`;
}

function percent(ms: number, { fromMs, toMs }: Span): number {
  return Math.min(100, Math.max(0, (100 * (ms - fromMs)) / (toMs - fromMs)));
}

function secondsIn(
  { seconds, injectedAtMs }: DrillReport,
  { fromMs, toMs }: Span,
): readonly WorkloadSecond[] {
  return seconds
    .map((second) => ({ ...second, atMs: second.atMs - (injectedAtMs ?? second.atMs) }))
    .filter(({ atMs }) => atMs + 1_000 > fromMs && atMs < toMs);
}

function phases({ moments }: DrillReport, span: Span, words: Words): readonly Html[] {
  const { breachedMs, declaredMs, locatedMs, recoveredMs } = moments;
  const startMs = breachedMs ?? 0;
  const endMs = recoveredMs ?? span.toMs;
  const noticedMs = Math.min(Math.max(declaredMs ?? endMs, startMs), endMs);
  const foundMs = Math.min(Math.max(locatedMs ?? endMs, noticedMs), endMs);
  const parts = [
    { name: 'unnoticed', text: words.undetected, fromMs: startMs, toMs: noticedMs },
    { name: 'searching', text: words.diagnosing, fromMs: noticedMs, toMs: foundMs },
    { name: 'repairing', text: words.repairing, fromMs: foundMs, toMs: endMs },
  ];
  return parts
    .filter(({ fromMs, toMs }) => toMs > fromMs)
    .map(({ name, text, fromMs, toMs }) => {
      const left = percent(fromMs, span);
      const width = percent(toMs, span) - left;
      const said = `${text} ${spanText(toMs - fromMs)}`;
      return html`<span class="${name}" style="left:${left.toFixed(2)}%;width:${width.toFixed(2)}%" title="${said}">${width < 4 ? '' : width < 12 ? spanText(toMs - fromMs) : said}</span>`;
    });
}

/** Numbered event markers, stacked where they would overlap. */
function marks(marked: readonly (StoryEntry & { readonly number: number })[], span: Span): Html {
  const widthPercent = 3;
  const lanes: number[] = [];
  const placed = marked.map(({ atMs, kind, number }) => {
    const left = percent(atMs, span);
    const free = lanes.findIndex((end) => end <= left);
    const lane = free === -1 ? lanes.length : free;
    lanes[lane] = left + widthPercent;
    return html`<b class="mark ${kind}" style="left:${left.toFixed(2)}%;--lane:${lane}">${number}</b>`;
  });
  return html`<div class="plot marks" style="--lanes:${Math.max(1, lanes.length)}">${placed}</div>`;
}

function drawing(span: Span, height: number, shapes: readonly Html[]): Html {
  const width = (span.toMs - span.fromMs) / 100;
  return html`<svg viewBox="0 0 ${width.toFixed(1)} ${height}" preserveAspectRatio="none" aria-hidden="true">${shapes}</svg>`;
}

/** Width of a one-second bar. Ranges up to 90 s leave a gap between bars. */
const cellOf = ({ fromMs, toMs }: Span) => (toMs - fromMs > 90_000 ? 10.1 : 9.2);

const xOf = (ms: number, { fromMs }: Span) => ((ms - fromMs) / 100).toFixed(1);

/** Good and bad seconds differ in height as well as color, for accessibility. */
function strip(seconds: readonly WorkloadSecond[], span: Span): Html {
  return drawing(
    span,
    10,
    seconds.map(({ atMs, probe }) =>
      probe === 'good'
        ? html`<rect class="good" x="${xOf(atMs, span)}" y="6" width="${cellOf(span)}" height="4"/>`
        : html`<rect class="bad" x="${xOf(atMs, span)}" y="0" width="${cellOf(span)}" height="10"/>`,
    ),
  );
}

function requests(seconds: readonly WorkloadSecond[], span: Span): Html {
  const counted = seconds.map(({ atMs, writes, reads }) => {
    const done = writes.ok + reads.ok;
    return { atMs, done, failed: writes.failed + writes.unknown + reads.failed + reads.unknown };
  });
  const most = Math.max(1, ...counted.map(({ done, failed }) => done + failed));
  const heightOf = (count: number) => (40 * count) / most;
  const bars = counted.map(({ atMs, done, failed }) => {
    const [ok, bad] = [heightOf(done), heightOf(failed)];
    return html`<rect class="done" x="${xOf(atMs, span)}" y="${(40 - ok).toFixed(1)}" width="${cellOf(span)}" height="${ok.toFixed(1)}"/><rect class="bad" x="${xOf(atMs, span)}" y="${(40 - ok - bad).toFixed(1)}" width="${cellOf(span)}" height="${bad.toFixed(1)}"/>`;
  });
  return html`${drawing(span, 40, bars)}<em style="top:0">${most}</em>`;
}

const decades = [1, 10, 100, 1_000, 10_000];

/** The scale is logarithmic because latency can rise 1,000-fold. A gap means that no write completed. */
function latency(seconds: readonly WorkloadSecond[], span: Span): Html {
  const known = seconds.flatMap(({ writes }) => writes.p99Ms ?? []);
  const top = decades.find((decade) => decade >= Math.max(100, ...known)) ?? 10_000;
  const yOf = (ms: number) => 60 * (1 - Math.log10(Math.min(top, Math.max(1, ms))) / Math.log10(top));
  let path = '';
  let isDrawing = false;
  for (const { atMs, writes } of seconds) {
    if (writes.p99Ms !== null) {
      const y = yOf(writes.p99Ms).toFixed(1);
      path += `${isDrawing ? 'L' : 'M'}${xOf(atMs, span)} ${y}h9.9`;
    }
    isDrawing = writes.p99Ms !== null;
  }
  const grid = decades.filter((decade) => decade <= top);
  return html`${drawing(span, 60, [html`<path d="${path}"/>`])}${grid.map((decade) => html`<em class="grid" style="top:${((100 * yOf(decade)) / 60).toFixed(1)}%">${spanText(decade)}</em>`)}`;
}

/** At most about eight ticks, at round times. */
function ticks({ fromMs, toMs }: Span): readonly number[] {
  const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600].map((seconds) => seconds * 1_000);
  const step = steps.find((one) => (toMs - fromMs) / one <= 8) ?? 3_600_000;
  const count = Math.floor(toMs / step);
  return Array.from({ length: count + 1 }, (_, at) => at * step).filter(
    (ms) => percent(ms, { fromMs, toMs }) < 97,
  );
}
