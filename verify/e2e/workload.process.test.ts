/** Workload metrics, verification and cleanup on a running ensemble. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, describe, expect, it } from 'vitest';
import { type LoadFault, loadFault } from '#api/faults/kinds/load.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { expectSuccess, text } from '#client/testing/outcomes.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { startLoad } from '#features/practice/faults/start-load.ts';

const memberModule = join(repositoryRoot, 'dist/node/member.js');
const ensembles = new TestEnsembles({ memberModule });
const clients: ZkClient[] = [];
afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  await ensembles.cleanUp();
});

describe('workload', () => {
  it('reports per-second metrics, finds no violations and cleans up', async () => {
    const { workload, supervisor, names: rootChildren } = await startWithWorkload(3);
    await expect.poll(() => workload.view().seconds.length).toBeGreaterThan(2);
    expect(workload.view()).toMatchObject({ state: 'running', request: { profile: 'mixed' } });
    expect(workload.view().totals.acknowledged).toBeGreaterThan(0);
    expect(await workload.stop()).toMatchObject({
      ok: true,
      value: {
        lostCount: 0,
        phantom: 0,
        duplicate: 0,
        broken: [],
        unread: [],
        linearizability: { verdict: 'ok' },
      },
    });
    expect(workload.view().state).toBe('off');
    expect(await rootChildren()).toEqual(['zookeeper']);
    // Removing the workload's znodes must not raise a health finding.
    await expect.poll(() => supervisor.view().members[0]?.report?.znodes).toBeLessThan(10);
    // Findings about latency on a busy machine clear within seconds, but one about deletions lasts for minutes.
    await expect.poll(() => supervisor.view().health.reasons).toEqual([]);
  });

  it('removes the znodes of a killed workload but keeps those of a failed verification', async () => {
    const { client, workload, names: rootChildren } = await startWithWorkload(1);
    const staleOwner = Buffer.from(JSON.stringify({ pid: process.pid, start: 'earlier process' }));
    for (const path of ['/bank', '/bank/journal', '/bank/run-by'])
      await expectSuccess(
        client.create({ path, data: path === '/bank/run-by' ? staleOwner : new Uint8Array(0) }),
      );
    await workload.stop();
    const request = workloadRequest.parse({ profile: 'finance' });
    expect(await workload.start(request)).toMatchObject({ ok: true });
    expect((await rootChildren()).toSorted()).toEqual(['bank', 'zookeeper']);
    expect(await expectSuccess(client.exists('/bank/accounts'))).not.toBeNull();
    await client.create({ path: '/bank/journal/foreign' });
    await workload.stop();
    await workload.start(request);
    expect(await rootChildren()).toContain('bank-2');
  });

  it('detects lost and phantom writes', async () => {
    const { workload, client } = await startWithWorkload(1);
    await expect
      .poll(async () => (await expectSuccess(client.getChildren('/shop/orders'))).length)
      .toBeGreaterThan(3);
    const [order = ''] = await expectSuccess(client.getChildren('/shop/orders'));
    await expectSuccess(client.delete({ path: `/shop/orders/${order}` }));
    await expectSuccess(client.create({ path: '/shop/orders/foreign' }));
    expect(await workload.stop()).toMatchObject({
      ok: true,
      value: { lostCount: 1, phantom: 1, lost: [{ path: `/shop/orders/${order.slice(0, -10)}` }] },
    });
  });

  it('reports writes as unverified when no member is running', async () => {
    const { workload, supervisor } = await startWithWorkload(1);
    await expect.poll(() => workload.view().totals.acknowledged).toBeGreaterThan(10);
    await supervisor.operate(1, 'kill');
    const verdict = await workload.stop();
    const acknowledged = workload.view().totals.acknowledged;
    expect(verdict).toMatchObject({
      ok: true,
      value: { unjudged: acknowledged, unread: ['no member is running'] },
    });
  });
});

describe('workload during forced quorum recovery', () => {
  it('attributes all lost writes to the recovery and verifies the rest', async () => {
    const { workload, supervisor } = await startWithWorkload(3);
    const acknowledged = () => workload.view().totals.acknowledged;
    await expect.poll(acknowledged).toBeGreaterThan(50);
    // The future survivor misses all subsequent writes.
    await supervisor.operate(1, 'stop');
    // The totals arrive once per second, so the next ones may still count earlier writes.
    const stoppedMs = Date.now();
    await expect.poll(() => workload.view().seconds.at(-1)?.atMs).toBeGreaterThan(stoppedMs);
    const acknowledgedAtStop = acknowledged();
    await expect.poll(acknowledged).toBeGreaterThan(acknowledgedAtStop + 50);
    for (const id of [2, 3]) {
      await supervisor.operate(id, 'kill');
      rmSync(join(supervisor.dataFolder, `members/${id}/data`), { recursive: true });
    }
    const preview = await supervisor.recovery.plan(1);
    if (!preview.ok || preview.value.plan === null) throw new Error(JSON.stringify(preview));
    expect(await supervisor.recovery.run(preview.value.plan.id)).toMatchObject({ ok: true });
    const before = acknowledged();
    await expect.poll(acknowledged).toBeGreaterThan(before + 50);
    const verdict = await workload.stop();
    expect(verdict).toMatchObject({
      ok: true,
      value: { linearizability: { verdict: 'ok' }, phantom: 0, duplicate: 0, broken: [] },
    });
    if (!verdict.ok) return;
    expect(verdict.value.lostCount).toBeGreaterThan(10);
    expect(verdict.value.lostByCut).toBe(verdict.value.lostCount);
  });
});

describe('load fault', () => {
  it('runs while its flag znode is on, until stopped', async () => {
    const { supervisor, client, load } = await startEnsemble(1);
    await expectSuccess(client.create({ path: '/flag', data: text('off') }));
    const stop = await load({
      mode: 'retryStorm',
      path: '/storm',
      flag: '/flag',
      clients: 3,
      perSecond: 100,
    });
    const versions = async () => (await expectSuccess(client.exists('/storm/cart-1')))?.version ?? 0;
    await expect
      .poll(async () => (await expectSuccess(client.getChildren('/'))).includes('storm'))
      .toBe(true);
    expect(await versions()).toBe(0);
    await expectSuccess(client.setData({ path: '/flag', data: text('on') }));
    await expect.poll(versions).toBeGreaterThan(10);
    await stop();
    const newVersions = async () => {
      const before = await versions();
      await sleep(300);
      return (await versions()) - before;
    };
    await expect.poll(newVersions).toBe(0);
    expect(supervisor.view().health.level).toBe('healthy');
  });

  it('deletes a subtree through the client API', async () => {
    const { client, load } = await startEnsemble(1);
    for (const path of ['/config', '/config/a', '/config/a/b', '/kept'])
      await expectSuccess(client.create({ path }));
    const stop = await load({ mode: 'deleteTree', path: '/config' });
    await expect.poll(() => expectSuccess(client.exists('/config'))).toBeNull();
    await stop();
    expect(await expectSuccess(client.exists('/kept'))).not.toBeNull();
  });
});

async function startEnsemble(members: number) {
  const supervisor = await ensembles.startHealthy({ members });
  const client = createZkClient({ servers: supervisor.view().connect });
  clients.push(client);
  const host = { spawn: childProcessSpawn, memberModule, dataFolder: supervisor.dataFolder };
  const load = async (fault: Partial<LoadFault>) => {
    const target = { name: 'load', load: loadFault.parse({ kind: 'load', ...fault }) };
    const started = await startLoad(host, { ...target, servers: supervisor.view().connect });
    if (!started.ok) throw new Error(String(started.error));
    return started.value;
  };
  return { supervisor, client, load };
}

async function startWithWorkload(members: number) {
  const { supervisor, client } = await startEnsemble(members);
  const { workload } = supervisor;
  const request = workloadRequest.parse({ operationsPerSecond: 100, deadlineMs: 30_000 });
  expect(await workload.start(request)).toEqual({ ok: true, value: null });
  return { workload, client, supervisor, names: () => expectSuccess(client.getChildren('/')) };
}
