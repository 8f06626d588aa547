import { expect, it } from 'vitest';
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
