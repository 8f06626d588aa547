// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fault } from '#api/faults/faults.ts';
import { follows } from '#control/supervisor/testing/sample-ensemble.ts';
import { inChinese } from '#i18n/chinese.ts';
import { endedSessionsMax } from '../client-history/session-history.ts';
import { ledIn, Scene } from './testing/scene.ts';

const keptSessions = ({ service }: Scene, ids: readonly number[]) =>
  ids.flatMap((id) => service.clients.sessions.get(String(id)) ?? []);

const restartLeader = (scene: Scene) =>
  scene
    .set([follows, ledIn(3), follows], 'healthy')
    .event('memberStarted', 1)
    .settle();
const lockOf = (session: number) =>
  ({ session, counter: session, kind: 'createEphemeral', path: `/lock/lock-000000000${session}` }) as const;
const writesUpTo = (count: number) =>
  Array.from({ length: count }, (_, i) => ({ session: 1, counter: i + 1, path: `/app/${i}` }));

describe('the account of the clients', () => {
  it.each([
    { lateMs: 0, ms: 800, count: 2 },
    { lateMs: 0, ms: 2_500, count: 1 },
    { lateMs: 3_000, ms: 300, count: 2 },
  ])('counts $count reconnections for a return $lateMs ms late that lasts $ms ms', async (row) => {
    const { lateMs, ms, count } = row;
    const scene = new Scene().client(1, 1).killLeader();
    await restartLeader(scene);
    const openedAtMs = (scene.account?.endedAtMs ?? 0) + lateMs;
    const second = { address: 'second', openedAtMs };
    scene.client(1, 2, second).client(1, 2, { ...second, closedAtMs: openedAtMs + ms });
    scene.client(1, 2, { address: 'third', openedAtMs: openedAtMs + ms + 100 });
    expect(scene.account?.clients.map(({ reconnections }) => reconnections)).toEqual([count]);
  });

  it('counts a reconnection from the same port to the same member', () => {
    const scene = new Scene().client(1, 2).killLeader().wait(100);
    scene.client(1, 2, { closedAtMs: scene.nowMs }).wait(700);
    scene.client(1, 2, { openedAtMs: scene.nowMs });
    expect(scene.account?.clients).toMatchObject([
      { reconnections: 1, withoutServiceMs: 700, isWaiting: false },
    ]);
  });

  it.each([
    { fate: 'given up', reconnections: 1, lastMember: 3 },
    { fate: 'followed by another', reconnections: 2, lastMember: 3 },
    { fate: 'confirmed', reconnections: 1, lastMember: 2 },
    { fate: 'ended by a kill', reconnections: 1, lastMember: 2 },
  ])('counts $reconnections if an unconfirmed reconnection is $fate', ({ fate, ...expected }) => {
    const scene = new Scene().client(1, 1).killLeader().wait(100);
    const second = { address: 'second', openedAtMs: scene.nowMs };
    scene.client(1, 2, { ...second, isUnconfirmed: true }).wait(10);
    if (fate === 'given up') scene.client(1, 2, { ...second, closedAtMs: scene.nowMs, isUnconfirmed: true });
    if (fate === 'confirmed') scene.client(1, 2, second);
    else if (fate !== 'ended by a kill') scene.client(1, 3, { address: 'third', openedAtMs: scene.nowMs });
    scene.event('memberKilled', 2);
    expect(scene.account?.clients).toMatchObject([expected]);
  });

  it("gives the move and the wait of a client, and leaves out an idle one and the console's", async () => {
    const scene = new Scene().client(1, 1).client(2, 3).client(3, 1, { role: 'console' }).killLeader();
    expect(String(scene.account?.summary.clients)).toContain('1 client is without service');
    await restartLeader(scene.wait(307).client(1, 2, { openedAtMs: scene.nowMs }));
    expect(scene.account?.clients).toMatchObject([
      { session: '1', firstMember: 1, lastMember: 2, withoutServiceMs: 400, end: null },
    ]);
    expect(scene.service.clients.byMember().map(({ member, total }) => [member, total])).toEqual([
      [2, 1],
      [3, 1],
    ]);
  });

  it('reports an expiry in a healthy ensemble, and tells the holder of a lock from a contender', async () => {
    const scene = new Scene()
      .client(1, 1)
      .client(2, 2)
      .write([lockOf(1), lockOf(2)]);
    const watches = { count: 1, paths: ['/config'] };
    scene
      .client(1, 1, { closedAtMs: scene.nowMs, watches, label: 'worker-a' })
      .client(2, 2, { closedAtMs: scene.nowMs });
    await scene.wait(4_000).expire([1, 2]);
    expect(scene.account?.clients).toMatchObject([
      {
        name: 'worker-a',
        withoutServiceMs: 4_000,
        end: { kind: 'expired', loss: { watches, locks: [{ path: '/lock', wasHeld: true }] } },
      },
      { end: { loss: { locks: [{ path: '/lock', wasHeld: false }] } } },
    ]);
    expect(inChinese(scene.account?.summary.clients ?? '')).toContain('2 个会话已过期');
    expect(scene.emitted).toMatchObject([{ kind: 'sessionsExpired', facts: { sessions: 2 } }]);
  });

  it('lists a session that its client closes, without an event', async () => {
    const scene = new Scene().client(1, 1, { isClosing: true, closedAtMs: 100_000 });
    await scene.expire([1]);
    expect([scene.service.list(), scene.emitted]).toEqual([[], []]);
    expect(keptSessions(scene, [1])).toMatchObject([{ end: { kind: 'closed' } }]);
  });

  it('adds an expiry after the repair to the failure that has disconnected the client', async () => {
    const scene = new Scene().client(1, 1).killLeader();
    await restartLeader(scene);
    await scene.expire([1]);
    expect(scene.service.list()).toMatchObject([
      { account: { endedAtMs: expect.any(Number), clients: [{ end: { kind: 'expired' } }] } },
    ]);
  });

  it('counts every expiry, but keeps a limited number of ended sessions', async () => {
    const scene = new Scene();
    const ids = Array.from({ length: endedSessionsMax + 200 }, (_, i) => i + 1);
    for (const id of ids) scene.client(id, 1, { closedAtMs: scene.nowMs });
    await scene.expire(ids);
    expect([scene.account?.clientCount, keptSessions(scene, ids).length]).toEqual([
      ids.length,
      endedSessionsMax,
    ]);
  });
});

describe('the account of the data', () => {
  it("counts exactly the acknowledged writes that the new leader's history lacks", () =>
    fc.assert(
      fc.asyncProperty(fc.nat(30), fc.nat(30), async (written, kept) => {
        const scene = new Scene().client(1, 3).write(writesUpTo(written));
        scene.keptCounter = kept;
        expect(String(scene.killLeader().account?.summary.data)).toContain('unknown');
        await restartLeader(scene);
        expect(scene.account?.data.map(({ count }) => count)).toEqual(written > kept ? [written - kept] : []);
      }),
      { numRuns: 20 },
    ));

  it('does not rule out a loss if the logs cannot be read', async () => {
    const scene = new Scene();
    scene.keptCounter = null;
    await restartLeader(scene.killLeader());
    expect(String(scene.account?.summary.data)).toContain('cannot be ruled out');
  });

  it('gives a lower bound if a member crashed while it batched its reports', async () => {
    const scene = new Scene().client(1, 3).write(writesUpTo(5)).traffic({ isBatching: true });
    scene.keptCounter = 2;
    await restartLeader(scene.killLeader());
    expect(String(scene.account?.summary.data)).toBe('At least 3 acknowledged writes were lost, in /app.');
  });

  it('keeps a loss through later failures until it is dismissed', async () => {
    const scene = new Scene().client(1, 3).write(writesUpTo(5));
    scene.keptCounter = 2;
    await restartLeader(scene.killLeader());
    for (let count = 0; count < 15; count += 1) scene.event('memberKilled', 3).run(1);
    const read = () => scene.service.read({ id: null, all: false, count: 1 });
    expect(read()).toMatchObject({ value: [{ id: 1 }, { id: 16 }] });
    scene.service.dismiss(1);
    expect(read()).toMatchObject({ value: [{ id: 16 }] });
  });

  it('names what a member has discarded, and adds up what it has received', () => {
    const logChanges = [
      { kind: 'discarded', from: 101, to: 102, writes: [{ session: '1', path: '/app/a' }] },
      { kind: 'received', from: 101, to: 1_000, writes: [] },
      { kind: 'received', from: 1_001, to: 1_995, writes: [] },
    ] as const;
    const scene = new Scene().killLeader().traffic({ logChanges });
    expect(scene.account?.data).toMatchObject([
      { count: 2, index: 101, writes: [{ session: '1', path: '/app/a' }] },
    ]);
    expect(String(scene.account?.events.at(-1)?.text)).toContain('Member 1 received 1895 entries');
  });

  it('finds a deletion whose deletes are reported after the finding, and a second one while the finding lasts', () => {
    const scene = new Scene().client(1, 1);
    const deleteAll = (root: string) =>
      scene.write([`${root}/1`, root].map((path) => ({ session: 1, counter: 10, kind: 'delete', path })));
    const finding = { kind: 'znodesDeleted', before: 200, left: 100, sinceMs: 0 } as const;
    scene.event('alertRaised', 1, {}, { finding }).run(1);
    deleteAll('/shop').run(60);
    scene.view = { ...scene.view, health: { ...scene.view.health, reasons: [{ ...finding, left: 50 }] } };
    deleteAll('/jobs').run(1);
    expect(scene.service.list().map(({ account }) => account.summary.losses.map(String))).toEqual([
      ['Session 0x1 deleted 2 znodes in /shop.'],
      ['Session 0x1 deleted 2 znodes in /jobs.'],
    ]);
  });

  it.each(['load', 'application'] as const)(
    'names the subtree that a client (%s) has deleted',
    async (role) => {
      const scene = new Scene().client(1, 1, { role });
      if (role === 'load') scene.fault(fault.parse({ kind: 'load', mode: 'deleteTree', path: '/a/b c' }), 1);
      scene.write(
        ['/a/b c/1', '/a/b c/2', '/a/b c'].map((path, i) => ({
          session: 1,
          counter: 10 + i,
          kind: 'delete',
          path,
        })),
      );
      await scene
        .event('alertRaised', 1, {}, { finding: { kind: 'znodesDeleted', before: 9, left: 6 } })
        .settle();
      const command = "backup restore --before 0x20000000a --path '/a/b c' --existing keep";
      expect(scene.account?.data).toMatchObject([{ kind: 'deleted', count: 3, restore: { command } }]);
      expect(scene.event('treeRestored', 1, { path: '/a' }).account?.hasUndismissedLoss).toBe(false);
    },
  );
});
