import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ok } from '../../base/result.ts';
import type { ProcessListener, SpawnPort } from '../../supervisor/spawn-port.ts';
import { OfflineWork } from './offline-work.ts';

let dataFolder: string;
beforeEach(() => {
  dataFolder = mkdtempSync(join(tmpdir(), 'muster-jobs-'));
});
afterEach(() => rmSync(dataFolder, { recursive: true, force: true }));

/** Uses fake processes that call `onRequest` when sent a job and exit on any signal. */
function workWith(asked: (listener: ProcessListener) => void): OfflineWork {
  const spawn: SpawnPort = {
    spawn: async (_request, listener) =>
      ok({
        pid: process.pid,
        send: () => asked(listener),
        signal: (signal) => {
          listener.exited({ code: null, signal });
          return true;
        },
      }),
  };
  return new OfflineWork({ spawn, memberModule: '/nowhere/member.js', dataFolder });
}

const recover = (work: OfflineWork, timeoutMs = 60_000) =>
  work.run('recover', { dataFolder, plan: 'p' }, { timeoutMs });
const silence = (): void => undefined;

describe('a job', () => {
  it('fails if its result is invalid or missing', async () => {
    const wrong = workWith((listener) => {
      listener.message({ kind: 'done', output: { survivor: 'nobody' } });
      listener.exited({ code: 0, signal: null });
    });
    const mute = workWith((listener) => listener.exited({ code: 1, signal: null }));
    for (const work of [wrong, mute])
      expect(await recover(work)).toMatchObject({ ok: false, error: { code: 'operationFailed' } });
  });

  it('is killed on timeout and on shutdown', async () => {
    expect(await recover(workWith(silence), 1)).toMatchObject({ ok: false, error: { code: 'deadline' } });
    const work = workWith(silence);
    const running = recover(work);
    await expect.poll(() => readdirSync(join(dataFolder, 'jobs'))).toContain('1.json');
    await work.close();
    expect(await running).toMatchObject({ ok: false, error: { code: 'closing' } });
    // No process record remains for the next supervisor.
    expect(existsSync(join(dataFolder, 'jobs/1.json'))).toBe(false);
    expect(await recover(work)).toMatchObject({ ok: false, error: { code: 'closing' } });
  });

  it('is rejected rather than queued above the concurrency limit', async () => {
    const work = workWith(silence);
    const running = Array.from({ length: 4 }, () => recover(work));
    expect(await recover(work)).toMatchObject({ ok: false, error: { code: 'tooMany' } });
    await expect.poll(() => readdirSync(join(dataFolder, 'jobs')).length).toBe(4);
    await work.close();
    await Promise.all(running);
  });

  it('reports progress and can be cancelled unless it is uninterruptible', async () => {
    const work = workWith((listener) => listener.message({ kind: 'progress', done: 3, total: 9 }));
    const verifying = work.run('verifyBackup', { file: '/b' }, { timeoutMs: 60_000 });
    const recovering = recover(work);
    await expect.poll(() => work.list().map(({ progress }) => progress?.done)).toEqual([3, 3]);
    const [verify, force] = work.list();
    expect([verify?.mayEnd, force?.mayEnd]).toEqual([true, false]);
    expect(work.callOff(force?.id ?? '')).toMatchObject({ ok: false, error: { code: 'refused' } });
    expect(work.callOff(verify?.id ?? '')).toEqual(ok(null));
    expect(await verifying).toMatchObject({ ok: false, error: { facts: { reason: 'calledOff' } } });
    expect(work.callOff(verify?.id ?? '')).toMatchObject({ ok: false });
    await work.close();
    await recovering;
  });
});
