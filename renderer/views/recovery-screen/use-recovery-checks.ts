/** Runs the post-recovery checks. A digest result is retained, because members rarely report the same index. */
import { useRef } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { type RecoveryChecks, runRecoveryChecks } from './recovery-checks.ts';

export function useRecoveryChecks(ensemble: EnsembleView): RecoveryChecks {
  const workload = useSelect((state) => state.workload.view);
  const lastResult = useRef<{ readonly members: string; readonly digests: RecoveryChecks['digests'] } | null>(
    null,
  );
  const current = runRecoveryChecks(ensemble, workload);
  // A new incarnation invalidates the retained result.
  const members = ensemble.members.map(({ id, report }) => `${id} ${report?.incarnation}`).join();
  if (current.digests.status !== 'waiting') lastResult.current = { members, digests: current.digests };
  const retained = lastResult.current;
  return retained !== null && retained.members === members
    ? { ...current, digests: retained.digests }
    : current;
}
