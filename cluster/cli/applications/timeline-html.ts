/** Draws the lanes of a round for the report, which has no scripts. */

import { laneBars, laneStyle } from '../../api/history/lane-bars.ts';
import type { Lanes } from '../../api/history/lanes.ts';
import { escapeControls } from '../../base/command-text.ts';
import { type Html, html } from '../../base/html.ts';

export const timelineStyle = `${laneStyle}
.lanes{display:grid;grid-template-columns:fit-content(34%) 1fr;gap:4px 12px;font-size:12px;line-height:20px}
.lanes>span{overflow:hidden;text-overflow:ellipsis;white-space:nowrap;color:var(--ink-2)}
.lane b{position:absolute;top:0;height:20px;padding-left:3px;border-left:2px solid var(--ink);font-weight:600}
.axis{display:flex;justify-content:space-between;border-top:1px solid var(--line);color:var(--ink-3)}
.marks{margin-top:8px;padding-left:1.6em;font-size:13px;color:var(--ink-2)}.marks li+li{margin-top:0}`;

export function timelineHtml({ fromMs, toMs, writes, members, clients, marks }: Lanes): Html {
  const percent = (ms: number) => ((100 * ms) / Math.max(1, toMs - fromMs)).toFixed(2);
  const seconds = (atMs: number) => `${((atMs - fromMs) / 1_000).toFixed(1)} s`;
  const scale = { range: { fromMs, toMs }, timeText: seconds, translate: String };
  const lane = (name: string, spans: Parameters<typeof laneBars>[0]) =>
    html`<span title="${name}">${name}</span><div class="lane">${laneBars(spans, scale)}</div>`;
  const ordered = marks.toSorted((a, b) => a.atMs - b.atMs);
  // The numbers of marks that are close together would overlap.
  const ticks = ordered.map(({ atMs }, index) => {
    const hasRoom = (ordered[index + 1]?.atMs ?? Number.POSITIVE_INFINITY) - atMs > (toMs - fromMs) / 20;
    return html`<b style="left:${percent(atMs - fromMs)}%">${hasRoom ? index + 1 : ''}</b>`;
  });
  return html`<div class="lanes"><span>Events</span><div class="lane">${ticks}</div>
${lane('Writes', writes)}
${members.map(({ member, spans }) => lane(`Member ${member}`, spans))}
${clients.map(({ name, spans }) => lane(escapeControls(String(name)), spans))}
<span></span><div class="axis">${[fromMs, (fromMs + toMs) / 2, toMs].map((atMs) => html`<span>${seconds(atMs)}</span>`)}</div></div>
<ol class="marks">${ordered.map(({ atMs, text }) => html`<li>${escapeControls(String(text))} <small>(${seconds(atMs)})</small></li>`)}</ol>`;
}
