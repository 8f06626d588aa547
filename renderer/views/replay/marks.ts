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
import type { DrillMark } from '../../../cluster/api/history/recording.ts';
import type { TimelineEvent } from '../../../cluster/api/history/timeline.ts';
import type { Tone } from '../../ui/tag.tsx';

/** Where markers overlap, the one with the most severe tone is shown. */
export interface MarkStyle {
  readonly tone: Tone;
  readonly icon: LucideIcon;
}

const lost: MarkStyle = { tone: 'bad', icon: CircleDashed };
const down: MarkStyle = { tone: 'bad', icon: X };
const injected: MarkStyle = { tone: 'warn', icon: Zap };
const started: MarkStyle = { tone: 'ok', icon: Play };
const healed: MarkStyle = { tone: 'ok', icon: Check };
const elected: MarkStyle = { tone: 'accent', icon: Crown };
const maintenance: MarkStyle = { tone: 'idle', icon: Wrench };

const eventStyles: Partial<Record<TimelineEvent['kind'], MarkStyle>> = {
  leaderLost: lost,
  leaderElected: elected,
  leaderResumed: started,
  leadershipTransferred: elected,
  memberKilled: down,
  memberCrashed: down,
  memberStopped: down,
  memberPaused: down,
  memberStarted: started,
  memberResumed: started,
  faultInjected: injected,
  faultHealed: healed,
  faultsCleared: healed,
  healed,
  changeBegun: maintenance,
  changeFinished: maintenance,
  recoveryBegun: maintenance,
  recoveryFinished: maintenance,
  treeRestored: maintenance,
};

/** Returns null for events that get no marker. */
export function eventMarkStyle({ kind }: TimelineEvent): MarkStyle | null {
  return eventStyles[kind] ?? null;
}

export const reportMarkStyles: Readonly<Record<DrillMark['kind'], MarkStyle>> = {
  fault: injected,
  decoy: { tone: 'idle', icon: Zap },
  symptom: { tone: 'bad', icon: Activity },
  alarm: { tone: 'warn', icon: BellRing },
  operator: { tone: 'accent', icon: Hand },
  unsafe: { tone: 'bad', icon: OctagonAlert },
  ensemble: { tone: 'idle', icon: Flag },
  well: healed,
};
