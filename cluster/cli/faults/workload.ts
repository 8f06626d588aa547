/** `workload start|stop|status|refresh`: clients that measure availability and check consistency. */

import { setTimeout as sleep } from 'node:timers/promises';
import { type Command, Option } from 'commander';
import { applicationTitles, isApplication } from '#api/workload/applications.ts';
import {
  type WorkloadProfile,
  type WorkloadRequest,
  workloadProfile,
  workloadRequest,
} from '#api/workload/workload.ts';
import { ok, type Result } from '#base/result.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
} from '../shared/instance-client.ts';
import { type TargetOptions, withTarget, withTargetOptions } from '../shared/instance-connection.ts';
import { integerParser, parseDuration, parseMilliseconds } from '../shared/option-values.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printError,
  printLine,
  printResult,
  reportFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { muster } from '../shared/wording.ts';
import { addApplicationCommands, downloadJars } from './workload-application.ts';
import { runGameDay, stopGameDay, withOpenConsole } from './workload-game-day.ts';
import {
  applicationLine,
  hasFailed,
  secondLine,
  secondsHeading,
  statusText,
  verdictText,
} from './workload-text.ts';

interface StartOptions extends TargetOptions {
  readonly path?: string;
  readonly duration?: number;
  readonly profile: WorkloadProfile;
  readonly clients: number;
  readonly rate: number;
  readonly deadline: number;
  readonly sessionTimeout: number;
  readonly seed?: string;
  readonly staleServers?: true;
  readonly download?: true;
  readonly follow?: true;
}

const followPeriodMs = 500;
const parseCount = integerParser({ min: 1 });

export function addWorkloadCommands(program: Command): void {
  const workload = program
    .command('workload')
    .description('run clients that measure availability and check consistency');
  addStart(workload);
  withConsoleOptions(workload.command('stop'))
    .description('stop the clients and check for lost, duplicated or reordered writes')
    .addHelpText(
      'after',
      `\nExit code 1 if a guarantee was violated or writes could not be verified.\n\nExample:\n  $ ${muster()} workload stop`,
    )
    .action((options: TargetOptions) =>
      withConsole(options, (client) =>
        options.connection === undefined ? stop(client, options) : stopGameDay(client, formatOf(options)),
      ),
    );
  withConsoleOptions(workload.command('status'))
    .description('show client results per second')
    .addHelpText('after', `\nExample:\n  $ ${muster()} workload status`)
    .action((options: TargetOptions) => withConsole(options, (client) => status(client, options)));
  withInstanceOptions(workload.command('refresh'))
    .description('send the current membership to the clients')
    .addHelpText('after', `\nExample:\n  $ ${muster()} workload refresh`)
    .action((options: InstanceOptions) => withInstance(options, (client) => refresh(client, options)));
  addApplicationCommands(workload);
}

function addStart(workload: Command): void {
  const defaults = workloadRequest.parse({});
  const profile = new Option('--profile <name>', 'access pattern to simulate, or application to run').choices(
    workloadProfile.options,
  );
  withTargetOptions(workload.command('start'), { writes: true })
    .description('start clients that read and write at a set rate')
    .option('--path <znode>', 'with --connection: the znode under which the workload creates its own')
    .option(
      '--duration <time>',
      'with --connection: stop after this time (default: at Ctrl-C)',
      parseDuration,
    )
    .addOption(profile.default(defaults.profile))
    .option('--clients <count>', 'number of client sessions', parseCount, defaults.clients)
    .option(
      '--rate <count>',
      'operations per second, regardless of responses',
      parseCount,
      defaults.operationsPerSecond,
    )
    .option('--deadline <ms>', 'operation timeout', parseMilliseconds, defaults.deadlineMs)
    .option('--session-timeout <ms>', 'session timeout', parseMilliseconds, defaults.sessionTimeoutMs)
    .option('--seed <seed>', 'seed for the operations (default: random)')
    .option('--stale-servers', 'keep the initial server list until `workload refresh`')
    .option('--download', 'download missing Kafka or HDFS jars with Maven')
    .option('--follow', 'print a line per second; Ctrl-C leaves a local workload running')
    .addHelpText(
      'after',
      [
        '',
        'With --connection, the workload runs in the foreground while you break and repair the cluster, and then',
        'reports downtime, elections, lost writes and linearizability. The exit code is that of `workload stop`.',
        '',
        'Examples:',
        `  $ ${muster()} workload start --profile mixed --rate 100 --follow`,
        `  $ ${muster()} workload start --connection staging --path /game-day --duration 30min`,
      ].join('\n'),
    )
    .action(start);
}

type CommandResult = Promise<Result<null, CliFailure>>;

function withConsoleOptions(command: Command): Command {
  const help = 'saved connection whose console runs a game day';
  return withInstanceOptions(command).addOption(new Option('--connection <name>', help).conflicts('data'));
}

async function withConsole(
  options: TargetOptions,
  action: (client: InstanceClient) => CommandResult,
): Promise<void> {
  if (options.connection === undefined) return withInstance(options, action);
  const outcome = await withOpenConsole(options.connection, action);
  if (!outcome.ok) reportFailure(outcome.error, formatOf(options));
}

async function start(options: StartOptions): Promise<void> {
  const { connection, path, duration } = options;
  const format = formatOf(options);
  if (connection === undefined) {
    if (path === undefined && duration === undefined)
      return withTarget(options, (client) => startLocal(client, options));
    return reportFailure(
      usageFailure('--path and --duration require --connection.', 'Add --connection NAME.'),
      format,
    );
  }
  if (path === undefined)
    return reportFailure(
      usageFailure('--connection requires --path.', 'Add a path such as --path /game-day.'),
      format,
    );
  const request = { ...requestOf(options), path };
  const gameDay = {
    request,
    durationMs: duration ?? Number.POSITIVE_INFINITY,
    follow: options.follow === true,
    format,
  };
  return withTarget(options, (client) => runGameDay(client, gameDay), { writes: true });
}

function requestOf(options: StartOptions): WorkloadRequest {
  const { profile, clients, rate, seed } = options;
  return {
    profile,
    clients,
    seed: seed ?? null,
    operationsPerSecond: rate,
    deadlineMs: options.deadline,
    sessionTimeoutMs: options.sessionTimeout,
    serverList: options.staleServers === true ? 'static' : 'dynamic',
  };
}

async function startLocal(client: InstanceClient, options: StartOptions): CommandResult {
  const { profile, clients, rate } = options;
  const request = requestOf(options);
  if (isApplication(profile)) {
    const downloaded = options.download === true ? await downloadJars(profile) : null;
    if (downloaded?.ok === false) return downloaded;
    if (process.stderr.isTTY) printError(`Starting ${applicationTitles[profile]}…`);
  }
  const started = await client.send('workload.start', request);
  if (!started.ok) return started;
  const application = isApplication(profile) ? `${applicationTitles[profile]} and ` : '';
  const human =
    `Started ${application}${clients} clients at ${rate} operations per second. ` +
    `Run \`${muster()} workload stop\` to check the results.`;
  printResult(formatOf(options), { human, json: { request } });
  return options.follow === true ? follow(client, options) : ok(null);
}

/** Prints one line per second until a signal arrives or the workload stops. */
async function follow({ send }: InstanceClient, options: InstanceOptions): CommandResult {
  const signals = stopSignals();
  let isStopped = false;
  void signals.requested.then(() => {
    isStopped = true;
  });
  if (formatOf(options) === 'human') printLine(secondsHeading);
  let shownStates = '';
  for (let seenMs = 0; !isStopped; await Promise.race([signals.requested, sleep(followPeriodMs)])) {
    const view = await send('workload.read', {});
    if (!view.ok) return view;
    for (const second of view.value.seconds.filter(({ atMs }) => atMs > seenMs)) {
      printLine(formatOf(options) === 'json' ? JSON.stringify(second) : secondLine(second));
      seenMs = second.atMs;
    }
    const states = view.value.application ? applicationLine(view.value.application) : '';
    if (states !== shownStates && formatOf(options) === 'human') printLine(states);
    shownStates = states;
    isStopped ||= view.value.state !== 'running';
  }
  signals.release();
  return ok(null);
}

async function stop({ send }: InstanceClient, options: InstanceOptions): CommandResult {
  const response = await send('workload.stop', { permittedLosses: [] });
  if (!response.ok) return response;
  const verdict = response.value;
  printResult(formatOf(options), { human: verdictText(verdict), json: { verdict } });
  if (hasFailed(verdict)) process.exitCode = exitCodes.refused;
  return ok(null);
}

async function status({ send }: InstanceClient, options: InstanceOptions): CommandResult {
  const view = await send('workload.read', {});
  if (!view.ok) return view;
  printResult(formatOf(options), { human: statusText(view.value), json: { workload: view.value } });
  return ok(null);
}

async function refresh({ send }: InstanceClient, options: InstanceOptions): CommandResult {
  const response = await send('workload.refresh', {});
  if (!response.ok) return response;
  printResult(formatOf(options), { human: "Updated the clients' server list.", json: {} });
  return ok(null);
}
