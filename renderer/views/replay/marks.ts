/** The marks of a drill's report on the timeline of its recording. */
import { Activity, BellRing, Check, Flag, Hand, OctagonAlert, Zap } from 'lucide-react';
import type { DrillMark } from '../../../cluster/api/history/recording.ts';
import type { Mark } from '../../ui/lanes/lane-model.ts';

export const reportMarkStyles: Readonly<Record<DrillMark['kind'], Pick<Mark, 'tone' | 'icon' | 'isMinor'>>> =
  {
    fault: { tone: 'bad', icon: Zap, isMinor: false },
    decoy: { tone: 'idle', icon: Zap, isMinor: true },
    symptom: { tone: 'warn', icon: Activity, isMinor: true },
    alarm: { tone: 'warn', icon: BellRing, isMinor: true },
    operator: { tone: 'accent', icon: Hand, isMinor: false },
    unsafe: { tone: 'bad', icon: OctagonAlert, isMinor: false },
    ensemble: { tone: 'idle', icon: Flag, isMinor: true },
    well: { tone: 'ok', icon: Check, isMinor: false },
  };
