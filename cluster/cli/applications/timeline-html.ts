/** Draws the lanes of a round for the report, which has no scripts. */

import type { ClientSpan, Lanes, MemberSpan, TimeRange, WriteSpan } from '../../api/history/lanes.ts';
import { escapeControls } from '../../base/command-text.ts';
import { type Html, html } from '../../base/html.ts';

type Look = readonly [tone: 'good' | 'strong' | 'plain' | 'wait' | 'bad' | 'unknown', label: string];

export const timelineStyle = `
.lanes{display:grid;grid-template-columns:fit-content(34%) 1fr;gap:4px 12px;font-size:12px;line-height:20px}
.lanes>span{overflow:hidden;text-overflow:ellipsis;white-space:nowrap;color:var(--ink-2)}
.lane{position:relative;height:20px}
.lane>*{position:absolute;top:0;height:20px;font-style:normal;white-space:nowrap}
.lane i{min-width:2px;overflow:hidden;text-overflow:ellipsis;text-indent:4px;border-right:1px solid var(--page)}
.lane b{padding-left:3px;border-left:2px solid var(--ink);font-weight:600}
.good{background:var(--ok-soft);color:var(--ok)}.strong{background:var(--accent-soft);color:var(--ink)}
.plain{background:var(--sunken);color:var(--ink-2)}.wait{background:var(--warn-soft);color:var(--warn)}
.bad{background:var(--bad-soft);color:var(--bad)}.unknown{border:1px dashed var(--strong);color:var(--ink-3)}
.axis{display:flex;justify-content:space-between;border-top:1px solid var(--line);color:var(--ink-3)}
.marks{margin-top:8px;padding-left:1.6em;font-size:13px;color:var(--ink-2)}.marks li+li{margin-top:0}`;

const looks = {
  acknowledged: ['good', 'acknowledged'],
  available: ['plain', 'available'],
  stopped: ['bad', 'stopped'],
  unknown: ['unknown', 'not observed'],
  leader: ['strong', 'leader'],
  follower: ['plain', 'follower'],
  learner: ['plain', 'learner'],
  electing: ['wait', 'no leader'],
  starting: ['wait', 'starting'],
  paused: ['wait', 'paused'],
  down: ['bad', 'down'],
  unreachable: ['bad', 'unreachable'],
  served: ['good', 'served'],
  waiting: ['wait', 'no service'],
  expired: ['bad', 'expired'],
} as const satisfies Record<(WriteSpan | MemberSpan | ClientSpan)['state'], Look>;

const clientLook = ({ state, lock }: ClientSpan): Look =>
  state === 'served' && lock !== null
    ? [lock.isHeld ? 'strong' : 'good', `${lock.isHeld ? 'holds' : 'queued for'} ${lock.path}`]
    : looks[state];

export function timelineHtml({ fromMs, toMs, writes, members, clients, marks }: Lanes): Html {
  const percent = (ms: number) => ((100 * ms) / Math.max(1, toMs - fromMs)).toFixed(2);
  const seconds = (atMs: number) => `${((atMs - fromMs) / 1_000).toFixed(1)} s`;
  const lane = <Span extends TimeRange>(
    name: string,
    spans: readonly Span[],
    lookOf: (span: Span) => Look,
  ) => {
    const bars = spans.map((span) => {
      const [tone, word] = lookOf(span);
      const label = escapeControls(word);
      const place = `left:${percent(span.fromMs - fromMs)}%;width:${percent(span.toMs - span.fromMs)}%`;
      return html`<i class="${tone}" style="${place}" title="${label}, ${seconds(span.fromMs)} to ${seconds(span.toMs)}">${label}</i>`;
    });
    return html`<span title="${name}">${name}</span><div class="lane">${bars}</div>`;
  };
  const ordered = marks.toSorted((a, b) => a.atMs - b.atMs);
  // The numbers of marks that are close together would overlap.
  const ticks = ordered.map(({ atMs }, index) => {
    const hasRoom = (ordered[index + 1]?.atMs ?? Number.POSITIVE_INFINITY) - atMs > (toMs - fromMs) / 20;
    return html`<b style="left:${percent(atMs - fromMs)}%">${hasRoom ? index + 1 : ''}</b>`;
  });
  return html`<div class="lanes"><span>Events</span><div class="lane">${ticks}</div>
${lane('Writes', writes, ({ state }) => looks[state])}
${members.map(({ member, spans }) => lane(`Member ${member}`, spans, ({ state }) => looks[state]))}
${clients.map(({ name, spans }) => lane(escapeControls(String(name)), spans, clientLook))}
<span></span><div class="axis">${[fromMs, (fromMs + toMs) / 2, toMs].map((atMs) => html`<span>${seconds(atMs)}</span>`)}</div></div>
<ol class="marks">${ordered.map(({ atMs, text }) => html`<li>${escapeControls(String(text))} <small>(${seconds(atMs)})</small></li>`)}</ol>`;
}
