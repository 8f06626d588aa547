/** Splits lost writes into unavoidable and avoidable loss. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { FaultKind } from '#api/faults/faults.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { PermittedRollback, WorkloadVerdict } from '#api/workload/workload.ts';
import { majorityOf } from '#base/majority.ts';
import type { DisplayText } from '#i18n/message.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import type { Drill } from '../drill-file.ts';
import type { Observation } from '../observation.ts';
import type { RunRecord } from './run-record.ts';

type LossInput = Pick<RunRecord, 'verdict' | 'recoverableZxid' | 'ending' | 'faults' | 'after'>;

/** Faults that destroy data and restore it when healed. */
const restoredOnHeal: ReadonlySet<FaultKind> = new Set(['deleteFiles', 'flipBits', 'tornWrite']);

/**
 * Null if unknown: avoidable loss is always reported, but its absence must be verifiable. Writes that the
 * operator discarded with an unnecessary restore count as avoidable.
 */
export function lossOf(input: LossInput): DrillReport['loss'] {
  const { verdict, recoverableZxid } = input;
  if (verdict === null) return null;
  const { lostCount, lostByCut, lostSpanMs } = verdict;
  const unavoidable = recoverableZxid === null ? 0 : lostByCut;
  const excess = lostCount - unavoidable;
  if (excess === 0 && (verdict.read === 0 || mayHaveRestoredData(input))) return null;
  return { lost: lostCount, unavoidable, excess, seconds: lostSpanMs / 1_000 };
}

/**
 * The loss that the workload checker permits: writes after `recoverableZxid` that were acknowledged before
 * the injection completed. Later writes went to the recovered state. If the loss has a penalty, the operator
 * may restore at any time, so the window extends to the present.
 */
export function permittedCuts(
  { injectedAtMs, nowMs, wallMs }: Observation,
  {
    drill,
    recoverableZxid,
    injectionEndMs,
  }: {
    readonly drill: Pick<Drill, 'expectedLoss'>;
    readonly recoverableZxid: string | null;
    readonly injectionEndMs: number | null;
  },
): readonly PermittedRollback[] {
  if (recoverableZxid === null || injectedAtMs === null || injectionEndMs === null) return [];
  const wallMsAt = (atMs: number) => wallMs - (nowMs - atMs);
  const toMs = lossPenaltyOf(drill) > 0 ? wallMs : wallMsAt(injectionEndMs);
  return [{ zxid: recoverableZxid, fromMs: wallMsAt(injectedAtMs), toMs }];
}

/** The penalty for an accepted loss in a drill that also has a lossless solution. */
export function lossPenaltyOf({ expectedLoss }: Pick<Drill, 'expectedLoss'>): number {
  return expectedLoss.kind === 'backup' ? expectedLoss.penalty : 0;
}

/** Why a run has no `loss`. */
export function unknownLossReason(verdict: WorkloadVerdict | null): DisplayText {
  if (verdict === null) return reportMessages.noHistory;
  return verdict.read === 0 ? reportMessages.noMemberReadable : reportMessages.dataRestoredByDrill;
}

/** An unrecovered ensemble is checked only after its faults are healed, which can bring lost writes back. */
function mayHaveRestoredData({ ending, faults, after }: LossInput): boolean {
  const restoring = faults.filter(({ request }) => restoredOnHeal.has(request.fault.kind));
  if (ending.kind !== 'notRecovered' || restoring.length === 0) return false;
  const restored = restoring.flatMap(({ members }) => members);
  return after === null || !servesWithout(after, restored);
}

/** Such a quorum keeps its leader and its history while the files of the other members are restored. */
function servesWithout(view: EnsembleView, restored: readonly number[]): boolean {
  const voters = view.members.filter(({ membership }) => membership === 'voter' || membership === 'lost');
  const others = voters.filter(
    ({ id, process, report }) =>
      !restored.includes(id) && process.kind === 'up' && report?.leader === view.leader,
  );
  return (
    isEnsembleServing(view) &&
    others.some(({ id }) => id === view.leader) &&
    others.length >= majorityOf(voters.length)
  );
}
