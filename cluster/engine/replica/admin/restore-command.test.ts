// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import type { MemberId } from '#base/ids.ts';
import { type AdminTestResponse, requestAdmin } from '../testing/admin-client.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const authorization = 'digest operator:secret';
const acl = [{ permissions: 31, scheme: 'world', id: 'anyone' }];

/** Creates 200 znodes and returns a snapshot that contains them. */
async function populateAndSnapshot(ensemble: VirtualEnsemble, member: MemberId): Promise<Uint8Array> {
  const client = ensemble.openSession(member);
  for (let at = 0; at < 200; at += 1) {
    const data = new Uint8Array(at % 3 === 0 ? 9_000 : at).fill(at);
    client.request({ kind: 'create', wantsStat: false, path: `/kept ${at}`, data, acl, mode: 'persistent' });
  }
  ensemble.run(1_000);
  const { status, bytes } = await requestAdmin(ensemble, member, {
    path: '/commands/snapshot',
    authorization,
  });
  expect(status).toBe(200);
  return bytes;
}

function restore(
  ensemble: VirtualEnsemble,
  member: MemberId,
  file: Uint8Array,
  overrides: Parameters<typeof requestAdmin>[2] = {},
): Promise<AdminTestResponse> {
  const body = [];
  for (let at = 0; at < file.length; at += 60_000) body.push(file.subarray(at, at + 60_000));
  return requestAdmin(ensemble, member, {
    method: 'POST',
    path: '/commands/restore',
    authorization,
    body,
    ...overrides,
  });
}

describe('/commands/restore', () => {
  it('restores the tree on every member, closes all sessions and keeps zxids increasing', async () => {
    const ensemble = new VirtualEnsemble(3);
    const file = await populateAndSnapshot(ensemble, ensemble.follower);
    const client = ensemble.openSession(ensemble.leader);
    client.request({ kind: 'delete', path: '/kept 7', version: -1 });
    client.request({ kind: 'create', wantsStat: false, path: '/new', data: null, acl, mode: 'persistent' });
    ensemble.run(200);
    const before = ensemble.replica(ensemble.leader).store.zxid;
    const { status, text } = await restore(ensemble, ensemble.follower, file);
    expect([status, JSON.parse(text)]).toMatchObject([200, { command: 'restore', error: null }]);
    ensemble.until('all members agree', () => ensemble.converged);
    const { store } = ensemble.replica(ensemble.leader);
    expect([store.stat('/kept 7')?.dataLength, store.stat('/new'), client.closed]).toEqual([7, null, true]);
    expect(store.zxid).toBeGreaterThan(before);
    expect(ensemble.openSession(ensemble.leader).connectResponse).not.toBeNull();
  });

  it('rejects an invalid, truncated or corrupt snapshot without changing the tree', async () => {
    const ensemble = new VirtualEnsemble(3);
    const file = await populateAndSnapshot(ensemble, ensemble.leader);
    const damaged = file.slice();
    damaged[file.length >> 1] = 1 + (damaged[file.length >> 1] ?? 0);
    const znodes = ensemble.replica(ensemble.leader).store.znodeCount;
    const attempts = [new Uint8Array(0), new Uint8Array(100), file.subarray(0, file.length - 60), damaged];
    const responses: unknown[] = [];
    for (const attempt of attempts) {
      const { status, text } = await restore(ensemble, ensemble.follower, attempt);
      responses.push([status, (JSON.parse(text) as { error: string }).error]);
      ensemble.run(6_000);
    }
    expect(responses).toEqual([
      [400, 'Not restored: the snapshot is truncated. Nothing was changed.'],
      [400, 'Not restored: not a ZooKeeper snapshot (bad magic number). Nothing was changed.'],
      [400, 'Not restored: the snapshot is truncated. Nothing was changed.'],
      [400, expect.stringMatching(/^Not restored: .*\. Nothing was changed\.$/)],
    ]);
    expect(ensemble.replica(ensemble.leader).store.znodeCount).toBe(znodes);
    expect(ensemble.converged).toBe(true);
  });

  it('rejects unauthenticated, non-POST and cross-site requests', async () => {
    const ensemble = new VirtualEnsemble(1);
    const statusFor = async (overrides: Parameters<typeof requestAdmin>[2]): Promise<number> =>
      (await restore(ensemble, ensemble.leader, new Uint8Array(0), overrides)).status;
    expect(await statusFor({ authorization: null })).toBe(401);
    expect(await statusFor({ method: 'GET' })).toBe(405);
    expect(await statusFor({ fromOtherSite: true })).toBe(403);
  });

  it('completes although the leader is killed and a follower installs a snapshot midway', {
    tags: ['slow'],
  }, async () => {
    const ensemble = new VirtualEnsemble(3, {
      snapshots: { everyEntries: 3, everyBytes: 1e9, kept: 1, logEntriesKept: 0 },
    });
    const target = ensemble.follower;
    const leader = ensemble.leader;
    const file = await populateAndSnapshot(ensemble, target);
    const lagging = ensemble.members.find(({ id }) => id !== target && id !== leader);
    if (lagging === undefined) throw new Error('expected three members');
    const reconnect = ensemble.isolate(lagging.id);
    const busy = ensemble.openSession(target);
    const write = { kind: 'setData', path: '/kept 1', data: null, version: -1 } as const;
    let chunks = 0;
    async function* slowUpload(): AsyncIterable<Uint8Array> {
      for (let at = 0; at < file.length; at += 20_000) {
        chunks += 1;
        busy.request(write, write, write);
        ensemble.run(100);
        if (chunks === 16) reconnect();
        if (chunks === 24) ensemble.member(leader).end('killed');
        yield file.subarray(at, at + 20_000);
      }
    }
    const { status, text } = await requestAdmin(ensemble, target, {
      method: 'POST',
      path: '/commands/restore',
      authorization,
      stream: slowUpload(),
    });
    expect([status, text]).toEqual([200, expect.stringContaining('"error" : null')]);
    ensemble.until('all members agree', () => ensemble.converged);
    expect(ensemble.events('diverged')).toEqual([]);
    expect(ensemble.events('snapshotInstalled')).toHaveLength(1);
    expect(chunks).toBeGreaterThan(24);
  });
});
