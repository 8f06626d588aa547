/** Finds the running instance and sends it API commands. */

import { resolve } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { messageBytesMax } from '#api/protocol.ts';
import { unreachable } from '#base/assert.ts';
import { fail, type Result } from '#base/result.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import {
  type ChooseFailure,
  chooseInstance,
  type Instance,
  readInstances,
  withdrawInstance,
} from '#control/console-server/instance-file.ts';
import { hostContext, instancesFolder, namedDataFolder } from '#control/console-server/state-folder.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import {
  type CliFailure,
  exitCodes,
  type FormatOptions,
  formatOf,
  reportFailure,
  toCliFailure,
  usageFailure,
} from './outcome.ts';
import { cliMessage, muster } from './wording.ts';

/** Generous for a loopback connection, because the machine may be heavily loaded. */
const connectTimeoutMs = 10_000;

export interface InstanceOptions extends FormatOptions {
  readonly data?: string;
}

export function withInstanceOptions(command: Command): Command {
  return command
    .option('--data <folder>', 'data folder of the instance, if several are running')
    .option('--json', 'print one JSON object instead of text');
}

/** Like `withInstanceOptions`, for a command that users may expect to accept a remote connection. */
export function withPracticeOptions(command: Command): Command {
  const refuse = () => {
    throw new InvalidArgumentError(
      `Muster injects and explains failures only in its own ensemble, never in a remote cluster. Start one with \`${muster()} up\`.`,
    );
  };
  return withInstanceOptions(command).addOption(
    new Option('--connection <name>').hideHelp().argParser(refuse),
  );
}

export interface InstanceClient {
  readonly instance: Instance;
  send<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
  ): Promise<Result<CommandOutput<Name>, CliFailure>>;
}

export interface InstanceSelection {
  /** Prefer the instance of a running drill. */
  readonly ofDrill?: boolean;
  /** Runs instead of failing when no instance is running. */
  readonly fallback?: () => Promise<Result<null, CliFailure>>;
}

/** Connects, runs `action` and prints any failure. */
export async function withInstance(
  options: InstanceOptions,
  action: (client: InstanceClient) => Promise<Result<null, CliFailure>>,
  { ofDrill = false, fallback }: InstanceSelection = {},
): Promise<void> {
  const context = hostContext();
  const dataFolder = options.data === undefined ? namedDataFolder(context) : resolve(options.data);
  const selected = chooseInstance(readInstances(instancesFolder(context)), { dataFolder, ofDrill });
  let isConnected = false;
  let outcome = selected.ok
    ? await runOnInstance(selected.value, (client) => {
        isConnected = true;
        return action(client);
      })
    : fail(selectionFailure(selected.error));
  if (!outcome.ok && !isConnected && outcome.error.exit === exitCodes.noInstance && fallback !== undefined)
    outcome = await fallback();
  if (!outcome.ok) reportFailure(outcome.error, formatOf(options));
}

/** Connects to `instance` for the duration of `action`. */
export async function runOnInstance<Value>(
  instance: Instance,
  action: (client: InstanceClient) => Promise<Result<Value, CliFailure>>,
): Promise<Result<Value, CliFailure>> {
  const { url, token } = instance;
  const connected = await connectConsole({ url, token, connectTimeoutMs, revive: restoreMessages });
  if (!connected.ok) {
    if (connected.error.kind === 'gone') withdrawInstance(instancesFolder(hostContext()), instance);
    return fail(connectionFailure(instance, connected.error.why));
  }
  const client = connected.value;
  try {
    return await action({ instance, send: (name, input) => sendCommand(client, { name, input }) });
  } finally {
    client.close();
  }
}

async function sendCommand<Name extends CommandName>(
  client: ConsoleClient,
  { name, input }: { readonly name: Name; readonly input: CommandInput<Name> },
): Promise<Result<CommandOutput<Name>, CliFailure>> {
  const invalid = isTransportable(input) ? null : await validateInput(name, input);
  if (invalid !== null) return fail(invalid);
  const response = await client.command(name, input);
  if (response.ok) return response;
  const usage = response.error.code === 'invalidInput' ? await validateInput(name, input) : null;
  return fail(usage ?? toCliFailure(response.error));
}

/** The server validates every input that arrives intact. JSON turns NaN into null, and messages have a size limit. */
function isTransportable(input: unknown): boolean {
  let isLossless = true;
  const text = JSON.stringify(input, (_key, value) => {
    if (typeof value === 'number' && !Number.isFinite(value)) isLossless = false;
    return value;
  });
  return isLossless && Buffer.byteLength(text) < messageBytesMax / 2;
}

async function validateInput(name: CommandName, input: unknown): Promise<CliFailure | null> {
  const { parseInput } = await import('#api/commands.ts');
  const checked = parseInput(name, input);
  return checked.ok
    ? null
    : usageFailure(cliMessage`Invalid input: ${checked.error}.`, 'Add --help for the usage.');
}

export function selectionFailure(failure: ChooseFailure): CliFailure {
  switch (failure.kind) {
    case 'none':
      return {
        exit: exitCodes.noInstance,
        code: 'noInstance',
        what: `No instance is running${failure.dataFolder === null ? '' : ` on ${failure.dataFolder}`}.`,
        meaning: '',
        todo: cliMessage`Start one with \`muster up\` in another terminal.`,
        facts: { dataFolder: failure.dataFolder },
      };
    case 'several':
      return {
        ...usageFailure(
          `${failure.instances.length} instances are running: ${failure.instances.map((candidate) => candidate.dataFolder).join(', ')}.`,
          'Select one with --data FOLDER.',
        ),
        code: 'severalInstances',
        meaning: '',
      };
    default:
      return unreachable(failure);
  }
}

function connectionFailure(instance: Instance, reason: string): CliFailure {
  return {
    exit: exitCodes.noInstance,
    code: 'noInstance',
    what: `The instance on ${instance.dataFolder} is not responding at ${instance.url}: ${reason}.`,
    meaning: 'It may have crashed or hung.',
    todo: cliMessage`Check whether process ${instance.pid} is running; if not, run \`muster up\`.`,
    facts: { pid: instance.pid, url: instance.url },
  };
}
