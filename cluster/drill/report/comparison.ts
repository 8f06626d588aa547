/** The report section that compares a run with earlier runs. */
import type { PastRun } from '../../api/drill-report.ts';
import { type Html, html } from '../../base/html.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { reportMessages } from '../../base/i18n/messages/report.en.ts';
import { standingOf } from '../history/past-run.ts';
import type { Telling } from './head.ts';
import { section } from './sections.ts';
import { dateText, spanText } from './spans.ts';

const runsShownMax = 20;

/** Runs that are not comparable are ignored. */
export function comparisonSection(run: PastRun, runs: readonly PastRun[], { words }: Telling): Html {
  const { earlier, last, best } = standingOf(run, runs);
  if (last === null || best === null)
    return section(words.earlierRuns, html`<p class="quiet">${words.firstRun}</p>`);
  const rows = [
    { name: words.thisRun, ...run },
    { name: words.lastRun, ...last },
    { name: words.bestRun, ...best },
  ].map(
    ({ name, total, recoverMs, detectMs, startedAtMs }) =>
      html`<tr><td>${name}</td><td class="number">${total}</td><td class="number">${spanOrNever(recoverMs)}</td><td class="number">${spanOrNever(detectMs)}</td><td class="number quiet">${dateText(startedAtMs).slice(0, 10)}</td></tr>`,
  );
  const heads = [words.score, words.recovered, words.detected, words.date].map(
    (name) => html`<th scope="col" class="number">${name}</th>`,
  );
  return section(
    words.earlierRuns,
    html`<div class="runs">${trend([...earlier, run].slice(-runsShownMax))}<table><thead><tr><th></th>${heads}</tr></thead><tbody>${rows}</tbody></table></div>`,
  );

  function spanOrNever(ms: number | null): string {
    return ms === null ? words.never : spanText(ms);
  }
}

/** Null for the first run. */
export function standingText(run: PastRun, runs: readonly PastRun[]): DisplayText | null {
  const { earlier, aboveBest } = standingOf(run, runs);
  const count = earlier.length;
  if (aboveBest === null) return null;
  if (aboveBest > 0) return reportMessages.aboveBest({ count: count + 1, points: aboveBest });
  if (aboveBest === 0) return reportMessages.equalsBest({ count });
  return reportMessages.belowBest({ count, points: -aboveBest });
}

/** A line chart of the scores, with the latest highlighted. */
function trend(runs: readonly PastRun[]): Html {
  // Start the y axis at the lowest score to make changes visible.
  const lowest = Math.min(90, ...runs.map(({ total }) => total));
  const points = runs.map(({ total }, at) => ({
    total,
    x: 4 + (92 * at) / Math.max(1, runs.length - 1),
    y: Math.round((90 * (100 - total)) / (100 - lowest)) + 10,
  }));
  const path = points.map(({ x, y }, at) => `${at === 0 ? 'M' : 'L'}${x.toFixed(1)} ${y}`).join('');
  const dots = points.map(({ x, y, total }, at) => {
    const isNewest = at === points.length - 1;
    const place = `left:${x.toFixed(1)}%;top:${y}%`;
    return html`<i class="${isNewest ? 'now' : ''}" style="${place}" title="${total}"></i>${isNewest ? html`<em style="${place}">${total}</em>` : ''}`;
  });
  return html`<div class="trend" aria-hidden="true"><svg viewBox="0 0 100 100" preserveAspectRatio="none"><path d="${path}"/></svg>${dots}</div>`;
}
