/** The report section that shows two runs of a drill side by side. */
import type { DrillReport } from '../../api/drill-report.ts';
import { type Html, html } from '../../base/html.ts';
import { factsOf, figuresOf, type Telling } from './head.ts';
import { courseOf, section } from './sections.ts';
import { dateText } from './spans.ts';
import { spanOf } from './timeline-chart.ts';

export function besideSection(report: DrillReport, other: DrillReport, telling: Telling): Html {
  const { words } = telling;
  const [one, two] = [report, other].map(spanOf);
  const span = {
    fromMs: Math.min(one?.fromMs ?? 0, two?.fromMs ?? 0),
    toMs: Math.max(one?.toMs ?? 0, two?.toMs ?? 0),
  };
  const shown = { ...telling, span };
  const beside = figuresOf(other, words);
  const figures = figuresOf(report, words).map((figure, at) => {
    const cells = [figure, ...beside.slice(at, at + 1)].map(
      ({ value, isBad }) => html`<td class="number ${isBad ? 'lost-points' : ''}">${value}</td>`,
    );
    return html`<tr><th scope="row">${figure.name}</th>${cells}</tr>`;
  });
  const score = (run: DrillReport) => (run.result === 'aborted' ? words.aborted : run.score.total);
  const name = (run: DrillReport) => `${dateText(run.startedAtMs)} · ${factsOf(run, words)}`;
  return section(
    words.sideBySide,
    html`<table class="beside"><thead><tr><td></td><th scope="col" class="number">${words.thisRun}</th><th scope="col" class="number">${dateText(other.startedAtMs)}</th></tr></thead>
<tbody><tr><th scope="row">${words.score}</th><td class="number"><b>${score(report)}</b></td><td class="number"><b>${score(other)}</b></td></tr>${figures}</tbody></table>
<p class="quiet below">${words.sharedScale}</p>
<h3 class="below">${words.thisRun}</h3>${courseOf(report, shown).chart}
<h3 class="below">${name(other)}</h3>${courseOf(other, shown).chart}${courseOf(other, shown).story}`,
  );
}
