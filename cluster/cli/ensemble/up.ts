/** `up`: runs an ensemble and its console in the foreground. */

import { resolve } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { copyLoginOf } from '#api/copy-login.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { type InstanceFailure, type RunningInstance, startInstance } from '#app/instance.ts';
import { majorityOf } from '#base/majority.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type Instance, readInstances } from '#control/console-server/instance-file.ts';
import { defaultDataFolder, hostContext } from '#control/console-server/state-folder.ts';
import { nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { ensembleDrills, instanceContext, sweepDrills } from '../shared/instance-context.ts';
import {
  type CliFailure,
  exitCodes,
  type FormatOptions,
  formatOf,
  printLine,
  reportFailure,
} from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { muster } from '../shared/wording.ts';
import { openInBrowser } from './browser.ts';
import { containFailures } from './contain-failures.ts';
import { type EngineOptions, withEngineOptions } from './engine-options.ts';
import { readyBlock, readyLine } from './ready.ts';
import { type SettingsOptions, settingsUpdate, withSettingsOptions } from './settings.ts';
import { consoleAddress } from './status.ts';
import { type TerminalOption, withTerminalKey, withTerminalOption } from './terminal-option.ts';

/** Maximum wait for a serving leader. */
const readyTimeoutMs = 20_000;
/** Additional wait for the other members, so that the printed table is complete. */
const othersReportTimeoutMs = 5_000;

/** The name must fit in the console's top bar. */
const nameLengthMax = 40;

export interface UpOptions extends FormatOptions, SettingsOptions, EngineOptions, TerminalOption {
  readonly name?: string;
  readonly members?: number;
  readonly data?: string;
  readonly clientPort?: number;
  readonly consolePort: number;
  readonly open: boolean;
}

export function addUpCommand(program: Command): void {
  withUpOptions(program.command('up')).action(up);
}

/** The desktop window takes the same options. */
export function withUpOptions(command: Command): Command {
  const dataFolder = defaultDataFolder(hostContext());
  command
    .description('start an ensemble and its console; Ctrl-C stops everything')
    .option('--name <name>', 'ensemble name shown in the console (default: muster)', parseName)
    .option('--members <count>', 'size of a new ensemble: 1, 3, 5 or 7 (default: 3)', parseMembers)
    .option('--data <folder>', `data folder (default: ${dataFolder})`)
    .option('--client-port <port>', 'client port of member 1, 0 for any (default: 2181)', parsePort)
    .option('--console-port <port>', 'port of the console, 0 for any', parsePort, 0)
    .option('--no-open', 'print the address of the console instead of opening the browser')
    .option('--json', 'print one JSON object on one line when ready');
  return withSettingsOptions(withEngineOptions(withTerminalOption(command))).addHelpText(
    'after',
    [
      '',
      'If a client port is in use, a free one is chosen. Ensemble, client and authentication settings',
      'persist across restarts until you change them.',
      '',
      'Example:',
      `  $ ${muster()} up --members 5 --no-open`,
    ].join('\n'),
  );
}

async function up(options: UpOptions): Promise<void> {
  const signals = stopSignals();
  const started = await startEnsemble(options);
  if (!started.ok) {
    reportFailure(started.error, formatOf(options));
    signals.release();
    return;
  }
  const instance = started.value;
  signals.onForce(() => instance.kill());
  const ready = await Promise.race([
    untilReady(instance).then(() => true),
    signals.requested.then(() => false),
  ]);
  if (ready) {
    await announce(instance, options);
    await signals.requested;
  }
  if (options.json !== true) process.stderr.write('Stopping the members…\n');
  if (options.json !== true && instance.supervisor.faults.open.length > 0)
    process.stderr.write('The injected faults are undone, including their deletions and damage of files.\n');
  await instance.close();
  signals.release();
}

export function dataFolderOf({ data, engine }: UpOptions): string {
  return resolve(data ?? defaultDataFolder(hostContext(), engine));
}

export type StartedEnsemble = RunningInstance & Pick<ReturnType<typeof instanceContext>, 'hostChanges'>;

export async function startEnsemble(options: UpOptions): Promise<Result<StartedEnsemble, CliFailure>> {
  const dataFolder = dataFolderOf(options);
  await sweepDrills();
  const common = instanceContext(options);
  const started = await startInstance({
    ...common,
    dataFolder,
    engine: options.engine,
    name: options.name ?? null,
    members: options.members ?? null,
    clientPortBase: options.clientPort ?? null,
    timing: null,
    settings: settingsUpdate(options),
    drill: null,
    run: null,
    drills: ensembleDrills(common, dataFolder),
    consolePort: options.consolePort,
  });
  if (started.ok) {
    containFailures((failure) => started.value.supervisor.backgroundTasks.report(failure));
    common.connections.openAtStart().catch(common.onDefect);
    return ok(Object.assign(started.value, { hostChanges: common.hostChanges }));
  }
  const running =
    readInstances(common.instancesFolder).find((candidate) => candidate.dataFolder === dataFolder) ?? null;
  return fail(startFailure(started.error, running));
}

/**
 * Resolves when a leader is serving and the other members have reported. Also resolves if no leader can be
 * elected, because the operator needs the running instance to recover the ensemble.
 */
export async function untilReady({ supervisor }: RunningInstance): Promise<void> {
  const startedMs = performance.now();
  let leaderSinceMs: number | null = null;
  for (; ; await nextChangeOrPoll(supervisor)) {
    const view = supervisor.view();
    const nowMs = performance.now();
    if (isQuorumImpossible(view) || nowMs - startedMs > readyTimeoutMs) return;
    // A reopened ensemble starts no member if its data cannot form a quorum.
    if (view.health.level === 'stopped' && nowMs - startedMs > othersReportTimeoutMs) return;
    const awaitsElection = awaitsManualElection(view);
    if (!hasServingLeader(view) && !awaitsElection) continue;
    leaderSinceMs ??= nowMs;
    const running = view.members.filter(
      ({ process }) => process.kind === 'starting' || process.kind === 'up',
    );
    const allReported = running.every(
      ({ report }) => report !== null && (awaitsElection || (report.serving && report.leader !== null)),
    );
    if (allReported || nowMs - leaderSinceMs > othersReportTimeoutMs) return;
  }
}

/** Whether too many voters crashed to form a quorum. Prefers the newest reported membership to the saved one. */
function isQuorumImpossible({ members }: EnsembleView): boolean {
  const running = members.filter(({ process }) => process.kind === 'starting' || process.kind === 'up');
  if (running.some(({ report }) => report === null)) return false;
  const [newest] = running
    .flatMap(({ report }) => (report === null ? [] : [report]))
    .sort((a, b) => b.membershipIndex - a.membershipIndex);
  const recorded = members.filter(({ membership }) => membership === 'voter');
  const voters = (newest?.membership.voters ?? recorded).map(({ id }) => id);
  const crashed = members.filter(({ id, process }) => voters.includes(id) && process.kind === 'crashed');
  return voters.length > 0 && voters.length - crashed.length < majorityOf(voters.length);
}

/** With manual elections, the ensemble is ready once all voters have reported. */
function awaitsManualElection({ settings, members }: EnsembleView): boolean {
  const voters = members.filter(({ membership }) => membership === 'voter');
  return settings.elections === 'manual' && voters.every(({ report }) => report !== null);
}

function hasServingLeader({ leader, members }: EnsembleView): boolean {
  return members.some(({ id, report }) => id === leader && report?.role === 'leader' && report.serving);
}

export async function announce(instance: RunningInstance, options: UpOptions): Promise<void> {
  const view = instance.supervisor.view();
  const address = withTerminalKey(instance.console.openUrl, options);
  const { dataFolder, settings } = instance.supervisor;
  const location = { address, dataFolder, login: copyLoginOf(settings.copyCredential) };
  if (options.json === true) {
    printLine(readyLine(view, location));
    return;
  }
  printLine(readyBlock(view, location));
  if (!options.open) return;
  const opened = await openInBrowser(address);
  if (!opened) printLine(`Cannot launch a browser. Open this address manually: ${address}`);
}

function startFailure(failure: InstanceFailure, running: Instance | null): CliFailure {
  if (failure.code !== 'folderInUse') return { exit: exitCodes.refused, ...failure };
  const conflict = { ...failure, exit: exitCodes.alreadyRunning, code: 'alreadyRunning' };
  if (running === null) return conflict;
  const { pid, connect } = running;
  const console = consoleAddress(running);
  return {
    ...conflict,
    todo: `Open ${console}, stop the instance with Ctrl-C or \`kill ${pid}\`, or choose another folder with --data.`,
    facts: { ...failure.facts, pid, connect, console },
  };
}

function parseName(text: string): string {
  const name = text.trim();
  if (name.length > 0 && name.length <= nameLengthMax) return name;
  throw new InvalidArgumentError(`Expected 1 to ${nameLengthMax} characters.`);
}

function parseMembers(text: string): number {
  const count = Number(text);
  if ([1, 3, 5, 7].includes(count)) return count;
  throw new InvalidArgumentError('Expected 1, 3, 5 or 7.');
}

function parsePort(text: string): number {
  const port = Number(text);
  if (/^[0-9]{1,5}$/.test(text) && port <= 65_535) return port;
  throw new InvalidArgumentError('Expected a port from 0 to 65535.');
}
