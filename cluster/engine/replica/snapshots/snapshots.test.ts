// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { noDiskFaults } from '#api/faults/definition/member-faults.ts';
import { type MemberId, nextIndex, zxid } from '#base/ids.ts';
import { create, setData } from '#engine/store/testing/log.ts';
import type { TestClient } from '../testing/test-client.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const settings = {
  snapshots: { ...defaultSettings.snapshots, everyEntries: 100, logEntriesKept: 50 },
};
const znodeCount = 100;

/** Three members with 100 znodes, and a client connected to the leader. */
function filledEnsemble(bytesEach = 8_000): {
  readonly ensemble: VirtualEnsemble;
  readonly client: TestClient;
} {
  const ensemble = new VirtualEnsemble(3, settings);
  const client = ensemble.openSession(ensemble.leader, { timeoutMs: 40_000 });
  const data = 'x'.repeat(bytesEach);
  client.request(...Array.from({ length: znodeCount }, (_, at) => create(`/filled-${at}`, { data })));
  ensemble.run(500);
  return { ensemble, client };
}

function writePastRetention(ensemble: VirtualEnsemble, client: TestClient): void {
  for (let round = 0; round < 4; round += 1) {
    client.request(...Array.from({ length: 100 }, () => setData('/', `${round}`)));
    ensemble.run(300);
  }
}

/** The returned disk bypasses fault injection. */
function newestSnapshot(ensemble: VirtualEnsemble, id: MemberId) {
  const [newest] = ensemble.replica(id).snapshots;
  const { disk } = ensemble.member(id).directory;
  const path = [...disk.files().keys()].findLast((name) => name.endsWith('.snap')) ?? '';
  return { disk: disk.inspect(), path, index: newest?.index, bytes: disk.files().get(path)?.slice() };
}

/** Isolates a follower until the log is compacted, which takes less than the client grace period. */
function isolateUntilCompacted({ ensemble, client }: ReturnType<typeof filledEnsemble>): {
  readonly lagging: MemberId;
  readonly heal: () => void;
} {
  const lagging = ensemble.follower;
  const heal = ensemble.isolate(lagging);
  writePastRetention(ensemble, client);
  const { last } = ensemble.replica(lagging).status;
  ensemble.until(
    'the log is compacted',
    () => ensemble.replica(ensemble.leader).status.first > nextIndex(last),
  );
  return { lagging, heal };
}

const fetching = (ensemble: VirtualEnsemble): boolean =>
  ensemble.snapshotBytesSent > 0 && ensemble.events('snapshotInstalled').length === 0;

describe('a follower that needs compacted entries', () => {
  it('catches up from a snapshot during concurrent writes', () => {
    const fixture = filledEnsemble();
    const { ensemble, client } = fixture;
    const { lagging, heal } = isolateUntilCompacted(fixture);
    heal();
    client.request(...Array.from({ length: 300 }, () => setData('/filled-1', 'meanwhile')));
    ensemble.until(
      'it is up to date',
      () => ensemble.converged && ensemble.events('snapshotInstalled').length > 0,
    );
    expect(client.outcomes.filter((outcome) => outcome === 'error')).toEqual([]);
    const installed = ensemble.events('snapshotInstalled');
    expect(installed).toHaveLength(1);
    expect(installed[0]).toContain(` ${lagging}: info `);
    ensemble.member(lagging).end('withoutPower');
    writePastRetention(ensemble, client);
    ensemble.member(lagging).start();
    ensemble.until('it is up to date again', () => ensemble.converged);
  });

  it('retries lost chunk requests', () => {
    const fixture = filledEnsemble();
    const { ensemble } = fixture;
    const { heal } = isolateUntilCompacted(fixture);
    const healNetwork = ensemble.network.flaky({ loss: 0.3, duplication: 0.3 });
    heal();
    ensemble.until('it has the snapshot', () => ensemble.events('snapshotInstalled').length > 0);
    healNetwork();
    ensemble.until('it is up to date', () => ensemble.converged);
  });

  it('fetches from the new leader if the source crashes', () => {
    const fixture = filledEnsemble();
    const { ensemble } = fixture;
    const { heal } = isolateUntilCompacted(fixture);
    const source = ensemble.leader;
    heal();
    ensemble.until('the transfer starts', () => fetching(ensemble));
    ensemble.member(source).end('withoutPower');
    ensemble.until('it has a snapshot', () => ensemble.events('snapshotInstalled').length > 0);
    ensemble.member(source).start();
    ensemble.until('all are up to date', () => ensemble.converged);
  });

  it('resumes the transfer after a restart', () => {
    const fixture = filledEnsemble(60_000);
    const { ensemble } = fixture;
    const { lagging, heal } = isolateUntilCompacted(fixture);
    heal();
    const { sizeBytes = 0 } = ensemble.replica(ensemble.leader).snapshots[0] ?? {};
    ensemble.until('85% is transferred', () => ensemble.snapshotBytesSent > sizeBytes * 0.85);
    ensemble.member(lagging).end('killed');
    ensemble.member(lagging).start();
    ensemble.until('it is up to date', () => ensemble.converged);
    expect(ensemble.snapshotBytesSent).toBeGreaterThan(sizeBytes);
    expect(ensemble.snapshotBytesSent).toBeLessThan(sizeBytes * 1.4);
  });

  it('disconnects its clients, which receive missed watch events on reconnecting', () => {
    const fixture = filledEnsemble();
    const { ensemble } = fixture;
    const lagging = ensemble.follower;
    const reader = ensemble.openSession(lagging, { timeoutMs: 40_000 });
    reader.request({ kind: 'getData', path: '/', watch: true });
    ensemble.run(100);
    const { heal } = isolateUntilCompacted(fixture);
    expect(reader.closed).toBe(false);
    reader.request(create('/asked-before'));
    heal();
    ensemble.until('it has the snapshot', () => ensemble.events('snapshotInstalled').length > 0);
    expect(reader.closed).toBe(true);
    ensemble.until(
      'it is up to date',
      () => ensemble.converged && ensemble.replica(lagging).forwardsPending === 0,
    );
    const again = ensemble.openSession(lagging, { session: reader.session });
    const relativeZxid = reader.responses.at(-1)?.zxid ?? zxid(0);
    again.request({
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
    const fixture = filledEnsemble();
    const { ensemble } = fixture;
    const { lagging, heal } = isolateUntilCompacted(fixture);
    const { leader } = ensemble;
    const { disk, path, bytes = new Uint8Array(0) } = newestSnapshot(ensemble, leader);
    bytes[bytes.length - 30] = (bytes[bytes.length - 30] ?? 0) ^ 1;
    disk.replace(path, bytes);
    ensemble.member(leader).injectFault({ disk: { ...noDiskFaults, freeBytes: 1_000 } });
    heal();
    ensemble.until('two snapshot attempts fail', () => ensemble.events('snapshotFailed').length > 1);
    expect(ensemble.events('snapshotSetAside')).toHaveLength(1);
    expect(ensemble.events('snapshotFailed').length).toBeLessThan(4);
    ensemble.member(leader).healDisk();
    ensemble.until('it has caught up', () => ensemble.converged);
    expect(ensemble.events('snapshotInstalled')).toHaveLength(1);
    expect(ensemble.events('snapshotInstalled')[0]).toContain(` ${lagging}: info `);
    expect(ensemble.leader).toBe(leader);
  });

  it('recreates a deleted snapshot at the same index', () => {
    const fixture = filledEnsemble();
    const { ensemble } = fixture;
    const { heal } = isolateUntilCompacted(fixture);
    const { leader } = ensemble;
    ensemble.replica(leader).request({ kind: 'snapshot' });
    ensemble.run(1_000);
    const { disk, path, index } = newestSnapshot(ensemble, leader);
    expect(index).toBe(ensemble.replica(leader).status.applied);
    disk.remove(path);
    heal();
    ensemble.until('it has caught up', () => ensemble.converged);
    expect(ensemble.events('snapshotInstalled')[0]).toContain(`index=${index} `);
  });
});

describe('snapshots', () => {
  it('compact the log but allow a restart from the previous snapshot', () => {
    const { ensemble, client } = filledEnsemble();
    writePastRetention(ensemble, client);
    for (const { id } of ensemble.members) {
      const { snapshots, status } = ensemble.replica(id);
      expect(snapshots.length).toBeGreaterThan(1);
      expect(status.first).toBeGreaterThan(100);
      // The log must still connect to the second-newest snapshot.
      expect(status.first).toBeLessThanOrEqual((snapshots[1]?.index ?? 0) + 1);
    }
    const written = ensemble.replica(ensemble.leader).store.stat('/');
    const newest = ensemble.members.map(({ id }) => newestSnapshot(ensemble, id));
    for (const member of ensemble.members) member.end('withoutPower');
    for (const { disk, path } of newest) disk.remove(path);
    for (const member of ensemble.members) member.start();
    ensemble.until('the ensemble recovers', () => ensemble.ensemble.leader !== null && ensemble.converged);
    ensemble.run(1_000);
    expect(ensemble.replica(ensemble.leader).store.znodeCount).toBeGreaterThan(znodeCount);
    expect(ensemble.replica(ensemble.leader).store.stat('/')).toEqual(written);
    const resumed = ensemble.openSession(ensemble.leader, { session: client.session });
    resumed.request({ kind: 'getData', path: '/filled-7', watch: false });
    ensemble.run(100);
    expect(resumed.outcomes).toEqual(['data']);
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
