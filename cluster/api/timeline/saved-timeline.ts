/** Writes a timeline for a saved report, which has no scripts. */
import { escapeControls } from '#base/command-text.ts';
import { type Html, html } from '#base/html.ts';
import type { TimeRange } from '../history/timeline.ts';
import { type CreateElement, drawLegend, drawNames, drawTrack, laneTexts } from './draw-timeline.ts';
import { offsetText, placeMarks } from './lane-layout.ts';
import type { TimelineData } from './lane-model.ts';
import { laneStyle } from './lane-style.ts';

/** Without a script, the labels can be placed for only one width. A narrower page scales the whole timeline. */
const track = { width: 744, rem: 16 };
const namesWidth = 112;
const fullWidth = namesWidth + 8 + track.width;
const markRowsMax = 5;

export const savedLaneStyle = `${laneStyle}
.timeline{position:relative;overflow-x:auto;margin:0;outline-offset:4px;break-inside:avoid;--surface:var(--page);
--line-strong:var(--strong);--on-accent:var(--on);--lane-height:18px}
.timeline .ln{grid-template-columns:${namesWidth}px ${track.width}px;gap:0 8px;width:${fullWidth}px}
.timeline ul{position:absolute;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
@media screen{.timeline{container-type:inline-size}
@container (width<${fullWidth}px){.timeline .ln{zoom:.88}}
@container (width<${Math.ceil(fullWidth * 0.88)}px){.timeline .ln{zoom:.77}}}
@media print{.timeline{overflow:visible;zoom:.79}}`;

const element: CreateElement<Html> = (tag, { key: _, className, style = {}, ...rest }, ...children) => {
  const rules = Object.entries(style).flatMap(([name, value]) =>
    value === undefined
      ? []
      : `${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}:${typeof value === 'number' ? `${value.toFixed(1)}px` : value}`,
  );
  const attributes = Object.entries({ ...rest, class: className, style: rules.join(';') }).flatMap(
    ([name, value]) =>
      value === undefined || value === '' ? [] : html` ${name}="${escapeControls(String(value))}"`,
  );
  const content = children.map(
    (child) => html`${typeof child === 'string' ? escapeControls(child) : (child ?? '')}`,
  );
  return html`<${tag}${attributes}>${content}</${tag}>`;
};

export function savedTimeline(
  data: TimelineData,
  {
    range,
    originMs,
    label,
  }: { readonly range: TimeRange; readonly originMs: number; readonly label: string },
): Html {
  const scale = { fromMs: range.fromMs, toMs: Math.max(range.toMs, range.fromMs + 1), ...track };
  const usedRows = placeMarks(scale, data.marks, markRowsMax).map((mark) => (mark.label?.row ?? 0) + 1);
  const markRows = Math.max(1, ...usedRows);
  const texts = laneTexts(data, (atMs) => data.localize(offsetText(atMs - originMs, 0)));
  return html`<figure class="timeline" tabindex="0" aria-label="${label}">
<div class="ln" aria-hidden="true" style="--mark-rows:${markRows}"><div class="ln-names">${drawNames(element, data)}</div>
<div class="ln-track">${drawTrack(element, data, { scale, markRows, origin: originMs })}</div>
<div class="ln-legend">${drawLegend(element, data)}</div></div>
<ul>${texts.map((text) => element('li', {}, text))}</ul></figure>`;
}
