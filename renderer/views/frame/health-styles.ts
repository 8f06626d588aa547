/** Icon and colours for each health level. */
import { CircleCheck, CircleOff, OctagonX, TriangleAlert } from 'lucide-react';

export const healthStyles = {
  healthy: { icon: CircleCheck, colors: 'bg-ok-soft text-ok', ink: 'text-ok' },
  degraded: { icon: TriangleAlert, colors: 'bg-warn-soft text-warn', ink: 'text-warn' },
  noQuorum: { icon: OctagonX, colors: 'bg-bad-soft text-bad', ink: 'text-bad' },
  stopped: { icon: CircleOff, colors: 'bg-bad-soft text-bad', ink: 'text-bad' },
} as const;
