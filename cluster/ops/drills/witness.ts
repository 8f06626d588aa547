/** Looks over the shoulder of whoever commands a drill's ensemble: notes what is done, and refuses what is no way out. */
import { z } from 'zod';
import type { CommandName } from '../../api/commands.ts';
import type { OperatorAction } from '../../api/drills.ts';
import { drillsMessages } from '../../base/i18n/messages/drills.en.ts';
import { fail } from '../../base/result.ts';
import { beyondOperators } from '../../drill/acts/act.ts';
import { judgeAct } from '../../drill/acts/judge-act.ts';
import type { Situation } from '../../drill/acts/situation.ts';
import { apiFailure } from '../../server/failures.ts';
import type { CommandInterceptor, GivenCommand, Outcome } from '../../server/ports.ts';

/** Of `site.repair`: somebody looked whether there was something to mend. */
const mendedNothing = z.object({ mended: z.array(z.unknown()).max(0) });

export interface WitnessOptions {
  /** How everything is right before a command; null: nobody has looked yet. */
  readonly situation: () => Situation | null;
  /** Once the debriefing has begun, nothing counts any more. */
  readonly isOver: () => boolean;
}

export class Witness implements CommandInterceptor {
  readonly #options: WitnessOptions;
  readonly #actions: OperatorAction[] = [];

  constructor(options: WitnessOptions) {
    this.#options = options;
  }

  /** Everything that was done so far, oldest first. */
  get actions(): readonly OperatorAction[] {
    return this.#actions;
  }

  async intercept<Value>({ name, input }: GivenCommand, run: () => Outcome<Value>): Outcome<Value> {
    if (beyondOperators.has(name)) return fail(notForOperators(name));
    if (this.#options.isOver() && !name.startsWith('drill.')) return run();
    const situation = this.#options.situation();
    const outcome = await run();
    if (situation === null || (outcome.ok && mendedNothing.safeParse(outcome.value).success)) return outcome;
    const action = judgeAct(
      {
        command: name,
        input,
        outcome: outcome.ok ? 'done' : 'refused',
        problem: outcome.ok ? null : String(outcome.error.what),
      },
      situation,
    );
    if (action !== null) this.#actions.push(action);
    return outcome;
  }
}

function notForOperators(name: CommandName): ReturnType<typeof apiFailure> {
  return {
    ...apiFailure('refused', drillsMessages.notForOperator({ name }), { reason: 'drill' }),
    meaning: drillsMessages.wouldShowOr,
    todo: drillsMessages.findOutWhat,
  };
}
