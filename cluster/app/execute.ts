/** Runs one command of the API: checks its input, asks the part behind it, answers with a value. */
import {
  type CommandInput,
  type CommandName,
  type CommandOutput,
  isCommandName,
  parseInput,
} from '../api/commands.ts';
import { serverMessages } from '../base/i18n/messages/server.en.ts';
import { fail } from '../base/result.ts';
import { apiFailure } from '../server/failures.ts';
import type { Outcome } from '../server/ports.ts';
import type { Sources } from './feeds.ts';

/** Asks as a part of this process does: its input needs no check, and its answer has a type. */
export type Ask = <Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
) => Outcome<CommandOutput<Name>>;

export function asking(sources: Sources): Ask {
  return (name, input) => handle(name, input, sources);
}

/** Answers the command `name`; `input` is whatever the client sent. */
export async function execute(
  command: { readonly name: string; readonly input: unknown },
  sources: Sources,
): Outcome<unknown> {
  const { name, input } = command;
  if (!isCommandName(name))
    return fail(apiFailure('unknownCommand', serverMessages.thereNoCommand({ name }), { name }));
  return run(name, { input, sources });
}

async function run<Name extends CommandName>(
  name: Name,
  { input, sources }: { readonly input: unknown; readonly sources: Sources },
): Outcome<CommandOutput<Name>> {
  const parsed = parseInput(name, input);
  const { interceptor } = sources;
  if (parsed.ok) {
    const act = () => handle(name, parsed.value, sources);
    return interceptor === null ? act() : interceptor.intercept({ name, input: parsed.value }, act);
  }
  return fail(apiFailure('invalidInput', serverMessages.input({ name, error: parsed.error }), { name }));
}

async function handle<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  { handlers }: Sources,
): Outcome<CommandOutput<Name>> {
  return handlers[name]?.(input) ?? fail(apiFailure('refused', serverMessages.thereNoFor({ command: name })));
}
