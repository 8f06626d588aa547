import { describe, expect, it } from 'vitest';
import { noDiskFaults } from '#api/faults/definition/member-faults.ts';
import { ok, type Result } from '#base/result.ts';
import { wrapDisk } from '#engine/fault-injection/disk-faults.ts';
import { type OpenedWal, openWal } from '#engine/wal/open.ts';
import { identity, TestDirectory } from '#engine/wal/testing/directory.ts';
import { SimClock } from '#verify/simulator/clock.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import { memberExitCodes } from './exit-codes.ts';
import { directoryFailure, type MemberFailure } from './failures.ts';
import { retryWhileDiskFull } from './full-disk.ts';

/** Starts member 3 on a full disk that is freed after the given delay. */
async function startOnFullDisk(freedAfterMs: number) {
  const scheduler = new Scheduler();
  const clock = new SimClock(scheduler);
  const { disk, setFaults } = wrapDisk(TestDirectory.create().disk(), clock);
  setFaults({ ...noDiskFaults, freeBytes: 0 });
  clock.after(freedAfterMs, () => setFaults(noDiskFaults));
  const events: unknown[] = [];
  let attempts = 0;
  const open = async (): Promise<Result<OpenedWal, MemberFailure>> => {
    attempts += 1;
    const opened = openWal(disk, identity);
    return opened.ok ? ok(opened.value) : { ok: false, error: directoryFailure('/data/3', opened.error) };
  };
  let outcome: Result<OpenedWal, MemberFailure> | null = null;
  const trace = { emit: (level: string, event: string) => void events.push([level, event]) };
  const starting = retryWhileDiskFull(open, { clock, trace, member: 3 }).then((result) => {
    outcome = result;
  });
  while (outcome === null) {
    await new Promise((resolve) => setImmediate(resolve));
    if (outcome === null) scheduler.runNext(Number.POSITIVE_INFINITY);
  }
  await starting;
  return { outcome: outcome as Result<OpenedWal, MemberFailure>, events, attempts, nowMs: scheduler.nowMs };
}

describe('starting on a full disk', () => {
  it('continues when space is freed and logs both events', async () => {
    const { outcome, events } = await startOnFullDisk(5_000);
    expect(outcome).toMatchObject({ ok: true, value: { damage: null } });
    expect(events).toEqual([
      ['error', 'diskFull'],
      ['info', 'diskRecovered'],
    ]);
  });

  it('fails with advice before the caller times out', async () => {
    const { outcome, events, attempts, nowMs } = await startOnFullDisk(60_000);
    expect(outcome).toMatchObject({
      ok: false,
      error: { exitCode: memberExitCodes.diskFailed, reason: { code: 'noSpace' } },
    });
    if (outcome.ok) return;
    expect(String(outcome.error.reason.what)).toMatch(/^The disk is full: .* Retried for 10 s\.$/);
    expect(String(outcome.error.reason.todo)).toContain('`muster start 3`');
    expect([nowMs, attempts, events]).toEqual([10_000, 11, [['error', 'diskFull']]]);
  });

  it('does not retry other errors', async () => {
    const events: unknown[] = [];
    const scheduler = new Scheduler();
    const clock = new SimClock(scheduler);
    const trace = { emit: (...line: readonly unknown[]) => void events.push(line) };
    const opened = openWal(new TestDirectory().disk(), identity);
    const refused = {
      ok: false,
      error: directoryFailure('/data/3', opened.ok ? never() : opened.error),
    } as const;
    expect(await retryWhileDiskFull(async () => refused, { clock, trace, member: 3 })).toBe(refused);
    expect(events).toEqual([]);
  });
});

function never(): never {
  throw new Error('an empty directory was opened');
}
