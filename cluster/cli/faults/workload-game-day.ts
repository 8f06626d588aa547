/** `workload --connection`: a game day on a remote cluster. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { WorkloadRequest, WorkloadView } from '#api/workload/workload.ts';
import { assert } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readInstances } from '#control/console-server/instance-file.ts';
import { hostContext, instancesFolder } from '#control/console-server/state-folder.ts';
import { type InstanceClient, runOnInstance } from '../shared/instance-client.ts';
import {
  type CliFailure,
  exitCodes,
  type Format,
  printError,
  printLine,
  printResult,
  toCliFailure,
} from '../shared/outcome.ts';
import { connectionStore } from '../shared/select-connection.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { cliMessage } from '../shared/wording.ts';
import { eventLine, gameDayText, hasFailed, secondLine, secondsHeading } from './workload-text.ts';

type CommandResult = Promise<Result<null, CliFailure>>;

interface GameDayOptions {
  readonly request: WorkloadRequest & { readonly path: string };
  readonly durationMs: number;
  readonly follow: boolean;
  readonly format: Format;
}

const pollIntervalMs = 250;

/** Runs until a signal arrives or the duration ends, because the connection lives in this process. */
export async function runGameDay(client: InstanceClient, options: GameDayOptions): CommandResult {
  const signals = stopSignals();
  try {
    const started = await client.send('workload.start', options.request);
    if (!started.ok) return started;
    const watched = await watch(client, options, signals.requested);
    if (!watched.ok) return watched;
    if (watched.value.state !== 'running') return await printReport(client, options.format);
    printError('Verifying the acknowledged writes…');
    return await stopGameDay(client, options.format);
  } finally {
    signals.release();
  }
}

export async function stopGameDay(client: InstanceClient, format: Format): CommandResult {
  const stopped = await client.send('workload.stop', { permittedLosses: [] });
  // If only the check failed, the report has the measurements and the reason.
  return stopped.ok || stopped.error.code === 'operationFailed' ? printReport(client, format) : stopped;
}

/** Runs `action` on the open console of a saved connection. */
export async function withOpenConsole(
  name: string,
  action: (client: InstanceClient) => CommandResult,
): CommandResult {
  const saved = connectionStore().find((connection) => connection.name === name);
  if (!saved.ok) return fail(toCliFailure(saved.error));
  const instance = readInstances(instancesFolder(hostContext())).findLast(
    ({ connection }) => saved.value !== undefined && connection === saved.value.id,
  );
  if (instance !== undefined) return runOnInstance(instance, action);
  return fail({
    exit: exitCodes.noInstance,
    code: 'noInstance',
    facts: { connection: name },
    what: `No console is open for the connection "${name}".`,
    meaning: 'This command applies to a game day that was started in the console.',
    todo: cliMessage`To end \`muster workload start --connection\`, press Ctrl-C in its terminal or send it SIGTERM.`,
  });
}

/** Prints progress. Returns the last view. */
async function watch(
  { send }: InstanceClient,
  { request, durationMs, follow, format }: GameDayOptions,
  stopRequested: Promise<void>,
): Promise<Result<WorkloadView, CliFailure>> {
  const deadlineMs = performance.now() + durationMs;
  let isStopRequested = false;
  void stopRequested.then(() => {
    isStopRequested = true;
  });
  printError(
    `Started ${request.clients} clients under ${request.path}. Break and repair the cluster now; Ctrl-C stops and prints the report.`,
  );
  if (follow && format === 'human') printLine(secondsHeading);
  let shownMs = 0;
  let shownEvents = new Set<string>();
  for (;;) {
    const view = await send('workload.read', {});
    if (!view.ok) return view;
    const { seconds, gameDay, state } = view.value;
    for (const second of follow ? seconds.filter(({ atMs }) => atMs > shownMs) : []) {
      printLine(format === 'json' ? JSON.stringify(second) : secondLine(second));
      shownMs = second.atMs;
    }
    const events = gameDay?.events.map(eventLine) ?? [];
    for (const line of events) if (!shownEvents.has(line)) printError(line);
    shownEvents = new Set(events);
    if (state !== 'running' || isStopRequested || performance.now() >= deadlineMs) return view;
    await sleep(pollIntervalMs);
  }
}

async function printReport({ send }: InstanceClient, format: Format): CommandResult {
  const view = await send('workload.read', {});
  if (!view.ok) return view;
  const report = view.value.gameDay;
  assert(report !== undefined, 'a started game day has no report');
  printResult(format, { human: gameDayText(report), json: { report } });
  if (report.verdict === null || hasFailed(report.verdict)) process.exitCode = exitCodes.refused;
  return ok(null);
}
