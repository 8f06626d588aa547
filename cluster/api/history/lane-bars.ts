/** Draws the spans of a lane for a saved report, which has no scripts. */

import { escapeControls } from '../../base/command-text.ts';
import { type Html, html } from '../../base/html.ts';
import type { DisplayText } from '../../i18n/message.ts';
import { laneMessages as messages } from '../../i18n/messages/lanes.en.ts';
import type { ClientSpan, MemberSpan, TimeRange, WriteSpan } from './lanes.ts';

type Span = WriteSpan | MemberSpan | ClientSpan;
type Look = readonly [tone: 'good' | 'strong' | 'plain' | 'wait' | 'bad' | 'unknown', label: DisplayText];

export const laneStyle = `
.lane{position:relative;height:20px;font-size:12px;line-height:20px}
.lane i{position:absolute;top:0;height:20px;min-width:2px;overflow:hidden;font-style:normal;white-space:nowrap;
text-overflow:ellipsis;text-indent:4px;border-right:1px solid var(--page)}
.lane .good{background:var(--ok-soft);color:var(--ok)}.lane .strong{background:var(--accent-soft);color:var(--ink)}
.lane .plain{background:var(--sunken);color:var(--ink-2)}.lane .wait{background:var(--warn-soft);color:var(--warn)}
.lane .bad{background:var(--bad-soft);color:var(--bad)}
.lane .unknown{border:1px dashed var(--strong);color:var(--ink-3)}`;

const looks = {
  acknowledged: ['good', messages.acknowledged],
  available: ['plain', messages.available],
  stopped: ['bad', messages.writesStopped],
  unknown: ['unknown', messages.notObserved],
  leader: ['strong', messages.leader],
  follower: ['plain', messages.follower],
  learner: ['plain', messages.learner],
  electing: ['wait', messages.electing],
  starting: ['wait', messages.starting],
  paused: ['wait', messages.isPaused],
  down: ['bad', messages.isDown],
  unreachable: ['bad', messages.unreachable],
  served: ['good', messages.served],
  waiting: ['wait', messages.waiting],
  expired: ['bad', messages.isExpired],
} as const satisfies Record<Span['state'], Look>;

function lookOf(span: Span): Look {
  if ('condition' in span && span.condition !== null && ['leader', 'follower'].includes(span.state))
    return ['wait', messages[`${span.condition}Role`]({ role: looks[span.state][1] })];
  if (!('lock' in span) || span.state !== 'served' || span.lock === null) return looks[span.state];
  const { isHeld, path } = span.lock;
  return isHeld ? ['strong', messages.holds({ path })] : ['good', messages.queued({ path })];
}

interface Scale {
  readonly range: TimeRange;
  readonly timeText: (atMs: number) => string;
  readonly translate: (text: DisplayText) => string;
}

/** The content of an element with the class `lane`. */
export function laneBars(spans: readonly Span[], { range, timeText, translate }: Scale): readonly Html[] {
  const percent = (ms: number) => ((100 * ms) / Math.max(1, range.toMs - range.fromMs)).toFixed(2);
  return spans.flatMap((span) => {
    const [fromMs, toMs] = [Math.max(span.fromMs, range.fromMs), Math.min(span.toMs, range.toMs)];
    if (toMs < fromMs) return [];
    const [tone, text] = lookOf(span);
    const label = escapeControls(translate(text));
    const place = `left:${percent(fromMs - range.fromMs)}%;width:${percent(toMs - fromMs)}%`;
    const title = `${label}, ${timeText(span.fromMs)} – ${timeText(span.toMs)}`;
    return html`<i class="${tone}" style="${place}" title="${title}">${label}</i>`;
  });
}
