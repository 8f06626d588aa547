import { describe, expect, it } from 'vitest';
import { type DiskFaults, noDiskFaults } from '#api/faults/definition/member-faults.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { type Disk, DiskFailure } from '#engine/ports/disk.ts';
import { SimClock } from '#verify/simulator/clock.ts';
import { SimDisk } from '#verify/simulator/disk.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import { wrapDisk } from './disk-faults.ts';

const file = 'log/1';

/** A fault-injecting disk on top of a simulated one. */
function setUp() {
  const scheduler = new Scheduler();
  const clock = new SimClock(scheduler);
  const underlying = new SimDisk({ scheduler, random: createSeededRandom('disk') });
  const { disk, setFaults } = wrapDisk(
    underlying.open((operation) => operation()),
    clock,
  );
  const log = disk.openAppend(file);
  const append = (text: string): string[] => {
    const results: string[] = [];
    log.append([new TextEncoder().encode(text)], (failure) => void results.push(failure?.code ?? 'durable'));
    return results;
  };
  const run = (forMs: number): void => {
    const untilMs = scheduler.nowMs + forMs;
    while (scheduler.runNext(untilMs));
  };
  const appendAndWait = (text: string): string => {
    const results = append(text);
    run(10);
    return results.join();
  };
  const set = (faults: Partial<DiskFaults>): void => setFaults({ ...noDiskFaults, ...faults });
  const durableText = (): string => textOf(underlying.files().get(file) ?? new Uint8Array(0));
  return { disk, set, append, appendAndWait, run, durableText, clock };
}

function textOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

function readAll(disk: Disk): string {
  return textOf(disk.read(file, { offset: 0, length: disk.sizeBytes(file) }));
}

function codeOf(operation: () => void): string {
  try {
    operation();
    return 'done';
  } catch (failure) {
    return failure instanceof DiskFailure ? failure.code : 'thrown';
  }
}

/** Calls each mutating operation and returns the result codes. */
function mutationResults(disk: Disk): readonly string[] {
  return [
    () => disk.replace('small', new Uint8Array(4)),
    () => disk.openAppend(`new ${disk.list('').length}`),
    () => disk.makeFolder('folder'),
    () => disk.openUnsynced('note').write(new Uint8Array(4)),
    () => disk.rename('small', 'renamed'),
    () => disk.truncate(file, 0),
    () => disk.remove('renamed'),
  ].map(codeOf);
}

describe('a disk without faults', () => {
  it('passes operations through', () => {
    const { disk, appendAndWait, durableText } = setUp();
    expect(appendAndWait('one')).toBe('durable');
    expect(durableText()).toBe('one');
    expect(readAll(disk)).toBe('one');
    expect(new Set(mutationResults(disk))).toEqual(new Set(['done']));
    expect(durableText()).toBe('');
  });
});

describe('a full disk', () => {
  it('writes the part of an append that fits, then fails it', () => {
    const { set, appendAndWait, durableText } = setUp();
    set({ freeBytes: 5 });
    expect(appendAndWait('abcd')).toBe('durable');
    expect(appendAndWait('efgh')).toBe('noSpace');
    expect(durableText()).toBe('abcde');
  });

  it('keeps its remaining free space when another fault changes', () => {
    const { set, appendAndWait } = setUp();
    set({ freeBytes: 5 });
    expect(appendAndWait('abcd')).toBe('durable');
    set({ freeBytes: 5, syncDelayMs: 1 });
    expect(appendAndWait('efgh')).toBe('noSpace');
  });

  it('regains the space of removed data', () => {
    const { disk, set, appendAndWait } = setUp();
    expect(appendAndWait('abcdef')).toBe('durable');
    set({ freeBytes: 0 });
    expect(codeOf(() => disk.replace('small', new Uint8Array(2)))).toBe('noSpace');
    disk.truncate(file, 3);
    expect(codeOf(() => disk.replace('small', new Uint8Array(2)))).toBe('done');
    expect(appendAndWait('gh')).toBe('noSpace');
    disk.remove('small');
    expect(appendAndWait('gh')).toBe('durable');
  });

  it('replaces a file only when the old and the new one fit together', () => {
    const { disk, set } = setUp();
    disk.replace('small', new Uint8Array(4));
    set({ freeBytes: 3 });
    expect(codeOf(() => disk.replace('small', new Uint8Array(4)))).toBe('noSpace');
    expect(codeOf(() => disk.replace('small', new Uint8Array(3)))).toBe('done');
  });

  it('accepts writes again after healing', () => {
    const { set, appendAndWait } = setUp();
    set({ freeBytes: 0 });
    expect(appendAndWait('a')).toBe('noSpace');
    set({});
    expect(appendAndWait('b')).toBe('durable');
  });
});

describe('a failing disk', () => {
  it('fails every write, tears appends and still serves reads', () => {
    const { disk, set, appendAndWait, durableText } = setUp();
    expect(appendAndWait('whole')).toBe('durable');
    set({ writes: 'failing' });
    expect(appendAndWait('half')).toBe('ioError');
    expect(durableText()).toBe('wholeha');
    expect(readAll(disk)).toBe('wholeha');
    expect(new Set(mutationResults(disk))).toEqual(new Set(['ioError']));
    set({});
    expect(new Set(mutationResults(disk))).toEqual(new Set(['done']));
  });
});

describe('an in-place record write', () => {
  it('is torn on a failing disk, delayed on a slow one and succeeds on a full one', () => {
    const { disk, set, run } = setUp();
    disk.replace('vote', new TextEncoder().encode('abcd'));
    const record = disk.openRecord('vote');
    const write = (text: string, waitMs = 10): string => {
      let result = 'pending';
      record.write(new TextEncoder().encode(text), (failure) => {
        result = failure?.code ?? 'durable';
      });
      run(waitMs);
      return `${result} ${textOf(disk.read('vote', { offset: 0, length: 4 }))}`;
    };
    set({ writes: 'failing' });
    expect(write('efgh')).toBe('ioError efcd');
    set({ freeBytes: 0 });
    expect(write('efgh')).toBe('durable efgh');
    set({ syncDelayMs: 500 });
    expect(write('ijkl', 499)).toBe('pending ijkl');
    run(10);
    set({});
    expect(write('mnop')).toBe('durable mnop');
  });
});

describe('a slow disk', () => {
  it('delays each append by the configured time', () => {
    const { set, append, run } = setUp();
    set({ syncDelayMs: 500 });
    const results = append('a');
    run(499);
    expect(results).toEqual([]);
    run(10);
    expect(results).toEqual(['durable']);
  });

  it('completes pending appends when healed', () => {
    const { set, append, run } = setUp();
    set({ syncDelayMs: 60_000 });
    const results = append('a');
    run(100);
    set({});
    run(0);
    expect(results).toEqual(['durable']);
    run(60_000);
    expect(results).toEqual(['durable']);
  });
});

describe('a slow disk in a paused process', () => {
  it('completes an append once if it is both due and healed during the pause', () => {
    const { set, append, run, clock } = setUp();
    set({ syncDelayMs: 500 });
    const results = append('a');
    run(100);
    clock.pause();
    run(1_000);
    set({});
    clock.resume();
    run(1_000);
    expect(results).toEqual(['durable']);
  });
});

describe('a disk that skips fsync', () => {
  it('acknowledges unwritten data and serves it from memory', () => {
    const { disk, set, appendAndWait, durableText } = setUp();
    appendAndWait('true ');
    set({ sync: 'lying' });
    expect(appendAndWait('lie')).toBe('durable');
    expect(durableText()).toBe('true ');
    expect(readAll(disk)).toBe('true lie');
    expect(textOf(disk.read(file, { offset: 6, length: 9 }))).toBe('ie');
  });

  it('flushes cached data before new appends when healed', () => {
    const { disk, set, append, run, durableText } = setUp();
    set({ sync: 'lying' });
    append('held ');
    run(10);
    set({});
    const results = append('next');
    expect(results).toEqual([]);
    run(10);
    expect(results).toEqual(['durable']);
    expect(durableText()).toBe('held next');
    expect(readAll(disk)).toBe('held next');
  });

  it('flushes when the cache exceeds 1 MiB', () => {
    const { set, appendAndWait, durableText } = setUp();
    set({ sync: 'lying' });
    appendAndWait('x'.repeat(600_000));
    expect(durableText()).toHaveLength(0);
    appendAndWait('x'.repeat(600_000));
    expect(durableText()).toHaveLength(1_200_000);
  });

  it('keeps cached data across a rename', () => {
    const { disk, set, appendAndWait, run, durableText } = setUp();
    set({ sync: 'lying' });
    appendAndWait('held');
    disk.rename(file, 'log/2');
    expect(disk.sizeBytes('log/2')).toBe(4);
    set({});
    run(10);
    expect(textOf(disk.read('log/2', { offset: 0, length: 4 }))).toBe('held');
    expect(durableText()).toBe('');
  });

  it('truncates both cached and written data', () => {
    const { disk, set, appendAndWait, durableText } = setUp();
    appendAndWait('real');
    set({ sync: 'lying' });
    appendAndWait('held');
    disk.truncate(file, 6);
    expect(readAll(disk)).toBe('realhe');
    disk.truncate(file, 2);
    expect([readAll(disk), durableText()]).toEqual(['re', 're']);
    appendAndWait('more');
    expect(readAll(disk)).toBe('remore');
  });
});
