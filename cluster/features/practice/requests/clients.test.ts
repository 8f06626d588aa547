import { describe, expect, it } from 'vitest';
import { watchBits } from '#engine/observation/watched-paths.ts';
import { down, ledIn } from '../account/testing/scene.ts';
import { RequestScene } from './testing/request-scene.ts';

const register = (scene: RequestScene, session: number, path: string) =>
  scene.write([{ session, counter: session, path, kind: 'createEphemeral' }]).report(session);

describe('the identity of a client', () => {
  it('joins the consecutive sessions of a process, and keeps its simultaneous ones apart', async () => {
    const scene = new RequestScene();
    await scene.open(1, 50);
    for (const session of [2, 3, 4]) {
      await scene.open(session, 50);
      scene.send(session, [{}]).close(session);
    }
    expect(await scene.clientLines()).toEqual(['orders.py (pid 50): 1 + 0', 'orders.py #2 (pid 50): 0 + 3']);
    expect((await scene.ask('request.groups', { client: '0x3' })).groups).toMatchObject([{ count: 3 }]);
  });

  it('collects the short sessions whose process is unknown', async () => {
    const scene = new RequestScene();
    for (const session of [2, 3]) {
      await scene.open(session, null);
      scene.close(session).send(session, [{}]);
    }
    expect(await scene.clientLines()).toEqual(['Short sessions of unknown programs: 0 + 2']);
    expect((await scene.ask('request.groups')).groups).toMatchObject([{ count: 2 }]);
  });

  it('keeps its name through a lock and an expiry', async () => {
    const scene = new RequestScene();
    await scene.open(1, 50);
    register(scene, 1, '/registry/orders-3').wait(5_000).report(1, { label: 'another name' });
    await scene.report(1, { closedAtMs: scene.nowMs }).expire([1]);
    await scene.open(2, 50);
    expect(await scene.clientLines()).toEqual(['registry/orders-3: 1 + 1']);
  });

  it('does not lend its name to a session that names itself otherwise', async () => {
    const scene = new RequestScene();
    await scene.open(1, 50);
    register(scene, 1, '/jobs/first').close(1);
    await scene.open(2, 50);
    register(scene, 2, '/jobs/second');
    expect(await scene.clientLines()).toEqual(['jobs/second: 1 + 0', 'jobs/first: 0 + 1']);
  });

  it('hides that a client is the load of a drill', async () => {
    const scene = new RequestScene('raft', { isDrill: true });
    await scene.open(1, null, { role: 'load' });
    expect((await scene.ask('client.list')).clients).toMatchObject([{ role: 'application' }]);
    expect(await scene.clientLines()).toEqual(['Session 0x1: 1 + 0']);
  });
});

describe('a program that has exited', () => {
  it.each([
    [1, 1],
    [5, 0],
  ])('%d s after the crash of another member has lost %d sessions', async (seconds, lost) => {
    const scene = new RequestScene();
    await scene.open(1, 50);
    register(scene, 1, '/registry/a').exitedPids.push(50);
    scene
      .set([ledIn(2), { report: { leader: 1, term: 2 } }, down], 'degraded')
      .event('memberKilled', 3)
      .run(seconds);
    await scene.report(1, { closedAtMs: scene.nowMs }).run(3).expire([1]);
    expect(scene.account?.summary.sessionsLost).toBe(lost);
  });

  it.each([
    { hasExited: true, isFailing: false, failures: 0 },
    { hasExited: false, isFailing: false, failures: 1 },
    { hasExited: true, isFailing: true, failures: 1 },
  ])('is a loss unless nothing was wrong: %o', async ({ hasExited, isFailing, failures }) => {
    const scene = new RequestScene();
    await scene.open(1, 50);
    register(scene, 1, '/registry/a');
    if (hasExited) scene.exitedPids.push(50);
    if (isFailing) scene.killLeader();
    await scene.report(1, { closedAtMs: scene.nowMs }).expire([1]);
    expect(scene.service.list().filter(({ account }) => account.summary.sessionsLost > 0)).toHaveLength(
      failures,
    );
    expect(scene.service.clients.recovery.missing.size).toBe(failures);
  });
});

describe('a watch that has fired', () => {
  const fire = (scene: RequestScene, path: string, bits: number) =>
    scene.report(1, {
      fired: [{ path, bits, event: 'nodeDataChanged', atMs: scene.nowMs, afterZxid: 2 * 2 ** 32 + 10 }],
      watchChanges: [[path, 0]],
    });
  const change = (scene: RequestScene, path: string, counters: readonly number[]) =>
    scene.write(counters.map((counter) => ({ session: 2, counter, path, kind: 'setData' })));
  const texts = async (scene: RequestScene, path: string) =>
    (await scene.ask('watch.fired', { path })).watches.map(({ text }) => String(text));

  it('counts the changes after the one that has fired it, until it is set again', async () => {
    const scene = new RequestScene();
    await scene.open(1, 50);
    fire(change(scene, '/config', [9, 11]), '/config', watchBits.change);
    const first = await texts(scene, '/config');
    change(change(scene, '/config', [12, 12, 13]), '/config2', [14]);
    const second = await texts(scene, '/config');
    scene.service.clients.writes.markIncomplete(2 * 2 ** 32 + 11);
    const third = await texts(scene, '/config');
    scene.report(1, { watchChanges: [['/config', watchBits.change]] });
    expect([first, second, third, await texts(scene, '/config')].flat()).toEqual([
      'not set again',
      'not set again, has missed 2 changes',
      'not set again, has missed at least 2 changes',
      'set again',
    ]);
  });

  it('counts a child that has gone with its session', async () => {
    const scene = new RequestScene();
    await scene.open(1, 50);
    await scene.open(11, 51);
    fire(register(scene, 11, '/registry/a'), '/registry', watchBits.children);
    scene.close(11, { closingZxid: 2 * 2 ** 32 + 12 });
    expect(await texts(scene, '/registry')).toEqual(['not set again, has missed 1 change']);
  });
});
