/** uPlot options for time charts: axes, series and background bands. */
import type UPlot from 'uplot';
import { type ChartBand, type ChartContent, type ChartUnit, hasValues } from './chart-model.ts';
import type { TokenColor } from './use-token-colors.ts';

/** Allowed tick intervals. Null uses uPlot's defaults. */
const tickSteps: Readonly<Record<ChartUnit, number[] | null>> = {
  any: null,
  whole: [1, 2, 5]
    .flatMap((step) => Array.from({ length: 12 }, (_, power) => step * 10 ** power))
    .sort(byValue),
  bytes: Array.from({ length: 44 }, (_, power) => 2 ** power),
};
function byValue(a: number, b: number): number {
  return a - b;
}

/** The value of uPlot's `ms` option for millisecond timestamps. */
const inMs = 1;

export function chartOptions(parts: {
  readonly latest: () => ChartContent;
  readonly color: TokenColor;
  readonly size: { readonly width: number; readonly height: number };
}): UPlot.Options {
  const { latest, color, size } = parts;
  const { lines, unit = 'any' } = latest();
  const axis = {
    stroke: color('--ink-3'),
    font: `11px ${color('--sans')}`,
    grid: { stroke: color('--line'), width: 1 },
    ticks: { show: false },
  };
  const incrs = tickSteps[unit];
  const smallestMax = unit === 'any' ? 1e-3 : 1;
  return {
    ...size,
    ms: inMs,
    legend: { show: false },
    scales: {
      x: { time: true, auto: false },
      y: { range: (_, __, max) => [0, Math.max(max ?? 0, smallestMax) * 1.1] },
    },
    axes: [
      { ...axis, size: 22, space: 56, values: (_, ticks, __, ___, step) => clockTicks(ticks, step) },
      {
        ...axis,
        size: 58,
        space: 26,
        // Hide the tick labels of an empty chart.
        values: (_, ticks) => (hasValues(latest()) ? ticks.map((tick) => latest().format(tick)) : []),
        ...(incrs === null ? {} : { incrs }),
      },
    ],
    series: [
      {},
      ...lines.map(({ label, token, filled, dash }) => ({
        label,
        stroke: color(token),
        width: 1.5,
        points: { show: false },
        ...(dash === undefined ? {} : { dash: [...dash] }),
        ...(filled === true ? { fill: `color-mix(in srgb, ${color(token)} 16%, transparent)` } : {}),
      })),
    ],
    hooks: { drawClear: [(chart) => drawBands(chart, latest().bands ?? [], color)] },
  };
}

/** The casts are safe because uPlot does not mutate its data. */
export function chartData({ timesMs, lines }: Pick<ChartContent, 'timesMs' | 'lines'>): UPlot.AlignedData {
  return [timesMs as number[], ...lines.map(({ values }) => values as (number | null)[])];
}

const minuteMs = 60_000;

/** Includes seconds only if ticks are less than a minute apart. */
function clockTicks(ticks: readonly number[], stepMs: number): string[] {
  const pad = (value: number) => String(value).padStart(2, '0');
  return ticks.map((tick) => {
    const at = new Date(tick);
    const time = `${pad(at.getHours())}:${pad(at.getMinutes())}`;
    return stepMs < minuteMs ? `${time}:${pad(at.getSeconds())}` : time;
  });
}

const labelFont = 10;

function drawBands(chart: UPlot, bands: readonly ChartBand[], color: TokenColor): void {
  const { ctx, bbox } = chart;
  const scale = devicePixelRatio;
  ctx.save();
  ctx.font = `${labelFont * scale}px ${color('--sans')}`;
  // Reset the alignment left over from drawing the axes.
  ctx.textAlign = 'left';
  ctx.textBaseline = 'top';
  for (const { token, label, fromMs, toMs } of bands) {
    const left = Math.max(bbox.left, chart.valToPos(fromMs, 'x', true));
    const right = Math.min(bbox.left + bbox.width, chart.valToPos(toMs, 'x', true));
    if (token === null || right < left) continue;
    ctx.fillStyle = color(token);
    ctx.fillRect(left, bbox.top, Math.max(scale, right - left), bbox.height);
    // Labels that do not fit appear in the legend on hover.
    if (ctx.measureText(label).width + 8 * scale > right - left) continue;
    ctx.fillStyle = color('--ink-3');
    ctx.fillText(label, left + 4 * scale, bbox.top + 2 * scale);
  }
  ctx.restore();
}
