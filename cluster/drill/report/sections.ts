/** The parts of a report below its head, each a section. */
import type { DrillReport } from '../../api/drill-report.ts';
import { type LocalText, textIn } from '../../api/drills.ts';
import { type Html, html } from '../../base/html.ts';
import { consistencyOf } from '../judge/consistency.ts';
import type { Telling } from './head.ts';
import { momentText, spanText } from './spans.ts';
import { diagnosisText, storyOf } from './story.ts';
import { type Span, spanOf, timelineChart } from './timeline-chart.ts';
import { undoneLines } from './undone.ts';

/** Marks on the axis; more would hide it. */
const marksMax = 30;
const lostShownMax = 12;

type Section = (report: DrillReport, telling: Telling) => Html | null;

export function section(title: string, content: Html | readonly Html[]): Html {
  return html`<section><h2>${title}</h2>${content}</section>`;
}

export const courseOfEvents: Section = (report, telling) => {
  if (report.injectedAtMs === null) return null;
  const { chart, story } = courseOf(report, { ...telling, span: spanOf(report) });
  return section(telling.words.courseOfEvents, html`${chart}${story}`);
};

/** A run on its axis, and the same in words; `span` is the part of it that is shown. */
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
        html`<tr class="${at === 0 ? 'first' : ''}"><td>${at === 0 ? words[part] : ''}</td><td class="number">${at === 0 ? `${points} ${words.of} ${of}` : ''}</td><td>${textIn(reason.why, language)}</td><td class="number ${reason.points < reason.of ? 'less' : 'quiet'}">${reason.points} / ${reason.of}</td></tr>`,
    ),
  );
  const extra = (name: string, text: string, points: string) =>
    html`<tr class="first"><td>${name}</td><td class="number"></td><td>${text}</td><td class="number lost-points">${points}</td></tr>`;
  return section(
    words.score,
    html`<table class="score"><tbody>${rows}${score.cappedBy === null ? '' : extra('', `${words.capped} ${textIn(score.cappedBy, language)}`, '≤ 40')}${score.unsafePoints === 0 ? '' : extra(words.unsafePoints, '', `−${score.unsafePoints}`)}
<tr class="sum"><td>${words.total}</td><td class="number">${score.total} ${words.of} 100</td><td></td><td></td></tr></tbody></table>`,
  );
};

export const actionSection: Section = ({ actions, hints, autopilotTold }, { language, words }) => {
  const say = (text: LocalText) => textIn(text, language);
  const rows = actions.map(
    ({ atMs, text, outcome, problem, unsafe }) =>
      html`<tr><td class="when">${momentText(atMs)}</td><td>${say(text)}${outcome === 'refused' ? html` <span class="tag">${words.refused}</span> <small>${problem ?? ''}</small>` : ''}
${unsafe.map(({ weight, why }) => html`<p class="unsafe-act"><b>−${weight}</b> ${say(why)}</p>`)}</td></tr>`,
  );
  const table =
    actions.length === 0
      ? html`<p class="quiet">${words.noActions}</p>`
      : html`<table><tbody>${rows}</tbody></table>`;
  const listed = (title: string, lines: readonly LocalText[]) =>
    lines.length === 0
      ? ''
      : html`<h3 class="below">${title}</h3><ul>${lines.map((line) => html`<li>${say(line)}</li>`)}</ul>`;
  return section(
    words.actions,
    html`${table}${listed(words.hints, hints)}${listed(words.autopilotTold, autopilotTold)}`,
  );
};

export const undoneSection: Section = (report, { language, words }) => {
  const lines = undoneLines(report);
  return lines.length === 0
    ? null
    : section(words.undone, html`<ul>${lines.map((line) => html`<li>${textIn(line, language)}</li>`)}</ul>`);
};

export const dataSection: Section = ({ verdict, injectedAtMs }, { words }) => {
  if (verdict === null) return section(words.data, html`<p>${words.noHistory}</p>`);
  const { linearizability, broken, lost, lostCount, unread } = verdict;
  const said = {
    kept: words.consistent,
    broken: words.inconsistent,
    unsure: words.undecided,
    unseen: words.noHistory,
  }[consistencyOf(verdict)];
  const counts = (['acknowledged', 'unknown', 'resurrected', 'phantom', 'duplicate'] as const)
    .filter((name) => verdict[name] > 0 || name === 'acknowledged')
    .map((name) => `${verdict[name]} ${words[name]}`);
  return section(words.data, [
    html`<p>${said} <span class="quiet">${counts.join(' · ')}</span></p>`,
    ...(unread.length === 0 ? [] : [html`<p>${words.notRead} ${unread.join('; ')}</p>`]),
    ...(broken.length === 0 ? [] : [html`<ul>${broken.map((line) => html`<li>${String(line)}</li>`)}</ul>`]),
    ...(linearizability.counterExample === null
      ? []
      : [
          counterExample(
            linearizability.counterExample,
            String(linearizability.summary),
            words.smallestHistory,
          ),
        ]),
    ...(lost.length === 0 ? [] : [lostTable({ lost, lostCount, injectedAtMs }, words)]),
  ]);
};

/** As a picture, so that nothing in it is ever run. */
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
  return html`<table style="margin-top:18px"><thead><tr>${heads}<th scope="col" class="number">${words.acknowledgedAt}</th></tr></thead><tbody>${rows}</tbody></table>${rest > 0 ? html`<p class="quiet">+ ${rest} ${words.more}</p>` : ''}`;
}

/** What stands between backticks is a command or a name. */
function withCode(text: string): Html {
  const parts = text.split(/`([^`]+)`/);
  return html`${parts.map((part, at) => (at % 2 === 1 ? html`<code>${part}</code>` : html`${part}`))}`;
}

export const incidentSection: Section = ({ drill, answer }, { language, words }) => {
  const say = (text: LocalText) => withCode(textIn(text, language));
  const { en, zh } = diagnosisText(answer);
  const rows: readonly (readonly [string, string | Html])[] = [
    [words.symptoms, say(drill.symptoms)],
    [words.question, say(drill.question)],
    [words.answer, language === 'en' ? `${en.slice(0, 1).toUpperCase()}${en.slice(1)}.` : `${zh}。`],
    [words.accepted, html`<ul>${drill.accepted.map((way) => html`<li>${say(way)}</li>`)}</ul>`],
    [words.grounding, html`<ul>${drill.grounding.map((line) => html`<li>${say(line)}</li>`)}</ul>`],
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
  return html`<footer><p>${words.again} <code>muster drill run ${drill.id}${by} --seed ${seed}</code></p>
${par.measuredRuns === 0 ? '' : html`<p>${words.measured} ${words.par}: ${spanText(par.recoverMs)}.</p>`}<p>${words.run} <code>${run}</code></p></footer>`;
}
