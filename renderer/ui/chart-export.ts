/** Exports charts as a single PNG with titles and legends, in the current theme. */
import UPlot from 'uplot';
import { type ChartContent, visibleRange } from './chart-model.ts';
import { chartData, chartOptions } from './chart-options.ts';
import type { TokenColor } from './use-token-colors.ts';

export interface TitledChart extends ChartContent {
  readonly title: string;
}

const size = { width: 720, height: 180 } as const;
const headerHeight = 44;
const margin = 16;
const columns = 2;

/** Returns null if the browser cannot render or encode the canvas. */
export async function renderChartsPng(
  charts: readonly TitledChart[],
  { heading, color }: { readonly heading: string; readonly color: TokenColor },
): Promise<Blob | null> {
  const scale = devicePixelRatio;
  const cell = { width: size.width + margin, height: headerHeight + size.height + margin };
  const canvas = document.createElement('canvas');
  canvas.width = (Math.min(columns, charts.length) * cell.width + margin) * scale;
  canvas.height = (Math.ceil(charts.length / columns) * cell.height + 3 * margin) * scale;
  const context = canvas.getContext('2d');
  if (context === null) return null;
  context.fillStyle = color('--surface');
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.scale(scale, scale);
  context.textBaseline = 'top';
  context.fillStyle = color('--ink-2');
  context.font = `12px ${color('--sans')}`;
  context.fillText(heading, margin, margin);
  for (const [at, chart] of charts.entries()) {
    const left = margin + (at % columns) * cell.width;
    const top = 3 * margin + Math.floor(at / columns) * cell.height;
    drawHeader(context, { chart, color, left, top });
    const drawn = await renderOffscreen(chart, color);
    context.drawImage(drawn, left, top + headerHeight, size.width, size.height);
  }
  return new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
}

/** Asynchronous because uPlot defers its first draw. */
async function renderOffscreen(chart: ChartContent, color: TokenColor): Promise<HTMLCanvasElement> {
  const options = chartOptions({ latest: () => chart, color, size });
  const plot = new UPlot(options, chartData(chart), document.createElement('div'));
  const { fromMs, toMs } = visibleRange(chart);
  plot.setScale('x', { min: fromMs, max: toMs });
  await new Promise((resolve) => setTimeout(resolve));
  const { canvas } = plot.ctx;
  plot.destroy();
  return canvas;
}

function drawHeader(
  context: CanvasRenderingContext2D,
  head: {
    readonly chart: TitledChart;
    readonly color: TokenColor;
    readonly left: number;
    readonly top: number;
  },
): void {
  const { chart, color, left, top } = head;
  context.fillStyle = color('--ink');
  context.font = `600 13px ${color('--sans')}`;
  context.fillText(chart.title, left, top);
  context.font = `12px ${color('--sans')}`;
  let at = left;
  for (const { label, token, dash } of chart.lines) {
    context.strokeStyle = color(token);
    context.lineWidth = 2;
    context.setLineDash(dash === undefined ? [] : [...dash]);
    context.beginPath();
    context.moveTo(at, top + 28);
    context.lineTo(at + 20, top + 28);
    context.stroke();
    context.fillStyle = color('--ink-2');
    context.fillText(label, at + 26, top + 22);
    at += 42 + context.measureText(label).width;
  }
  context.setLineDash([]);
}
