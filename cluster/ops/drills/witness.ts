/** Intercepts commands during a drill: records operator actions and rejects forbidden commands. */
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

/** A `site.repair` that found nothing to repair counts as an inspection and is not recorded. */
const mendedNothing = z.object({ mended: z.array(z.unknown()).max(0) });

export interface WitnessOptions {
  /** The current state; null before the first observation. */
  readonly situation: () => Situation | null;
  /** Actions are not recorded once the debriefing has started. */
  readonly isOver: () => boolean;
}

export class Witness implements CommandInterceptor {
  readonly #options: WitnessOptions;
  readonly #actions: OperatorAction[] = [];

  constructor(options: WitnessOptions) {
    this.#options = options;
  }

  /** Oldest first. */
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
        problem: outcome.ok ? null : outcome.error.what,
      },
      situation,
    );
    if (action !== null) this.#actions.push(action);
    return outcome;
  }
}

function notForOperators(name: CommandName): ReturnType<typeof apiFailure> {
  return {
    ...apiFailure('refused', drillsMessages.commandForbidden({ command: name }), { reason: 'drill' }),
    meaning: drillsMessages.wouldRevealFaults,
    todo: drillsMessages.diagnoseAndRepair,
  };
}
