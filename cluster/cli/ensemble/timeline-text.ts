/** Draws the lanes of a timeline with one character for each interval. */

import type { ClientSpan, Lanes, MemberSpan, TimeRange, WriteSpan } from '#api/history/timeline.ts';
import { shortenLabel } from '#api/timeline/distinct-label.ts';
import { durationText } from '#base/duration-text.ts';
import { clockTime } from '#base/timestamp.ts';
import { shown } from '../shared/wording.ts';

type Glyph = readonly [character: string, meaning: string];
type Row = readonly [name: string, spans: readonly (TimeRange & { readonly glyph: Glyph })[]];

const columns = 56;
const nameLengthMax = 26;

/** An interval shows the last of these that occurs in it, so that a short stop is not lost. */
const glyphs = {
  available: ['.', 'no writes'],
  acknowledged: ['=', 'served'],
  served: ['=', 'served'],
  follower: ['-', 'follower'],
  learner: ['l', 'learner'],
  queued: ['q', 'queued for a lock'],
  holding: ['H', 'holds a lock'],
  leader: ['L', 'leader'],
  unknown: ['?', 'not observed'],
  impaired: ['~', 'impaired'],
  catchingUp: ['c', 'catching up'],
  starting: ['s', 'starting'],
  electing: ['e', 'no leader'],
  cutOff: ['/', 'cut off'],
  paused: ['p', 'paused'],
  unreachable: ['u', 'unreachable'],
  down: ['x', 'down'],
  slow: ['w', 'slow request'],
  waiting: ['#', 'no service'],
  stopped: ['#', 'no service'],
  expired: ['E', 'expired'],
  fault: ['!', 'fault'],
  repair: ['+', 'repair'],
} as const satisfies Record<string, Glyph>;
const order: readonly Glyph[] = Object.values(glyphs);

const writeGlyph = ({ state }: WriteSpan) => glyphs[state];
const memberGlyph = ({ state, condition }: MemberSpan) => glyphs[condition ?? state];
const clientGlyph = ({ state, isSlow, lock }: ClientSpan) =>
  state === 'served' && lock !== null
    ? glyphs[lock.isHeld ? 'holding' : 'queued']
    : glyphs[isSlow ? 'slow' : state];

export function laneLines({ fromMs, toMs, writes, members, clients, marks }: Lanes): readonly string[] {
  if (toMs <= fromMs) return [];
  const names = clients.map(({ name }) => shown(name));
  const row = <Span extends TimeRange>(
    name: string,
    spans: readonly Span[],
    glyphOf: (span: Span) => Glyph,
  ): Row => [
    shortenLabel(name, names, nameLengthMax),
    spans.map((span) => ({ ...span, glyph: glyphOf(span) })),
  ];
  const instants = marks.flatMap(({ kind, atMs }) =>
    kind === 'fault' || kind === 'repair' ? { kind, fromMs: atMs, toMs: atMs + 1 } : [],
  );
  const rows = [
    row('', instants, ({ kind }) => glyphs[kind]),
    row('Writes', writes, writeGlyph),
    ...members.map(({ member, spans }) => row(`Member ${member}`, spans, memberGlyph)),
    ...clients.map(({ name, spans }) => row(shown(name), spans, clientGlyph)),
  ];
  const columnMs = (toMs - fromMs) / columns;
  const drawn = rows.map(([, spans]) =>
    Array.from({ length: columns }, (_, column) => {
      const startMs = fromMs + column * columnMs;
      const inside = spans.filter((span) => span.toMs > startMs && span.fromMs < startMs + columnMs);
      return order.findLast((glyph) => inside.some((span) => span.glyph === glyph));
    }),
  );
  const width = Math.max(...rows.map(([name]) => name.length));
  const used = order.filter((glyph) => drawn.some((line) => line.includes(glyph)));
  return [
    `${clockTime(fromMs)} to ${clockTime(toMs)}, ${shown(durationText(columnMs))} per character`,
    ...rows.map(([name], index) =>
      `${name.padEnd(width)}  ${drawn[index]?.map((glyph) => glyph?.[0] ?? ' ').join('')}`.trimEnd(),
    ),
    [...new Set(used.map((glyph) => glyph.join(' ')))].join(', '),
  ];
}
