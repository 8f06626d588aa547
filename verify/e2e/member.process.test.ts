// @module-tag slow-file
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { logFilter, logSearch } from '#api/history/log.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import {
  eventsOf,
  eventually,
  exists,
  pidOf,
  processOf,
  TestEnsembles,
  waitForReports,
} from '#control/supervisor/testing/test-ensemble.ts';
import { memberExitCodes } from '#engine/member/exit-codes.ts';
import { connectionStringFor, convergedDigests, leaderOf, reportOf } from './testing/ensemble-queries.ts';

const memberModule = join(repositoryRoot, 'dist/node/member.js');
const ensembles = new TestEnsembles({ memberModule });
const clients: ZkClient[] = [];

afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  await ensembles.cleanUp();
});

function openClient(servers: string): ZkClient {
  const client = createZkClient({ servers });
  clients.push(client);
  return client;
}

async function write(client: ZkClient, path: string): Promise<void> {
  const created = await client.create({ path, data: new TextEncoder().encode(path) });
  expect(created).toMatchObject({ ok: true, value: path });
}

describe('an ensemble of member processes', () => {
  it('accepts a write after bootstrap and shows it in the log', async () => {
    const started = await ensembles.start();
    if (!started.ok) throw new Error(String(started.error.what));
    const client = openClient(started.value.view().connect);
    await write(client, '/first');
    const page = await started.value.readLog({ member: 1, from: null, count: 1 });
    expect(page).toMatchObject({
      ok: true,
      value: { member: 1, entries: [{ operation: 'create', path: '/first', kind: 'command' }] },
    });
    const filter = logFilter.parse({ path: '/first' });
    const found = await started.value.inspection.storage.searchLog(logSearch.parse({ filter, data: true }));
    expect(found).toMatchObject({
      ok: true,
      value: { entries: [{ path: '/first', written: { kind: 'given' } }], next: null },
    });
  });

  it('fails over when the leader is killed and converges after it restarts', async () => {
    const supervisor = await ensembles.startHealthy();
    const leader = leaderOf(supervisor.view());
    const survivors = [1, 2, 3].filter((id) => id !== leader);
    const client = openClient(connectionStringFor(supervisor.view(), survivors));
    await write(client, '/before');
    process.kill(pidOf(supervisor.view(), leader), 'SIGKILL');
    await write(client, '/after');
    await eventually('the leader crashed', () => processOf(supervisor.view(), leader).kind === 'crashed');
    await eventually('a surviving member is the leader', () =>
      survivors.includes(supervisor.view().leader ?? 0),
    );
    expect(await supervisor.operate(leader, 'start')).toEqual({ ok: true, value: null });
    const digests = await convergedDigests(supervisor);
    expect(new Set(digests).size).toBe(1);
    expect(eventsOf(supervisor, 'memberBecameLeader').length).toBeGreaterThanOrEqual(2);
  });

  it('replaces a paused leader, which resumes as a follower', { tags: ['posix'] }, async () => {
    const supervisor = await ensembles.startHealthy();
    const leader = leaderOf(supervisor.view());
    await supervisor.operate(leader, 'pause');
    await eventually('another member is the leader', () => {
      const current = supervisor.view().leader;
      return current !== null && current !== leader;
    });
    await supervisor.operate(leader, 'resume');
    await eventually('the ensemble is healthy', () => supervisor.view().health.level === 'healthy');
    expect(reportOf(supervisor.view(), leader).role).toBe('follower');
    // A member sends the event after the report that shows its new role.
    await expect
      .poll(() => eventsOf(supervisor, 'memberSteppedDown').map(({ member }) => member))
      .toContain(leader);
  });

  it('replaces an isolated leader and converges after the partition heals', async () => {
    const supervisor = await ensembles.startHealthy();
    const leader = leaderOf(supervisor.view());
    const others = [1, 2, 3].filter((id) => id !== leader);
    expect(await supervisor.faults.partition([[leader], others])).toEqual({ ok: true, value: null });
    const view = await eventually('the majority has a new leader', () => {
      const current = supervisor.view();
      const deposed = reportOf(current, leader).role !== 'leader';
      return deposed && current.leader !== null && current.health.working === 2 && current;
    });
    expect(others).toContain(leaderOf(view));
    await eventually('the partition is detected', () =>
      supervisor.view().health.reasons.find(({ kind }) => kind === 'partitioned'),
    );
    await supervisor.faults.healAll();
    expect(new Set(await convergedDigests(supervisor)).size).toBe(1);
  });

  it('preserves data and incarnations across a full restart', async () => {
    const supervisor = await ensembles.startHealthy();
    await write(openClient(supervisor.view().connect), '/kept');
    const incarnations = supervisor.view().members.map(({ report }) => report?.incarnation);
    await supervisor.close();
    const restarted = await ensembles.startHealthy({ dataFolder: supervisor.dataFolder });
    const data = await openClient(restarted.view().connect).getData('/kept');
    expect(data.ok && new TextDecoder().decode(data.value.data)).toBe('/kept');
    const reports = restarted.view().members.map(({ report }) => report);
    expect(reports.map((report) => report?.incarnation)).toEqual(incarnations);
    expect(reports.map((report) => report?.life)).toEqual([2, 2, 2]);
  });

  it('keeps members running when they receive SIGINT', { tags: ['posix'] }, async () => {
    const supervisor = await ensembles.startHealthy();
    const pids = [1, 2, 3].map((id) => pidOf(supervisor.view(), id));
    for (const pid of pids) process.kill(pid, 'SIGINT');
    await waitForReports(supervisor, [1, 2, 3], 100);
    expect(pids.map(exists)).toEqual([true, true, true]);
    await eventually('healthy', () => supervisor.view().health.level === 'healthy');
    await supervisor.close();
    expect(pids.map(exists)).toEqual([false, false, false]);
    expect(eventsOf(supervisor, 'memberStopped').map(({ facts }) => facts['forced'])).toEqual([
      false,
      false,
      false,
    ]);
  });

  it('repairs a corrupt log from its peers and emits repair events', async () => {
    const supervisor = await ensembles.startHealthy();
    await write(openClient(supervisor.view().connect), '/one');
    await convergedDigests(supervisor);
    await supervisor.operate(2, 'stop');
    const folder = join(supervisor.view().members[1]?.dataFolder ?? '', 'log');
    const segment = join(folder, readdirSync(folder).sort()[0] ?? '');
    const bytes = readFileSync(segment);
    bytes[bytes.length - 1] = (bytes[bytes.length - 1] ?? 0) ^ 1;
    writeFileSync(segment, bytes);
    expect(await supervisor.operate(2, 'start')).toEqual({ ok: true, value: null });
    const digests = await convergedDigests(supervisor);
    expect(new Set(digests).size).toBe(1);
    await eventually('the repair has finished', () => !reportOf(supervisor.view(), 2).repairing);
    expect(eventsOf(supervisor, 'repairStarted')).toMatchObject([{ member: 2 }]);
    expect(eventsOf(supervisor, 'repaired')).toMatchObject([{ member: 2 }]);
  });

  it('reports which port is in use when a member cannot start', async () => {
    const supervisor = await ensembles.startHealthy({ members: 1 });
    await supervisor.operate(1, 'stop');
    const port = supervisor.view().members[0]?.clientPort ?? 0;
    const holder = createServer().listen(port, '127.0.0.1');
    await once(holder, 'listening');
    const refused = await supervisor.operate(1, 'start');
    holder.close();
    expect(inEnglish(refused)).toMatchObject({
      ok: false,
      error: { what: expect.stringContaining(`Cannot listen on 127.0.0.1:${port}`) },
    });
    expect(processOf(supervisor.view(), 1)).toMatchObject({ exitCode: memberExitCodes.portTaken });
    expect(await supervisor.operate(1, 'start')).toEqual({ ok: true, value: null });
  });
});
