// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '#base/seeded-random.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import type { Disk } from '#engine/ports/disk.ts';
import { SimDisk } from './disk.ts';
import { Scheduler } from './scheduler.ts';

function create(seed: string): { scheduler: Scheduler; sim: SimDisk; disk: Disk } {
  const scheduler = new Scheduler();
  const sim = new SimDisk({ scheduler, random: createSeededRandom(seed) });
  return { scheduler, sim, disk: sim.open((callback) => callback()) };
}

function run(scheduler: Scheduler): void {
  const untilMs = scheduler.nowMs + 100;
  while (scheduler.runNext(untilMs));
}

function contentOf(disk: Disk, path: string): Uint8Array {
  return disk.read(path, { offset: 0, length: disk.sizeBytes(path) });
}

const synced = encodeUtf8('synced;');
const unsynced = new Uint8Array(1_000).fill(7);

/** Returns a file's content after power loss during its second append. */
function afterCrash(seed: string): Uint8Array {
  const { scheduler, sim, disk } = create(seed);
  const file = disk.openAppend('log');
  file.append([synced], () => undefined);
  run(scheduler);
  file.append([unsynced], () => undefined);
  sim.crash();
  return contentOf(
    sim.open((callback) => callback()),
    'log',
  );
}

describe('SimDisk', () => {
  it('creates a file and appends in order', () => {
    const { scheduler, disk } = create('a');
    const file = disk.openAppend('log');
    const done: unknown[] = [];
    file.append([encodeUtf8('one '), encodeUtf8('two ')], (failure) => done.push(failure));
    expect(done).toEqual([]);
    run(scheduler);
    file.append([encodeUtf8('three')], (failure) => done.push(failure));
    run(scheduler);
    expect(done).toEqual([null, null]);
    expect(contentOf(disk, 'log')).toEqual(encodeUtf8('one two three'));
  });

  it('keeps synced data after a crash and never completes pending writes', () => {
    const { scheduler, sim, disk } = create('a');
    const file = disk.openAppend('log');
    file.append([synced], () => undefined);
    run(scheduler);
    let completions = 0;
    file.append([unsynced], () => {
      completions += 1;
    });
    sim.crash();
    run(scheduler);
    expect(completions).toBe(0);
    const content = contentOf(
      sim.open((callback) => callback()),
      'log',
    );
    expect(content.subarray(0, synced.length)).toEqual(synced);
    expect(content.length).toBeLessThanOrEqual(synced.length + unsynced.length);
  });

  it('leaves old, new or torn content after an interrupted record write', () => {
    const outcomes = new Set<string>();
    for (let i = 0; i < 60; i += 1) {
      const { scheduler, sim, disk } = create(`record ${i}`);
      disk.replace('vote', encodeUtf8('aaaaa'));
      const record = disk.openRecord('vote');
      record.write(encodeUtf8('bbbbb'), () => undefined);
      run(scheduler);
      record.write(encodeUtf8('ccccc'), () => undefined);
      if (i % 2 === 0) sim.crash();
      else sim.processKilled();
      outcomes.add(decodeUtf8(contentOf(disk, 'vote')));
    }
    expect([...outcomes].sort()).toEqual(['bbbbb', 'cbbbb', 'ccbbb', 'cccbb', 'ccccb', 'ccccc']);
  });

  it('truncates and tears unsynced data deterministically', () => {
    const outcomes = Array.from({ length: 60 }, (_, i) => afterCrash(`crash ${i}`));
    const lengths = new Set(outcomes.map(({ length }) => length - synced.length));
    const torn = outcomes.filter((bytes) => bytes.includes(0));
    expect(lengths.size).toBeGreaterThan(30);
    expect(torn.length).toBeGreaterThan(5);
    expect(torn.length).toBeLessThan(40);
    expect(outcomes).toEqual(Array.from({ length: 60 }, (_, i) => afterCrash(`crash ${i}`)));
  });

  it('makes replace and truncate durable', () => {
    const { scheduler, sim, disk } = create('a');
    disk.replace('meta', encodeUtf8('old and long'));
    disk.replace('meta', encodeUtf8('new'));
    disk.truncate('meta', 2);
    sim.crash();
    expect(contentOf(disk, 'meta')).toEqual(encodeUtf8('ne'));
    const file = disk.openAppend('meta');
    file.append([encodeUtf8('xt')], () => undefined);
    run(scheduler);
    expect(contentOf(disk, 'meta')).toEqual(encodeUtf8('next'));
  });

  it('lists sorted names and reports missing files', () => {
    const { disk } = create('a');
    for (const name of ['log/b', 'log/a', 'identity']) disk.replace(name, synced);
    expect(disk.list('log')).toEqual(['a', 'b']);
    expect(disk.list('')).toEqual(['identity', 'log']);
    disk.remove('log/a');
    expect(disk.exists('log/a')).toBe(false);
    expect(() => disk.sizeBytes('log/a')).toThrow(expect.objectContaining({ code: 'notFound' }));
  });
});
