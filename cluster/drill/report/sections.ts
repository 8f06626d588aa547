/** The body sections and the footer of the HTML report. */
import type { DrillReport } from '../../api/drill-report.ts';
import { type LocalText, textIn } from '../../api/drills.ts';
import { type Html, html } from '../../base/html.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { asSentence, joinText } from '../../base/i18n/message.ts';
import { consistencyOf } from '../judge/consistency.ts';
import { localize } from '../localize.ts';
import type { Telling } from './head.ts';
import { momentText, spanText } from './spans.ts';
import { diagnosisText, storyOf } from './story.ts';
import { type Span, spanOf, timelineChart } from './timeline-chart.ts';
import { undoneLines } from './undone.ts';

/** More markers would obscure the chart. */
const marksMax = 30;
const lostShownMax = 12;

type Section = (report: DrillReport, telling: Telling) => Html | null;

export function section(title: string, content: Html | readonly Html[]): Html {
  return html`<section><h2>${title}</h2>${content}</section>`;
}

export const courseOfEvents: Section = (report, telling) => {
  if (report.injectedAtMs === null) return null;
  const { chart, story } = courseOf(report, { ...telling, span: spanOf(report) });
  return section(telling.words.timeline, html`${chart}${story}`);
};

/** The timeline chart for `range` and the numbered list of events. */
export function courseOf(
  report: DrillReport,
  { language, words, span }: Telling & { readonly span: Span },
): { readonly chart: Html; readonly story: Html } {
  let number = 0;
  const story = storyOf(report).map((entry) => {
    const isMarked = entry.kind !== 'ensemble' && number < marksMax;
    if (isMarked) number += 1;
    return { ...entry, number: isMarked ? number : 0 };
  });
  const items = story.map(
    ({ atMs, kind, text, number: at }) =>
      html`<li><span>${at === 0 ? '' : html`<b class="mark ${kind}">${at}</b>`}</span><time>${momentText(atMs)}</time><span class="${kind === 'ensemble' ? 'plain' : ''}">${textIn(text, language)}</span></li>`,
  );
  const marked = story.filter(({ number: at }) => at > 0);
  return {
    chart: timelineChart(report, { marked, words, span }),
    story: html`<ol class="story">${items}</ol>`,
  };
}

export const scoreSection: Section = ({ result, score }, { language, words }) => {
  if (result === 'aborted') return null;
  const rows = score.parts.flatMap(({ part, points, of, reasons }) =>
    reasons.map(
      (reason, at) =>
        html`<tr class="${at === 0 ? 'first' : ''}"><td>${at === 0 ? words[part] : ''}</td><td class="number">${at === 0 ? words.points({ points, maximum: of }) : ''}</td><td>${textIn(reason.why, language)}</td><td class="number ${reason.points < reason.of ? 'less' : 'quiet'}">${reason.points} / ${reason.of}</td></tr>`,
    ),
  );
  const extra = (name: string, text: string, points: string) =>
    html`<tr class="first"><td>${name}</td><td class="number"></td><td>${text}</td><td class="number lost-points">${points}</td></tr>`;
  return section(
    words.score,
    html`<table class="score"><tbody>${rows}${score.cappedBy === null ? '' : extra('', `${words.capped} ${textIn(score.cappedBy, language)}`, '≤ 40')}${score.unsafePoints === 0 ? '' : extra(words.unsafeActions, '', `−${score.unsafePoints}`)}
<tr class="sum"><td>${words.total}</td><td class="number">${words.points({ points: score.total, maximum: 100 })}</td><td></td><td></td></tr></tbody></table>`,
  );
};

export const actionSection: Section = ({ actions, hints, autopilotTold }, { language, words }) => {
  const say = (text: LocalText | DisplayText) => localize(text, language);
  const rows = actions.map(
    ({ atMs, text, outcome, problem, unsafe }) =>
      html`<tr><td class="when">${momentText(atMs)}</td><td>${say(text)}${outcome === 'refused' ? html` <span class="tag">${words.rejected}</span> <small>${say(problem ?? '')}</small>` : ''}
${unsafe.map(({ weight, why }) => html`<p class="unsafe-act"><b>−${weight}</b> ${say(why)}</p>`)}</td></tr>`,
  );
  const table =
    actions.length === 0
      ? html`<p class="quiet">${words.noActions}</p>`
      : html`<table><tbody>${rows}</tbody></table>`;
  const listed = (title: string, lines: readonly (LocalText | DisplayText)[]) =>
    lines.length === 0
      ? ''
      : html`<h3 class="below">${title}</h3><ul>${lines.map((line) => html`<li>${say(line)}</li>`)}</ul>`;
  return section(
    words.actions,
    html`${table}${listed(words.hints, hints)}${listed(words.autopilotActivity, autopilotTold)}`,
  );
};

export const undoneSection: Section = (report, { language, words }) => {
  const lines = undoneLines(report);
  return lines.length === 0
    ? null
    : section(words.undone, html`<ul>${lines.map((line) => html`<li>${textIn(line, language)}</li>`)}</ul>`);
};

export const dataSection: Section = ({ verdict, injectedAtMs }, { language, words }) => {
  if (verdict === null) return section(words.data, html`<p>${words.noHistory}</p>`);
  const { linearizability, broken, lost, lostCount, unread } = verdict;
  const counts = (['acknowledged', 'unknown', 'resurrected', 'phantom', 'duplicate'] as const)
    .filter((name) => verdict[name] > 0 || name === 'acknowledged')
    .map((name) => words[name]({ count: verdict[name] }));
  return section(words.data, [
    html`<p>${words[consistencyOf(verdict)]} <span class="quiet">${counts.join(' · ')}</span></p>`,
    ...(unread.length === 0 ? [] : [html`<p>${words.unreadable({ members: joinText(unread, '; ') })}</p>`]),
    ...(broken.length === 0
      ? []
      : [html`<ul>${broken.map((line) => html`<li>${localize(line, language)}</li>`)}</ul>`]),
    ...(linearizability.counterExample === null
      ? []
      : [
          counterExample(
            linearizability.counterExample,
            localize(linearizability.summary, language),
            words.counterexample,
          ),
        ]),
    ...(lost.length === 0 ? [] : [lostTable({ lost, lostCount, injectedAtMs }, words)]),
  ]);
};

/** Embeds the SVG in an `img` element, where its scripts cannot run. */
function counterExample(svg: string, summary: string, title: string): Html {
  return html`<h3 style="margin-top:18px">${title}</h3><p class="quiet">${summary}</p><div class="counter"><img alt="${summary}" src="data:image/svg+xml,${encodeURIComponent(svg)}"></div>`;
}

function lostTable(
  {
    lost,
    lostCount,
    injectedAtMs,
  }: Pick<NonNullable<DrillReport['verdict']>, 'lost' | 'lostCount'> & Pick<DrillReport, 'injectedAtMs'>,
  words: Telling['words'],
): Html {
  const rows = lost
    .slice(0, lostShownMax)
    .map(
      ({ path, serial, zxid, acknowledgedAtMs }) =>
        html`<tr><td><code>${path}</code></td><td><code>${serial}</code></td><td><code>0x${BigInt(zxid).toString(16)}</code></td><td class="number">${momentText(acknowledgedAtMs - (injectedAtMs ?? acknowledgedAtMs))}</td></tr>`,
    );
  const rest = lostCount - rows.length;
  const heads = [words.lostWrites, words.value, words.transaction].map(
    (name) => html`<th scope="col">${name}</th>`,
  );
  return html`<table style="margin-top:18px"><thead><tr>${heads}<th scope="col" class="number">${words.acknowledgedAt}</th></tr></thead><tbody>${rows}</tbody></table>${rest > 0 ? html`<p class="quiet">${words.more({ count: rest })}</p>` : ''}`;
}

/** Renders text between backticks as code. */
function withCode(text: string): Html {
  const parts = text.split(/`([^`]+)`/);
  return html`${parts.map((part, at) => (at % 2 === 1 ? html`<code>${part}</code>` : html`${part}`))}`;
}

export const incidentSection: Section = ({ drill, answer }, { language, words }) => {
  const say = (text: LocalText) => withCode(textIn(text, language));
  const rows: readonly (readonly [string, string | Html])[] = [
    [words.symptoms, say(drill.symptoms)],
    [words.question, say(drill.question)],
    [words.rootCause, localize(asSentence(diagnosisText(answer)), language)],
    [words.solutions, html`<ul>${drill.accepted.map((way) => html`<li>${say(way)}</li>`)}</ul>`],
    [words.realIncidents, html`<ul>${drill.grounding.map((line) => html`<li>${say(line)}</li>`)}</ul>`],
  ];
  return section(
    words.incident,
    html`<dl class="pair">${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`,
  );
};

export function reportFoot(
  { run, seed, drill, operator, autopilot, par }: DrillReport,
  { words }: Telling,
): Html {
  const by = `${operator === 'person' ? '' : ` --operator ${operator}`}${autopilot ? ' --autopilot' : ''}`;
  return html`<footer><p>${words.repeatRun} <code>muster drill run ${drill.id}${by} --seed ${seed}</code></p>
${par.measuredRuns === 0 ? '' : html`<p>${words.measuredPar({ duration: spanText(par.recoverMs) })}</p>`}<p>${words.run} <code>${run}</code></p></footer>`;
}
