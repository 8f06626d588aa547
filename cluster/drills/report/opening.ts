/** The first screen of the HTML report: the title, the verdicts, the timeline and the takeaways. The score is folded below them. */

import { type DrillReport, type Headline, headlineOf, type PastRun } from '#api/drills/drill-report.ts';
import { type DrillRunView, type LocalText, textIn } from '#api/drills/drills.ts';
import { Html, html } from '#base/html.ts';
import { withCode } from '#base/report-page.ts';
import type { DisplayText } from '#i18n/message.ts';
import { summarizeDrillRun } from '../history/past-run.ts';
import { localize } from '../localize.ts';
import { formatUtcDate } from '../time-format.ts';
import { otherProblems } from './advice.ts';
import { comparisonSection, rankingMessage } from './comparison.ts';
import { type RenderContext, reportKeyFigures, runSubtitle } from './header.ts';
import type { ReportLabels } from './labels.ts';
import { cell, listItems, row } from './markup.ts';
import { runbookPagesFor } from './runbook-pages.ts';
import { formatPoints, type ScoreRow, scoreRows } from './score-rows.ts';
import {
  incidentTakeaways,
  mistakeTakeaways,
  type Takeaway,
  takeawaysOf,
  type VerdictLine,
  verdictLines,
} from './takeaways.ts';
import { timelineChart } from './timeline-chart.ts';

/** Icons keep the result recognizable in monochrome print. */
const resultIcons: Readonly<Record<Headline, Html>> = {
  passed: new Html('<svg viewBox="0 0 20 20" aria-hidden="true"><path d="m3 10.5 4.5 4.5L17 5"/></svg>'),
  recoveredUnsafely: new Html('<svg viewBox="0 0 20 20" aria-hidden="true"><path d="M10 3v9m0 4v1"/></svg>'),
  failed: new Html('<svg viewBox="0 0 20 20" aria-hidden="true"><path d="m4.5 4.5 11 11m0-11-11 11"/></svg>'),
  aborted: new Html('<svg viewBox="0 0 20 20" aria-hidden="true"><path d="M4 10h12"/></svg>'),
};

const verdictIcons = {
  yes: resultIcons.passed,
  no: resultIcons.failed,
  accepted: resultIcons.recoveredUnsafely,
  unknown: resultIcons.aborted,
};

export function reportHeader(report: DrillReport, earlier: readonly PastRun[], context: RenderContext): Html {
  const headline = headlineOf(report);
  const state = html`<div class="state">${resultIcons[headline]}${context.labels[headline]}</div>`;
  return html`${titleLines(report, { headline, state }, context)}
${mistakeList(mistakeTakeaways(report, context))}${verdictList(verdictLines(report, earlier, context))}${timelineChart(report, context)}${takeawayList(takeawaysOf(report, context), report, context)}`;
}

export interface Progress {
  readonly checked: NonNullable<DrillRunView['checked']>;
  readonly earlier: readonly PastRun[];
}

export function provisionalHeader(
  report: DrillReport,
  { checked, earlier }: Progress,
  context: RenderContext,
): Html {
  const { labels } = context;
  const pending = {
    serviceIsBack: labels.checkingService,
    nothingWasLost: labels.checkingData,
    survivesRestart: labels.checkingRestart,
    applicationRecovered: '',
  };
  const verdicts = verdictLines(report, earlier, context).map(
    (line): VerdictLine =>
      checked.some((name) => name === line.name)
        ? line
        : { ...line, answer: 'unknown', lead: labels.checking, detail: pending[line.name] },
  );
  const takeaways = report.injectedAtMs === null ? [] : incidentTakeaways(report, context);
  return html`${titleLines(report, { headline: '', state: html`` }, context)}
${verdictList(verdicts)}${timelineChart(report, context)}${takeawayList(takeaways, report, context)}`;
}

function titleLines(
  report: DrillReport,
  { headline, state }: { readonly headline: string; readonly state: Html },
  { language, labels }: RenderContext,
): Html {
  return html`<div class="title ${headline}"><h1>${textIn(report.drill.title, language)}</h1>
${state}</div>
<p class="facts">${runSubtitle(report, labels)} · ${formatUtcDate(report.startedAtMs)}</p>`;
}

function mistakeList(mistakes: readonly Takeaway[]): readonly Html[] {
  return mistakes.map(
    ({ lead, excerpt }) =>
      html`<p class="mistake"><b>${withCode(lead)}</b>${excerpt === null ? '' : html` <code class="typed">${excerpt}</code>`}</p>`,
  );
}

/** A line must not end between a number and its unit. */
const keepUnits = (text: string) => text.replace(/(?<=\d) (?=(?:ms|s|min|h)\b)/g, '\u00a0');

function verdictList(lines: readonly VerdictLine[]): Html {
  const items = lines.map(
    ({ title, answer, lead, detail }) =>
      html`<div class="${answer}"><dt>${title}</dt><dd class="state">${verdictIcons[answer]}${lead}</dd><dd>${withCode(keepUnits(detail))}</dd></div>`,
  );
  return items.length === 0 ? html`` : html`<dl class="verdicts">${items}</dl>`;
}

function takeawayList(takeaways: readonly Takeaway[], report: DrillReport, context: RenderContext): Html {
  const items = takeaways.map(({ title, lead, excerpt, detail }) => {
    const quotation = excerpt === null ? '' : html`<code class="excerpt">${excerpt}</code>`;
    return html`<div><dt>${title}</dt><dd><b>${withCode(lead)}</b>${quotation}<p>${withCode(detail)}</p></dd></div>`;
  });
  if (items.length === 0) return html``;
  const links = runbookPagesFor(report).map((page) => withCode(`\`muster runbook ${page}\``));
  const runbook =
    links.length === 0
      ? ''
      : html`<div><dt>${context.labels.runbook}</dt><dd class="links">${links}</dd></div>`;
  return html`<dl class="takeaways">${items}${runbook}</dl>`;
}

export function resultSection(
  report: DrillReport,
  earlier: readonly PastRun[],
  context: RenderContext,
): Html {
  const { language, labels } = context;
  const { result, score } = report;
  const listOf = (texts: readonly (LocalText | DisplayText)[]) =>
    texts.length === 0
      ? ''
      : html`<ul class="why">${listItems(texts.map((text) => withCode(localize(text, language))))}</ul>`;
  const reasonList = listOf(otherProblems(report));
  const figures = reportKeyFigures(report, labels).map(
    ({ name, value, detail, isBad }) =>
      html`<div><dt>${name}</dt><dd class="${isBad ? 'bad' : ''}">${value}</dd><dd>${detail}</dd></div>`,
  );
  const figureList = html`<dl class="figures">${figures}</dl>`;
  if (result === 'aborted') return html`<section class="outcome">${reasonList}${figureList}</section>`;
  const run = summarizeDrillRun(report);
  const ranking = rankingMessage(run, earlier);
  const { deductions, fullMarks } = scoreRows(report);
  return html`<section class="outcome" aria-label="${labels.score}">${reasonList}
<details><summary>${labels.scoreDetails}</summary>
<div class="result"><div class="total">${score.total}<small>/ 100</small></div>${partsBar(report, labels)}</div>
${listOf(ranking === null ? [] : [ranking])}${figureList}${scoreTable([...deductions, ...fullMarks], context)}
${comparisonSection(run, earlier, context)}</details></section>`;
}

function partsBar({ score }: DrillReport, labels: ReportLabels): Html {
  const parts = score.parts.map(({ part, points, of }) => {
    const filledPercent = of === 0 ? 100 : ((100 * points) / of).toFixed(1);
    const gauge = html`<span><i style="width:${filledPercent}%"></i></span>`;
    const caption = html`<small>${labels[part]} <b>${points}</b></small>`;
    return html`<div class="${part}" style="flex:${of || 15}">${gauge}${caption}</div>`;
  });
  return html`<div class="bar">${parts}</div>`;
}

function scoreTable(rows: readonly ScoreRow[], { language, labels }: RenderContext): Html {
  const lines = rows.map((reason, index) =>
    row([
      cell(rows[index - 1]?.part === reason.part ? '' : labels[reason.part]),
      cell(withCode(textIn(reason.why, language))),
      cell(formatPoints(reason), reason.points < reason.of ? 'number less' : 'number quiet'),
    ]),
  );
  return html`<table class="score"><tbody>${lines}</tbody></table>`;
}
