/** Counts the elections and the expired sessions that the operator caused without need. */
import type { OperatorAction } from '#api/drills/drills.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { fieldOf } from '../actions/action-context.ts';
import { offlineCommands } from '../actions/unsafe-rules.ts';
import type { ScriptStep } from '../drill-steps.ts';
import { solutionsOf } from '../solutions.ts';
import type { RunRecord } from './run-record.ts';

/** Clients learn of an expiry when they reconnect, which can be this long after their session timeout. */
const reconnectMarginMs = 10_000;

/** The elections that the operator caused, less those that the most demanding safe repair causes. */
export function needlessElections(record: RunRecord): number {
  const replaced = replacedLeaders(record);
  const [first] = replaced;
  if (first === undefined || record.autopilot || record.drill.operators.reference.length === 0) return 0;
  const needed = solutionsOf(record.drill).map((script) => electionsOfScript(script, first, record));
  return Math.max(0, replaced.length - Math.max(...needed));
}

/** The leaders that the operator has removed from office, oldest first. An election that a fault caused is omitted. */
function replacedLeaders({ timeline, actions, startedWallMs, injectionEndMs }: RunRecord): readonly number[] {
  const elections = timeline.filter(({ kind }) => kind === 'leaderElected');
  const faultsEndWallMs = startedWallMs + (injectionEndMs ?? Number.POSITIVE_INFINITY);
  return elections.flatMap(({ member: leader, atMs: fromMs }, index) => {
    const toMs = elections[index + 1]?.atMs;
    if (leader === null || toMs === undefined) return [];
    const taken = actions.filter(
      ({ atMs, outcome }) =>
        outcome === 'done' && startedWallMs + atMs >= fromMs && startedWallMs + atMs <= toMs,
    );
    // A forced recovery restarts its survivor, which has no quorum to lead.
    if (taken.some(({ command }) => command.startsWith('recovery.'))) return [];
    const isByAction = taken.some((action) => action.disturbed.includes(leader) || movesLeadership(action));
    // A signal from a shell is not always recorded as an action. A recorded restart of a failed leader is a repair.
    const isBySignal =
      !taken.some(({ command, members }) => offlineCommands.has(command) && members.includes(leader)) &&
      timeline.some(
        (event) =>
          event.member === leader &&
          isEndedBySignal(event) &&
          event.atMs > Math.max(fromMs, faultsEndWallMs) &&
          event.atMs <= toMs,
      );
    return isByAction || isBySignal ? [leader] : [];
  });
}

function isEndedBySignal({ kind, facts }: EnsembleEvent): boolean {
  const isExit = kind === 'memberCrashed' || kind === 'memberStopped';
  // A member that exits on SIGTERM has no error code either.
  return (
    isExit && (facts['signal'] === 'SIGKILL' || [0, 143].includes(Number(facts['exitCode'] ?? Number.NaN)))
  );
}

function movesLeadership({
  command,
  input,
}: Pick<OperatorAction, 'command'> & { readonly input: unknown }): boolean {
  return command === 'action.run' && fieldOf(fieldOf(input, 'action'), 'kind') !== 'snapshot';
}

/** The most elections that a script can cause. After a leader has stopped, any other member may be the next. */
function electionsOfScript(script: readonly ScriptStep[], firstLeader: number, { roles }: RunRecord): number {
  const memberOf = (value: unknown) => roles.get(String(value).slice(1)) ?? value;
  let leader: unknown = firstLeader;
  let count = 0;
  for (const { command, with: input } of script.filter((step) => 'command' in step)) {
    const stopped = offlineCommands.has(command) ? input['member'] : fieldOf(input['change'], 'member');
    const mayStopLeader =
      stopped !== undefined && (leader === null || stopped === '$leaderNow' || memberOf(stopped) === leader);
    if (!mayStopLeader && !movesLeadership({ command, input })) continue;
    count += 1;
    leader = memberOf(fieldOf(input['action'], 'to')) ?? null;
  }
  return count;
}

/**
 * The workload's sessions that expired soon after one of the `harmful` actions, or on the operator's command. An action
 * is not blamed if sessions were expiring before it.
 */
export function needlessExpirations(record: RunRecord, harmful: readonly OperatorAction[]): number {
  const { drill, actions, seconds, startedWallMs } = record;
  const windowMs = drill.workload.sessionTimeoutMs + reconnectMarginMs;
  const expiries = seconds
    .filter(({ expiredSessions }) => expiredSessions > 0)
    .map(({ atMs, expiredSessions }) => ({ endMs: atMs + 1_000 - startedWallMs, expiredSessions }));
  const isPartOfRepair = solutionsOf(drill)
    .flat()
    .some((step) => 'command' in step && step.command === 'session.expire');
  const commands = actions.filter(({ command }) => command === 'session.expire' && !isPartOfRepair);
  const isSoonAfter = (laterMs: number, earlierMs: number) =>
    laterMs > earlierMs && laterMs - earlierMs <= windowMs;
  const causes = [...harmful, ...commands].filter(
    ({ atMs, outcome }) => outcome === 'done' && !expiries.some(({ endMs }) => isSoonAfter(atMs, endMs)),
  );
  return expiries
    .filter(({ endMs }) => causes.some(({ atMs }) => isSoonAfter(endMs, atMs)))
    .reduce((sum, { expiredSessions }) => sum + expiredSessions, 0);
}
