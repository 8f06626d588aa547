/** Renders a counterexample as a self-contained HTML page with a timeline and a text version. */
import { escapedHtml } from '../../../base/html.ts';
import type { DisplayText } from '../../../base/i18n/message.ts';
import type { Failure, ShownOperation } from '../failure.ts';
import { layOut, type PlacedBar, type PlacedLane } from './layout.ts';
import { pageStyle, timelineStyle } from './style.ts';

export function drawFailure(failure: Failure, title: string): string {
  const heading = `Not linearizable: ${title}${failure.key === null ? '' : `, ${failure.key}`}`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapedHtml(heading)}</title>
<style>${pageStyle}</style>
</head>
<body>
<h1>${escapedHtml(heading)}</h1>
<p class="summary">${escapedHtml(sentence(failure.summary))}</p>
<div class="scroll">${timeline(failure)}</div>
<p class="legend"><span class="key effect"></span> linearized, numbered in order
 <span class="key none"></span> not linearized <span class="key culprit"></span> cannot be linearized
 <span class="key open"></span> outcome unknown, or still open: it may take effect at any later time, or never</p>
<h2>Possible states</h2>
<p>Before the first of these operations: ${list(failure.statesBefore)}. At the violation: ${failure.statesAtFailure.length === 0 ? 'too many to list' : list(failure.statesAtFailure)}.</p>
<h2>Longest partial linearization</h2>
${orderInWords(failure)}
<h2>Operations</h2>
${table(failure)}
</body>
</html>
`;
}

/** Renders only the timeline, as a standalone SVG. */
export function drawTimeline(failure: Failure): string {
  return timeline(failure).replace(
    /<svg([^>]*)>/,
    (_, attributes) => `<svg xmlns="http://www.w3.org/2000/svg"${attributes}><style>${timelineStyle}</style>`,
  );
}

function timeline(failure: Failure): string {
  const { lanes, bars, width, height } = layOut(failure);
  return `<svg class="failure" role="img" aria-label="${escapedHtml(`Timeline of ${bars.length} operations by ${lanes.length} processes.`)}" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
${lanes.map((lane) => drawnLane(lane, width)).join('\n')}
${bars.map((bar) => drawnBar(bar, failure)).join('\n')}
</svg>`;
}

function drawnLane({ process, y, middle }: PlacedLane, width: number): string {
  return `<g class="lane"><line x1="0" x2="${width}" y1="${middle}" y2="${middle}"/><text x="8" y="${y - 4}">process ${escapedHtml(process)}</text></g>`;
}

function drawnBar({ operation, x, y, width, height, isOpen, at }: PlacedBar, failure: Failure): string {
  const place = failure.order.indexOf(at);
  const kind = operation.isCulprit ? 'culprit' : place === -1 ? 'none' : 'effect';
  const number = place === -1 ? '' : `${place + 1}. `;
  return `<g class="bar ${kind}${isOpen ? ' open' : ''}" tabindex="0"><title>${escapedHtml(details(operation, place))}</title><rect x="${x}" y="${y}" width="${width}" height="${height}" rx="4"/><text x="${x + 6}" y="${y + height / 2 + 4}">${escapedHtml(`${number}${operation.text}`)}</text></g>`;
}

function details(operation: ShownOperation, place: number): string {
  const { process, text, calledMs, returnedMs } = operation;
  const times =
    calledMs === null || returnedMs === null
      ? ''
      : `, ${calledMs.toFixed(3)} ms to ${returnedMs.toFixed(3)} ms (${(returnedMs - calledMs).toFixed(3)} ms)`;
  const fate = operation.isCulprit
    ? 'cannot be linearized'
    : place === -1
      ? 'not linearized'
      : `linearized at position ${place + 1}`;
  return `process ${process}: ${text}\n${outcomeOf(operation)}${times}\n${operation.place}\n${fate}`;
}

const outcomeOf = ({ returnedAt }: ShownOperation): string =>
  returnedAt === null ? 'open or unknown' : 'completed';

function orderInWords({ order, window }: Failure): string {
  if (order.length === 0) return '<p>No operation could be linearized.</p>';
  const items = order.map((at) => window[at]).filter((operation) => operation !== undefined);
  return `<ol>${items.map(({ process, text }) => `<li>${escapedHtml(`process ${process}: ${text}`)}</li>`).join('')}</ol>`;
}

function table({ window, order }: Failure): string {
  const rows = window.map((operation, at) => {
    const place = order.indexOf(at);
    const cells = [
      operation.process,
      operation.text,
      outcomeOf(operation),
      operation.isCulprit ? 'cannot be linearized' : place === -1 ? '–' : String(place + 1),
      operation.place,
    ];
    return `<tr${operation.isCulprit ? ' class="culprit"' : ''}>${cells.map((cell) => `<td>${escapedHtml(cell)}</td>`).join('')}</tr>`;
  });
  const heads = ['process', 'operation', 'outcome', 'position', 'source'];
  return `<table><thead><tr>${heads.map((head) => `<th scope="col">${head}</th>`).join('')}</tr></thead><tbody>
${rows.join('\n')}
</tbody></table>`;
}

const list = (texts: readonly string[]): string =>
  texts.map((text) => `<code>${escapedHtml(text)}</code>`).join(', ');

const sentence = (text: DisplayText): string =>
  `${String(text).slice(0, 1).toUpperCase()}${String(text).slice(1)}`;
