/** Draws the links and vote arrows of the ensemble diagram. */

import { unreachable } from '#base/assert.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import type { Link, LinkState } from './links.ts';
import {
  degreesOf,
  type Line,
  lengthOf,
  type Point,
  pointAlong,
  type RingLayout,
  segmentBetween,
} from './ring-geometry.ts';

/** Offset of each direction when the two directions have different states. */
const directionOffsetPx = 6;
/** Fraction of the link's length at which a broken line ends. */
const brokenAt = 0.44;
const minLabelledLengthRem = 6.5;

export function LinkLine(props: {
  readonly layout: RingLayout;
  readonly link: Link;
  readonly ends: Line;
  readonly showTime: boolean;
  /** So many links are cut that their icons would hide the working ones. */
  readonly isFaint?: boolean;
  /** Changes every second to restart the heartbeat animation. */
  readonly beat: number;
}) {
  const { layout, link, ends } = props;
  const back = { from: ends.to, to: ends.from };
  const line = segmentBetween(layout, ends, 0);
  if (link.forward !== link.back) {
    return (
      <g>
        <OneWay line={segmentBetween(layout, ends, directionOffsetPx)} state={link.forward} />
        <OneWay line={segmentBetween(layout, back, directionOffsetPx)} state={link.back} />
      </g>
    );
  }
  if (link.forward === 'cut' && props.isFaint)
    return <line {...endsOf(line)} stroke="var(--bad)" strokeDasharray="2 6" opacity="0.45" />;
  if (isBroken(link.forward)) {
    return (
      <g>
        <BlockedLine line={line} state={link.forward} />
        <BlockedLine line={segmentBetween(layout, back, 0)} state={link.forward} />
        <BreakIcon at={pointAlong(line, 0.5)} state={link.forward} />
      </g>
    );
  }
  const hasTime =
    props.showTime && link.roundTripMs !== null && lengthOf(line) > minLabelledLengthRem * layout.rem;
  return (
    <g>
      <line {...endsOf(line)} strokeLinecap="round" {...strokeOf(link)} />
      {link.flow !== null && link.forward === 'live' && (
        <FlowAnimation line={link.flow.to === link.b ? line : segmentBetween(layout, back, 0)} {...props} />
      )}
      {hasTime && <TimeLabel at={pointAlong(line, 0.5)} link={link} />}
    </g>
  );
}

/** Animates replicated entries and, more faintly, heartbeats. Each key change replays the animation once. */
function FlowAnimation({
  line,
  link,
  beat,
}: {
  readonly line: Line;
  readonly link: Link;
  readonly beat: number;
}) {
  const shape = { ...endsOf(line), pathLength: 100, stroke: 'var(--accent)', className: 'link-flow' };
  return (
    <>
      <line key={`entries ${link.flow?.match}`} {...shape} strokeWidth="5" strokeLinecap="round" />
      <line key={`beat ${beat}`} {...shape} strokeWidth="3" opacity="0.55" />
    </>
  );
}

function isBroken(state: LinkState): boolean {
  return state === 'cut' || state === 'silent';
}

function OneWay({ line, state }: { readonly line: Line; readonly state: LinkState }) {
  if (isBroken(state)) {
    return (
      <g>
        <line
          {...endsOf({ from: pointAlong(line, brokenAt), to: line.to })}
          stroke="var(--line-strong)"
          strokeDasharray="1 6"
          strokeLinecap="round"
        />
        <BlockedLine line={line} state={state} />
        <BreakIcon at={pointAlong(line, brokenAt + 0.07)} state={state} />
      </g>
    );
  }
  const color = state === 'live' ? 'var(--ink-2)' : 'var(--line-strong)';
  return (
    <g>
      <line
        {...endsOf(line)}
        stroke={color}
        strokeWidth="1.5"
        {...(state === 'unknown' ? { strokeDasharray: '1 6' } : {})}
      />
      <path
        d="M1 0 L-9 -4.5 L-9 4.5 Z"
        fill={color}
        transform={`translate(${line.to.x} ${line.to.y}) rotate(${degreesOf(line)})`}
      />
    </g>
  );
}

const brokenColors = { cut: 'var(--bad)', silent: 'var(--warn)' } as const;
const colorOf = (state: LinkState) => (state === 'silent' ? brokenColors.silent : brokenColors.cut);

/** A partial line that ends in a crossbar. */
function BlockedLine({ line, state }: { readonly line: Line; readonly state: LinkState }) {
  const end = pointAlong(line, brokenAt);
  const stroke = colorOf(state);
  return (
    <g>
      <line {...endsOf({ from: line.from, to: end })} stroke={stroke} strokeWidth="2" strokeLinecap="round" />
      <line
        y1="-7"
        y2="7"
        stroke={stroke}
        strokeWidth="2.5"
        strokeLinecap="round"
        transform={`translate(${end.x} ${end.y}) rotate(${degreesOf(line)})`}
      />
    </g>
  );
}

/** A cross for an injected cut, or a question mark for unexplained loss of traffic. */
function BreakIcon({ at, state }: { readonly at: Point; readonly state: LinkState }) {
  return (
    <path
      d={
        state === 'cut'
          ? 'M-4 -4 L4 4 M4 -4 L-4 4'
          : 'M-2.8 -2.6 Q-2.6 -5.4 0.2 -5.4 Q3 -5.2 2.8 -2.6 Q2.4 -1 0 0 V1.4 M0 5 V5.1'
      }
      transform={`translate(${at.x} ${at.y})`}
      fill="none"
      stroke={colorOf(state)}
      strokeWidth="2.25"
      strokeLinecap="round"
    />
  );
}

function endsOf({ from, to }: Line) {
  return { x1: from.x, y1: from.y, x2: to.x, y2: to.y };
}

function strokeOf({ forward, flow, problem }: Link) {
  switch (forward) {
    case 'live':
      if (problem !== null)
        return {
          stroke: 'var(--warn)',
          strokeWidth: 2,
          strokeDasharray: problem === 'slow' ? '14 5' : '5 4 1 4',
        };
      return flow === null
        ? { stroke: 'var(--line-strong)', strokeWidth: 1, opacity: 0.7 }
        : { stroke: 'var(--accent)', strokeWidth: flow.isSnapshot ? 4 : 2, opacity: 0.5 };
    case 'unknown':
      return { stroke: 'var(--line-strong)', strokeWidth: 1.5, strokeDasharray: '0.1 7' };
    case 'silent':
    case 'cut':
      return {};
    default:
      return unreachable(forward);
  }
}

/** Estimated label width in em. */
const labelWidth = (text: string) => text.length * 0.62 + 1;

function TimeLabel({ at, link }: { readonly at: Point; readonly link: Link }) {
  const { duration } = useFormats();
  const text = duration(link.roundTripMs ?? 0);
  const width = labelWidth(text);
  const isBad = link.problem !== null;
  return (
    <g transform={`translate(${at.x} ${at.y})`} className="text-2xs">
      <rect
        x={`${-width / 2}em`}
        y="-0.85em"
        width={`${width}em`}
        height="1.7em"
        rx="0.85em"
        fill={isBad ? 'var(--warn-soft)' : 'var(--surface)'}
        stroke={isBad ? 'var(--warn)' : 'var(--line)'}
      />
      <text
        dy="0.35em"
        textAnchor="middle"
        fill={isBad ? 'var(--warn)' : 'var(--ink-2)'}
        className={classNames('font-mono', isBad && 'font-semibold')}
      >
        {text}
      </text>
    </g>
  );
}

/** Points from the voter to the candidate. */
export function VoteArrow(props: { readonly layout: RingLayout; readonly ends: Line }) {
  const line = segmentBetween(props.layout, props.ends, -directionOffsetPx - 4);
  return (
    <g>
      <line {...endsOf(line)} stroke="var(--ok)" strokeWidth="1.75" strokeDasharray="5 4" />
      <g transform={`translate(${pointAlong(line, 0.3).x} ${pointAlong(line, 0.3).y})`}>
        <rect x="-8" y="-8" width="16" height="16" rx="3" fill="var(--ok-soft)" stroke="var(--ok)" />
        <path d="M-4 0 L-1 3 L4 -3.5" fill="none" stroke="var(--ok)" strokeWidth="2" strokeLinecap="round" />
      </g>
      <path
        d="M1 0 L-9 -4.5 L-9 4.5 Z"
        fill="var(--ok)"
        transform={`translate(${line.to.x} ${line.to.y}) rotate(${degreesOf(line)})`}
      />
    </g>
  );
}
