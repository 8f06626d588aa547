// @module-tag slow-file
import { beforeAll, describe, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { hex, type MemberId } from '#base/ids.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import type { TestClient } from '../testing/test-client.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

function sendCommand(ensemble: VirtualEnsemble, member: MemberId, word: string | Uint8Array): string {
  const client = ensemble.client(member);
  client.send(typeof word === 'string' ? encodeUtf8(word) : word);
  expect(client.closed).toBe(true);
  return client.text;
}

const acl = [{ permissions: 31, scheme: 'world', id: 'anyone' }];

describe('four-letter words in a three-member ensemble', () => {
  let ensemble: VirtualEnsemble;
  let client: TestClient;
  let session: string;

  beforeAll(() => {
    ensemble = new VirtualEnsemble(3);
    client = ensemble.openSession(ensemble.follower);
    const [record] = ensemble.replica(ensemble.leader).store.sessions();
    session = hex(record?.id ?? 0);
    const data = new Uint8Array(3);
    client.request({ kind: 'create', wantsStat: false, path: '/mine', data, acl, mode: 'ephemeral' });
    ensemble.run(100);
    client.request(
      { kind: 'getData', path: '/mine', watch: true },
      { kind: 'exists', path: '/not-yet', watch: true },
      { kind: 'getChildren', path: '/', watch: true, withStat: false },
    );
    ensemble.run(100);
  });

  it('cons lists each connection with its last operation', () => {
    const [line = '', self] = sendCommand(ensemble, ensemble.follower, 'cons').split('\n');
    expect(line).toMatch(
      new RegExp(
        `^ /test\\[1\\]\\(queued=0,recved=5,sent=5,sid=${session},lop=GETC,est=\\d+,to=10000,lcxid=0x4,lzxid=0x[0-9a-f]+,lresp=\\d+,llat=\\d+,minlat=\\d+,avglat=\\d+,maxlat=\\d+\\)$`,
      ),
    );
    expect(self).toBe(' /test[0](queued=0,recved=1,sent=0)');
  });

  it('wchs, wchc and wchp list data watches', () => {
    expect(sendCommand(ensemble, ensemble.follower, 'wchs')).toBe(
      '1 connections watching 2 paths\nTotal watches:2\n',
    );
    expect(sendCommand(ensemble, ensemble.follower, 'wchc')).toBe(`${session}\n\t/mine\n\t/not-yet\n\n`);
    expect(sendCommand(ensemble, ensemble.follower, 'wchp')).toBe(
      `/mine\n\t${session}\n/not-yet\n\t${session}\n\n`,
    );
  });

  it('dump lists sessions and ephemeral znodes, with expiry times on the leader', () => {
    expect(sendCommand(ensemble, ensemble.follower, 'dump')).toContain(
      `Global Sessions(1):\n${session}\t10000ms\n`,
    );
    const text = sendCommand(ensemble, ensemble.leader, 'dump');
    expect(text).toMatch(new RegExp(`Session Sets \\(1\\)/\\(1\\):\n1 expire at [^\n]+:\n\t${session}\n`));
    expect(text).toContain(`Sessions with Ephemerals (1):\n${session}:\n\t/mine\n`);
  });

  it('gtmk returns the mask set by stmk', () => {
    const mask = Uint8Array.from([...encodeUtf8('stmk'), 0, 0, 0, 0, 0, 0, 0, 7]);
    expect(sendCommand(ensemble, ensemble.leader, 'gtmk')).toBe('306');
    expect(sendCommand(ensemble, ensemble.leader, mask)).toBe('7');
    expect(sendCommand(ensemble, ensemble.leader, 'gtmk')).toBe('7');
  });

  it('crst and srst reset the statistics', () => {
    expect(sendCommand(ensemble, ensemble.follower, 'crst')).toBe('Connection stats reset.\n');
    expect(sendCommand(ensemble, ensemble.follower, 'cons')).toMatch(
      /^ \/test\[1\]\(queued=0,recved=0,sent=0,/,
    );
    expect(sendCommand(ensemble, ensemble.follower, 'srst')).toBe('Server stats reset.\n');
    expect(sendCommand(ensemble, ensemble.follower, 'srvr')).toContain(
      'Latency min/avg/max: 0/0.0/0\nReceived: 1\nSent: 0\n',
    );
  });

  it('csnp takes a snapshot, which lgif then reports', () => {
    const index = sendCommand(ensemble, ensemble.leader, 'csnp');
    expect(index).toMatch(/^\d+$/);
    ensemble.until('the snapshot is taken', () =>
      sendCommand(ensemble, ensemble.leader, 'lgif').endsWith(`last_snapshot_idx\t${index}\n`),
    );
  });

  it('rqld and ydld transfer leadership', () => {
    const requester = ensemble.follower;
    expect(sendCommand(ensemble, requester, 'rqld')).toBe('Sent leadership request to leader.');
    ensemble.until('the requester is leader', () => ensemble.leader === requester);
    ensemble.run(1_000);
    expect(sendCommand(ensemble, ensemble.follower, 'ydld')).toBe('Sent yield leadership request to leader.');
    ensemble.until(
      'the leader changes',
      () => ensemble.ensemble.leader !== null && ensemble.leader !== requester,
    );
  });
});

it('runs only srvr and the whitelisted four-letter words', () => {
  const clients = { ...defaultSettings.clients, fourLetterWords: ['ruok'] };
  const ensemble = new VirtualEnsemble(1, { clients });
  expect(sendCommand(ensemble, ensemble.leader, 'ruok')).toBe('imok');
  expect(sendCommand(ensemble, ensemble.leader, 'srvr')).toContain('Mode: standalone');
  expect(sendCommand(ensemble, ensemble.leader, 'mntr')).toBe(
    'mntr is not executed because it is not in the whitelist.\n',
  );
});

it('applies backpressure to a long response and disconnects a client that never reads', () => {
  const ensemble = new VirtualEnsemble(1);
  const client = ensemble.client(ensemble.leader);
  client.unreadBytes = 64 * 1024;
  client.send(encodeUtf8('mntr'));
  expect([client.text, client.closed]).toEqual(['', false]);
  ensemble.run(5_000);
  client.readAll();
  expect(client.text).toContain('zk_max_latency');
  expect(client.closed).toBe(true);

  const stalledClient = ensemble.client(ensemble.leader);
  stalledClient.unreadBytes = 64 * 1024;
  stalledClient.send(encodeUtf8('mntr'));
  ensemble.run(12_000);
  expect([stalledClient.text, stalledClient.closed]).toEqual(['', true]);
});

describe('mntr', () => {
  function metricsAt(ensemble: VirtualEnsemble, member: MemberId): Record<string, number> {
    const lines = sendCommand(ensemble, member, 'mntr').matchAll(/^zk_(.+)\t(.+)$/gm);
    return Object.fromEntries([...lines].map(([, name, value]) => [name, Number(value)]));
  }
  const create = (path: string) =>
    ({ kind: 'create', wantsStat: false, path, data: new Uint8Array(3), acl, mode: 'persistent' }) as const;

  it('counts commits, watches, namespace bytes and connections', () => {
    const ensemble = new VirtualEnsemble(3);
    const { leader, follower } = ensemble;
    const client = ensemble.openSession(follower);
    client.request({ kind: 'exists', path: '/a', watch: true }, ...['/a', '/a', '/a/b', '/ab'].map(create));
    client.request({ kind: 'getData', path: '/a', watch: false });
    ensemble.run(100);
    client.disconnect();
    ensemble.client(follower);
    ensemble.run(12_000);
    expect(metricsAt(ensemble, follower)).toMatchObject({
      sum_node_created_watch_count: 1,
      sum_node_deleted_watch_count: 0,
      sum_a_write_per_namespace: 5 + 7,
      sum_ab_write_per_namespace: 6,
      sum_a_read_per_namespace: 2 + 3 + 68,
      connection_drop_count: 1,
      sessionless_connections_expired: 1,
      cnt_follower_sync_time: 1,
      commit_count: 0,
    });
    const atLeader = metricsAt(ensemble, leader);
    expect(atLeader['commit_count']).toBe(metricsAt(ensemble, follower)['learner_commit_received_count']);
    expect(atLeader['leader_uptime']).toBeGreaterThan(12_000);
    // Each direction of a link takes 1 ms.
    expect(atLeader['avg_quorum_ack_latency']).toBeGreaterThanOrEqual(2);
    expect(atLeader[`avg_${follower}_ack_latency`]).toBeGreaterThanOrEqual(2);
  });

  it('leaves out an unreachable follower, and counts its snapshot transfer', () => {
    const snapshots = { ...defaultSettings.snapshots, everyEntries: 100, logEntriesKept: 0 };
    const ensemble = new VirtualEnsemble(3, { snapshots });
    const { leader, follower } = ensemble;
    expect(metricsAt(ensemble, leader)).toMatchObject({ synced_followers: 2, diff_count: 2, snap_count: 0 });
    const heal = ensemble.isolate(follower);
    ensemble.run(2_000);
    expect(metricsAt(ensemble, leader)).toMatchObject({ learners: 1, synced_followers: 1 });
    const client = ensemble.openSession(leader);
    for (let at = 0; at < 600; at += 1) {
      client.request(create('/a'));
      ensemble.run(10);
    }
    heal();
    ensemble.run(2_000);
    expect(metricsAt(ensemble, leader)).toMatchObject({ synced_followers: 2, diff_count: 2, snap_count: 1 });
  });
});
