// Checks the questions of the built-in drills for every assignment of their roles that some seeds give.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { textIn } from '#api/drills/drills.ts';
import { assert } from '#base/assert.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { tracks } from '../course/tracks.ts';
import type { Drill } from '../drill-file.ts';
import { assignRoles } from '../roles.ts';
import { readDrill } from '../validation/read-drill.ts';
import { variablesIn } from '../variables.ts';
import { questionOf } from './decision.ts';

const folder = new URL('../catalogue/', import.meta.url);
const drills = readdirSync(folder).flatMap((name): Drill[] => {
  const read = readDrill(readFileSync(new URL(name, folder), 'utf8'), name);
  assert(read.ok, `${name} is invalid`);
  return read.value.decision === undefined ? [] : [read.value];
});
const courseDrills = drills.filter(({ id }) => tracks.some((track) => track.drills.some((it) => it === id)));
const askingForMembers = drills.filter(({ decision }) => Array.isArray(decision?.answer));
const seeds = Array.from({ length: 30 }, (_, index) => String(index));

function ask(drill: Drill, seed: string) {
  const random = createSeededRandom(seed).fork(drill.id);
  const members = Array.from({ length: drill.ensemble.size }, (_, index) => ({
    id: index + 1,
    membership: 'voter' as const,
  }));
  const ensemble = { leader: random.below(members.length) + 1, members };
  const roles = assignRoles(drill, ensemble, { random, phase: 'injection', assigned: new Map() });
  assert(roles.ok, 'a role has no member');
  const request = { run: 'r', drill, seed, operator: 'person', autopilot: false, holdMs: null };
  const question = questionOf(request, roles.value);
  assert(question !== undefined, 'the drill asks nothing');
  return { ...question, roles: roles.value };
}

const strategies: Record<string, (choices: readonly string[]) => string | undefined> = {
  first: (choices) => choices[0],
  second: (choices) => choices[1],
  last: (choices) => choices.at(-1),
  longest: (choices) => choices.toSorted((a, b) => b.length - a.length)[0],
  shortest: (choices) => choices.toSorted((a, b) => a.length - b.length)[0],
};

it.each(Object.entries(strategies))('gives at most half of the answers to the %s choice', (_name, choose) => {
  for (const asked of [drills, courseDrills])
    for (const language of ['en', 'zh'] as const) {
      const questions = asked.flatMap((drill) => seeds.map((seed) => ask(drill, seed)));
      const guessed = questions.filter(({ choices, answer }) => {
        const texts = choices.map((choice) => textIn(choice, language));
        return choose(texts) === texts[answer - 1];
      });
      expect(guessed.length / questions.length, `${asked.length} drills in ${language}`).toBeLessThanOrEqual(
        0.5,
      );
    }
});

it.each(askingForMembers)('offers the members of the seed in $id, and names them nowhere before', (drill) => {
  const names = variablesIn(String(drill.decision?.answer));
  const answers = seeds.map((seed) => {
    const { choices, answer, roles } = ask(drill, seed);
    const ids = textIn(choices[answer - 1] ?? '', 'en').match(/\d/g);
    expect(ids?.map(Number)).toEqual(names.map((role) => roles.get(role)).sort());
    return answer;
  });
  expect(new Set(answers).size).toBeGreaterThan(2);
  // Without a variation, the first election and not the seed decides the leader.
  expect(drill.variation).toBeDefined();
  const shown = [drill.briefing, drill.handover, drill.alert, drill.symptoms, drill.decision?.question];
  expect(variablesIn(JSON.stringify(shown)).filter((name) => names.includes(name))).toEqual([]);
});
