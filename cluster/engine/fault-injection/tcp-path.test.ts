// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { healthyLink } from '#api/faults/definition/member-faults.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { SimClock } from '#verify/simulator/clock.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import type { LinkEffects } from './faulty-link.ts';
import { TcpPath, TcpStream, windowBytes } from './tcp-path.ts';

function setUp(effects: Partial<LinkEffects> = {}) {
  const scheduler = new Scheduler();
  const counts = { losses: 0, drains: 0 };
  const path = new TcpPath({ clock: new SimClock(scheduler), random: createSeededRandom('tcp') }, () => {
    counts.losses += 1;
  });
  const set = (next: Partial<LinkEffects>) => path.setEffects({ ...healthyLink, ...next });
  const open = () => {
    const received: (number | 'end')[] = [];
    const stream = new TcpStream(path, {
      data: (bytes) => received.push(...bytes),
      end: () => received.push('end'),
      drained: () => {
        counts.drains += 1;
      },
    });
    return { stream, received };
  };
  const run = (forMs: number): void => {
    const untilMs = scheduler.nowMs + forMs;
    new SimClock(scheduler).after(forMs, () => undefined);
    while (scheduler.runNext(untilMs));
  };
  set(effects);
  return { set, open, run, counts, ...open() };
}

describe('a TCP stream', () => {
  it('delivers synchronously on a healthy path', () => {
    const { stream, received } = setUp();
    stream.write(Uint8Array.of(1, 2));
    stream.end();
    expect(received).toEqual([1, 2, 'end']);
  });

  it('holds data in flight and the end of the stream until a cut is healed', () => {
    const { stream, received, set, run } = setUp({ delayMs: 100 });
    stream.write(Uint8Array.of(1));
    set({ cut: true });
    stream.write(Uint8Array.of(2));
    stream.end();
    run(60_000);
    expect(received).toEqual([]);
    set({});
    expect(received).toEqual([1, 2, 'end']);
  });

  it('asks the sender to pause when the window is full', () => {
    const { stream, set, counts } = setUp({ cut: true });
    expect(stream.write(new Uint8Array(windowBytes))).toBe(true);
    expect(stream.write(Uint8Array.of(1))).toBe(false);
    set({});
    expect(counts.drains).toBe(1);
  });

  it('delays each write by the same time', () => {
    const { stream, received, run } = setUp({ delayMs: 100 });
    stream.write(Uint8Array.of(1));
    run(50);
    stream.write(Uint8Array.of(2));
    run(49);
    expect(received).toEqual([]);
    run(2);
    expect(received).toEqual([1]);
    run(50);
    expect(received).toEqual([1, 2]);
  });

  it('shares limited bandwidth with the other streams', () => {
    const { stream, received, open, run } = setUp({ bytesPerSecond: 1_000 });
    const other = open();
    stream.write(new Uint8Array(5_000));
    other.stream.write(new Uint8Array(5_000));
    run(2_001);
    expect([received.length, other.received.length]).toEqual([1_000, 1_000]);
  });

  it('retransmits lost segments after at least 200 ms', () => {
    const { stream, received, run, counts } = setUp({ loss: 0.3 });
    for (let index = 0; index < 2_000; index += 1) stream.write(Uint8Array.of(index));
    const beforeFirstLoss = received.length;
    run(199);
    expect(received).toHaveLength(beforeFirstLoss);
    expect(counts.losses).toBeGreaterThan(500);
    expect(counts.losses).toBeLessThan(700);
    run(300_000);
    expect(received).toHaveLength(2_000);
  });

  it('arrives complete and in order under any sequence of faults', () => {
    const effects = fc.record({
      cut: fc.boolean(),
      delayMs: fc.nat(500),
      jitterMs: fc.nat(500),
      loss: fc.constantFrom(0, 0.5, 1),
      bytesPerSecond: fc.constantFrom(null, 1, 100),
    });
    fc.assert(
      fc.property(fc.array(fc.tuple(effects, fc.uint8Array(), fc.nat(1_000))), (steps) => {
        const { stream, received, set, run } = setUp();
        for (const [next, bytes, forMs] of steps) {
          set(next);
          stream.write(bytes);
          run(forMs);
        }
        stream.end();
        set({});
        expect(received).toEqual([...steps.flatMap(([, bytes]) => [...bytes]), 'end']);
      }),
    );
  });
});
