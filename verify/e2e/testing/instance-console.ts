/** Prepares and polls a running instance through its console, which is much cheaper than starting the CLI. */

import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import { type Instance, readInstances } from '#control/console-server/instance-file.ts';
import type { MusterHome, StartedInstance } from './muster-process.ts';

interface ConsoleAddress {
  readonly url: string;
  readonly token: string;
}

export function consoleAddress({ ready }: StartedInstance): ConsoleAddress {
  const [url = '', token = ''] = ready.console.split('#token=');
  return { url, token };
}

/** Finds an instance that prints no ready line, such as that of a drill. Throws if it has not started yet. */
export function runningInstance(home: MusterHome): Instance {
  const [instance] = readInstances(join(home.folder, 'instances'));
  if (instance === undefined) throw new Error('no instance is running');
  return instance;
}

async function connect(instance: StartedInstance | ConsoleAddress): Promise<ConsoleClient> {
  const { url, token } = 'ready' in instance ? consoleAddress(instance) : instance;
  const client = await connectConsole({ url, token, connectTimeoutMs: 20_000, commandTimeoutMs: 60_000 });
  if (!client.ok) throw new Error(client.error.why);
  return client.value;
}

/** The client is closed when the test ends. */
export async function openConsole(instance: StartedInstance): Promise<ConsoleClient> {
  const client = await connect(instance);
  onTestFinished(() => client.close());
  return client;
}

/** Throws if the command fails. */
export async function sendCommand<Name extends CommandName>(
  instance: StartedInstance | ConsoleAddress,
  name: Name,
  input: CommandInput<Name>,
): Promise<CommandOutput<Name>> {
  const client = await connect(instance);
  const result = await client.command(name, input);
  client.close();
  if (!result.ok) throw new Error(`${name} failed: ${result.error.what}`);
  return result.value;
}

export function readEnsemble(instance: StartedInstance | ConsoleAddress): Promise<EnsembleView> {
  return sendCommand(instance, 'ensemble.read', {});
}

export async function waitForHealth(
  instance: StartedInstance,
  level: EnsembleView['health']['level'],
): Promise<void> {
  await expect.poll(async () => (await readEnsemble(instance)).health.level).toBe(level);
}

export function encodeText(text: string): { readonly base64: string; readonly length: number } {
  const bytes = Buffer.from(text);
  return { base64: bytes.toString('base64'), length: bytes.length };
}

export async function createZnode(instance: StartedInstance, path: string, text = ''): Promise<void> {
  await sendCommand(instance, 'znode.create', {
    path,
    data: encodeText(text),
    mode: 'persistent',
    acl: null,
  });
}

/** Retries while the ensemble fails over. */
export async function setZnode(instance: StartedInstance, path: string, text: string): Promise<void> {
  await expect
    .poll(() => sendCommand(instance, 'znode.set', { path, data: encodeText(text), version: -1 }))
    .toMatchObject({ path });
}
