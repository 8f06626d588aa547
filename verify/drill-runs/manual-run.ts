/** What the operators that play a drill like a person have in common. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { Diagnosis } from '#api/drills/drills.ts';
import type { Outcome } from '#api/errors.ts';
import { connectConsole } from '#control/console-server/console-client.ts';
import type { ScriptStep } from '#drills/drill-steps.ts';
import type { Roles } from '#drills/observation.ts';
import { membersOfRoles } from '#drills/roles.ts';
import { Script } from '#drills/run/script.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { executeInDrill } from '#drills/service/execute-in-drill.ts';
import type { RunningDrill } from '#drills/service/running-drill.ts';

export interface PlayedRun {
  readonly deviations: readonly string[];
  /** What the operator did or was told. */
  readonly notes: readonly string[];
}

export const pollMs = 250;

export async function declareAtAlert(run: RunningDrill): Promise<void> {
  while (!run.isOver && run.view().alert === null) await sleep(pollMs);
  run.dispatch({ kind: 'declared', nowMs: run.nowMs });
}

export function answerOf({ drill, variables }: RunningDrill): Diagnosis {
  const { members, cause, settings } = drill.diagnosis.answer;
  return { members: [...membersOfRoles(members, variables as Roles)], cause, setting: settings[0] };
}

/** Returns false if a step has failed. `execute` can run a command in another way than the console would. */
export async function followScript(
  { run, instance }: StartedDrillRun,
  steps: readonly ScriptStep[],
  {
    variables,
    execute = (step) => executeInDrill(step, instance.services),
  }: {
    readonly variables: Map<string, unknown>;
    readonly execute?: (step: { readonly command: string; readonly input: unknown }) => Outcome<unknown>;
  },
): Promise<boolean> {
  const script = new Script(steps, variables);
  for (let sinceMs = run.nowMs; !run.isOver; ) {
    const observation = run.lastObservation;
    const next = observation && observation.nowMs >= sinceMs ? script.nextAction(observation) : null;
    if (next?.kind === 'finished' || next?.kind === 'failed') return next.kind === 'finished';
    if (next?.kind === 'declare') run.dispatch({ kind: 'declared', nowMs: run.nowMs });
    else if (next?.kind === 'diagnose')
      run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis: next.diagnosis });
    else if (next?.kind === 'command') {
      script.handleResponse(await execute(next));
      sinceMs = run.nowMs;
    } else await sleep(pollMs / 2);
  }
  return false;
}

/** Submits the correct diagnosis, and waits for the report. */
export function finishRun(started: StartedDrillRun, waitMs: number): Promise<DrillReport> {
  const { run } = started;
  run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis: answerOf(run) });
  return waitForReport(started, waitMs);
}

/** Names no copy, and gives up unless the ensemble recovers within `waitMs`. */
export async function waitForReport({ run, report }: StartedDrillRun, waitMs: number): Promise<DrillReport> {
  const deadlineMs = run.nowMs + waitMs;
  while (!run.isOver && (run.nowMs < deadlineMs || run.view().phase === 'holding')) {
    if (run.view().missingCopies?.length) run.locateCopy(null);
    await sleep(pollMs);
  }
  run.dispatch({ kind: 'gaveUp' });
  return report;
}

export function connectToDrill({
  instance,
}: Pick<StartedDrillRun, 'instance'>): ReturnType<typeof connectConsole> {
  const { url, openUrl } = instance.console;
  const token = new URLSearchParams(new URL(openUrl).hash.slice(1)).get('token') ?? '';
  return connectConsole({ url, token, connectTimeoutMs: 30_000, commandTimeoutMs: 60_000 });
}
