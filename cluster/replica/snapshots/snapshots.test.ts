import { describe, expect, it } from 'vitest';
import { defaultSettings } from '../../api/settings.ts';
import { type MemberId, nextIndex, zxid } from '../../base/ids.ts';
import { noDiskFaults } from '../../fault/disk-faults.ts';
import { create, setData } from '../../zk/testing/log.ts';
import type { TestClient } from '../testing/test-client.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const settings = {
  snapshots: { ...defaultSettings.snapshots, everyEntries: 100, logEntriesKept: 50 },
};
const filled = 100;

/** Three members with 100 znodes, and a client connected to the leader. */
function filledEnsemble(bytesEach = 8_000): {
  readonly ensemble: VirtualEnsemble;
  readonly client: TestClient;
} {
  const ensemble = new VirtualEnsemble(3, settings);
  const client = ensemble.openSession(ensemble.leader, { timeoutMs: 40_000 });
  const data = 'x'.repeat(bytesEach);
  client.ask(...Array.from({ length: filled }, (_, at) => create(`/filled-${at}`, { data })));
  ensemble.run(500);
  return { ensemble, client };
}

function writeOn(ensemble: VirtualEnsemble, client: TestClient): void {
  for (let round = 0; round < 4; round += 1) {
    client.ask(...Array.from({ length: 100 }, () => setData('/', `${round}`)));
    ensemble.run(300);
  }
}

/** The returned disk bypasses fault injection. */
function newestOn(ensemble: VirtualEnsemble, id: MemberId) {
  const [newest] = ensemble.replica(id).snapshots;
  const { disk } = ensemble.member(id).directory;
  const path = [...disk.files().keys()].findLast((name) => name.endsWith('.snap')) ?? '';
  return { disk: disk.look(), path, index: newest?.index, bytes: disk.files().get(path)?.slice() };
}

/** Isolates a follower until the log is compacted, which takes less than the client grace period. */
function leaveBehind({ ensemble, client }: ReturnType<typeof filledEnsemble>): {
  readonly behind: MemberId;
  readonly mend: () => void;
} {
  const behind = ensemble.follower;
  const mend = ensemble.isolate(behind);
  writeOn(ensemble, client);
  const { last } = ensemble.replica(behind).status;
  ensemble.until(
    'the log is compacted',
    () => ensemble.replica(ensemble.leader).status.first > nextIndex(last),
  );
  return { behind, mend };
}

const fetching = (ensemble: VirtualEnsemble): boolean =>
  ensemble.snapshotBytesSent > 0 && ensemble.told('snapshotInstalled').length === 0;

describe('a follower that needs compacted entries', () => {
  it('catches up from a snapshot during concurrent writes', () => {
    const world = filledEnsemble();
    const { ensemble, client } = world;
    const { behind, mend } = leaveBehind(world);
    mend();
    client.ask(...Array.from({ length: 300 }, () => setData('/filled-1', 'meanwhile')));
    ensemble.until(
      'it is up to date',
      () => ensemble.agreed && ensemble.told('snapshotInstalled').length > 0,
    );
    expect(client.outcomes.filter((outcome) => outcome === 'error')).toEqual([]);
    const installed = ensemble.told('snapshotInstalled');
    expect(installed).toHaveLength(1);
    expect(installed[0]).toContain(` ${behind}: info `);
    ensemble.member(behind).end('withoutPower');
    writeOn(ensemble, client);
    ensemble.member(behind).start();
    ensemble.until('it is up to date again', () => ensemble.agreed);
  });

  it('retries lost chunk requests', () => {
    const world = filledEnsemble();
    const { ensemble } = world;
    const { mend } = leaveBehind(world);
    const calm = ensemble.network.flaky({ loss: 0.3, duplication: 0.3 });
    mend();
    ensemble.until('it has the snapshot', () => ensemble.told('snapshotInstalled').length > 0);
    calm();
    ensemble.until('it is up to date', () => ensemble.agreed);
  });

  it('fetches from the new leader if the source crashes', () => {
    const world = filledEnsemble();
    const { ensemble } = world;
    const { mend } = leaveBehind(world);
    const dying = ensemble.leader;
    mend();
    ensemble.until('the transfer starts', () => fetching(ensemble));
    ensemble.member(dying).end('withoutPower');
    ensemble.until('it has a snapshot', () => ensemble.told('snapshotInstalled').length > 0);
    ensemble.member(dying).start();
    ensemble.until('all are up to date', () => ensemble.agreed);
  });

  it('resumes the transfer after a restart', () => {
    const world = filledEnsemble(60_000);
    const { ensemble } = world;
    const { behind, mend } = leaveBehind(world);
    mend();
    const { sizeBytes = 0 } = ensemble.replica(ensemble.leader).snapshots[0] ?? {};
    ensemble.until('85% is transferred', () => ensemble.snapshotBytesSent > sizeBytes * 0.85);
    ensemble.member(behind).end('killed');
    ensemble.member(behind).start();
    ensemble.until('it is up to date', () => ensemble.agreed);
    expect(ensemble.snapshotBytesSent).toBeGreaterThan(sizeBytes);
    expect(ensemble.snapshotBytesSent).toBeLessThan(sizeBytes * 1.4);
  });

  it('disconnects its clients, which receive missed watch events on reconnecting', () => {
    const world = filledEnsemble();
    const { ensemble } = world;
    const behind = ensemble.follower;
    const reader = ensemble.openSession(behind, { timeoutMs: 40_000 });
    reader.ask({ kind: 'getData', path: '/', watch: true });
    ensemble.run(100);
    const { mend } = leaveBehind(world);
    expect(reader.closed).toBe(false);
    reader.ask(create('/asked-before'));
    mend();
    ensemble.until('it has the snapshot', () => ensemble.told('snapshotInstalled').length > 0);
    expect(reader.closed).toBe(true);
    ensemble.until(
      'it is up to date',
      () => ensemble.agreed && ensemble.replica(behind).forwardsPending === 0,
    );
    const again = ensemble.openSession(behind, { session: reader.session });
    const relativeZxid = reader.heard.at(-1)?.zxid ?? zxid(0);
    again.ask({
      kind: 'setWatches',
      relativeZxid,
      data: ['/'],
      exist: [],
      child: [],
      persistent: [],
      persistentRecursive: [],
    });
    ensemble.run(100);
    expect(again.outcomes).toContain('event');
  });
});

describe('a leader whose offered snapshot is unreadable', () => {
  it('replaces a corrupt snapshot once disk space is free, without new writes', () => {
    const world = filledEnsemble();
    const { ensemble } = world;
    const { behind, mend } = leaveBehind(world);
    const { leader } = ensemble;
    const { disk, path, bytes = new Uint8Array(0) } = newestOn(ensemble, leader);
    bytes[bytes.length - 30] = (bytes[bytes.length - 30] ?? 0) ^ 1;
    disk.replace(path, bytes);
    ensemble.member(leader).trouble({ disk: { ...noDiskFaults, freeBytes: 1_000 } });
    mend();
    ensemble.until('two snapshot attempts fail', () => ensemble.told('snapshotFailed').length > 1);
    expect(ensemble.told('snapshotSetAside')).toHaveLength(1);
    expect(ensemble.told('snapshotFailed').length).toBeLessThan(4);
    ensemble.member(leader).mendDisk();
    ensemble.until('it has caught up', () => ensemble.agreed);
    expect(ensemble.told('snapshotInstalled')).toHaveLength(1);
    expect(ensemble.told('snapshotInstalled')[0]).toContain(` ${behind}: info `);
    expect(ensemble.leader).toBe(leader);
  });

  it('recreates a deleted snapshot at the same index', () => {
    const world = filledEnsemble();
    const { ensemble } = world;
    const { mend } = leaveBehind(world);
    const { leader } = ensemble;
    ensemble.replica(leader).request({ kind: 'snapshot' });
    ensemble.run(1_000);
    const { disk, path, index } = newestOn(ensemble, leader);
    expect(index).toBe(ensemble.replica(leader).status.applied);
    disk.remove(path);
    mend();
    ensemble.until('it has caught up', () => ensemble.agreed);
    expect(ensemble.told('snapshotInstalled')[0]).toContain(`index=${index} `);
  });
});

describe('snapshots', () => {
  it('compact the log but allow a restart from the previous snapshot', () => {
    const { ensemble, client } = filledEnsemble();
    writeOn(ensemble, client);
    for (const { id } of ensemble.members) {
      const { snapshots, status } = ensemble.replica(id);
      expect(snapshots.length).toBeGreaterThan(1);
      expect(status.first).toBeGreaterThan(100);
      // The log must still connect to the second-newest snapshot.
      expect(status.first).toBeLessThanOrEqual((snapshots[1]?.index ?? 0) + 1);
    }
    const written = ensemble.replica(ensemble.leader).store.stat('/');
    const newest = ensemble.members.map(({ id }) => newestOn(ensemble, id));
    for (const member of ensemble.members) member.end('withoutPower');
    for (const { disk, path } of newest) disk.remove(path);
    for (const member of ensemble.members) member.start();
    ensemble.until('the ensemble recovers', () => ensemble.ensemble.leader !== null && ensemble.agreed);
    ensemble.run(1_000);
    expect(ensemble.replica(ensemble.leader).store.znodeCount).toBeGreaterThan(filled);
    expect(ensemble.replica(ensemble.leader).store.stat('/')).toEqual(written);
    const back = ensemble.openSession(ensemble.leader, { session: client.session });
    back.ask({ kind: 'getData', path: '/filled-7', watch: false });
    ensemble.run(100);
    expect(back.outcomes).toEqual(['data']);
  });

  it('can be requested unless one is in progress or nothing new is applied', () => {
    const ensemble = new VirtualEnsemble(1);
    const { leader } = ensemble;
    const replica = ensemble.replica(leader);
    expect(replica.request({ kind: 'snapshot' })).toEqual({ ok: true, value: null });
    expect(replica.request({ kind: 'snapshot' })).toEqual({ ok: false, error: 'snapshotUnderWay' });
    ensemble.run(100);
    expect(replica.report().snapshots.map(({ index }) => index)).toEqual([replica.status.applied]);
    expect(replica.request({ kind: 'snapshot' })).toEqual({ ok: false, error: 'nothingApplied' });
  });
});
