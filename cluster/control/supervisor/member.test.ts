import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ok } from '#base/result.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { reportWith } from '#drills/testing/sample.ts';
import { memberFolders } from './data-folder.ts';
import type { NewEvent } from './event-history.ts';
import { Member } from './member.ts';
import { ReportOrder } from './report-order.ts';
import type { ProcessListener, SpawnedProcess } from './spawn-port.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-member-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function createMember(processFile: string, launch: (listener: ProcessListener) => SpawnedProcess) {
  const events: NewEvent[] = [];
  const member = new Member(
    1,
    { ...memberFolders(folder, 1), processFile, bootFile: join(folder, 'boot.json') },
    {
      launcher: { requestTimeoutMs: 2_000, launch: async (_member, listener) => ok(launch(listener)) },
      reportOrder: new ReportOrder(),
      configuration: () => Object.create(null),
      refusal: () => null,
      created: () => undefined,
      changed: () => undefined,
      steps: () => undefined,
      traffic: () => undefined,
      reconfigure: async () => ({ kind: 'done' }),
      event: (event) => void events.push(event),
    },
  );
  return { member, events };
}

/** Starts a member whose process is real, so that signals change its state. */
async function startSleepingMember() {
  const child = spawn('sleep', ['60']);
  onTestFinished(() => void child.kill('SIGKILL'));
  let report = (): void => undefined;
  let exit = (): void => undefined;
  const { member, events } = createMember(join(folder, 'process.json'), (listener) => {
    report = () => listener.message({ kind: 'report', report: reportWith(1) });
    exit = () => listener.exited({ code: 0, signal: null });
    return {
      pid: child.pid ?? 0,
      send: () => listener.message({ kind: 'ready' }),
      signal: (signal) => child.kill(signal),
    };
  });
  await member.start();
  return { member, events, child, report, exit };
}

it('keeps the last report when a restart fails before its first report', async () => {
  const listeners: ProcessListener[] = [];
  const { member } = createMember(join(folder, 'process.json'), (listener) => {
    listeners.push(listener);
    return { pid: process.pid, send: () => listener.message({ kind: 'ready' }), signal: () => false };
  });
  await member.start();
  listeners[0]?.message({ kind: 'report', report: reportWith(1) });
  listeners[0]?.exited({ code: 1, signal: null });
  await member.start();
  expect(member.report).toBeNull();
  listeners[1]?.exited({ code: 1, signal: null });
  expect(member.report?.report).toMatchObject({ zxid: reportWith(1).zxid });
});

it('detects that another process has resumed a paused member', { tags: ['posix'] }, async () => {
  const { member, events, child, report } = await startSleepingMember();
  member.pause();
  // A report that was sent before the pause must not be taken for a resume.
  report();
  expect(member.state.kind).toBe('paused');
  child.kill('SIGCONT');
  await expect.poll(() => [report(), member.state.kind], { timeout: 10_000 }).toContain('up');
  expect(events.at(-1)).toMatchObject({ kind: 'memberResumed', facts: { external: true } });
});

it('does not take its own SIGCONT before a stop for an external resume', { tags: ['posix'] }, async () => {
  const { member, events, report, exit } = await startSleepingMember();
  member.pause('hidden');
  const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000);
  onTestFinished(() => now.mockRestore());
  const stopped = member.stop();
  await expect.poll(() => member.state.kind).toBe('stopping');
  report();
  expect(member.state.kind).toBe('stopping');
  exit();
  await stopped;
  expect(events.map(({ kind }) => kind)).toEqual(['memberStarted', 'memberStopped']);
});

describe('a member whose pid file cannot be written', () => {
  it('is killed before it is configured, and the error is reported', async () => {
    const calls: string[] = [];
    const { member, events } = createMember(join(folder, 'absent', 'process.json'), (listener) => ({
      pid: process.pid,
      send: (message) => void calls.push(JSON.stringify(message)),
      signal: (signal) => {
        calls.push(signal);
        listener.exited({ code: null, signal });
        return true;
      },
    }));
    expect(inEnglish(await member.start())).toMatchObject({
      ok: false,
      error: { what: expect.stringContaining('ENOENT'), todo: expect.stringContaining('disk space') },
    });
    expect(calls).toEqual(['SIGKILL']);
    expect(inEnglish(member.state)).toMatchObject({
      kind: 'crashed',
      reason: expect.stringContaining('ENOENT'),
    });
    expect(events.map(({ kind }) => kind)).toEqual(['memberCrashed']);
  });
});
