/** Post-recovery checks: membership, matching digests and successful writes. */
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { WorkloadView } from '#api/workload/workload.ts';

/** `waiting` means not yet passed, or unknown. */
export type CheckStatus = 'passed' | 'waiting' | 'broken';

export interface RecoveryChecks {
  /** All members are available voters. */
  readonly voters: { readonly status: CheckStatus; readonly voting: number; readonly total: number };
  /** All voters have the same digest at the same index. */
  readonly digests: { readonly status: CheckStatus; readonly index: number | null };
  /** Workload writes succeed. Null if no workload is running. */
  readonly writes: CheckStatus | null;
}

export function runRecoveryChecks(ensemble: EnsembleView, workload: WorkloadView | null): RecoveryChecks {
  const { members, health, leader } = ensemble;
  const voting = members.filter(({ membership }) => membership === 'voter');
  const allVoting = leader !== null && voting.length === members.length && health.working === voting.length;
  return {
    voters: { status: allVoting ? 'passed' : 'waiting', voting: voting.length, total: members.length },
    digests: checkDigests(ensemble, voting),
    writes: checkWrites(workload),
  };
}

export function allChecksPassed({ voters, digests, writes }: RecoveryChecks): boolean {
  return (
    voters.status === 'passed' && digests.status === 'passed' && (writes === null || writes === 'passed')
  );
}

function checkDigests({ health }: EnsembleView, voting: readonly MemberView[]): RecoveryChecks['digests'] {
  const diverged = health.reasons.find((reason) => reason.kind === 'diverged');
  if (diverged !== undefined) return { status: 'broken', index: diverged.index };
  const points = voting.map(({ report }) =>
    report === null ? null : (report.checkpoint ?? { index: report.applied, digest: report.digest }),
  );
  const [first] = points;
  if (first === null || first === undefined) return { status: 'waiting', index: null };
  const isSame = points.every((point) => point?.index === first.index && point.digest === first.digest);
  return { status: isSame ? 'passed' : 'waiting', index: isSame ? first.index : null };
}

function checkWrites(workload: WorkloadView | null): CheckStatus | null {
  if (workload === null || workload.state !== 'running') return null;
  const last = workload.seconds.at(-1);
  return last?.probe === 'good' ? 'passed' : 'waiting';
}
