/** Time bar marker styles for ensemble events and drill report events. */
import {
  Activity,
  BellRing,
  Check,
  CircleDashed,
  Crown,
  Flag,
  Hand,
  type LucideIcon,
  OctagonAlert,
  Play,
  Wrench,
  X,
  Zap,
} from 'lucide-react';
import type { DrillMark } from '../../../cluster/api/recording.ts';
import type { TimelineEvent } from '../../../cluster/api/timeline.ts';
import type { Tone } from '../../ui/tag.tsx';

/** Where markers overlap, the one with the most severe tone is shown. */
export interface MarkLook {
  readonly tone: Tone;
  readonly icon: LucideIcon;
}

const lost: MarkLook = { tone: 'bad', icon: CircleDashed };
const down: MarkLook = { tone: 'bad', icon: X };
const broken: MarkLook = { tone: 'warn', icon: Zap };
const back: MarkLook = { tone: 'ok', icon: Play };
const healed: MarkLook = { tone: 'ok', icon: Check };
const elected: MarkLook = { tone: 'accent', icon: Crown };
const worked: MarkLook = { tone: 'idle', icon: Wrench };

const looks: Partial<Record<TimelineEvent['kind'], MarkLook>> = {
  leaderLost: lost,
  leaderElected: elected,
  leadershipTransferred: elected,
  memberKilled: down,
  memberCrashed: down,
  memberStopped: down,
  memberPaused: down,
  memberStarted: back,
  memberResumed: back,
  faultInjected: broken,
  faultHealed: healed,
  faultsCleared: healed,
  healed,
  changeBegun: worked,
  changeFinished: worked,
  recoveryBegun: worked,
  recoveryFinished: worked,
  treeRestored: worked,
};

/** Returns null for events that get no marker. */
export function eventLook({ kind }: TimelineEvent): MarkLook | null {
  return looks[kind] ?? null;
}

export const storyLooks: Readonly<Record<DrillMark['kind'], MarkLook>> = {
  fault: broken,
  decoy: { tone: 'idle', icon: Zap },
  symptom: { tone: 'bad', icon: Activity },
  alarm: { tone: 'warn', icon: BellRing },
  operator: { tone: 'accent', icon: Hand },
  unsafe: { tone: 'bad', icon: OctagonAlert },
  ensemble: { tone: 'idle', icon: Flag },
  well: healed,
};
