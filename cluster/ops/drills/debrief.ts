/** The end of a run: what its clients were promised is looked at, and everything that was broken is undone. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { FaultRecord } from '../../api/faults.ts';
import type { WorkloadVerdict } from '../../api/workload.ts';
import type { Ask } from '../../app/execute.ts';
import type { Sources } from '../../app/feeds.ts';
import type { Supervisor } from '../../app/supervisor.ts';
import { LocalizedError } from '../../base/i18n/error.ts';
import { drillsMessages } from '../../base/i18n/messages/drills.en.ts';
import { compareDigests } from '../../drill/digests.ts';
import type { Drill } from '../../drill/drill-file.ts';
import { permittedCuts } from '../../drill/judge/loss.ts';
import type { Ending } from '../../drill/judge/run-record.ts';
import { type Names, resolve } from '../../drill/names.ts';
import type { Observation } from '../../drill/observation.ts';
import type { Debriefed } from '../../drill/run/record.ts';
import { type Sleeps, toRunTime, toWallTime } from '../../drill/sleep.ts';
import { executeInDrill } from './execute-in-drill.ts';

export interface DebriefOptions {
  readonly drill: Drill;
  readonly names: Names;
  readonly ending: Ending;
  readonly seen: Observation;
  readonly supervisor: Supervisor;
  readonly ask: Ask;
  /** Of the drill itself: nobody notes what it does. */
  readonly sources: Sources;
  /** What nobody could save; null: everything could be. */
  readonly savableZxid: string | null;
  /** When everything was broken, on the clock of the run: what was written later could be saved. */
  readonly brokenAtMs: number | null;
  readonly sleeps: Sleeps;
  readonly onDefect: (defect: unknown) => void;
}

/** After everything was undone, an ensemble that can serve does so within this. */
const healthyTimeoutMs = 20_000;
/** When nobody writes any more, members that are alike come to the same place within this. */
const compareTimeoutMs = 5_000;
const compareEveryMs = 50;

/**
 * What was recovered is judged as it is. What was not is healed first, or nobody could read what is left. Of a run
 * that was called off nothing is judged: its ensemble goes as it is.
 */
export async function debrief(options: DebriefOptions): Promise<Debriefed> {
  const { ending, ask, supervisor } = options;
  if (ending.kind === 'aborted')
    return { verdict: null, after: null, digests: 'unknown', faults: await faultsOf(ask) };
  const left = supervisor.view();
  if (ending.kind === 'notRecovered') {
    await heal(options);
    await supervisor.untilHealthy(healthyTimeoutMs);
  }
  const verdict = await verdictOf(options);
  const digests = await settledDigests(supervisor);
  const after = ending.kind === 'recovered' ? supervisor.view() : left;
  if (ending.kind === 'recovered') await heal(options);
  await rollBack(options);
  return { verdict, after, digests, faults: await faultsOf(ask) };
}

/**
 * A fault that resists is no defect: a wrong operator may have left nothing to put back. Its record says why, and
 * what follows from it shows when the members are read.
 */
async function heal({ ask, onDefect }: DebriefOptions): Promise<void> {
  const healed = await ask('fault.heal', { id: null });
  if (!healed.ok) onDefect(new LocalizedError(drillsMessages.drillsFaultsWere({ what: healed.error.what })));
}

async function settledDigests(supervisor: Supervisor): Promise<Debriefed['digests']> {
  const untilMs = performance.now() + compareTimeoutMs;
  let compared = compareDigests(supervisor.view(), null);
  while (compared === null && performance.now() < untilMs) {
    await sleep(compareEveryMs);
    compared = compareDigests(supervisor.view(), null);
  }
  return compared?.found ?? 'unknown';
}

async function verdictOf(options: DebriefOptions): Promise<WorkloadVerdict | null> {
  const { ask, seen, sleeps } = options;
  // The clients' history is in wall time.
  const cuts = permittedCuts(seen, options).map((cut) => ({
    ...cut,
    fromMs: toWallTime(cut.fromMs, sleeps),
    toMs: toWallTime(cut.toMs, sleeps),
  }));
  const verdict = await ask('workload.stop', { cuts });
  // The report says that there is none.
  if (!verdict.ok) return null;
  const lost = verdict.value.lost.map((write) => ({
    ...write,
    acknowledgedAtMs: toRunTime(write.acknowledgedAtMs, sleeps),
  }));
  return { ...verdict.value, lost };
}

async function rollBack({ drill, names, seen, sources, onDefect }: DebriefOptions): Promise<void> {
  for (const { command, with: args } of drill.rollbacks) {
    const done = await executeInDrill({ command, input: resolve(args, names, seen) }, sources);
    if (!done.ok)
      onDefect(
        new LocalizedError(drillsMessages.rollbackFailed({ command, id: drill.id, what: done.error.what })),
      );
  }
}

async function faultsOf(ask: Ask): Promise<readonly FaultRecord[]> {
  const faults = await ask('fault.list', {});
  return faults.ok ? faults.value : [];
}
