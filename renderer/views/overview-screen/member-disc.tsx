/** A member in the diagram. States differ by outline and icon as well as by colour. */
import {
  ArrowUp,
  CircleGauge,
  Clock,
  Ellipsis,
  FolderX,
  GitFork,
  HardDrive,
  Hourglass,
  type LucideIcon,
  Pause,
  Play,
  RotateCw,
  ShieldBan,
  Snail,
  Square,
  Wrench,
  X,
} from 'lucide-react';
import type { MemberCondition } from '../shared/member-display/member-state.ts';
import type { MemberProblemKind } from './member-problems.ts';
import type { Point } from './ring-geometry.ts';

interface DiscStyle {
  readonly fill: string;
  readonly stroke: string;
  readonly ink: string;
  readonly dash?: string;
  readonly icon?: LucideIcon;
}

const downStyle: DiscStyle = {
  fill: 'var(--bad-soft)',
  stroke: 'var(--bad)',
  ink: 'var(--bad)',
  dash: '22 9 8 9',
  icon: X,
};

const styles: Readonly<Record<MemberCondition, DiscStyle>> = {
  leader: { fill: 'var(--accent)', stroke: 'var(--accent)', ink: 'var(--on-accent)' },
  formerLeader: { fill: 'var(--accent-soft)', stroke: 'var(--accent)', ink: 'var(--accent)', dash: '6 5' },
  follower: { fill: 'var(--surface)', stroke: 'var(--ok)', ink: 'var(--ink)' },
  candidate: {
    fill: 'var(--warn-soft)',
    stroke: 'var(--warn)',
    ink: 'var(--warn)',
    dash: '14 6',
    icon: ArrowUp,
  },
  preCandidate: {
    fill: 'var(--surface)',
    stroke: 'var(--warn)',
    ink: 'var(--warn)',
    dash: '6 6',
    icon: Ellipsis,
  },
  starting: {
    fill: 'var(--surface)',
    stroke: 'var(--line-strong)',
    ink: 'var(--ink-2)',
    dash: '3 4',
    icon: Play,
  },
  stopping: {
    fill: 'var(--surface)',
    stroke: 'var(--line-strong)',
    ink: 'var(--ink-2)',
    dash: '3 4',
    icon: Square,
  },
  stopped: {
    fill: 'var(--sunken)',
    stroke: 'var(--line-strong)',
    ink: 'var(--ink-3)',
    dash: '1 6',
    icon: Square,
  },
  paused: { fill: 'url(#muster-hatch)', stroke: 'var(--warn)', ink: 'var(--warn)', icon: Pause },
  crashed: downStyle,
  down: downStyle,
  silent: { fill: 'var(--surface)', stroke: 'var(--warn)', ink: 'var(--warn)', dash: '1 6', icon: Hourglass },
};

const problemIcons: Readonly<Record<MemberProblemKind, LucideIcon>> = {
  crashLoop: RotateCw,
  directoryRefused: FolderX,
  memberStandalone: GitFork,
  starved: Snail,
  memberLagging: Snail,
  applyStalled: Pause,
  diskError: HardDrive,
  slowDisk: HardDrive,
  diverged: GitFork,
  memberRepairing: Wrench,
  memberFenced: ShieldBan,
  memberLost: X,
  clockSkew: Clock,
  overload: CircleGauge,
  removedMemberRunning: FolderX,
  restartPending: RotateCw,
};

export interface DiscProps {
  readonly id: number;
  readonly condition: MemberCondition;
  readonly problem: MemberProblemKind | null;
  readonly isLearner: boolean;
  /** Replication progress, from 0 to 1. */
  readonly progress: number;
  readonly position: Point;
  readonly radius: number;
  readonly justElected: boolean;
  readonly selected: boolean;
}

export function MemberDisc(props: DiscProps) {
  const { condition, position, radius } = props;
  const style = styles[condition];
  const isLeader = condition === 'leader';
  return (
    <g transform={`translate(${position.x} ${position.y})`}>
      {isLeader && <circle r={radius * 2.1} fill="url(#muster-halo)" />}
      {props.justElected && (
        <circle
          r={radius + 6}
          fill="none"
          stroke="var(--accent)"
          strokeWidth="3"
          className="animate-[elected_180ms_ease-out_3_both]"
        />
      )}
      {props.selected && (
        <circle r={radius + 11} fill="none" stroke="var(--accent)" strokeWidth="1.5" strokeDasharray="2 4" />
      )}
      <Outline {...props} style={style} />
      <text
        dy="0.36em"
        textAnchor="middle"
        fontSize={radius * (isLeader ? 0.95 : 0.85)}
        fontWeight="600"
        fill={style.ink}
      >
        {props.id}
      </text>
      {isLeader && <Crown radius={radius} />}
      <StatusIcon {...props} style={style} />
    </g>
  );
}

/** Voters are round and learners square. A follower's outline closes as it catches up. */
function Outline({
  style,
  condition,
  isLearner,
  progress,
  radius,
}: DiscProps & { readonly style: DiscStyle }) {
  const { fill, stroke, dash } = style;
  if (isLearner) {
    const side = radius * 1.75;
    return (
      <rect
        x={-side / 2}
        y={-side / 2}
        width={side}
        height={side}
        rx={radius * 0.38}
        fill={fill}
        stroke={stroke}
        strokeWidth={2.5}
        pathLength={100}
        strokeDasharray={dash ?? `${progress * 100} 100`}
      />
    );
  }
  if (condition === 'leader') {
    return (
      <>
        <circle r={radius} fill={fill} />
        <circle r={radius + 4.5} fill="none" stroke={stroke} strokeWidth="1.75" />
      </>
    );
  }
  const isGauge = condition === 'follower';
  return (
    <>
      <circle r={radius} fill={fill} stroke="var(--line)" strokeWidth={isGauge ? 3.5 : 0} />
      <circle
        r={radius}
        fill="none"
        stroke={stroke}
        strokeWidth={isGauge ? 3.5 : 2.25}
        transform="rotate(-90)"
        {...(isGauge ? { pathLength: 100, strokeDasharray: `${progress * 100} 100` } : {})}
        {...(dash === undefined ? {} : { strokeDasharray: dash })}
      />
    </>
  );
}

function Crown({ radius }: { readonly radius: number }) {
  return (
    <path
      d="M-12 5 L-14.5 -7 L-6.5 -2 L0 -11 L6.5 -2 L14.5 -7 L12 5 Z"
      transform={`translate(0 ${-radius - 12})`}
      fill="var(--accent)"
      stroke="var(--accent)"
      strokeWidth="1.5"
      strokeLinejoin="round"
    />
  );
}

/** Top-right icon for the member's state or, if that has none, for its problem. */
function StatusIcon({ style, problem, radius }: DiscProps & { readonly style: DiscStyle }) {
  const Icon = style.icon ?? (problem === null ? null : problemIcons[problem]);
  if (Icon === null) return null;
  const color = style.icon === undefined ? 'var(--warn)' : style.stroke;
  return (
    <g transform={`translate(${radius * 0.76} ${-radius * 0.76})`}>
      <circle r="11" fill="var(--surface)" stroke={color} strokeWidth="1.5" />
      <Icon x="-7" y="-7" width="14" height="14" color={color} strokeWidth={2.5} />
    </g>
  );
}

/** SVG definitions for the leader's halo and the hatching of paused members. */
export function Patterns() {
  return (
    <defs>
      <radialGradient id="muster-halo">
        <stop offset="45%" stopColor="var(--accent)" stopOpacity="0.2" />
        <stop offset="100%" stopColor="var(--accent)" stopOpacity="0" />
      </radialGradient>
      <pattern
        id="muster-hatch"
        width="6"
        height="6"
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <rect width="6" height="6" fill="var(--warn-soft)" />
        <line y2="6" stroke="var(--warn)" strokeWidth="1.5" opacity="0.35" />
      </pattern>
    </defs>
  );
}
