/** Records what a drill needs to repeat the operator's repair. */
import { isCommandName, isWriteCommand } from '#api/commands.ts';
import type { Outcome } from '#api/errors.ts';
import type { JournalCommand, JournalState, OperatorJournal } from '#api/history/operator-journal.ts';
import type { Handlers } from '#control/console-server/handlers.ts';
import type { ConsoleSupervisor } from '#control/console-server/ports.ts';

const entriesMax = 1_000;
const inputCharactersMax = 8_192;
const recorded =
  /^(?:heal|fault\.heal|(?:member|component|change|action|recovery|serverFile|directory|settings|session|znode|tree|backup)\.\w+)$/;

export class JournalRecorder implements OperatorJournal {
  commands: readonly JournalCommand[] = [];
  states: readonly JournalState[] = [];
  readonly #supervisor: Pick<ConsoleSupervisor, 'view'>;

  /** The listener ends with the supervisor. */
  constructor(supervisor: Pick<ConsoleSupervisor, 'view' | 'onChange'>) {
    this.#supervisor = supervisor;
    supervisor.onChange(() => this.#noteState());
    this.#noteState();
  }

  /** Returns the handlers of the recorded commands, which replace the given ones. */
  wrap(handlers: Handlers): Handlers {
    const entries = Object.entries(handlers) as [
      string,
      (input: Record<string, unknown>) => Outcome<unknown>,
    ][];
    return Object.fromEntries(
      entries
        .filter(([name]) => recorded.test(name) && isCommandName(name) && isWriteCommand(name))
        .map(([name, handle]) => [
          name,
          (input: Record<string, unknown>) => this.#record(name, input, handle),
        ]),
    );
  }

  async #record(
    name: string,
    input: Record<string, unknown>,
    handle: (input: Record<string, unknown>) => Outcome<unknown>,
  ): Outcome<unknown> {
    const [atMs, before] = [Date.now(), this.#supervisor.view()];
    const outcome = await handle(input);
    if (!outcome.ok) return outcome;
    const isSmall = JSON.stringify(input).length <= inputCharactersMax;
    const command = { name, input: isSmall ? input : null, atMs, endedAtMs: Date.now(), before };
    this.commands = [...this.commands.slice(1 - entriesMax), command];
    return outcome;
  }

  #noteState(): void {
    const { leader, members } = this.#supervisor.view();
    const voters = members.flatMap(({ id, membership }) => (membership === 'voter' ? id : []));
    const last = this.states.at(-1);
    if (leader !== null && (leader !== last?.leader || voters.join() !== last.voters.join()))
      this.states = [...this.states.slice(1 - entriesMax), { atMs: Date.now(), leader, voters }];
  }
}
