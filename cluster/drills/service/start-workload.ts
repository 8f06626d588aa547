/** Brings a drill's new ensemble to the point at which its clients are running. */

import type { Outcome } from '#api/errors.ts';
import { createCommandInvoker, type InvokeCommand } from '#app/execute.ts';
import type { RunningInstance } from '#app/instance.ts';
import { ok } from '#base/result.ts';
import type { Drill } from '#drills/drill-file.ts';
import { claimedRoots } from '#drills/drill-tree.ts';
import { apiErrorText } from '#drills/localize.ts';
import { resolveVariables } from '#drills/variables.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { treeRoot } from './end-state/tree-harm.ts';
import { executeInDrill } from './execute-in-drill.ts';
import { electFirstLeader } from './first-leader.ts';
import { createMissing, importTree, repeatAfterConnectionLoss } from './prepare-tree.ts';
import type { RunClock } from './run-clock.ts';

/** Covers ensemble and workload startup on a machine that may be running other drills. */
const startupTimeoutMs = 120_000;

interface StartupContext {
  readonly firstLeader: number | null;
  readonly distraction: Drill['setup'];
  readonly treeFile: string | null;
  readonly instance: RunningInstance;
  readonly clock: RunClock;
  isOver(): boolean;
  /** Waits between attempts. */
  wait(): Promise<void>;
  onEnsembleReady(): void;
}

/**
 * Waits for a drill's ensemble to become healthy with its first leader, imports the user's tree if there is one,
 * then starts the workload. Returns the last error if the workload did not start in time.
 */
export async function startWorkload(drill: Drill, context: StartupContext): Promise<DisplayText | null> {
  const { instance, clock, isOver, wait } = context;
  let deadlineMs = startupTimeoutMs;
  const isTimedOut = () => clock.nowMs() > deadlineMs;
  const isHealthy = () => instance.supervisor.view().health.level === 'healthy';
  const until = async (condition: () => boolean) => {
    while (!isOver() && !isTimedOut() && !condition()) await wait();
  };
  // With manual elections, there is no leader until the preparation elects one.
  if (drill.ensemble.settings.elections !== 'manual') await until(isHealthy);
  // Without the interceptor, the command is not recorded as an operator action.
  const services = { ...instance.services, interceptor: null };
  const send = createCommandInvoker(services);
  const runCommands = async (steps: Drill['setup']): Promise<DisplayText | null> => {
    if (steps.length === 0) return null;
    for (const { command, with: args } of steps) {
      const input = resolveVariables(args, new Map(), { ensemble: instance.supervisor.view(), before: null });
      const outcome = isOver() ? ok(null) : await executeInDrill({ command, input }, services);
      if (!outcome.ok) return drillMessages.preparationFailed({ reason: apiErrorText(outcome.error) });
    }
    deadlineMs = clock.nowMs() + startupTimeoutMs;
    await until(isHealthy);
    return null;
  };
  const setupProblem = await runCommands(drill.setup);
  if (setupProblem !== null) return setupProblem;
  if (context.firstLeader !== null && !isOver()) {
    deadlineMs = clock.nowMs() + startupTimeoutMs;
    const elected = await electFirstLeader(context.firstLeader, {
      supervisor: instance.supervisor,
      send,
      until,
    });
    if (!elected.ok) return apiErrorText(elected.error);
    await until(isHealthy);
  }
  // A follower that rejoins under load can fail to synchronize (ZOOKEEPER-4394) and log the same transactions again.
  // It reports `highestZxid` errors at its next start. A distraction therefore precedes all writes.
  const distractionProblem = await runCommands(context.distraction);
  if (distractionProblem !== null) return distractionProblem;
  const importing = (work: () => Outcome<unknown>) =>
    repeatAfterConnectionLoss(
      async () => (isOver() ? ok(null) : work()),
      async () => {
        deadlineMs = clock.nowMs() + startupTimeoutMs;
        await wait();
        await until(isHealthy);
      },
    );
  if (context.treeFile !== null) {
    const { backups, settings } = instance.supervisor;
    const copy = { file: context.treeFile, path: treeRoot, credential: settings.copyCredential };
    const imported = await importing(() => backups.restorer.importCopy(copy));
    if (!imported.ok) return apiErrorText(imported.error);
  }
  const imported = await importing(() => importTree(drill, instance.supervisor, send));
  if (!imported.ok) return apiErrorText(imported.error);
  deadlineMs = clock.nowMs() + startupTimeoutMs;
  context.onEnsembleReady();
  return startClients(drill, { ...context, send, isTimedOut });
}

/** The workload takes the first free name for its root, so the roots of the preparation exist until it has one. */
async function startClients(
  drill: Drill,
  {
    send,
    isOver,
    isTimedOut,
    wait,
    instance,
  }: StartupContext & { readonly send: InvokeCommand; isTimedOut(): boolean },
): Promise<DisplayText | null> {
  const canWrite = instance.supervisor.view().leader !== null && !isOver();
  const reserved = await createMissing(send, canWrite ? claimedRoots(drill) : []);
  if (!reserved.ok) return apiErrorText(reserved.error);
  while (!isOver()) {
    const started = await send('workload.start', drill.workload);
    if (started.ok) break;
    if (isTimedOut()) return apiErrorText(started.error);
    await wait();
  }
  const isStarting = () => instance.supervisor.workload.view().state === 'starting';
  while (reserved.value.length > 0 && isStarting() && !isOver() && !isTimedOut()) await wait();
  for (const path of isOver() ? [] : reserved.value) {
    const deleted = await send('znode.delete', { path, version: -1 });
    if (!deleted.ok) return apiErrorText(deleted.error);
  }
  return null;
}
