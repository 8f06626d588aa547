/** Validates an API command and dispatches it to its handler. */

import {
  type CommandInput,
  type CommandName,
  type CommandOutput,
  isCommandName,
  parseInput,
} from '#api/commands.ts';
import { commandUnavailableReason } from '#api/engine/engine-capabilities.ts';
import { engineRefusal } from '#api/engine/engine-refusal.ts';
import type { Outcome } from '#api/errors.ts';
import { fail } from '#base/result.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import type { InstanceServices } from './feeds.ts';

/** A typed in-process call, which bypasses validation and the drill's interceptor. */
export type InvokeCommand = <Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
) => Outcome<CommandOutput<Name>>;

export function createCommandInvoker(services: Pick<InstanceServices, 'handlers'>): InvokeCommand {
  return (name, input) => handle(name, input, services);
}

/** Executes a command whose name and input are not yet validated. */
export async function execute(
  command: { readonly name: string; readonly input: unknown },
  services: InstanceServices,
): Outcome<unknown> {
  const { name, input } = command;
  if (!isCommandName(name))
    return fail(apiFailure('unknownCommand', serverMessages.unknownCommand({ name }), { name }));
  const { engine } = services.supervisor.view();
  const reason = commandUnavailableReason(engine, name);
  return reason === null ? run(name, { input, services }) : fail(engineRefusal(engine, reason));
}

async function run<Name extends CommandName>(
  name: Name,
  { input, services }: { readonly input: unknown; readonly services: InstanceServices },
): Outcome<CommandOutput<Name>> {
  const parsed = parseInput(name, input);
  const { interceptor } = services;
  if (parsed.ok) {
    const invoke = () => handle(name, parsed.value, services);
    return interceptor === null ? invoke() : interceptor.intercept({ name, input: parsed.value }, invoke);
  }
  return fail(
    apiFailure('invalidInput', serverMessages.invalidInput({ name, error: parsed.error }), { name }),
  );
}

async function handle<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  { handlers }: Pick<InstanceServices, 'handlers'>,
): Outcome<CommandOutput<Name>> {
  return (
    handlers[name]?.(input) ??
    fail(apiFailure('refused', serverMessages.unsupportedCommand({ command: name })))
  );
}
