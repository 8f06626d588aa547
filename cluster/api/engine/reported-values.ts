/** Reads member reports without mistaking an engine's placeholders for measurements. */

import type { MemberReport } from '../ensemble/ensemble.ts';
import { byImplementation, type EngineName } from './engines.ts';
import { unreportedFields } from './unreported-fields.ts';

interface ReportRules {
  /** The only fields that are known while a member is not serving; null if all are. */
  readonly whileNotServing: readonly (keyof MemberReport)[] | null;
  /** Log positions are consecutive only within blocks of this size. */
  readonly positionsPerBlock: number;
}

const rules = byImplementation<ReportRules>({
  embedded: { whileNotServing: null, positionsPerBlock: Number.POSITIVE_INFINITY },
  // Four-letter words report nothing during leader election, and each epoch restarts the zxid's counter.
  zookeeper: { whileNotServing: ['role', 'serving', 'term', 'uptimeMs'], positionsPerBlock: 2 ** 32 },
});

/** Null if the engine does not report the field, or not in the member's current state. */
export function reportedValue<Field extends keyof MemberReport>(
  engine: EngineName,
  report: MemberReport,
  field: Field,
): MemberReport[Field] | null {
  const isHidden = !report.serving && rules[engine].whileNotServing?.includes(field) === false;
  return isHidden || unreportedFields(engine).has(field) ? null : report[field];
}

/** The number of entries from one log position to another, or null if the positions do not determine it. */
export function entriesBetween(engine: EngineName, from: number | null, to: number | null): number | null {
  if (from === null || to === null) return null;
  const blockOf = (position: number) => Math.floor(position / rules[engine].positionsPerBlock);
  return blockOf(from) === blockOf(to) ? to - from : null;
}
