/** `workload start|stop|status|refresh`: clients that measure availability and check consistency. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Command, Option } from 'commander';
import {
  type WorkloadProfile,
  type WorkloadRequest,
  workloadProfile,
  workloadRequest,
} from '../api/workload.ts';
import { ok, type Result } from '../base/result.ts';
import { parseMilliseconds, parseWhole } from './option-values.ts';
import { type CliFailure, exitCodes, formatOf, printLine, printResult } from './outcome.ts';
import { type Reached, type ReachOptions, withInstance, withReachOptions } from './reach.ts';
import { stopSignals } from './stop-signals.ts';
import { isBroken, secondLine, secondsHeading, statusText, verdictText } from './workload-words.ts';

interface StartOptions extends ReachOptions {
  readonly profile: WorkloadProfile;
  readonly clients: number;
  readonly rate: number;
  readonly deadline: number;
  readonly sessionTimeout: number;
  readonly seed?: string;
  readonly staleServers?: true;
  readonly follow?: true;
}

const followPeriodMs = 500;
const count = parseWhole({ min: 1 });

export function addWorkloadCommands(program: Command): void {
  const workload = program
    .command('workload')
    .description('run clients that measure availability and check consistency');
  addStart(workload);
  withReachOptions(workload.command('stop'))
    .description('stop the clients and check for lost, duplicated or reordered writes')
    .addHelpText(
      'after',
      `\nExit code 1 if a guarantee was violated or writes could not be verified.\n\nExample:\n  $ muster workload stop`,
    )
    .action((options: ReachOptions) => withInstance(options, (reached) => stop(reached, options)));
  withReachOptions(workload.command('status'))
    .description('show client results per second')
    .addHelpText('after', '\nExample:\n  $ muster workload status')
    .action((options: ReachOptions) => withInstance(options, (reached) => status(reached, options)));
  withReachOptions(workload.command('refresh'))
    .description('send the current membership to the clients')
    .addHelpText('after', '\nExample:\n  $ muster workload refresh')
    .action((options: ReachOptions) => withInstance(options, (reached) => refresh(reached, options)));
}

function addStart(workload: Command): void {
  const usual = workloadRequest.parse({});
  const profile = new Option('--profile <name>', 'access pattern to simulate').choices(workloadProfile.options);
  withReachOptions(workload.command('start'))
    .description('start clients that read and write at a set rate')
    .addOption(profile.default(usual.profile))
    .option('--clients <count>', 'sessions', count, usual.clients)
    .option('--rate <count>', 'operations per second, regardless of responses', count, usual.operationsPerSecond)
    .option('--deadline <ms>', 'operation timeout', parseMilliseconds, usual.deadlineMs)
    .option('--session-timeout <ms>', 'session timeout', parseMilliseconds, usual.sessionTimeoutMs)
    .option('--seed <seed>', 'seed for the operations (default: random)')
    .option('--stale-servers', 'keep the initial server list until `workload refresh`')
    .option('--follow', 'print a line per second; Ctrl-C leaves the workload running')
    .addHelpText('after', '\nExample:\n  $ muster workload start --profile mixed --rate 100 --follow')
    .action((options: StartOptions) => withInstance(options, (reached) => start(reached, options)));
}

type Done = Promise<Result<null, CliFailure>>;

async function start(reached: Reached, options: StartOptions): Done {
  const { profile, clients, rate, seed } = options;
  const request: WorkloadRequest = {
    ...{ profile, clients, seed: seed ?? null },
    operationsPerSecond: rate,
    deadlineMs: options.deadline,
    sessionTimeoutMs: options.sessionTimeout,
    serverList: options.staleServers === true ? 'first' : 'members',
  };
  const started = await reached.ask('workload.start', request);
  if (!started.ok) return started;
  const human = `Started ${clients} clients at ${rate} operations per second. Run \`muster workload stop\` to check the results.`;
  printResult(formatOf(options), { human, json: { request } });
  return options.follow === true ? follow(reached, options) : ok(null);
}

/** Prints one line per second until a signal arrives or the workload stops. */
async function follow({ ask }: Reached, options: ReachOptions): Done {
  const signals = stopSignals();
  let isOver = false;
  void signals.requested.then(() => {
    isOver = true;
  });
  if (formatOf(options) === 'human') printLine(secondsHeading);
  for (let seenMs = 0; !isOver; await Promise.race([signals.requested, sleep(followPeriodMs)])) {
    const view = await ask('workload.read', {});
    if (!view.ok) return view;
    for (const second of view.value.seconds.filter(({ atMs }) => atMs > seenMs)) {
      printLine(formatOf(options) === 'json' ? JSON.stringify(second) : secondLine(second));
      seenMs = second.atMs;
    }
    isOver ||= view.value.state !== 'running';
  }
  signals.release();
  return ok(null);
}

async function stop({ ask }: Reached, options: ReachOptions): Done {
  const judged = await ask('workload.stop', { cuts: [] });
  if (!judged.ok) return judged;
  const verdict = judged.value;
  printResult(formatOf(options), { human: verdictText(verdict), json: { verdict } });
  if (isBroken(verdict) || verdict.unjudged > 0) process.exitCode = exitCodes.refused;
  return ok(null);
}

async function status({ ask }: Reached, options: ReachOptions): Done {
  const view = await ask('workload.read', {});
  if (!view.ok) return view;
  printResult(formatOf(options), { human: statusText(view.value), json: { workload: view.value } });
  return ok(null);
}

async function refresh({ ask }: Reached, options: ReachOptions): Done {
  const told = await ask('workload.refresh', {});
  if (!told.ok) return told;
  printResult(formatOf(options), { human: 'Updated the clients\' server list.', json: {} });
  return ok(null);
}
