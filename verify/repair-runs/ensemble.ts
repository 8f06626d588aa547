/** Starts the ensemble of a generated scenario, in a home of its own. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { createPart, createZkClient } from '#client/client.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import { createBooks } from './books.ts';
import { deletableTree, needsSmallVolume, type Scenario } from './scenario.ts';

export interface RunOptions {
  /** An empty folder, which becomes MUSTER_HOME. */
  readonly folder: string;
  /** The built `muster.js`. */
  readonly program: string;
  readonly log: (line: string) => void;
  /** The autopilot is on, and the operator takes only the steps that it leaves. */
  readonly hasAutopilot?: boolean;
  /** Replaces the operator, for example with one who presses buttons. Receives the address of the console. */
  readonly takeStep?: (step: NextStep, address: string) => Promise<void>;
}

export interface Run extends RunOptions {
  readonly scenario: Scenario;
  readonly client: ConsoleClient;
  readonly address: string;
  /** The file that fills the small volume. */
  readonly filler: string;
}

export async function withEnsemble<Value>(
  scenario: Scenario,
  options: RunOptions,
  action: (run: Run) => Promise<Value>,
): Promise<Value> {
  const { engine, members, settings } = scenario;
  const data = join(options.folder, 'volume', 'data');
  const flags = ['--no-open', '--json', '--client-port', '0', '--data', data];
  const args = [options.program, 'up', ...flags, '--engine', engine, '--members', `${members}`, ...settings];
  const env = { ...process.env, MUSTER_HOME: options.folder };
  const [file = '', ...rest] = [
    ...(needsSmallVolume(scenario) ? onSmallVolume(dirname(data)) : []),
    process.execPath,
    ...args,
  ];
  const instance = spawn(file, rest, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(instance, 'exit');
  try {
    const [line] = await Promise.race([once(createInterface(instance.stdout), 'line'), exited]);
    const address: string = JSON.parse(line).console;
    const filler = `/proc/${instance.pid}/root${dirname(data)}/filler`;
    const [url = '', token = ''] = address.split('#token=');
    const connected = await connectConsole({ url, token, connectTimeoutMs: 20_000 });
    if (!connected.ok) throw new Error(connected.error.why);
    return await action({ ...options, scenario, address, filler, client: connected.value }).finally(() =>
      connected.value.close(),
    );
  } finally {
    instance.kill('SIGTERM');
    await exited;
  }
}

/** The beginning of a command that runs in a mount namespace of its own, with 200 MiB at `folder`. */
function onSmallVolume(folder: string): readonly string[] {
  const script = 'mkdir "$0" && mount -t tmpfs -o size=200m volume "$0" && exec "$@"';
  return ['unshare', '--map-root-user', '--mount', 'sh', '-c', script, folder];
}

export async function send<Name extends CommandName>(
  { client }: Run,
  name: Name,
  input: CommandInput<Name>,
): Promise<CommandOutput<Name>> {
  const result = await client.command(name, input);
  if (!result.ok) throw new Error(`${name} failed: ${result.error.what}`);
  return result.value;
}

export async function createTrees(servers: string): Promise<void> {
  const client = createZkClient({ servers });
  const { path: root, children } = deletableTree;
  const paths = [
    '/witness',
    '/witness/lock',
    '/ledger',
    root,
    ...Array.from({ length: children }, (_, i) => `${root}/${i}`),
  ];
  const created = await client.multi(paths.map((path) => createPart({ path })));
  await createBooks(client).finally(() => client.close());
  if (!created.ok) throw new Error(String(created.error.what));
}
