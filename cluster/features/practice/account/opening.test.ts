import { describe, expect, it } from 'vitest';
import { fault } from '#api/faults/faults.ts';
import { follows } from '#control/supervisor/testing/sample-ensemble.ts';
import { down, ledIn, Scene } from './testing/scene.ts';

const openingOf = (scene: Scene) => {
  const { headline, reason } = scene.account?.summary.opening ?? {};
  return [headline, reason].map(String);
};
const causesOf = (scene: Scene) =>
  scene.account?.events.flatMap(({ kind, text }) => (kind === 'cause' ? String(text) : []));

describe('the account of a client that expires in a healthy ensemble', () => {
  async function expireAfter(silentMs: number): Promise<Scene> {
    const scene = new Scene().client(1, 2, { label: 'worker' });
    scene.write([{ session: 1, counter: 1, path: '/lock/lock-0000000001', kind: 'createEphemeral' }]).run(7);
    const closed = { closedAtMs: scene.nowMs, heardAtMs: scene.nowMs - silentMs };
    await scene
      .client(1, 2, closed)
      .wait(6_000 - silentMs)
      .expire([1]);
    return scene;
  }

  it('names the client and its lock, and begins with its silence', async () => {
    const scene = await expireAfter(6_000);
    expect(openingOf(scene)).toEqual([
      'worker lost its session and the lock /lock.',
      'worker kept its connection open, but sent nothing for its session timeout of 6 s.',
    ]);
    expect(scene.account?.clients[0]?.withoutServiceMs).toBe(6_000);
    expect(scene.lanes().marks[0]).toBe('1000 worker silent');
  });

  it.each([
    ['was suspended before', 6_000, 'worker lost its session.', 'queued'],
    ['was still heard after', 500, 'worker lost its session and the lock /lock.', 'holds'],
  ])('names a waiter as the holder unless it %s its turn came', async (_, silentMs, headline, place) => {
    const [first, second] = ['/lock/lock-0000000001', '/lock/lock-0000000002'];
    const scene = new Scene().client(2, 2).client(1, 2, { label: 'worker' });
    scene.write([{ session: 2, counter: 1, path: first, kind: 'createEphemeral' }]);
    scene.write([{ session: 1, counter: 2, path: second, kind: 'createEphemeral' }]).run(4);
    scene.write([{ session: 2, counter: 3, path: first, kind: 'delete' }]).run(3);
    await scene.client(1, 2, { closedAtMs: scene.nowMs, heardAtMs: scene.nowMs - silentMs }).expire([1]);
    expect(openingOf(scene)[0]).toBe(headline);
    const lane = scene.lanes({ fromMs: scene.nowMs - 14_000 }).clients.find((it) => it.startsWith('worker'));
    expect(lane).toMatch(new RegExp(` ${place}, \\d+ expired`));
  });

  it('blames no timeout for a session that was ended on request', async () => {
    const scene = new Scene().client(1, 2, { label: 'worker' }).run(7);
    await scene.client(1, 2, { closedAtMs: scene.nowMs, heardAtMs: scene.nowMs - 500 }).expire([1]);
    expect(openingOf(scene)[1]).toBe(
      'The session of worker was ended while that client was still connected.',
    );
  });

  it('does not call a client silent that has lost its connection', async () => {
    expect(openingOf(await expireAfter(1_000))[1]).toContain('worker lost its connection to member 2');
  });
});

it('keeps a missing data directory in the account after its member is killed', () => {
  const finding = { kind: 'directoryRefused', member: 2, problem: 'missing', lastOutput: null } as const;
  const scene = new Scene()
    .set([ledIn(2), follows, follows], 'degraded')
    .event('alertRaised', 2, {}, { finding })
    .run(1);
  scene.set([ledIn(2), down, follows], 'degraded').event('memberKilled', 2);
  expect(causesOf(scene)).toEqual([
    'The data directory of member 2 was found missing.',
    'Member 2 was killed with SIGKILL.',
  ]);
});

it('describes several one-way cuts as the partition that they make', () => {
  const scene = new Scene();
  const members = scene.view.members.map((member) => ({
    ...member,
    blocked: { to: [], from: member.id === 3 ? [1, 2] : [3] },
  }));
  scene.view = { ...scene.view, members };
  for (const member of [1, 2, 3]) {
    scene.faultId = `cut ${member}`;
    scene.fault(fault.parse({ kind: 'oneWayPartition', direction: 'to' }), member);
  }
  expect(causesOf(scene)).toEqual(['The network separated member 3 from members 1 (the leader) and 2.']);
});

it('names a full volume as the reason why servers have exited', () => {
  const scene = Object.assign(new Scene('zookeeper'), { isVolumeFull: true });
  scene.run(1).set([down, down, follows], 'noQuorum');
  for (const member of [1, 2]) scene.event('memberCrashed', member, { exitCode: 10 });
  expect(String(scene.run(2).account?.summary.opening.reason)).toMatch(
    /^The disks of members 1 \(the leader\) and 2 were full\./,
  );
});
