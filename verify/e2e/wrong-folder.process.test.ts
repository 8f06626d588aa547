/** Replacing a member while a fault points it at the wrong data directory. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { faultRequest } from '#api/faults/faults.ts';
import { repositoryRoot } from '#build/make.js';
import { processOf, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { followersOf } from './testing/ensemble-queries.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
afterEach(() => ensembles.cleanUp());

it('keeps the new data directory of a replaced voter when the misconfiguration is healed', async () => {
  const supervisor = await ensembles.startHealthy();
  const [id = 0] = followersOf(supervisor.view());
  const request = faultRequest.parse({
    fault: { kind: 'misconfigure', setting: 'dataFolder' },
    target: String(id),
  });
  expect(await supervisor.faults.inject(request)).toMatchObject({ ok: true, value: { state: 'active' } });
  expect(processOf(supervisor.view(), id).kind).toBe('crashed');
  expect(await supervisor.changes.runToCompletion({ kind: 'replace', member: id })).toMatchObject({
    ok: true,
    value: { state: 'done' },
  });
  const reportOf = () => supervisor.view().members.find((member) => member.id === id)?.report;
  const incarnation = reportOf()?.incarnation;
  // The replacement has the correct configuration, which resolves the fault.
  await expect.poll(() => supervisor.faults.list()).toMatchObject([{ id: 'f1', state: 'healed' }]);
  expect(await supervisor.faults.heal(null)).toMatchObject({ ok: true, value: { healed: [], stuck: [] } });
  await supervisor.operate(id, 'restart');
  expect(processOf(supervisor.view(), id).kind).toBe('up');
  await expect.poll(() => reportOf()?.incarnation).toBe(incarnation);
  expect(existsSync(join(supervisor.dataFolder, `members/${id}/data`))).toBe(true);
  expect(existsSync(join(supervisor.dataFolder, `members/${id}/dat`))).toBe(false);
  expect((await supervisor.untilHealthy(30_000)).health.level).toBe('healthy');
});
