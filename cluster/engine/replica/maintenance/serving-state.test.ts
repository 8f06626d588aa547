import { describe, expect, it } from 'vitest';
import { RunningTime } from '../sessions/running-time.ts';
import { leaderlessGraceMs, ServingState } from './serving-state.ts';

const tickMs = 10;
const graceTicks = leaderlessGraceMs / tickMs;
const working = { connected: true, stalledTicks: 0 };
const leaderless = { connected: false, stalledTicks: 0 };

/** The clock advances by `periodMs` on each tick. */
function createService({ shortestSessionMs = 4_000, periodMs = tickMs } = {}) {
  let nowMs = 0;
  const time = new RunningTime({ monotonicMs: () => nowMs });
  const state = new ServingState({ tickMs, shortestSessionMs: () => shortestSessionMs });
  return {
    get serving() {
      return state.serving;
    },
    tick(leader: typeof working) {
      nowMs += periodMs;
      return state.tick(leader, time.tick());
    },
  };
}

describe('ServingState', () => {
  it('does not serve until connected to a leader', () => {
    const service = createService();
    expect(service.tick(leaderless)).toBe('unchanged');
    expect(service.serving).toBe(false);
    expect(service.tick(working)).toBe('began');
  });

  it('keeps serving through an election shorter than the grace period', () => {
    const service = createService();
    service.tick(working);
    for (let tick = 0; tick < graceTicks; tick += 1) expect(service.tick(leaderless)).toBe('unchanged');
    expect(service.serving).toBe(true);
    expect(service.tick(leaderless)).toBe('ended');
    expect(service.serving).toBe(false);
  });

  it('stops serving if a leader is known but commands stall', () => {
    const service = createService();
    service.tick(working);
    const changes = [];
    for (let tick = 1; tick <= 3 * graceTicks; tick += 1) {
      const change = service.tick({ connected: true, stalledTicks: tick });
      if (change !== 'unchanged') changes.push(change);
    }
    expect(changes).toEqual(['ended']);
  });

  it('has a shorter grace period if sessions can be short', () => {
    const service = createService({ shortestSessionMs: 2_000 });
    service.tick(working);
    for (let waitedMs = 0; waitedMs < 1_000; waitedMs += tickMs) service.tick(leaderless);
    expect(service.serving).toBe(true);
    expect(service.tick(leaderless)).toBe('ended');
  });

  it('counts the time of delayed ticks but not system sleep', () => {
    const ticksUntilEnd = (periodMs: number): number => {
      const service = createService({ periodMs });
      service.tick(working);
      for (let ticks = 1; ; ticks += 1) if (service.tick(leaderless) === 'ended') return ticks;
    };
    expect([10, 50, 100, 3_600_000].map(ticksUntilEnd)).toEqual([301, 61, 31, 7]);
  });
});
