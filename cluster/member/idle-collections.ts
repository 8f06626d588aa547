/**
 * Has a member that falls idle give memory back. V8 collects garbage when somebody asks for memory: what a
 * load leaves behind would stay for good.
 */
import type { Stop } from '../base/scope.ts';
import type { Clock } from '../ports/clock.ts';

const periodMs = 1_000;
/** Of one processor: many times what a member without clients needs. */
const busyShare = 0.1;
/**
 * Idle seconds after which to collect. The second collection moves together what the first has left
 * scattered, and only after some quiet seconds V8 also makes the room for new objects smaller.
 */
const collectAfter: readonly number[] = [1, 2, 7, 15];
/** V8 begins a collection when so many bytes outside its heap are new since the last one: 64 MiB. */
const newBytes = 72 * 1024 * 1024;

/** How the member is doing, and how to collect; other than the process's own in tests. */
export interface Collector {
  /** Processor time used so far. */
  cpuMs(): number;
  collect(): void;
}

/** Watches the member until the returned function is called. */
export function collectWhenIdle(clock: Pick<Clock, 'every'>, collector: Collector = ownCollector): Stop {
  let usedMs = collector.cpuMs();
  /** Seconds since the member was busy; none to count before it ever was. */
  let idle = Number.POSITIVE_INFINITY;
  return clock.every(periodMs, () => {
    const nowMs = collector.cpuMs();
    idle = nowMs - usedMs > periodMs * busyShare ? 0 : idle + 1;
    usedMs = nowMs;
    if (collectAfter.includes(idle)) collector.collect();
  });
}

const ownCollector: Collector = {
  cpuMs: () => {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e3;
  },
  /**
   * Memory that nobody touches takes none, but makes V8 begin a collection, which it does in steps of a few
   * milliseconds. The one that can be called, `gc()`, does it all at once: up to 50 ms.
   */
  collect: () => void Buffer.alloc(newBytes),
};
