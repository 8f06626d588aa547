/** The result of `muster test` as one HTML page. */

import type { PathEvent } from '#api/faults/application-tests.ts';
import { escapeControls } from '#base/command-text.ts';
import { durationText } from '#base/duration-text.ts';
import { type Html, html } from '#base/html.ts';
import { reportPage } from '#base/report-page.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import type { DisplayText } from '#i18n/message.ts';
import { countText } from '../shared/count-text.ts';
import { stored } from '../shared/wording.ts';
import { requestRows } from './request-rows.ts';
import {
  hasDetails,
  headlineOf,
  notesOf,
  type ReportedRound,
  runsText,
  shownFindings,
  shownOutput,
  type TestResult,
  totalText,
} from './test-result.ts';
import { timelineHtml, timelineStyle } from './timeline-html.ts';

const labels = { passed: 'Passed', failed: 'Failed', notTested: 'Not tested', skipped: 'Skipped' } as const;

const style = `
h1+p{margin-top:12px}a{color:var(--accent)}td,li,p{overflow-wrap:anywhere}
td:first-child{width:30%}td small{display:block}
.status{padding:1px 8px;border-radius:4px;font-size:13px;font-weight:600;white-space:nowrap}
.status.passed{background:var(--ok-soft);color:var(--ok)}.status.failed{background:var(--bad-soft);color:var(--bad)}
.status.skipped{background:var(--sunken);color:var(--ink-2)}.status.notTested{background:var(--warn-soft);color:var(--warn)}
.requests{margin:8px 0 12px;overflow-x:auto;font-size:13px}.requests td{width:auto;white-space:nowrap}
li p{color:var(--ink-2)}ul+p{margin-top:8px}
pre{padding:10px 12px;border-radius:6px;background:var(--sunken);white-space:pre-wrap}
@media(max-width:600px){main{padding:16px}.number{display:none}th,td{padding-right:8px}}
${timelineStyle}`;

export function resultPage(result: TestResult): string {
  const { command, engine, instances, sessionTimeoutMs, durationMs, rounds } = result;
  const facts = [
    `Engine: ${engine}`,
    countText(instances, 'instance'),
    ...(sessionTimeoutMs === null ? [] : [`session timeout ${stored(durationText(sessionTimeoutMs))}`]),
    `duration ${stored(durationText(durationMs))}`,
  ];
  const content = html`<h1>${totalText(result)}</h1>
<p><code>${text(command.map((word) => quoteArgument(word)).join(' '))}</code></p>
<p class="quiet">${facts.join(', ')}</p>
${notesOf(result).map((note) => html`<p>${text(note)}</p>`)}
<section><h2>Rounds</h2><table>
<tr><th>Round</th><th>Result</th><th>Observed</th><th class="number">Time</th></tr>
${rounds.map(row)}</table></section>
${rounds.filter(hasDetails).map(details)}`;
  return reportPage({ language: 'en', title: `muster test: ${totalText(result)}`, style, content });
}

const text = (value: DisplayText): string => escapeControls(stored(value));

const badge = (round: ReportedRound): Html =>
  html`<span class="status ${round.status}">${labels[round.status]}${runsText(round)}</span>`;

function row(round: ReportedRound): Html {
  const { name, fault, durationMs } = round;
  return html`<tr><td>${hasDetails(round) ? html`<a href="#${name}">${name}</a>` : name}<small>${text(fault)}</small></td>
<td>${badge(round)}</td><td>${text(headlineOf(round))}</td><td class="number">${text(durationText(durationMs))}</td></tr>`;
}

function requestTable(events: readonly PathEvent[]): Html | string {
  const [header = [], ...rows] = requestRows(events);
  if (rows.length === 0) return '';
  return html`<div class="requests"><table aria-label="Last requests"><tr>${header.map((it) => html`<th>${it}</th>`)}</tr>
${rows.map((cells) => html`<tr>${cells.map((it) => html`<td>${text(it)}</td>`)}</tr>`)}</table></div>`;
}

function details(round: ReportedRound): Html {
  const { name, fault, status, summary, accepted, lanes, outputFile, repeat } = round;
  const items = [
    ...shownFindings(round).map(
      (it) =>
        html`<li>${text(it.text)}<p>${text(it.advice ?? '')}</p>${requestTable(it.requests ?? [])}</li>`,
    ),
    ...accepted.map((it) => html`<li>Accepted: ${text(it.text)}</li>`),
  ];
  const { title, lines: output } = shownOutput(round);
  const lastOutput = html`<h3 class="below">${title}</h3>
${output.length === 0 ? html`<p>The application printed nothing.</p>` : html`<pre><code>${text(output.join('\n'))}</code></pre>`}`;
  return html`<section id="${name}"><h2>${name}: ${text(fault)} ${badge(round)}</h2>
${items.length === 0 ? '' : html`<ul>${items}</ul>`}<p>${text(summary)}</p>
${lanes === null ? '' : html`<h3 class="below">Timeline</h3>${timelineHtml(lanes)}`}
${status === 'passed' ? '' : lastOutput}
${outputFile === null ? '' : html`<p>The whole output is in <code>${text(outputFile)}</code>.</p>`}
<h3 class="below">To repeat this round</h3><pre><code>${text(repeat)}</code></pre></section>`;
}
