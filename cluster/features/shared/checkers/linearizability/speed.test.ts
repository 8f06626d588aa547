// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { checkLinearizable } from './checker.ts';
import { mulberry32, simulateHistory } from './testing/simulated-history.ts';

describe('10,000 operations by 30 clients on one object', () => {
  const size = { processes: 30, operations: 10_000, keys: 1 };
  // Measured at 0.7 to 4 s on two shared cores. The limit allows for a busier machine.
  const budgetMs = 30_000;
  const shapes = [
    { model: 'register', values: 0, unknown: 0, tags: [] },
    { model: 'register', values: 5, unknown: 0, tags: ['exhaustive'] },
    { model: 'register', values: 0, unknown: 0.05, tags: [] },
    { model: 'register', values: 5, unknown: 0.05, tags: ['exhaustive'] },
    { model: 'kv', values: 5, unknown: 0.05, tags: ['exhaustive'] },
    { model: 'znode', values: 5, unknown: 0, tags: [] },
  ] as const;

  for (const { tags, ...shape } of shapes)
    it(`are checked within the time limit (${shape.model}, ${shape.values} values, ${shape.unknown} unknown)`, {
      tags: [...tags],
    }, () => {
      const result = checkLinearizable(simulateHistory({ ...size, ...shape, random: mulberry32(7) }), {
        model: shape.model,
        monotonicMs: () => performance.now(),
        budgetMs,
      });
      expect(result).toMatchObject({ ok: true, value: { verdict: 'ok' } });
    });
});
