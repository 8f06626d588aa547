/** Runs the post-recovery checks. A digest result is retained, because members rarely report the same index. */
import { useRef } from 'react';
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import { useSelect } from '../../store/store-context.tsx';
import { type Soundness, soundnessOf } from './soundness.ts';

export function useSoundness(ensemble: EnsembleView): Soundness {
  const workload = useSelect((state) => state.workload.view);
  const agreed = useRef<{ readonly members: string; readonly digests: Soundness['digests'] } | null>(null);
  const now = soundnessOf(ensemble, workload);
  // A new incarnation invalidates the retained result.
  const members = ensemble.members.map(({ id, report }) => `${id} ${report?.incarnation}`).join();
  if (now.digests.finding !== 'waiting') agreed.current = { members, digests: now.digests };
  const known = agreed.current;
  return known !== null && known.members === members ? { ...now, digests: known.digests } : now;
}
