/** Finds the running instance and sends it API commands. */
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { type CommandInput, type CommandName, type CommandOutput, parseInput } from '../api/commands.ts';
import { unreachable } from '../base/assert.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { type ConsoleClient, connectConsole } from '../server/console-client.ts';
import {
  type ChooseFailure,
  chooseInstance,
  type Instance,
  readInstances,
  withdrawInstance,
} from '../server/instance-file.ts';
import { hostContext, instancesFolder, namedDataFolder } from '../server/state-folder.ts';
import {
  type CliFailure,
  endWith,
  exitCodeOf,
  exitCodes,
  type FormatOptions,
  formatOf,
  usageFailure,
} from './outcome.ts';

/** Generous for a loopback connection, because the machine may be heavily loaded. */
const connectTimeoutMs = 10_000;

export interface ReachOptions extends FormatOptions {
  readonly data?: string;
}

export function withReachOptions(command: Command): Command {
  return command
    .option('--data <folder>', 'data folder of the instance, if several are running')
    .option('--json', 'print one JSON object instead of text');
}

export interface Reached {
  readonly instance: Instance;
  ask<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ): Promise<Result<CommandOutput<Name>, CliFailure>>;
}

export interface InstanceSelection {
  /** Prefer the instance of a running drill. */
  readonly ofDrill?: boolean;
  /** Runs instead of failing when no instance is running. */
  readonly otherwise?: () => Promise<Result<null, CliFailure>>;
}

/** Connects, runs `action` and prints any failure. */
export async function withInstance(
  options: ReachOptions,
  act: (reached: Reached) => Promise<Result<null, CliFailure>>,
  { ofDrill = false, otherwise }: InstanceSelection = {},
): Promise<void> {
  const connected = await reach(options, { ofDrill });
  if (!connected.ok) {
    const isNone = connected.error.exit === exitCodes.noInstance && otherwise !== undefined;
    const outcome = isNone ? await otherwise() : connected;
    if (!outcome.ok) endWith(outcome.error, formatOf(options));
    return;
  }
  const { client, instance } = connected.value;
  const outcome = await act({ instance, ask: (name, input) => ask(client, { name, input }) });
  client.close();
  if (!outcome.ok) endWith(outcome.error, formatOf(options));
}

async function reach(
  options: ReachOptions,
  { ofDrill }: { readonly ofDrill: boolean },
): Promise<Result<{ readonly client: ConsoleClient; readonly instance: Instance }, CliFailure>> {
  const context = hostContext();
  const folder = instancesFolder(context);
  const dataFolder = options.data === undefined ? namedDataFolder(context) : resolve(options.data);
  const chosen = chooseInstance(readInstances(folder), { dataFolder, ofDrill });
  if (!chosen.ok) return fail(notChosen(chosen.error));
  const instance = chosen.value;
  const { url, token } = instance;
  const client = await connectConsole({ url, token, connectTimeoutMs });
  if (client.ok) return ok({ client: client.value, instance });
  if (client.error.kind === 'gone') withdrawInstance(folder, instance);
  return fail(notAnswering(instance, client.error.why));
}

async function ask<Name extends CommandName>(
  client: ConsoleClient,
  { name, input }: { readonly name: Name; readonly input: CommandInput<Name> },
): Promise<Result<CommandOutput<Name>, CliFailure>> {
  const checked = parseInput(name, input);
  if (!checked.ok)
    return fail(usageFailure(`Invalid input: ${checked.error}.`, 'Add --help for the usage.'));
  const answer = await client.command(name, checked.value);
  return answer.ok ? answer : fail({ exit: exitCodeOf(answer.error.code), ...answer.error });
}

function notChosen(failure: ChooseFailure): CliFailure {
  switch (failure.kind) {
    case 'none':
      return {
        exit: exitCodes.noInstance,
        code: 'noInstance',
        what: `No instance is running${failure.dataFolder === null ? '' : ` on ${failure.dataFolder}`}.`,
        meaning: 'This command needs a running ensemble.',
        todo: 'Start one with `muster up` in another terminal.',
        facts: { dataFolder: failure.dataFolder },
      };
    case 'several':
      return {
        ...usageFailure(
          `${failure.instances.length} instances are running: ${failure.instances.map((one) => one.dataFolder).join(', ')}.`,
          'Select one with --data FOLDER.',
        ),
        code: 'severalInstances',
        meaning: 'It is not clear which one is meant; nothing was done.',
      };
    default:
      return unreachable(failure);
  }
}

function notAnswering(instance: Instance, why: string): CliFailure {
  return {
    exit: exitCodes.noInstance,
    code: 'noInstance',
    what: `The instance on ${instance.dataFolder} is not responding at ${instance.url}: ${why}.`,
    meaning: 'It may have crashed or hung.',
    todo: `Check whether process ${instance.pid} is running; if not, run \`muster up\`.`,
    facts: { pid: instance.pid, url: instance.url },
  };
}
