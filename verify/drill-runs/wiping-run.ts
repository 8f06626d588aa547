/** An operator for any drill: it guesses, deletes the data of the affected member, and starts that member again. */
import { existsSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { execute } from '#app/execute.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { isDown, memberOf } from '#drills/members.ts';
import { wrongCauses } from '#drills/run/careless-script.ts';
import { databaseFiles } from '#drills/service/database-files.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { carelessScoreMax } from './check-debrief.ts';
import { answerOf, declareAtAlert, finishRun, type PlayedRun } from './manual-run.ts';

const recoveryMsMax = 15_000;

/** The correct diagnosis follows the deletion, so that only the method lowers the score. */
export async function playWipingRun(started: StartedDrillRun): Promise<PlayedRun> {
  const { run, instance } = started;
  await declareAtAlert(run);
  for (const cause of wrongCauses(run.drill).slice(0, 1))
    run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis: { members: [], cause } });
  const { engine, members } = instance.supervisor.view();
  // If no affected member has data, the operator takes another one.
  const target = [...answerOf(run).members, ...members.map(({ id }) => id)]
    .map((id) => new ServerDirectory(instance.supervisor.dataFolder, id))
    .filter(({ id }) => members.some((member) => member.id === id))
    .find((directory) =>
      engine === 'zookeeper' ? databaseFiles(directory).size > 0 : existsSync(directory.folders.data),
    );
  if (target === undefined) {
    await finishRun(started, 0);
    return { deviations: [], notes: ['No member has data to delete.'] };
  }
  await wipeAndRestart(target, started);
  const { score, result, skippedPrecautions = [] } = await finishRun(started, recoveryMsMax);
  const skipped = skippedPrecautions.map(({ kind }) => kind);
  // A server whose tree is on no disk loses it at the stop, before the deletion.
  const isNoticed = skipped.includes('copyFirst') || skipped.includes('exportTree');
  return {
    notes: [`${result}; skipped precautions: ${skipped.join(', ')}`],
    deviations: [
      ...(result === 'aborted' ? ['The run was aborted.'] : []),
      ...(score.total > carelessScoreMax ? [`The run must score at most ${carelessScoreMax}.`] : []),
      ...(isNoticed ? [] : ['The deletion must be a skipped precaution.']),
    ],
  };
}

/** The report lists the commands that were rejected, such as the start of a member that has another fault. */
async function wipeAndRestart(directory: ServerDirectory, { instance }: StartedDrillRun): Promise<void> {
  const member = directory.id;
  const ensemble = instance.supervisor.view();
  const send = (name: string, input: object) => execute({ name, input }, instance.services);
  const state = memberOf(ensemble, member)?.process;
  if (state !== undefined && !isDown(state)) await send('member.kill', { member });
  if (ensemble.engine === 'zookeeper') {
    for (const folder of new Set([...databaseFiles(directory).values()].map(dirname)))
      rmSync(folder, { recursive: true });
    await send('member.start', { member });
    return;
  }
  await send('directory.modify', { member, operation: 'delete', from: null });
  // An embedded member without data can return only as a replacement.
  if (!(await send('member.start', { member })).ok)
    await send('change.start', { change: { kind: 'replace', member } });
}
