/** The final phase of a run: verifies the client history and the end state, heals the faults and runs the rollbacks. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { EndState } from '#api/drills/drill-report.ts';
import type { DrillRunView } from '#api/drills/drills.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { WorkloadVerdict } from '#api/workload/workload.ts';
import type { InvokeCommand } from '#app/execute.ts';
import type { InstanceServices } from '#app/feeds.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { compareDigests, reportsDigests } from '#drills/digests.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { Observation } from '#drills/observation.ts';
import type { DebriefResult } from '#drills/run/record.ts';
import { permittedCuts } from '#drills/scoring/loss.ts';
import type { RunEnding } from '#drills/scoring/run-record.ts';
import { type Sleeps, toRunTime, toWallTime } from '#drills/sleep.ts';
import { resolveVariables, type Variables } from '#drills/variables.ts';
import { bilingual } from '#i18n/chinese.ts';
import { LocalizedError } from '#i18n/error.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';
import type { DrillApplication } from './drill-application.ts';
import type { DrillClients } from './drill-clients.ts';
import { type EndStateCheck, mergeEndStates } from './end-state/end-state-check.ts';
import { executeInDrill } from './execute-in-drill.ts';
import { compareHashes, forceDigest } from './hash-digests.ts';

export type CheckedVerdict = NonNullable<DrillRunView['checked']>[number];

export interface DebriefOptions {
  readonly drill: Drill;
  readonly variables: Variables;
  readonly ending: RunEnding;
  readonly observation: Observation;
  readonly supervisor: Supervisor;
  readonly send: InvokeCommand;
  /** Commands sent through these sources are not recorded as operator actions. */
  readonly sources: InstanceServices;
  /** Null if no loss is expected. */
  readonly recoverableZxid: string | null;
  /** On the run clock. Writes after this time must not be lost. */
  readonly injectionEndMs: number | null;
  readonly sleeps: Sleeps;
  readonly endStateCheck: EndStateCheck;
  readonly clients: DrillClients;
  readonly application: DrillApplication | null;
  /** Ends the restart test early. */
  readonly signal: AbortSignal;
  /** Receives the end state so far, each time that it decides another verdict. */
  readonly onChecked: (verdict: CheckedVerdict, endState: EndState) => void;
  readonly onDefect: (defect: unknown) => void;
}

/** How long to wait for a healthy ensemble after healing. */
const healthyTimeoutMs = 20_000;
/** How long to wait for a common applied index. */
const compareTimeoutMs = 5_000;
const compareIntervalMs = 50;

/** An aborted run is not verified. A recovered run whose verification is interrupted becomes an aborted one. */
export async function debrief(
  options: DebriefOptions,
): Promise<DebriefResult & { readonly ending?: RunEnding }> {
  const { ending, send, signal } = options;
  if (ending.kind === 'aborted')
    return { verdict: null, after: null, digests: 'unknown', endState: null, faults: await listFaults(send) };
  // The restart that follows is no part of the incident.
  const application = await options.application?.judge({ hasRecovered: ending.kind === 'recovered' });
  const result = await (ending.kind === 'recovered' ? verifyRecovered(options) : verifyUnrecovered(options));
  const isInterrupted = ending.kind === 'recovered' && signal.aborted;
  await rollBack(options);
  const why = bilingual(drillsMessages.verificationInterrupted);
  return {
    ...result,
    ...(application && { application }),
    faults: await listFaults(send),
    ...(isInterrupted && { ending: { kind: 'aborted', why } }),
  };
}

/** The ensemble is verified as it is, and then restarted. The clients keep running, so their history includes the restart. */
async function verifyRecovered(options: DebriefOptions): Promise<Omit<DebriefResult, 'faults'>> {
  const { supervisor, endStateCheck, observation, signal } = options;
  const checked = [await checkTree(options), await endStateCheck.checkService(signal)];
  options.onChecked('serviceIsBack', mergeEndStates(checked));
  // A restart can replace a diverged tree, so the digests are compared first.
  const digests = await settledDigests(options);
  const after = supervisor.view();
  await healEnvironment(options);
  checked.push(await endStateCheck.checkServers(observation, signal));
  if (!signal.aborted) options.onChecked('survivesRestart', mergeEndStates(checked));
  const verdict = await stopAndVerifyWorkload(options);
  await heal(options);
  return { verdict, after, digests, endState: mergeEndStates(checked) };
}

/** The faults are healed first, so that the data can be read. The servers are not judged, because their state may be the fault's. */
async function verifyUnrecovered(options: DebriefOptions): Promise<Omit<DebriefResult, 'faults'>> {
  const { supervisor, endStateCheck } = options;
  const after = supervisor.view();
  const settings = endStateCheck.listSettings();
  for (const verdict of ['serviceIsBack', 'survivesRestart'] as const)
    options.onChecked(verdict, mergeEndStates([settings]));
  await heal(options);
  await supervisor.untilHealthy(healthyTimeoutMs);
  const endState = mergeEndStates([settings, await checkTree(options)]);
  const verdict = await stopAndVerifyWorkload(options);
  return { verdict, after, digests: await settledDigests(options), endState };
}

async function checkTree({
  endStateCheck,
  variables,
  observation,
  recoverableZxid,
  send,
  clients,
}: DebriefOptions) {
  const resolve = (value: unknown) => resolveVariables(value, variables, observation);
  return endStateCheck.checkTree({ resolve, recoverableZxid, clients }, await listFaults(send));
}

/**
 * An individual fault may fail to heal, for example if the operator destroyed its files. That is not a
 * defect: the fault record gives the reason, and verification shows the effect.
 */
async function heal({ send, onDefect }: DebriefOptions, id: string | null = null): Promise<void> {
  const healed = await send('fault.heal', { id });
  if (!healed.ok) onDefect(new LocalizedError(drillsMessages.healFailed({ reason: healed.error.what })));
}

/** A drill may accept a repair that works around a faulty link, disk or clock. Such a fault must not decide the restart. */
async function healEnvironment(options: DebriefOptions): Promise<void> {
  for (const { id, state, request } of await listFaults(options.send)) {
    const { lifetime, component } = faultCatalogue[request.fault.kind];
    // A load that has a feature flag, or that the operator must not stop, is a part of the application.
    if (
      request.fault.kind === 'load' &&
      (request.fault.flag !== null || options.drill.refusedRepairs.includes('load'))
    )
      continue;
    if (state === 'active' && lifetime === 'persistent' && component !== 'configuration')
      await heal(options, id);
  }
}

async function settledDigests({
  supervisor,
  send,
  ending,
  observation,
}: DebriefOptions): Promise<DebriefResult['digests']> {
  const usesHashes = !reportsDigests(supervisor.view());
  if (usesHashes && supervisor.view().leader !== null) await forceDigest(send);
  // Under load, the voters rarely report the same index.
  const last = ending.kind === 'recovered' ? observation.comparison : null;
  const compare = async () =>
    usesHashes ? compareHashes(supervisor.view(), send) : compareDigests(supervisor.view(), last);
  const deadlineMs = performance.now() + compareTimeoutMs;
  let comparison = await compare();
  while (comparison === null && performance.now() < deadlineMs) {
    await sleep(compareIntervalMs);
    comparison = await compare();
  }
  return comparison?.result ?? 'unknown';
}

async function stopAndVerifyWorkload(options: DebriefOptions): Promise<WorkloadVerdict | null> {
  const { supervisor, clients, observation, sleeps } = options;
  // The clients' history is in wall time.
  const permittedLosses = permittedCuts(observation, options).map((cut) => ({
    ...cut,
    fromMs: toWallTime(cut.fromMs, sleeps),
    toMs: toWallTime(cut.toMs, sleeps),
  }));
  const verdict = await supervisor.workload.stop(permittedLosses, {
    readOtherWrites: (root) => clients.readOtherWrites(root),
  });
  // The report states that the history is missing.
  if (!verdict.ok) return null;
  const lost = verdict.value.lost.map((write) => ({
    ...write,
    acknowledgedAtMs: toRunTime(write.acknowledgedAtMs, sleeps),
  }));
  // The operator may keep a copy or a note beside the clients' znodes.
  const { phantom, ...rest } = verdict.value;
  return { ...rest, phantom: phantom - rest.foreignZnodes, foreignZnodes: 0, lost };
}

async function rollBack({ drill, variables, observation, sources, onDefect }: DebriefOptions): Promise<void> {
  for (const { command, with: args } of drill.rollbacks) {
    const result = await executeInDrill(
      { command, input: resolveVariables(args, variables, observation) },
      sources,
    );
    if (!result.ok)
      onDefect(
        new LocalizedError(
          drillsMessages.rollbackFailed({ command, id: drill.id, reason: result.error.what }),
        ),
      );
  }
}

async function listFaults(send: InvokeCommand): Promise<readonly FaultRecord[]> {
  const faults = await send('fault.list', {});
  return faults.ok ? faults.value : [];
}
