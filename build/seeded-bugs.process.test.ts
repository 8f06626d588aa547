// Each seeded bug must be caught by its expected checker, and unmodified code must pass.
import { beforeAll, describe, expect, it } from 'vitest';
import { seededBugs } from './seeded-bugs/bugs.js';
import { type Outcome, runControls, runSeededBugs } from './seeded-bugs.js';

const timeoutMs = 900_000;

describe('simulator', () => {
  const outcomes = new Map<string, Outcome>();

  beforeAll(async () => {
    for (const outcome of await runSeededBugs(seededBugs)) outcomes.set(outcome.bug.name, outcome);
  }, timeoutMs);

  it.each(seededBugs)('catches $name', ({ name }) => {
    expect(outcomes.get(name)?.wrong).toBeNull();
  });

  it(
    'reports no violations for the same seeds on unmodified code',
    async () => {
      const results = await runControls([...outcomes.values()]);
      expect(results.filter(({ complaint }) => complaint !== null)).toEqual([]);
    },
    timeoutMs,
  );
});
