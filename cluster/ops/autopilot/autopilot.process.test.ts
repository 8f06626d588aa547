import { afterEach, expect, it } from 'vitest';
import { standInModule } from '../../supervisor/testing/stand-in-member.js';
import { eventsOf, eventually, processOf, TestEnsembles } from '../../supervisor/testing/test-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: standInModule });
afterEach(() => ensembles.cleanUp());

it('is disabled by default and keeps enabled policies across a restart', async () => {
  const supervisor = await ensembles.startHealthy();
  expect(supervisor.view().autopilot.policies.filter(({ on }) => on)).toEqual([]);
  expect(supervisor.autopilot.set({ policy: 'resumePaused', on: true })).toMatchObject({ ok: true });
  await supervisor.close();
  const again = await ensembles.startHealthy({ dataFolder: supervisor.dataFolder });
  const on = again.view().autopilot.policies.filter((policy) => policy.on);
  expect(on).toMatchObject([{ policy: 'resumePaused', last: null }]);
  await again.operate(2, 'pause');
  await eventually('member 2 is resumed', () => processOf(again.view(), 2).kind === 'up');
  expect(eventsOf(again, 'autopilotActed')).toMatchObject([
    { member: 2, facts: { policy: 'resumePaused', act: 'resume', reason: 'it was paused' } },
  ]);
  again.autopilot.set({ policy: null, on: false });
  expect(again.view().autopilot.policies.filter((policy) => policy.on)).toEqual([]);
});
