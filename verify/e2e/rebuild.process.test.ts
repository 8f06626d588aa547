/** Rebuilding from a backup after all data directories are lost (drill D23), with and without a new epoch. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { faultRequest } from '#api/faults/faults.ts';
import { safeguards } from '#api/faults/safeguards.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { JobRunner } from '#control/jobs/job-runner.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import { eventsOf, slowElectionTiming, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { recoveryJobs } from '#features/practice/recovery/jobs.ts';

const memberModule = join(repositoryRoot, 'dist/node/member.js');
const ensembles = new TestEnsembles({ memberModule });
const clients: ZkClient[] = [];
afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  await ensembles.cleanUp();
});

/** Takes a backup, lets a client see later epochs, then deletes every data directory. */
async function prepareTotalLoss({ wrongIds }: { readonly wrongIds?: string } = {}) {
  const drill = { safeguards: safeguards.parse({ epochBump: 'off' }) };
  const supervisor = await ensembles.startHealthy({ drill, timing: slowElectionTiming });
  const client = createZkClient({ servers: supervisor.view().connect, onExpiry: 'renew' });
  clients.push(client);
  await client.create({ path: '/backed-up', data: Buffer.from('x') });
  const backup = await supervisor.backups.take({ why: 'asked' });
  if (!backup.ok) throw new Error(String(backup.error.what));
  for (let transfers = 0; transfers < 3; transfers += 1)
    expect(await supervisor.runAction({ kind: 'transfer', to: null })).toMatchObject({ ok: true });
  await client.create({ path: '/after' });
  if (wrongIds !== undefined) {
    const request = faultRequest.parse({
      fault: { kind: 'misconfigure', setting: 'memberId' },
      target: wrongIds,
    });
    expect(await supervisor.faults.inject(request)).toMatchObject({ ok: true });
  }
  for (const member of [1, 2, 3]) {
    await supervisor.operate(member, 'kill');
    await supervisor.recovery.editDirectory({ member, operation: 'delete', from: null });
  }
  return { supervisor, client, backup: backup.value.name };
}

describe('rebuild from a backup', () => {
  it('accepts clients that saw later zxids when a new epoch is used, and corrects wrong ids', async () => {
    const { supervisor, client, backup } = await prepareTotalLoss({ wrongIds: '1,3' });
    const { term } = supervisor.view();
    const planned = await supervisor.recovery.planRebuild({ backup, epoch: 'new' });
    if (!planned.ok) throw new Error(String(planned.error.what));
    const { plan } = planned.value;
    const unplanned = await supervisor.recovery.rebuild({ backup, epoch: 'kept', plan });
    expect(unplanned).toMatchObject({ ok: false, error: { facts: { reason: 'planChanged' } } });
    const rebuilt = await supervisor.recovery.rebuild({ backup, epoch: 'new', plan });
    expect(rebuilt).toMatchObject({ ok: true, value: { members: [1, 2, 3], archived: [], unavailable: [] } });
    expect(supervisor.view().term).toBeGreaterThan(term + 1_000);
    await expect
      .poll(() => client.exists('/backed-up'))
      .toMatchObject({ ok: true, value: { dataLength: 1 } });
    expect(await client.exists('/after')).toMatchObject({ ok: true, value: null });
    expect(await client.create({ path: '/again' })).toMatchObject({ ok: true });
    expect((await supervisor.untilHealthy(30_000)).health.level).toBe('healthy');
    // Rebuilding a working ensemble would destroy data.
    const repeated = await supervisor.recovery.rebuild({ backup, epoch: 'new', plan });
    expect(repeated).toMatchObject({ ok: false, error: { facts: { reason: 'majorityStarts' } } });
  });

  it('reports a member that exits after the rebuild', { tags: ['exhaustive'] }, async () => {
    const { supervisor, backup } = await prepareTotalLoss();
    const fullDisk = faultRequest.parse({ fault: { kind: 'writeErrors', mode: 'full' }, target: '1' });
    expect(await supervisor.faults.inject(fullDisk)).toMatchObject({ ok: true });
    const planned = await supervisor.recovery.planRebuild({ backup, epoch: 'new' });
    if (!planned.ok) throw new Error(String(planned.error.what));
    const rebuilt = await supervisor.recovery.rebuild({ backup, epoch: 'new', plan: planned.value.plan });
    expect(rebuilt).toMatchObject({ ok: true, value: { unavailable: [1] } });
  });

  it('is completed by the next supervisor after an interruption', async () => {
    const { supervisor, client, backup } = await prepareTotalLoss();
    const { dataFolder } = supervisor;
    await supervisor.close();
    // Simulate a supervisor crash after the rebuild is committed but before any directory is installed.
    const offline = new JobRunner({ spawn: childProcessSpawn, memberModule, dataFolder });
    const file = join(dataFolder, 'backups', backup);
    const prepare = (plan: string | null) => {
      const job = { dataFolder, file, epoch: 'new', termSeen: 10, plan } as const;
      return offline.run(recoveryJobs.prepareRebuild, job, { timeoutMs: 60_000 });
    };
    const planned = await prepare(null);
    if (!planned.ok) throw new Error(String(planned.error.what));
    // Simulate a draft left by an earlier interrupted attempt.
    cpSync(join(dataFolder, 'members'), join(dataFolder, 'rebuild.draft'), { recursive: true });
    expect(await prepare(planned.value.plan)).toMatchObject({ ok: true });
    const next = await ensembles.startHealthy({ dataFolder });
    expect(eventsOf(next, 'rebuildFinished')).toMatchObject([{ facts: { interrupted: true } }]);
    await expect
      .poll(() => client.exists('/backed-up'))
      .toMatchObject({ ok: true, value: { dataLength: 1 } });
  });

  it('rejects clients that saw later zxids when the old epoch is kept', {
    tags: ['exhaustive'],
  }, async () => {
    const { supervisor, client, backup } = await prepareTotalLoss();
    const planned = await supervisor.recovery.planRebuild({ backup, epoch: 'kept' });
    if (!planned.ok) throw new Error(String(planned.error.what));
    const { plan } = planned.value;
    const rebuilt = await supervisor.recovery.rebuild({ backup, epoch: 'kept', plan });
    expect(rebuilt).toMatchObject({ ok: true });
    const fresh = createZkClient({ servers: supervisor.view().connect });
    clients.push(fresh);
    await expect.poll(() => fresh.exists('/backed-up')).toMatchObject({ ok: true, value: { dataLength: 1 } });
    expect(await client.exists('/backed-up')).toMatchObject({ ok: false, error: { code: 'connectionLoss' } });
  });
});
