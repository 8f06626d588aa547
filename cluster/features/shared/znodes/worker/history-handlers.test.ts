// @module-tag sampled
import { describe, expect, it } from 'vitest';
import type { ChangesPage, TreeChange } from '#api/tree/tree-history.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { sampleSize } from '#build/sample-size.ts';
import { create, remove, setData } from '#engine/store/testing/log.ts';
import { pickWrite } from '#engine/store/testing/requests.ts';
import { TestRestore } from '#engine/store/testing/restore.ts';
import type { Tree } from '#engine/store/tree.ts';
import { statOf } from '#engine/store/znode.ts';
import { StoredHistory } from '#features/shared/znodes/testing/stored-history.ts';

const everything = { path: '/', isRecursive: true, count: 500 };
const atTime = (timeMs: number) => ({ at: { kind: 'time', timeMs }, isInclusive: true }) as const;

function flatten(tree: Tree): Record<string, string> {
  const flat: Record<string, string> = {};
  tree.visitAll((znode) => {
    flat[znode.path] = JSON.stringify([znode.data && [...znode.data], znode.acl.acl, statOf(znode)]);
  });
  return flat;
}

function start() {
  const stored = new StoredHistory();
  const { log, state } = stored;
  return { stored, log, session: log.openSession(), now: () => String(state.zxid) };
}

describe('the tree of a moment', () => {
  const seeds = Array.from({ length: sampleSize({ quick: 3, full: 60 }) }, (_, seed) => seed);
  it.each(seeds)('equals the tree after that entry, in any order of moments (seed %i)', async (seed) => {
    const random = createSeededRandom(String(seed));
    const { stored, log } = start();
    const moments = new Map<number, Record<string, string>>();
    const note = () => moments.set(stored.state.zxid, flatten(stored.state.tree));
    let session = log.openSession();
    for (let piece = 0; piece < 5; piece += 1) {
      for (let step = 0; step < 60; step += 1) {
        if (random.chance(0.02)) log.newTerm();
        else if (random.chance(0.03)) {
          log.command({ kind: 'closeSession', session });
          note();
          session = log.openSession();
        } else if (random.chance(0.005)) {
          const restore = new TestRestore(log);
          while (!restore.isComplete) restore.chunk();
          restore.commit();
          note();
          session = log.openSession();
        } else
          log.write(
            session,
            pickWrite((items) => random.pick(items)),
          );
        note();
      }
      const { history } = await stored.save();
      for (let count = 0; count < 40; count += 1) {
        const pair = [random.pick([...moments.keys()]), random.pick([...moments.keys()])] as const;
        const trees = await history.withTrees(pair, (...both) => both.map(({ tree }) => flatten(tree)));
        expect(trees).toEqual(pair.map((zxid) => moments.get(zxid)));
      }
    }
  });

  it('is the same in a long piece, of which a first visit skips the start', async () => {
    const { stored, log, session, now } = start();
    log.write(session, create('/a'));
    const moments = Array.from({ length: 12_000 }, (_, version) => {
      log.write(session, setData('/a', String(version)));
      return { zxid: now(), timeMs: log.nowMs };
    });
    await stored.save();
    log.skip();
    const read = await stored.save();
    for (const position of [9_000, 8_000, 11_998, 10, 6_000]) {
      const { zxid = '', timeMs = 0 } = moments[position] ?? {};
      expect(await read['history.locate'](atTime(timeMs))).toEqual({
        ok: true,
        value: { zxid, atMs: timeMs },
      });
      expect(await read['history.znode']({ path: '/a', at: zxid })).toMatchObject({
        value: { stat: { version: position + 1, mzxid: zxid } },
      });
      expect(await read['znode.history']({ path: '/a', count: 1 })).toMatchObject({
        value: { more: 12_000 },
      });
    }
  });

  it('is refused where the log is lost, and known on both sides', async () => {
    const { stored, log, session, now } = start();
    log.write(session, create('/a'));
    await stored.save();
    const before = now();
    log.sleep(1_000);
    log.write(session, create('/b'));
    const unknown = now();
    log.write(session, remove('/a'));
    const idle = await stored.save({ isLogLost: true });
    await expect(idle['history.locate'](atTime(500))).rejects.toThrow(/has a gap/);
    const after = now();
    log.sleep(1_000);
    log.write(session, create('/c'));
    const read = await stored.save();

    await expect(read['history.znode']({ path: '/b', at: unknown })).rejects.toThrow(/has a gap/);
    await expect(read['history.locate'](atTime(500))).rejects.toThrow(/has a gap/);
    expect(await read['history.znode']({ path: '/b', at: before })).toEqual({ ok: true, value: null });
    expect(await read['history.znode']({ path: '/b', at: after })).toMatchObject({ value: { path: '/b' } });
    const mark = { kind: 'gap', after: before, zxid: after };
    expect(await read['history.changes'](everything)).toMatchObject({
      value: { changes: [{ path: '/c' }, { path: '/a', kind: 'created' }], marks: [mark] },
    });
    expect(await read['history.fate']({ path: '/a', at: null })).toMatchObject({
      value: { kind: 'vanished', mark, restorePoint: before },
    });
    const future = String(Number(now()) + 1);
    await expect(read['history.znode']({ path: '/', at: future })).rejects.toThrow(/ends earlier/);
  });

  it('is refused before a snapshot without logs', async () => {
    const { stored, log, session, now } = start();
    log.sleep(1_000);
    log.write(session, create('/a'));
    const read = await stored.save({ isLogLost: true });
    await expect(read['history.locate'](atTime(500))).rejects.toThrow(/begins later/);
    expect(await read['history.locate'](atTime(2_000))).toMatchObject({ value: { zxid: now() } });
  });

  it('is refused for the time that a forced recovery may have discarded', async () => {
    const { stored, log, session, now } = start();
    log.write(session, create('/a'));
    const survived = now();
    log.recover();
    log.sleep(1_000);
    log.write(log.openSession(), create('/b'));
    const read = await stored.save();

    await expect(read['history.locate'](atTime(500))).rejects.toThrow(/has a gap/);
    const lost = String(Number(survived) + 1);
    await expect(read['history.znode']({ path: '/', at: lost })).rejects.toThrow(/has a gap/);
    expect(await read['history.locate'](atTime(2))).toMatchObject({ value: { zxid: survived } });
    expect(await read['history.changes'](everything)).toMatchObject({
      value: { marks: [{ kind: 'recovery' }] },
    });
  });
});

describe('the changes', () => {
  it('of one znode have their sessions and values, newest first', async () => {
    const { stored, log, session, now } = start();
    log.write(session, create('/a'));
    log.write(session, setData('/a', 'one', 0));
    // Fails with a version mismatch and must not be listed.
    log.write(session, setData('/a', 'two', 0));
    log.write(session, create('/b'));
    log.write(session, remove('/a'));
    const read = await stored.save();
    expect(await read['znode.history']({ path: '/a', count: 10 })).toMatchObject({
      value: {
        more: 0,
        reach: { index: 0 },
        upTo: now(),
        changes: [
          { what: 'deleted', operation: 'delete', version: 1, sizeBytes: 3, data: null },
          { what: 'data', operation: 'setData', version: 1, data: { base64: btoa('one'), length: 3 } },
          { what: 'created', operation: 'create', session: String(session), version: 0 },
        ],
      },
    });
    expect(await read['znode.history']({ path: '/a', count: 1 })).toMatchObject({
      value: { more: 2, changes: [{ what: 'deleted' }] },
    });
  });

  it('are each on one page, also within a multi and across snapshots', async () => {
    const { stored, log, session } = start();
    const paths = Array.from({ length: 12 }, (_, at) => `/n${at}`);
    for (let at = 0; at < paths.length; at += 4) {
      log.write(session, { kind: 'multi', parts: paths.slice(at, at + 4).map((path) => create(path)) });
      log.write(session, { kind: 'multi', parts: [create('/undone'), remove('/missing')] });
      await stored.save();
    }
    log.skip();
    const read = await stored.save();
    const listed: TreeChange[] = [];
    for (let before: ChangesPage['next'] | undefined; before !== null; ) {
      const page = await read['history.changes']({ ...everything, count: 3, before });
      if (!page.ok) throw new Error(String(page.error.what));
      listed.push(...page.value.changes);
      before = page.value.next;
    }
    expect(listed.map(({ path }) => path)).toEqual(paths.toReversed());
  });
});

describe('a missing znode', () => {
  it('is restored from before the whole recursive delete, but after an earlier one', async () => {
    const { stored, log, session, now } = start();
    for (const path of ['/shop', '/shop/old', '/shop/a', '/shop/b']) log.write(session, create(path));
    log.write(session, remove('/shop/old'));
    log.sleep(60_000);
    log.write(session, create('/other'));
    const whole = now();
    for (const path of ['/shop/a', '/shop/b', '/shop']) {
      log.write(session, remove(path));
      log.write(session, setData('/other', path));
      await stored.save();
    }
    log.skip();
    const read = await stored.save();
    expect(await read['history.fate']({ path: '/shop', at: null })).toMatchObject({
      value: { kind: 'deleted', change: { session: String(session) }, restorePoint: whole, znodes: 3 },
    });
    expect(await read['history.fate']({ path: '/shop', at: whole })).toMatchObject({
      value: { kind: 'present' },
    });
    expect(await read['history.fate']({ path: '/shpo', at: null })).toMatchObject({
      value: { kind: 'absent', isComplete: true },
    });
  });

  it('names the end of its session', async () => {
    const { stored, log, session } = start();
    log.write(session, create('/lock', { mode: 'ephemeral' }));
    log.command({ kind: 'closeSession', session });
    expect(await (await stored.save())['history.fate']({ path: '/lock', at: null })).toMatchObject({
      value: { change: { operation: 'closeSession', isEphemeral: true, session: String(session) } },
    });
  });
});
