import { assert, expect, it } from 'vitest';
import { ok } from '#base/result.ts';
import type { RecoveryEnvironment } from './environment.ts';
import { RecoveryService } from './recovery-service.ts';

it('discards no survivor while the ensemble has a leader', async () => {
  const environment = {
    ensembleStore: { engine: 'raft', path: '/absent' },
    drill: null,
    view: () => ({ leader: 1 }),
  };
  const service = new RecoveryService(environment as unknown as RecoveryEnvironment);
  const rebuilt = await service.rebuild({ backup: 'a.gz', epoch: 'new', discardSurvivor: true, plan: 'p' });
  expect(rebuilt.ok ? '' : String(rebuilt.error.what)).toMatch(/^The ensemble has a leader/);
});

it('reads the directories again for every plan but that of the survivor which the given scan recommends', async () => {
  const survivors: unknown[] = [];
  const run = async (_job: unknown, { survivor }: { survivor: unknown }) => {
    survivors.push(survivor);
    return ok({ scan: { recommended: 2 }, plan: null });
  };
  const environment = { ensembleStore: { engine: 'raft', path: '/absent' }, offline: { run } };
  const service = new RecoveryService(environment as unknown as RecoveryEnvironment);
  const scan = await service.scan();
  assert(scan.ok);
  await service.plan(2, scan.value);
  expect(survivors).toEqual(['recommended']);
  await service.plan(1, scan.value);
  await service.plan(2);
  expect(survivors).toEqual(['recommended', 1, 2]);
});
