/** The body sections and the footer of the HTML report. */

import type { DrillReport } from '#api/drills/drill-report.ts';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { type Html, html } from '#base/html.ts';
import { withCode } from '#base/report-page.ts';
import type { DisplayText } from '#i18n/message.ts';
import { joinText } from '#i18n/message.ts';
import { localize } from '../localize.ts';
import { repeatCommand } from '../run/repeat.ts';
import { consistencyOf } from '../scoring/consistency.ts';
import { commandEvents, reportEvents } from './events.ts';
import type { RenderContext } from './header.ts';
import { bulletList, cell, listItems, numberHeading, row, section } from './markup.ts';
import { describeRemovedFaults } from './removed-faults.ts';

const lostShownMax = 12;

export type Section = (report: DrillReport, context: RenderContext) => Html | null;

export const eventSection: Section = (report, context) => {
  if (report.injectedAtMs === null) return null;
  const { events, timesSinceFault } = context.labels;
  return section(events, html`<p class="quiet">${timesSinceFault}</p>${eventList(report, context)}`);
};

export function eventList(report: DrillReport, { language, labels }: RenderContext): Html {
  const items = reportEvents(report).map(({ atMs, kind, text, typed }) => {
    const command = typed === undefined ? '' : html` <code class="typed">${typed}</code>`;
    const description = html`<span class="${kind}">${withCode(textIn(text, language))}${command}</span>`;
    return html`<li><time>${labels.offset(atMs)}</time>${description}</li>`;
  });
  return html`<ol class="story">${items}</ol>`;
}

export const actionSection: Section = (report, { language, labels }) => {
  const { actions, checks, hints, autopilotTold, drill } = report;
  const translate = (text: LocalText | DisplayText) => withCode(localize(text, language));
  const acted = actions.map(({ atMs, text, outcome, problem, unsafe, price = 0 }) => {
    const rejection =
      outcome === 'refused'
        ? html` <span class="tag">${labels.rejected}</span> <small>${translate(problem ?? '')}</small>`
        : '';
    const charge = price === 0 ? '' : html` <span class="tag">${labels.price({ points: price })}</span>`;
    const penalties = unsafe.map(
      ({ why }) => html`<p class="unsafe-act"><b>${labels.unsafe}</b> ${translate(why)}</p>`,
    );
    return { atMs, content: html`${translate(text)}${rejection}${charge}${penalties}` };
  });
  const typed = commandEvents(report).map(({ atMs, text, typed: command = '' }) => ({
    atMs,
    content: html`<span class="quiet">${textIn(text, language)}</span> <code class="typed">${command}</code>`,
  }));
  const rows = [...checks.map(({ atMs, text }) => ({ atMs, content: translate(text) })), ...typed, ...acted]
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, content }) => row([cell(labels.offset(atMs), 'when'), cell(content)]));
  const table =
    rows.length === 0
      ? html`<p class="quiet">${labels.noActions}</p>`
      : html`<table class="steps"><tbody>${rows}</tbody></table>`;
  const titledList = (title: string, lines: readonly (LocalText | DisplayText)[]) =>
    lines.length === 0 ? [] : [html`<h3 class="below">${title}</h3>`, bulletList(lines.map(translate))];
  const steps = listItems(drill.reference.map(translate));
  const comparison = html`<div class="columns">
<div><h3>${labels.thisRun}</h3>${table}</div>
<div><h3>${labels.referenceSolution}</h3><ol>${steps}</ol></div>
</div>`;
  return section(labels.actions, [
    steps.length === 0 ? table : comparison,
    ...titledList(labels.solutions, drill.accepted),
    ...titledList(labels.hints, hints),
    ...titledList(labels.autopilotActivity, autopilotTold),
  ]);
};

export const removedFaultsSection: Section = (report, { language, labels }) => {
  const lines = describeRemovedFaults(report).map((line) => textIn(line, language));
  return lines.length === 0 ? null : section(labels.undone, bulletList(lines));
};

export const dataSection: Section = ({ verdict, injectedAtMs }, { language, labels }) => {
  if (verdict === null) return section(labels.data, html`<p>${labels.noHistory}</p>`);
  const { linearizability, broken, lost, lostCount, unread } = verdict;
  const counts = (['acknowledged', 'unknown', 'resurrected', 'phantom', 'duplicate'] as const)
    .filter((name) => verdict[name] > 0 || name === 'acknowledged')
    .map((name) => labels[name]({ count: verdict[name] }));
  return section(labels.data, [
    html`<p>${labels[consistencyOf(verdict)]} <span class="quiet">${counts.join(' · ')}</span></p>`,
    ...(verdict.application === undefined
      ? []
      : [html`<p>${localize(verdict.application.summary, language)}</p>`]),
    ...(unread.length === 0 ? [] : [html`<p>${labels.unreadable({ members: joinText(unread, '; ') })}</p>`]),
    ...(broken.length === 0 ? [] : [bulletList(broken.map((line) => localize(line, language)))]),
    ...(linearizability.counterExample === null
      ? []
      : [
          counterExample(
            linearizability.counterExample,
            localize(linearizability.summary, language),
            labels.counterexample,
          ),
        ]),
    ...(lost.length === 0 ? [] : [lostTable({ lost, lostCount, injectedAtMs }, labels)]),
  ]);
};

/** Embeds the SVG in an `img` element, where its scripts cannot run. */
function counterExample(svg: string, summary: string, title: string): Html {
  return html`<h3 style="margin-top:18px">${title}</h3>
<p class="quiet">${summary}</p>
<div class="counter"><img alt="${summary}" src="data:image/svg+xml,${encodeURIComponent(svg)}"></div>`;
}

function lostTable(
  {
    lost,
    lostCount,
    injectedAtMs,
  }: Pick<NonNullable<DrillReport['verdict']>, 'lost' | 'lostCount'> & Pick<DrillReport, 'injectedAtMs'>,
  labels: RenderContext['labels'],
): Html {
  const codeCell = (text: string) => cell(html`<code>${text}</code>`);
  const rows = lost.slice(0, lostShownMax).map(({ path, serial, zxid, acknowledgedAtMs }) => {
    const offset = labels.offset(acknowledgedAtMs - (injectedAtMs ?? acknowledgedAtMs));
    return row([
      codeCell(path),
      codeCell(serial),
      codeCell(`0x${BigInt(zxid).toString(16)}`),
      cell(offset, 'number'),
    ]);
  });
  const rest = lostCount - rows.length;
  const headers = [labels.lostWrites, labels.value, labels.transaction].map(
    (name) => html`<th scope="col">${name}</th>`,
  );
  return html`<table style="margin-top:18px">
<thead>${row([...headers, numberHeading(labels.acknowledgedAt)])}</thead>
<tbody>${rows}</tbody>
</table>${rest > 0 ? html`<p class="quiet">${labels.more({ count: rest })}</p>` : ''}`;
}

export const incidentSection: Section = ({ drill }, { language, labels }) => {
  const translate = (text: LocalText) => withCode(textIn(text, language));
  const rows: readonly (readonly [string, string | Html])[] = [
    [labels.symptoms, translate(drill.symptoms)],
    [labels.realIncidents, bulletList(drill.sources.map(translate))],
  ];
  return section(
    labels.incident,
    html`<dl class="pair">${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`,
  );
};

export function reportFooter(report: DrillReport, { labels }: RenderContext): Html {
  const { run, par } = report;
  const parNote = html`<p>${labels.measuredPar({ duration: labels.duration(par.recoverMs) })}</p>`;
  return html`<footer>
<p>${labels.repeatRun} <code>${repeatCommand(report)}</code></p>
${par.measuredRuns === 0 ? '' : parNote}
${report.commands.length ? html`<p>${labels.includesCommands}</p>` : ''}
<p>${labels.report} <code>${run}</code></p>
</footer>`;
}
