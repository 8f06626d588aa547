// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { embeddedEngineNames } from '#api/engine/engines.ts';
import { faultKinds, noFaults } from './fault-kinds.ts';
import { fullRunRequest } from './request.ts';
import { runSeed } from './simulation.ts';

async function traceOf(
  seed: string,
  ticks: number,
): Promise<{ readonly lines: readonly string[]; readonly hash: string }> {
  const lines: string[] = [];
  const { traceHash } = await runSeed(fullRunRequest(seed, ticks), (line) => lines.push(line));
  return { lines, hash: traceHash };
}

describe('a simulated ensemble', () => {
  for (const [index, seed] of ['a seed in words', '1', '7'].entries())
    it(`produces identical traces for seed "${seed}"`, {
      tags: index === 0 ? [] : ['exhaustive'],
    }, async () => {
      const first = await traceOf(seed, 1_500);
      const second = await traceOf(seed, 1_500);
      expect(first.lines.length).toBeGreaterThan(20);
      expect(second).toEqual(first);
    });

  it('is unaffected by trace capture and concurrent runs', async () => {
    const { hash } = await traceOf('3', 500);
    const concurrent = await Promise.all(
      ['3', '4', '3'].map((seed) => runSeed(fullRunRequest(seed, 500), null)),
    );
    expect(concurrent.map(({ traceHash }) => traceHash === hash)).toEqual([true, false, true]);
  });

  for (const { first, last, tags } of [
    { first: 1, last: 5, tags: [] },
    { first: 6, last: 20, tags: ['exhaustive'] },
  ])
    it.each(embeddedEngineNames)(
      `preserves all invariants under faults and recovers on %s, for seeds ${first} to ${last}`,
      { tags },
      async (engine) => {
        let acknowledged = 0;
        for (let seed = first; seed <= last; seed += 1) {
          const { writes, entries, elections, history } = await runSeed(
            fullRunRequest(String(seed), 600, engine),
            null,
          );
          acknowledged += writes.acknowledged;
          expect(entries).toBeGreaterThanOrEqual(writes.acknowledged / 3);
          expect(history.verdict).toBe('ok');
          expect(elections).toBeGreaterThan(0);
        }
        expect(acknowledged).toBeGreaterThan(5 * (last - first + 1));
      },
    );

  it('honours the excluded faults and the client limit', async () => {
    const request = { ...fullRunRequest('5', 1_000), without: faultKinds, clientsMax: 1 };
    const { faults, options } = await runSeed(request, null);
    expect([faults, options.clients]).toEqual([noFaults(), 1]);
  });
});
