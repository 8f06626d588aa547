// Each seeded bug must be caught by its expected checker, and unmodified code must pass.
import { beforeAll, describe, expect, it } from 'vitest';
import { seededBugs } from './seeded-bugs/bugs.js';
import { controls, huntAll, type Outcome } from './seeded-bugs.js';

const huntTimeoutMs = 900_000;

describe('simulator', () => {
  const outcomes = new Map<string, Outcome>();

  beforeAll(async () => {
    for (const outcome of await huntAll(seededBugs)) outcomes.set(outcome.bug.name, outcome);
  }, huntTimeoutMs);

  it.each(seededBugs)('catches $name', ({ name }) => {
    expect(outcomes.get(name)?.wrong).toBeNull();
  });

  it(
    'reports no violations for the same seeds on unmodified code',
    async () => {
      const complaints = await controls([...outcomes.values()]);
      expect(complaints.filter(({ complaint }) => complaint !== null)).toEqual([]);
    },
    huntTimeoutMs,
  );
});
