/** Post-recovery checks: membership, matching digests and successful writes. */
import type { EnsembleView, MemberView } from '../../../cluster/api/ensemble.ts';
import type { WorkloadView } from '../../../cluster/api/workload.ts';

/** `waiting` means not yet passed, or unknown. */
export type Finding = 'holds' | 'waiting' | 'broken';

export interface Soundness {
  /** All members are available voters. */
  readonly voters: { readonly finding: Finding; readonly voting: number; readonly total: number };
  /** All voters have the same digest at the same index. */
  readonly digests: { readonly finding: Finding; readonly index: number | null };
  /** Workload writes succeed. Null if no workload is running. */
  readonly writes: Finding | null;
}

export function soundnessOf(ensemble: EnsembleView, workload: WorkloadView | null): Soundness {
  const { members, health, leader } = ensemble;
  const voting = members.filter(({ standing }) => standing === 'voter');
  const isWhole = leader !== null && voting.length === members.length && health.working === voting.length;
  return {
    voters: { finding: isWhole ? 'holds' : 'waiting', voting: voting.length, total: members.length },
    digests: sameDigests(ensemble, voting),
    writes: writesPass(workload),
  };
}

export function isSound({ voters, digests, writes }: Soundness): boolean {
  return voters.finding === 'holds' && digests.finding === 'holds' && (writes === null || writes === 'holds');
}

function sameDigests({ health }: EnsembleView, voting: readonly MemberView[]): Soundness['digests'] {
  const diverged = health.reasons.find((reason) => reason.kind === 'diverged');
  if (diverged !== undefined) return { finding: 'broken', index: diverged.index };
  const points = voting.map(({ report }) =>
    report === null ? null : (report.checkpoint ?? { index: report.applied, digest: report.digest }),
  );
  const [first] = points;
  if (first === null || first === undefined) return { finding: 'waiting', index: null };
  const isSame = points.every((point) => point?.index === first.index && point.digest === first.digest);
  return { finding: isSame ? 'holds' : 'waiting', index: isSame ? first.index : null };
}

function writesPass(workload: WorkloadView | null): Finding | null {
  if (workload === null || workload.state !== 'running') return null;
  const last = workload.seconds.at(-1);
  return last?.probe === 'good' ? 'holds' : 'waiting';
}
