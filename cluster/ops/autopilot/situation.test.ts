import { expect, it } from 'vitest';
import type { HealthReason } from '../../api/health.ts';
import { follows, sampleNowMs as nowMs } from '../../supervisor/testing/sample-ensemble.ts';
import { remember } from './situation.ts';
import { leadsAll, situation } from './testing/sample-situation.ts';

it('discards replacement attempts only after the member has recovered', () => {
  const deeds = [15, 10, 5].map(
    (agoMinutes) =>
      ({
        policy: 'replaceLost',
        act: { kind: 'replace', member: 2 },
        atMs: nowMs - agoMinutes * 60_000,
        endedMs: null,
      }) as const,
  );
  const kept = (uptimeMs: number, reasons: readonly HealthReason[] = []) =>
    remember(situation([leadsAll, { report: { uptimeMs } }, follows], reasons, { deeds }));
  expect(kept(250_000)).toEqual([]);
  expect(kept(60_000)).toEqual(deeds);
  expect(kept(250_000, [{ kind: 'diverged', member: 2, index: 7, majority: [1, 3] }])).toEqual(deeds);
});
