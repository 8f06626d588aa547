import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { inEnglish } from '#base/testing/in-english.ts';
import { isFree } from './ports.ts';
import { processStart } from './process-identity.ts';
import { fakeMemberModule } from './testing/fake-member.js';
import {
  eventsOf,
  eventually,
  exists,
  pidOf,
  processOf,
  TestEnsembles,
  waitForReports,
} from './testing/test-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: fakeMemberModule });
afterEach(() => ensembles.cleanUp());

describe('the data folder', () => {
  it('has its processes, ports and lock released on close', async () => {
    const supervisor = await ensembles.startHealthy();
    const { members } = supervisor.view();
    const pids = members.map(({ id }) => pidOf(supervisor.view(), id));
    await supervisor.operate(2, 'pause');
    await supervisor.close();
    expect(pids.filter(exists)).toEqual([]);
    const ports = members.flatMap(({ clientPort, peerPort }) => [clientPort, peerPort]);
    expect(await Promise.all(ports.map(isFree))).toEqual(ports.map(() => true));
    expect(readdirSync(supervisor.dataFolder).sort()).toEqual(['ensemble.json', 'members']);
    expect(eventsOf(supervisor, 'ensembleStopped')).toHaveLength(1);
  });

  it('stores the secret in a file that only the owner can read', async () => {
    const supervisor = await ensembles.startHealthy();
    expect(statSync(join(supervisor.dataFolder, 'ensemble.json')).mode & 0o777).toBe(0o600);
  });

  it('rejects a second supervisor and reports the pid of the first', async () => {
    const supervisor = await ensembles.startHealthy();
    const second = await ensembles.start({ dataFolder: supervisor.dataFolder });
    expect(second).toMatchObject({ ok: false, error: { code: 'folderInUse', facts: { pid: process.pid } } });
    expect(supervisor.view().health.level).toBe('healthy');
  });

  it('is taken over from a supervisor that was killed', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.close();
    const dead = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
    await once(dead, 'spawn');
    const pid = dead.pid ?? 0;
    const lock = { pid, start: processStart(pid), id: 'of a supervisor killed with -9' };
    writeFileSync(join(supervisor.dataFolder, 'supervisor.lock'), JSON.stringify(lock));
    expect(await ensembles.start({ dataFolder: supervisor.dataFolder })).toMatchObject({
      ok: false,
      error: { facts: { pid } },
    });
    dead.kill('SIGKILL');
    await once(dead, 'exit');
    const restarted = await ensembles.startHealthy({ dataFolder: supervisor.dataFolder });
    expect(eventsOf(restarted, 'ensembleStarted')).toMatchObject([
      { level: 'warn', facts: { takenOverFrom: pid } },
    ]);
  });

  it('is cleared of orphaned member processes at startup', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.close();
    const orphan = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
    await once(orphan, 'spawn');
    const pid = orphan.pid ?? 0;
    process.kill(pid, 'SIGSTOP');
    const file = join(supervisor.dataFolder, 'members/2/process.json');
    writeFileSync(file, JSON.stringify({ pid, start: processStart(pid) }));
    const exited = once(orphan, 'exit');
    await ensembles.startHealthy({ dataFolder: supervisor.dataFolder });
    expect(await exited).toEqual([null, 'SIGKILL']);
  });

  it('starts the other members if one data directory is unreadable', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.operate(2, 'stop');
    const { dataFolder } = supervisor;
    rmSync(join(dataFolder, 'members/2/data'), { recursive: true });
    // Unlike a permission change, this also makes the directory unreadable for root.
    writeFileSync(join(dataFolder, 'members/2/data'), 'no directory');
    await eventually('health is degraded', () => supervisor.view().health.level !== 'healthy');
    // The health check examines the data directories once per second and must tolerate this one.
    await waitForReports(supervisor, [1, 3], 1_500);
    await supervisor.close();
    const started = await ensembles.start({ dataFolder });
    if (!started.ok) throw new Error(String(started.error.what));
    const next = started.value;
    await eventually('the other members are running', () =>
      [1, 3].every((id) => processOf(next.view(), id).kind === 'up'),
    );
    expect(processOf(next.view(), 2)).toMatchObject({ kind: 'crashed', code: 'directoryUnreadable' });
    expect(next.view().health.reasons).toMatchObject([{ kind: 'memberDown', member: 2 }]);
  });

  it('is rejected and left unchanged if it contains unrelated files', async () => {
    const dataFolder = ensembles.folder();
    writeFileSync(join(dataFolder, 'thesis.tex'), 'five years of work');
    expect(await ensembles.start({ dataFolder })).toMatchObject({
      ok: false,
      error: { code: 'foreignFolder' },
    });
    expect(readdirSync(dataFolder)).toEqual(['thesis.tex']);
  });

  it('is rejected if ensemble.json is damaged or the member count differs', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.close();
    const { dataFolder } = supervisor;
    expect(await ensembles.start({ dataFolder, members: 5 })).toMatchObject({
      ok: false,
      error: { code: 'membersDiffer' },
    });
    writeFileSync(join(dataFolder, 'ensemble.json'), '{"format":');
    expect(await ensembles.start({ dataFolder })).toMatchObject({
      ok: false,
      error: { code: 'damagedFolder' },
    });
    expect(existsSync(join(dataFolder, 'supervisor.lock'))).toBe(false);
  });

  it('is rejected with migration advice if its format is older', async () => {
    const dataFolder = ensembles.folder();
    const before = { format: 1, state: 'created', name: 'muster', clusterId: 1, members: [] };
    writeFileSync(join(dataFolder, 'ensemble.json'), JSON.stringify(before));
    const started = await ensembles.start({ dataFolder });
    expect(started).toMatchObject({ ok: false, error: { code: 'olderFolder' } });
    expect(started.ok || String(started.error.todo)).toContain('copy the znodes over');
  });

  it('is rejected if its format is newer', async () => {
    const dataFolder = ensembles.folder();
    writeFileSync(join(dataFolder, 'ensemble.json'), JSON.stringify({ format: 99 }));
    expect(await ensembles.start({ dataFolder })).toMatchObject({
      ok: false,
      error: { code: 'newerFolder' },
    });
  });

  it('does not treat an empty data directory as new', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.operate(2, 'stop');
    const data = join(supervisor.dataFolder, 'members/2/data');
    rmSync(data, { recursive: true });
    mkdirSync(data);
    expect(inEnglish(await supervisor.operate(2, 'start'))).toMatchObject({
      ok: false,
      error: {
        what: `The data directory ${data} is empty.`,
        todo: expect.stringContaining('member replace 2'),
      },
    });
    expect(readdirSync(data)).toEqual([]);
  });

  it('does not recreate a missing data directory', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.close();
    const folder = join(supervisor.dataFolder, 'members/2');
    rmSync(folder, { recursive: true });
    const restarted = await ensembles.start({ dataFolder: supervisor.dataFolder });
    if (!restarted.ok) throw new Error(String(restarted.error.what));
    await eventually('the other members are running', () => restarted.value.view().health.working === 2);
    const state = processOf(restarted.value.view(), 2);
    expect(state).toMatchObject({ kind: 'crashed', exitCode: null, signal: null });
    expect(String(state.kind === 'crashed' && state.reason)).toContain('is missing');
    expect(await restarted.value.operate(2, 'start')).toMatchObject({
      ok: false,
      error: { code: 'operationFailed' },
    });
    expect(existsSync(join(folder, 'data'))).toBe(false);
  });

  it('gives each member the same client port again, or the next free one', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.close();
    const { dataFolder } = supervisor;
    const portsOf = (from: typeof supervisor) => from.view().members.map(({ clientPort }) => clientPort);
    const before = portsOf(supervisor);
    const restarted = await ensembles.startHealthy({ dataFolder });
    expect(portsOf(restarted)).toEqual(before);
    await restarted.close();
    const holder = createServer().listen(before[0], '127.0.0.1');
    await once(holder, 'listening');
    try {
      const moved = await ensembles.startHealthy({ dataFolder });
      expect(portsOf(moved).slice(1)).toEqual(before.slice(1));
      expect(portsOf(moved)[0]).toBeGreaterThan(before[0] ?? 0);
    } finally {
      holder.close();
    }
  });
});
