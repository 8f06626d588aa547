// @module-tag sampled

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { epochZxids } from '#api/history/log-ranges.ts';
import { lostOperationsMax } from '#api/recovery/lost-writes.ts';
import { sampleSize } from '#build/sample-size.ts';
import { follows } from '#control/supervisor/testing/sample-ensemble.ts';
import type { KeptState } from '../client-history/histories.ts';
import { down, ledIn, Scene } from './testing/scene.ts';

const zxidOf = (counter: number, term = 2) => term * epochZxids + counter;

/** Session 7 has created /1 to /3 in term 2, and then every member has gone down. */
function outage(prepare: (scene: Scene) => unknown = () => undefined): Scene {
  const scene = new Scene()
    .client(7, 1)
    .write([1, 2, 3].map((counter) => ({ session: 7, counter, path: `/${counter}` })));
  prepare(scene);
  return scene.set([down, down, down], 'noQuorum').event('memberKilled', 1);
}

function preview(scene: Scene, kept: KeptState): string {
  const { operations, doubt } = scene.service.lossRecord.preview(kept);
  return `${doubt === null ? '' : 'at least '}${operations.map(({ path }) => path).join()}`;
}

describe('the list before a decision', () => {
  it.each<[string, KeptState, string]>([
    ['a copy that is behind', { zxid: zxidOf(1) }, '/2,/3'],
    ['a copy with every write', { zxid: zxidOf(3) }, ''],
    ['a diverged log', { zxid: zxidOf(9, 3), termEnds: [zxidOf(2), zxidOf(9, 3)] }, '/3'],
    ['files with a gap', { zxid: zxidOf(3), missing: [{ from: zxidOf(2), to: zxidOf(2) }] }, '/2'],
    ['a backup of this ensemble', { zxid: zxidOf(2), origin: { cluster: 'a', present: 'a' } }, '/3'],
    ['a backup of another', { zxid: zxidOf(9), origin: { cluster: 'b', present: 'a' } }, '/1,/2,/3'],
    ['a file of unknown origin', { zxid: zxidOf(2), origin: { cluster: null, present: 'a' } }, 'at least /3'],
  ])('for %s has the writes that it lacks', (_, kept, expected) => {
    expect(preview(outage(), kept)).toBe(expected);
  });

  it.each<[string, (scene: Scene) => unknown]>([
    ['a member has exited with unreported writes', (scene) => scene.traffic({ isBatching: true })],
    ['the record begins later', (scene) => scene.service.clients.writes.markIncomplete(zxidOf(2))],
  ])('is a lower bound if %s', (_, prepare) => {
    expect(preview(outage(prepare), { zxid: zxidOf(1) })).toBe('at least /2,/3');
  });

  it.each([
    [1, 'at least /4'],
    [2, '/4,/5'],
  ])('has only the writes whose replies were sent, with %d of 2 confirmed', (confirmed, expected) => {
    const scene = outage((it) => {
      for (const counter of [4, 5])
        it.write([{ session: 7, counter, path: `/${counter}` }], { replies: 'unsent' });
      for (let count = 0; count < confirmed; count += 1) it.traffic({ replies: 'sent' });
    });
    expect(preview(scene, { zxid: zxidOf(3) })).toBe(expected);
  });

  it.each([
    [[1, 1, 1], ''],
    [[1, 2, 1], ''],
    [[2, 2, 2], 'at least '],
    [[2, 2, 1], 'at least '],
  ])('is a lower bound if a lasting session has bypassed the proxies: %j', (counts, expected) => {
    const scene = new Scene('zookeeper').client(7, 1).write([{ session: 7, counter: 2, path: '/2' }]);
    for (const sessions of counts) {
      const report = { role: 'leader', term: 2, zxid: String(zxidOf(2)), sessions } as const;
      scene.set([{ report }, follows, follows], 'healthy').run(1);
    }
    scene.set([down, down, down], 'noQuorum').event('memberKilled', 1);
    expect(preview(scene, { zxid: zxidOf(1) })).toBe(`${expected}/2`);
  });

  it('is a lower bound while clients can write, and has only the znodes that a partial restore changes', () => {
    const scene = outage().set([ledIn(2), follows, follows], 'healthy');
    const changed = { paths: new Set(['/1', '/3']), isComplete: true };
    expect(scene.service.lossRecord.preview({ zxid: zxidOf(1) }, changed)).toMatchObject({
      count: 1,
      operations: [{ path: '/3' }],
      doubt: null,
    });
    expect(preview(scene, { zxid: zxidOf(1) })).toBe('at least /2,/3');
  });

  it('counts a multi once, and limits the list without displacing an application', () => {
    const generated = Array.from({ length: lostOperationsMax }, (_, i) => ({
      session: 8,
      counter: 10 + i,
      path: '/load',
    }));
    const multi = ['/a', '/b'].map((path) => ({ session: 7, counter: 90_000, path }));
    const scene = outage((it) => it.client(8, 1, { role: 'workload' }).write([...generated, ...multi]));
    const { count, operations, omitted } = scene.service.lossRecord.preview({ zxid: zxidOf(3) });
    expect([count, omitted, operations.slice(0, 3).map(({ path }) => path)]).toEqual([
      lostOperationsMax + 1,
      2,
      ['/a', '/b', '/load'],
    ]);
  });
});

describe('the list after a decision', () => {
  it('gains the writes of a late report', () => {
    const scene = outage();
    const read = scene.service.lossRecord.installed({ zxid: zxidOf(2) }, zxidOf(0, 3));
    scene
      .wait(200)
      .write([{ session: 7, counter: 4, path: '/4' }])
      .write([{ session: 7, counter: 1, path: '/new' }], { term: 3 });
    expect(read().operations.map(({ path }) => path)).toEqual(['/3', '/4']);
  });

  it('equals the list before it, and what a model of the tree then lacks', async () => {
    const steps = fc.array(fc.oneof(fc.constant('write'), fc.constant('backup'), fc.nat()), {
      maxLength: 30,
    });
    await fc.assert(
      fc.asyncProperty(steps, async (chosen) => {
        const scene = new Scene().client(7, 1);
        const { lossRecord } = scene.service;
        let [term, counter, tree] = [2, 0, [] as readonly string[]];
        const backups = [{ zxid: zxidOf(0), cluster: '2', tree }];
        for (const step of chosen) {
          if (step === 'backup') backups.push({ zxid: zxidOf(counter, term), cluster: `${term}`, tree });
          else if (step === 'write') {
            counter += 1;
            tree = [...tree, `/${term}-${counter}`];
            scene.write([{ session: 7, counter, path: `/${term}-${counter}` }], { term });
          } else {
            // Each rebuild gives the ensemble a new id.
            const backup = backups[step % backups.length] ?? { zxid: 0, cluster: '', tree };
            const kept = { zxid: backup.zxid, origin: { cluster: backup.cluster, present: `${term}` } };
            const missed = tree.filter((path) => !backup.tree.includes(path));
            scene.set([down, down, down], 'noQuorum').event('memberKilled', 1);
            expect(preview(scene, kept)).toBe(missed.join());
            [term, counter, tree] = [term + 1, 0, backup.tree];
            const read = lossRecord.installed(kept, zxidOf(0, term));
            await scene.set([ledIn(term), follows, follows], 'healthy').settle();
            expect(read().operations.map(({ path }) => path)).toEqual(missed);
            expect(scene.account).toMatchObject({
              endedAtMs: expect.any(Number),
              summary: { writesLost: { count: missed.length } },
            });
          }
        }
      }),
      { numRuns: sampleSize({ quick: 15, full: 150 }) },
    );
  });
});

it('leaves out what a restore of some znodes has undone, until another brings it back', () => {
  const step = fc.tuple(
    fc.constantFrom('write', 'backup', 'merge'),
    fc.nat(),
    fc.integer({ min: 1, max: 7 }),
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 25, size: 'max' }), (steps) => {
      const scene = new Scene().client(7, 1).client(8, 1);
      const { lossRecord } = scene.service;
      const paths = ['/a', '/b', '/c'];
      let counter = 0;
      /** The writes of session 7 on which the state of the tree is built. */
      let tree: readonly { readonly path: string; readonly zxid: number }[] = [];
      const backups = [{ zxid: zxidOf(0), tree }];
      for (const [kind, choice, bits] of steps) {
        const path = paths[choice % paths.length] ?? '';
        const backup = backups[choice % backups.length] ?? { zxid: 0, tree };
        if (kind === 'backup') backups.push({ zxid: zxidOf(counter), tree });
        else if (kind === 'write') {
          scene.write([{ session: 7, counter: ++counter, path }]);
          tree = [...tree, { path, zxid: zxidOf(counter) }];
        } else {
          const changed = new Set(paths.filter((_, index) => bits & (1 << index)));
          const merged = lossRecord.beginMerge();
          for (const path of changed) scene.write([{ session: 8, counter: ++counter, path }]);
          merged({ kept: { zxid: backup.zxid }, root: '/', paths: changed, beforeZxid: 0 });
          tree = [
            ...tree.filter((it) => !changed.has(it.path)),
            ...backup.tree.filter((it) => changed.has(it.path)),
          ];
        }
        for (const { zxid, tree: kept } of backups) {
          const listed = lossRecord.preview({ zxid }).operations.filter(({ session }) => session === '7');
          expect(listed.map((it) => Number(it.zxid))).toEqual(
            tree.flatMap((it) => (kept.includes(it) ? [] : it.zxid)).sort((a, b) => a - b),
          );
        }
      }
    }),
    { numRuns: sampleSize({ quick: 40, full: 500 }) },
  );
});

it('lists no write that a stopped restore may have undone, and says "at least"', () => {
  const scene = outage(({ service }) =>
    service.lossRecord.beginMerge()({ kept: { zxid: zxidOf(0) }, root: '/2', paths: null, beforeZxid: 0 }),
  );
  expect(preview(scene, { zxid: zxidOf(0) })).toBe('at least /1,/3');
  expect(preview(scene, { zxid: zxidOf(3) })).toBe('');
});

it('dates the end of a session by the recovery that has ended it', async () => {
  const scene = outage().wait(5_000);
  const startedAtMs = scene.event('recoveryStarted', 1).nowMs;
  scene.wait(2_000).event('recoveryFinished', 1, { givenUp: '2,3', lostEntries: 0 });
  await scene.set([ledIn(3), follows, follows], 'healthy').invalidate(7);
  expect(scene.account?.clients[0]?.end).toMatchObject({ kind: 'invalidated', atMs: startedAtMs });
});

it('does not list the writes that a rebuild has kept, although its log lacks their terms', () => {
  const scene = outage();
  scene.service.lossRecord.installed({ zxid: zxidOf(2) }, zxidOf(0, 5));
  expect(preview(scene, { zxid: zxidOf(4, 5), termEnds: [zxidOf(0, 0), zxidOf(4, 5)] })).toBe('/3');
});
