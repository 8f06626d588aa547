/** The question of a guided drill for the members of one run. */

import type { LocalText } from '#api/drills/drills.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { localTextOn } from '../localize.ts';
import type { Roles } from '../observation.ts';
import { membersOfRoles } from '../roles.ts';
import { resolveLocal } from '../variables.ts';
import { decisionOf, type RunRequest } from './plan.ts';

interface Question {
  readonly question: LocalText;
  readonly choices: LocalText[];
  /** The position of the correct choice, from 1. */
  readonly answer: number;
  readonly outcome: LocalText;
}

/** A single member is chosen among all, and a group among this many. */
const groupsOfferedMax = 4;

/** Call it once the roles have members. Undefined if the run asks for no decision. */
export function questionOf(request: RunRequest, roles: Roles): Question | undefined {
  const decision = decisionOf(request);
  if (decision === undefined) return undefined;
  const resolve = (text: LocalText) => resolveLocal(text, roles, null);
  const { question, outcome, answer, choices = [] } = decision;
  return {
    question: resolve(question),
    outcome: resolve(outcome),
    ...(typeof answer === 'number'
      ? { answer, choices: choices.map(resolve) }
      : memberChoices(membersOfRoles(answer, roles), request)),
  };
}

function memberChoices(members: readonly number[], { drill, seed }: RunRequest) {
  const count = members.length;
  const correct = members.toSorted((a, b) => a - b).join(', ');
  const groups = groupsOf(count, drill.ensemble.size).map((group) => group.join(', '));
  const random = createSeededRandom(seed).fork('choices');
  while (count > 1 && groups.length > groupsOfferedMax) {
    const index = random.below(groups.length);
    if (groups[index] !== correct) groups.splice(index, 1);
  }
  const label = drillMessages[drill.engines[0] === 'zookeeper' ? 'serverChoice' : 'memberChoice'];
  return {
    answer: groups.indexOf(correct) + 1,
    choices: groups.map((group) => localTextOn(drill.engines[0], label({ members: group, count }))),
  };
}

/** Every ascending list of `count` ids from `first` to `last`. */
function groupsOf(count: number, last: number, first = 1): readonly (readonly number[])[] {
  if (count === 0) return [[]];
  if (first > last) return [];
  return [
    ...groupsOf(count - 1, last, first + 1).map((rest) => [first, ...rest]),
    ...groupsOf(count, last, first + 1),
  ];
}
