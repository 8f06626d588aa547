/**
 * Checks an unassisted run without an operator: the evidence must appear, the answer must not, and the symptoms
 * must last.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { textIn } from '#api/drills/drills.ts';
import { offeredCauses } from '#api/drills/incident-causes.ts';
import { findingImpact, findingText, remedyFor } from '#api/findings/findings.ts';
import { processLogPageEntriesMax } from '#api/history/process-logs.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { connectToDrill } from './manual-run.ts';
import { SymptomWatch } from './symptom-watch.ts';

const evidenceTimeoutMs = 90_000;

/** Watches the symptoms for at least `watchMs` after the alert, and returns the deviations. */
export async function checkIdleRun(
  drill: Drill,
  started: StartedDrillRun,
  watchMs: number,
): Promise<readonly string[]> {
  const { run } = started;
  // Skip the first item if it belongs to a second fault: it may not appear until the operator starts that member.
  const ownItems = () => run.evidence.items.slice(drill.variation?.secondFaultOn === undefined ? 0 : 1);
  const missing = () => ownItems().filter(({ atMs }) => atMs === null);
  while (!run.isOver && run.view().alert === null) await sleep(250);
  const alertedAtMs = run.nowMs;
  const watch = new SymptomWatch(drill, run.variables);
  const stopWatching = run.onChange(() => {
    if (!run.isOver && run.lastObservation !== null) watch.observe(run.lastObservation);
  });
  while (!run.isOver && missing().length > 0 && run.nowMs - alertedAtMs < evidenceTimeoutMs) await sleep(250);
  const leaks = run.isOver
    ? ['The run ended before it could be inspected.']
    : await findLeaks(drill, started);
  while (!run.isOver && run.nowMs - alertedAtMs < watchMs) await sleep(250);
  stopWatching();
  const isAutomatic = drill.mode === 'automatic';
  const hasRecovered = run.view().phase === 'holding';
  if (!isAutomatic) run.dispatch({ kind: 'gaveUp' });
  const { result, moments } = await started.report;
  return [
    ...leaks,
    ...watch.deviations,
    ...missing().map(({ text }) => `Evidence did not appear: ${textIn(text, 'en')}`),
    ...(result === 'failed' ? [] : [`The result of doing nothing is "${result}".`]),
    ...(isAutomatic === (hasRecovered || moments.recoveredMs !== null)
      ? []
      : [`The mode "${drill.mode}" is wrong.`]),
  ];
}

/** Connects like any client and searches the responses for the answer. */
async function findLeaks(drill: Drill, { instance }: StartedDrillRun): Promise<readonly string[]> {
  const client = await connectToDrill({ instance });
  if (!client.ok) return [`Could not connect to the console: ${client.error.why}`];
  const { command, close } = client.value;
  const part = instance.services.recorder.outline().parts.at(-1)?.part ?? 0;
  const responses = {
    status: await command('ensemble.read', {}),
    timeline: await command('timeline.read', { after: 0 }),
    drill: await command('drill.read', {}),
    replayOutline: await command('recording.show', { run: null }),
    replay: await command('recording.read', { run: null, part }),
    logs: await command('processLog.read', { limit: processLogPageEntriesMax }),
  };
  close();
  const ensemble = instance.supervisor.view();
  const findings = ensemble.health.reasons.filter((finding) => findingImpact(finding) !== 'service');
  const answers = [
    `"${drill.diagnosis.answer.cause}"`,
    'inject',
    '"SIGKILL"',
    'heardMsAgo',
    '"todo"',
    'muster member replace',
    'muster fault repair',
    ...findings.flatMap((finding) => [
      `"${finding.kind}"`,
      String(findingText(finding, ensemble.engine)),
      String(remedyFor(finding, ensemble).advice),
    ]),
  ];
  // The causes to choose from reveal nothing if they would be the same for another answer.
  const choices = [true, false].map((hasHdfs) =>
    JSON.stringify(offeredCauses(ensemble.engine, { hasHdfs, answer: 'corruptLog' })),
  );
  return Object.entries(responses).flatMap(([name, response]) => {
    if (!response.ok) return [`Could not read the ${name}: ${response.error.what}`];
    const text = choices
      .reduce((rest, list) => rest.replace(list, ''), JSON.stringify(response.value))
      .toLowerCase();
    return answers
      .filter((answer) => text.includes(answer.toLowerCase()))
      .map((answer) => `Revealed in the ${name}: ${answer}`);
  });
}
