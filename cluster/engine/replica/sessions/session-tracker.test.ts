import { describe, expect, it } from 'vitest';
import { sessionId } from '#base/ids.ts';
import { SessionTracker } from './session-tracker.ts';

const one = sessionId(1);
const two = sessionId(2);

const time = { nowMs: 0 };

function createTracker(
  ...sessions: readonly { readonly id: typeof one; readonly timeoutMs: number }[]
): SessionTracker {
  const tracker = new SessionTracker(time);
  tracker.reset(sessions);
  return tracker;
}

function advance(ms: number): void {
  time.nowMs += ms;
}

describe('session expiry', () => {
  it('expires an inactive session exactly once', () => {
    const tracker = createTracker({ id: one, timeoutMs: 4_000 });
    advance(3_990);
    expect(tracker.takeExpired()).toEqual([]);
    advance(10);
    expect(tracker.takeExpired()).toEqual([one]);
    expect(tracker.takeExpired()).toEqual([]);
  });

  it('gives a touched session its full timeout again', () => {
    const tracker = createTracker({ id: one, timeoutMs: 4_000 }, { id: two, timeoutMs: 4_000 });
    advance(3_000);
    tracker.touch(one);
    advance(2_000);
    expect(tracker.takeExpired()).toEqual([two]);
    advance(2_000);
    expect(tracker.takeExpired()).toEqual([one]);
  });

  it('grants every session a full timeout after a leader change', () => {
    const tracker = createTracker({ id: one, timeoutMs: 4_000 });
    advance(3_990);
    tracker.reset([{ id: one, timeoutMs: 4_000 }]);
    advance(3_990);
    expect(tracker.takeExpired()).toEqual([]);
  });

  it('forgets a session that was closed', () => {
    const tracker = createTracker({ id: one, timeoutMs: 4_000 });
    tracker.closed(one);
    tracker.touch(one);
    advance(10_000);
    expect(tracker.takeExpired()).toEqual([]);
  });
});
