/** An operator who repairs an ensemble by taking only the steps that Muster offers. */

import { execFile } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { CommandName } from '#api/commands.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { shellQuote } from '#base/command-text.ts';
import type { Books } from './books.ts';
import { measureCatchUp } from './compare-catch-up.ts';

import { type Run, send } from './ensemble.ts';

const repairTimeoutMs = 240_000;
const stepsMax = 30;
/** The ensemble must stay healthy, and without a step, for this long. */
export const stableMs = 2_500;
/** How long the operator waits for the autopilot to decide on a step, and to take one that it has announced. */
const undecidedMsMax = 10_000;
const announcedMsMax = 90_000;

interface RepairOptions {
  readonly holdMs: number;
  readonly books?: Books;
  /** The position of the choice to take after a permanent quorum loss. */
  readonly choice?: number;
  readonly afterFirstStep?: () => Promise<void>;
}

/** Returns the steps that were taken. */
export async function repair(
  run: Run,
  { holdMs, books, choice = 0, afterFirstStep }: RepairOptions,
): Promise<readonly NextStep[]> {
  let decided: NextStep | null = null;
  const taken: NextStep[] = [];
  let shown = '';
  let compareCatchUp: (() => Promise<string>) | null = null;
  let healthySinceMs: number | null = null;
  let shownSinceMs = 0;
  for (const untilMs = performance.now() + repairTimeoutMs; performance.now() < untilMs; await sleep(400)) {
    let step = await send(run, 'recovery.next', {});
    const { health, change, autopilot, connect } = await send(run, 'ensemble.read', {});
    const text = `${health.level} [${health.reasons.map(({ kind }) => kind)}] ${step?.title ?? ''}: ${step?.why ?? ''}`;
    if (text !== shown) shownSinceMs = Date.now();
    const isLeft =
      step !== null &&
      isLeftToOperator(step, {
        isOn: autopilot.policies.some(({ on }) => on),
        shownMs: Date.now() - shownSinceMs,
      });
    if (text !== shown || isLeft)
      run.log([text, ...(step?.preview ?? []), step?.autopilot?.text ?? ''].join(' '));
    shown = text;
    if (change?.state === 'failed' && taken.some(({ kind }) => kind === 'replace' || kind === 'finishChange'))
      throw new Error(`the membership change failed: ${change.error?.what}`);
    healthySinceMs =
      step === null && health.level === 'healthy' ? (healthySinceMs ?? performance.now()) : null;
    if (healthySinceMs !== null && performance.now() - healthySinceMs >= holdMs) {
      if (compareCatchUp !== null) run.log(await compareCatchUp());
      if (decided !== null) await books?.compare(connect, await listsOf(run, decided));
      return taken;
    }
    if (step?.kind === 'obstacle') await removeObstacle(run, step, Date.now() - shownSinceMs);
    if (step === null || !isLeft) continue;
    if (step.lostWrites !== undefined) step = decided = await choose(run, choice);
    if (step === null) continue;
    if (step.kind === 'reset') throw new Error('only "Start again" is left');
    if (taken.push(step) > stepsMax) throw new Error(`${stepsMax} steps did not repair the ensemble`);
    // The files give the number only if the start is the last thing that happens.
    const isMeasured =
      step.kind === 'start' && !run.hasAutopilot && (taken.length > 1 || run.scenario.duringRepair === null);
    compareCatchUp = isMeasured
      ? await measureCatchUp((name, input) => send(run, name, input), step.member ?? 0)
      : null;
    await (run.takeStep?.(step, run.address) ?? takeStep(run, step)).catch(async (failure: unknown) => {
      if (!(await isUnforeseenRefusal(run, step))) throw failure;
      run.log(`member ${step.member} has refused its directory`);
      compareCatchUp = null;
    });
    if (taken.length === 1) await afterFirstStep?.();
  }
  throw new Error(`the ensemble is not healthy after ${repairTimeoutMs / 1_000} s`);
}

/** Null if the state has changed since the next step was read. */
async function choose(run: Run, position: number): Promise<NextStep | null> {
  const { choices = [] } = (await send(run, 'recovery.choices', {})) ?? {};
  const chosen = choices[position] ?? choices[0] ?? null;
  run.log(
    `CHOICE ${chosen?.title}, of ${choices.map(({ kind, lostWrites }) => `${kind} (${lostWrites?.count})`)}`,
  );
  return chosen;
}

async function listsOf(run: Run, { kind, lostWrites }: NextStep) {
  const failures = await send(run, 'account.list', { run: null });
  const { id = 0 } =
    failures.findLast(({ account }) => account.summary.writesLost.count !== 0) ?? failures.at(-1) ?? {};
  const isEmpty = lostWrites?.count === 0;
  return {
    [`before the step "${kind}"`]: lostWrites,
    ...(!isEmpty && { 'of the account': await send(run, 'account.lostWrites', { id }) }),
  };
}

/** The only obstacle that the operator can remove is the file that fills the volume. */
async function removeObstacle(
  { filler, log }: Run,
  { title, why }: NextStep,
  shownMs: number,
): Promise<void> {
  if (shownMs > undecidedMsMax) throw new Error(`the repair has ended at "${title}": ${why}`);
  if (!String(title).startsWith('Free space') || !existsSync(filler)) return;
  log('the file that fills the volume is removed');
  rmSync(filler);
}

/** Throws if the autopilot does not take a step that it has announced. */
function isLeftToOperator(
  { calls, autopilot, title }: NextStep,
  { isOn, shownMs }: { readonly isOn: boolean; readonly shownMs: number },
): boolean {
  if (calls.length === 0) return false;
  if (autopilot === undefined) return !isOn || shownMs > undecidedMsMax;
  if (autopilot.atMs !== null && shownMs > announcedMsMax)
    throw new Error(`the autopilot has not taken the step "${title}"`);
  return autopilot.atMs === null;
}

/** A start is offered without an inspection, so only the member finds files that were damaged before its exit. */
async function isUnforeseenRefusal(run: Run, { kind, member }: NextStep): Promise<boolean> {
  const { engine, breakages, duringRepair } = run.scenario;
  const wasDamaged = [...breakages, duringRepair].some((it) => it?.kind === 'files');
  if (kind !== 'start' || engine === 'zookeeper' || !wasDamaged) return false;
  const { health } = await send(run, 'ensemble.read', {});
  return (
    health.level === 'degraded' &&
    health.reasons.some((it) => it.kind === 'directoryRefused' && it.member === member)
  );
}

async function takeStep(run: Run, { calls, kind }: NextStep): Promise<void> {
  // On ZooKeeper, `recover` exits with 1 if the result is incomplete, as its preview has said.
  const usesShell = run.scenario.usesShell && !(kind === 'recover' && run.scenario.engine === 'zookeeper');
  for (const { name, input, command } of calls) {
    const line = `${shellQuote(process.execPath)} ${shellQuote(run.program)} ${command}`;
    if (usesShell)
      await promisify(execFile)('sh', ['-c', line], { env: { ...process.env, MUSTER_HOME: run.folder } });
    else await send(run, name as CommandName, input as never);
  }
}
