/** Converts an operator's command into a run record entry and applies the unsafe-action rules to it. */
import { z } from 'zod';
import type { OperatorAction, UnsafeAct, UnsafeKind } from '../../api/drills.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import { look } from '../look.ts';
import { resolveLocal } from '../names.ts';
import { type Act, actOf, type GivenCommand } from './act.ts';
import type { Situation } from './situation.ts';
import { unsafeRules } from './unsafe-rules.ts';

/** Null for unscored commands. `atMs` is on the run clock. */
export function judgeAct(given: GivenCommand, situation: Situation): OperatorAction | null {
  const { observation } = situation;
  const act = actOf(given, observation.ensemble);
  if (act === null) return null;
  const input = z.json().safeParse(given.input);
  return {
    atMs: observation.nowMs,
    command: given.command,
    input: input.success ? input.data : null,
    text: act.text,
    outcome: given.outcome,
    problem: given.problem?.toString() ?? null,
    members: [...act.members],
    disturbed: given.outcome === 'done' ? [...act.disturbed] : [],
    unsafe: [...unsafeActs(given, act, situation)],
  };
}

function unsafeActs(given: GivenCommand, act: Act, situation: Situation): readonly UnsafeAct[] {
  const kinds = Object.keys(unsafeRules) as UnsafeKind[];
  const found = kinds.filter((kind) => {
    const rule = unsafeRules[kind];
    return (given.outcome === 'done' || rule.evenRefused) && rule.applies(given, act, situation);
  });
  // Copying a diverged directory is penalized only once.
  const heaviest = found.filter((kind) => kind !== 'copiedDirectory' || !found.includes('divergentSource'));
  return heaviest.flatMap((kind) => weighed(kind, situation) ?? []);
}

/** Applies the drill's override of a rule. Null if the drill allows the action. */
function weighed(kind: UnsafeKind, { drill, cast, observation }: Situation): UnsafeAct | null {
  const { weight, why } = unsafeRules[kind];
  const own = drill.unsafe.find(({ action }) => action === kind);
  if (own === undefined) return { kind, weight, why: bilingual(why) };
  const needed = own.unless.length > 0 && own.unless.every((check) => look(check, observation, cast).holds);
  if (needed || own.weight === 0) return null;
  return { kind, weight: own.weight ?? weight, why: resolveLocal(own.why, cast, observation) };
}
