/** Commands that were sent and not answered yet: each settles once, at the latest at its deadline. */
import {
  type CommandName,
  type CommandOutput,
  commands,
  commandTimeoutMs,
} from '../../cluster/api/commands.ts';
import { bridgeMessages } from '../../cluster/base/i18n/messages/bridge.en.ts';
import { fail, ok, type Result } from '../../cluster/base/result.ts';
import type { Failure } from '../store/failure.ts';
import type { BrowserContext } from './browser-context.ts';

type Settle = (outcome: Result<unknown, Failure>) => void;

export class PendingCommands {
  readonly #context: BrowserContext;
  readonly #settles = new Map<number, Settle>();

  constructor(context: BrowserContext) {
    this.#context = context;
  }

  /** Waits for the answer to the command with this number. */
  answer<Name extends CommandName>(id: number, name: Name): Promise<Result<CommandOutput<Name>, Failure>> {
    const commandMs = commandTimeoutMs(name);
    return new Promise((resolve) => {
      const late = {
        code: 'deadline',
        what: bridgeMessages.noAnswerWithin({ name, commandMs: commandMs / 1_000 }),
      } as const;
      const stopDeadline = this.#context.after(commandMs, () => this.settle(id, fail(late)));
      this.#settles.set(id, (outcome) => {
        stopDeadline();
        this.#settles.delete(id);
        resolve(outcome.ok ? checkedOutput(name, outcome.value) : outcome);
      });
    });
  }

  /** The answer came; one that nobody waits for any more is ignored. */
  settle(id: number, outcome: Result<unknown, Failure>): void {
    this.#settles.get(id)?.(outcome);
  }

  /** The socket broke: whether they happened is not known. */
  failAll(failure: Failure): void {
    for (const settle of [...this.#settles.values()]) settle(fail(failure));
  }
}

function checkedOutput<Name extends CommandName>(
  name: Name,
  output: unknown,
): Result<CommandOutput<Name>, Failure> {
  const checked = commands[name].output.safeParse(output);
  if (!checked.success) return fail({ code: 'invalidMessage', what: bridgeMessages.answerNotForm({ name }) });
  // The table pairs each name with its schema; the compiler loses that pairing in a generic lookup.
  return ok(checked.data as CommandOutput<Name>);
}
