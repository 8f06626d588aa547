/** How the diagram shows a member's log position and lag. */

import { byImplementation, type EngineName } from '#api/engine/engines.ts';
import { reportedValue } from '#api/engine/reported-values.ts';
import type { MemberReport } from '#api/ensemble/ensemble.ts';
import { lagWarningThreshold } from '../shared/member-display/lag-figure.tsx';

/** Fill of a member's progress ring, from 0 to 1. Logarithmic: a lag of about 100 entries fills half. */
export function progressForLag(lag: number | null): number {
  if (lag === null) return 0;
  return lag < lagWarningThreshold / 2 ? 1 : Math.max(0.08, 1 - Math.log10(lag) / 4.5);
}

const positionFields = byImplementation<'commit' | 'zxid'>({ embedded: 'commit', zookeeper: 'zxid' });

/** The log position that labels a member in the diagram; null if it is unknown. */
export function labelledPosition(engine: EngineName, report: MemberReport): number | null {
  const position = reportedValue(engine, report, positionFields[engine]);
  return position === null ? null : Number(position);
}
