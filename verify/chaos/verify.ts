/** Heals all faults at the end of a chaos run and checks the invariants. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { WorkloadVerdict } from '#api/workload/workload.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { ChaosContext } from './context.ts';
import { heal } from './inject.ts';

const settleTimeoutMs = 60_000;
const pollMs = 50;

/** In the JSON report, `promise` names the invariant and `wrong` describes the violation, if any. */
export interface InvariantResult {
  readonly promise: string;
  readonly wrong: DisplayText | null;
}

/** `problems` lists the unexpected events of the run. */
export async function verify(
  context: ChaosContext,
  problems: readonly string[],
): Promise<readonly InvariantResult[]> {
  await heal(context, null);
  await context.supervisor.untilHealthy(settleTimeoutMs);
  const verdict = await context.supervisor.workload.stop();
  const recoveryError = await waitForConvergence(context);
  return [
    { promise: 'the ensemble recovers', wrong: recoveryError },
    ...(verdict.ok
      ? [
          { promise: 'no lost, duplicate, phantom writes', wrong: checkWrites(verdict.value) },
          { promise: 'the history is linearizable', wrong: checkHistory(verdict.value) },
          { promise: 'sessions, watches, locks', wrong: verdict.value.broken[0] ?? null },
        ]
      : [{ promise: 'the workload can be verified', wrong: verdict.error.what }]),
    { promise: 'store digests match', wrong: checkDigests(context.supervisor.view()) },
    { promise: 'all members are voters', wrong: checkMembership(context) },
    {
      promise: 'no unexpected events',
      wrong: problems.length === 0 ? null : problems.join('; '),
    },
  ];
}

/** Waits until all members are healthy and at the same applied index. Returns a message on timeout. */
async function waitForConvergence(context: ChaosContext): Promise<string | null> {
  for (const startedMs = performance.now(); performance.now() - startedMs < settleTimeoutMs; ) {
    const view = context.supervisor.view();
    const applied = new Set(view.members.map(({ report }) => report?.applied ?? -1));
    if (view.health.level === 'healthy' && applied.size === 1) return null;
    await sleep(pollMs);
  }
  const { health, members } = context.supervisor.view();
  const reports = members.map(({ id, process, report }) => `${id} ${process.kind} ${report?.applied}`);
  return `timed out after ${settleTimeoutMs / 1_000} s: ${JSON.stringify(health.reasons)}; ${reports.join(', ')}`;
}

function checkWrites(verdict: WorkloadVerdict): string | null {
  const { lost, lostCount, phantom, duplicate, unread, unjudged } = verdict;
  if (unread.length > 0) return `not every member could be read: ${unread.join('; ')}`;
  if (lostCount + phantom + duplicate === 0)
    return unjudged === 0 ? null : `${unjudged} acknowledged writes could not be verified`;
  return `${JSON.stringify({ lostCount, phantom, duplicate })}, such as ${JSON.stringify(lost[0] ?? null)}`;
}

function checkHistory({ linearizability: { verdict, summary } }: WorkloadVerdict): string | null {
  return verdict === 'ok' ? null : String(summary);
}

function checkDigests({ members }: EnsembleView): string | null {
  const known = new Map<number, { readonly id: number; readonly digest: string }>();
  for (const { id, report } of members) {
    if (report === null) return `member ${id} is unresponsive`;
    const other = known.get(report.applied) ?? { id, digest: report.digest };
    if (other.digest !== report.digest) return `members ${other.id} and ${id} differ at ${report.applied}`;
    known.set(report.applied, other);
  }
  return null;
}

function checkMembership({ supervisor, members }: ChaosContext): string | null {
  for (const { id, report } of supervisor.view().members) {
    const voters = report?.membership.voters.map((voter) => voter.id).join(',');
    const others = (report?.membership.learners.length ?? 0) + (report?.membership.outgoing.length ?? 0);
    if (voters !== members.join(',') || others > 0)
      return `member ${id} reports voters ${voters} and ${others} learners or outgoing voters`;
  }
  return null;
}
