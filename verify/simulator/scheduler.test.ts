// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { SimClock } from './clock.ts';
import { Scheduler } from './scheduler.ts';

function runTo(scheduler: Scheduler, untilMs: number): void {
  while (scheduler.runNext(untilMs));
}

describe('Scheduler', () => {
  it('orders callbacks by time, then by insertion', () => {
    const scheduler = new Scheduler();
    const ran: string[] = [];
    const record = (name: string) => () => void ran.push(`${scheduler.nowMs} ${name}`);
    scheduler.after(20, record('late'));
    scheduler.after(10, record('first'));
    scheduler.after(10, () => {
      record('second')();
      scheduler.after(0, record('fourth'));
    });
    scheduler.after(10, record('third'));
    runTo(scheduler, 100);
    expect(ran).toEqual(['10 first', '10 second', '10 third', '10 fourth', '20 late']);
    expect(scheduler.nowMs).toBe(100);
  });

  it('advances to the time limit without running later callbacks', () => {
    const scheduler = new Scheduler();
    let ran = 0;
    scheduler.after(10, () => {
      ran += 1;
    });
    runTo(scheduler, 9.5);
    expect({ ran, nowMs: scheduler.nowMs }).toEqual({ ran: 0, nowMs: 9.5 });
    runTo(scheduler, 10);
    expect({ ran, nowMs: scheduler.nowMs }).toEqual({ ran: 1, nowMs: 10 });
  });

  it('skips cancelled callbacks', () => {
    const scheduler = new Scheduler();
    let ran = 0;
    const stop = scheduler.after(10, () => {
      ran += 1;
    });
    stop();
    stop();
    runTo(scheduler, 20);
    expect(ran).toBe(0);
  });

  it('rejects a negative delay', () => {
    expect(() => new Scheduler().after(-1, () => undefined)).toThrow('cannot schedule in the past');
  });
});

describe('SimClock', () => {
  function create() {
    const scheduler = new Scheduler();
    const clock = new SimClock(scheduler);
    const ran: string[] = [];
    return { scheduler, clock, ran, record: (name: string) => () => void ran.push(name) };
  }

  it('defers callbacks while paused and runs them in order on resume', () => {
    const { scheduler, clock, ran, record } = create();
    clock.after(5, record('timer'));
    clock.pause();
    clock.run(record('delivery'));
    runTo(scheduler, 10);
    expect(ran).toEqual([]);
    clock.resume();
    runTo(scheduler, 10);
    expect(ran).toEqual(['delivery', 'timer']);
  });

  it('skips periods missed while paused', () => {
    const { scheduler, clock, ran, record } = create();
    const stop = clock.every(10, record('beat'));
    runTo(scheduler, 25);
    clock.pause();
    runTo(scheduler, 85);
    clock.resume();
    runTo(scheduler, 85);
    expect(ran).toHaveLength(3);
    runTo(scheduler, 105);
    expect(ran).toHaveLength(5);
    stop();
    runTo(scheduler, 200);
    expect(ran).toHaveLength(5);
  });

  it('runs no callbacks after kill, including deferred ones', () => {
    const { scheduler, clock, ran, record } = create();
    clock.every(10, record('beat'));
    clock.after(5, record('timer'));
    clock.pause();
    clock.run(record('delivery'));
    clock.kill();
    clock.resume();
    clock.run(record('later'));
    runTo(scheduler, 100);
    expect(ran).toEqual([]);
  });
});
