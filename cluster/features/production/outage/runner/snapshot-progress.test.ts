import { expect, it, vi } from 'vitest';
import { showSnapshotProgress } from './snapshot-progress.ts';
import { skipDelays } from './testing/simulated-run.ts';

it('shows the committed transactions until the command ends, also if a response is missing', async () => {
  skipDelays();
  const zxids = [100, 140, null, 900];
  const shown: string[] = [];
  const leader = {
    incident: { progress: { update: vi.fn() } },
    onProgress: (text: unknown) => shown.push(String(text)),
  };
  const send = () => new Promise((resolve) => setTimeout(resolve, 17_000, 'sent'));
  const read = async () => {
    const zxid = zxids.shift() ?? null;
    return zxid === null ? null : { zxid, outstanding: 0 };
  };
  expect(await showSnapshotProgress(leader as never, 500, send, read)).toBe('sent');
  expect(shown.map((text) => /(\d+) of 500/.exec(text)?.[1])).toEqual(['0', '40', '40', '500']);
  expect(vi.getTimerCount()).toBe(0);
});
