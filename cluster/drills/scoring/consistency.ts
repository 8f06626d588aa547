/** Reduces a workload verdict to the consistency result that the score and the report share. */
import type { WorkloadVerdict } from '../../api/workload/workload.ts';

/** `undecided`: the checker timed out. */
export type Consistency = 'consistent' | 'inconsistent' | 'undecided' | 'noHistory';

/** Duplicate values are not an ordering violation and are reported separately. */
export function consistencyOf(verdict: WorkloadVerdict | null): Consistency {
  if (verdict === null) return 'noHistory';
  if (verdict.broken.length > 0) return 'inconsistent';
  return ({ ok: 'consistent', unknown: 'undecided', illegal: 'inconsistent' } as const)[
    verdict.linearizability.verdict
  ];
}
