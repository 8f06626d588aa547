// @module-tag slow-file
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { RemoteStatus } from '#api/remote/remote-status.ts';
import { RemoteEnsemble } from '../remote-ensemble.ts';
import { ServerPoller } from '../server-poller.ts';
import {
  type MockSessions,
  notServingText,
  srvrText,
  startWordServer,
  testConnection,
  type WordServer,
} from '../testing/word-server.ts';
import { LocalNetwork } from './local-network.ts';
import { EnsembleMonitor } from './monitor.ts';
import { RemoteSessions } from './sessions.ts';

let started: WordServer[] = [];
afterEach(() => Promise.all(started.map((server) => server.stop())));

/** One mock per mode. The connection names the first `named`; the configuration lists all unless it is hidden. */
async function monitorOf(modes: readonly string[], { named = modes.length, hasConfig = true } = {}) {
  started = await Promise.all(modes.map((mode) => startWordServer({ srvr: srvrText(mode) })));
  const lines = started.map(({ address }, index) => {
    const role = modes[index] === 'observer' ? 'observer' : 'participant';
    return `server.${index + 1}=127.0.0.1:1:2:${role};${address}`;
  });
  const log = { zxid: 0x1_0000_0005 };
  const config = hasConfig ? lines.join('\n') : null;
  for (const [index, mock] of started.entries()) mock.sessions = { serverId: index + 1, config, log };
  const addresses = started.slice(0, named).map(({ address }) => address);
  const { target } = testConnection(addresses.join());
  const monitor = new EnsembleMonitor(new ServerPoller(target), target);
  let seen = 0;
  const server = (number: number) => started[number - 1] as WordServer;
  async function poll() {
    await monitor.refresh();
    const events = monitor.eventHistory.after(seen);
    seen += events.length;
    const status = monitor.status({ session: { kind: 'connecting', words: null }, hasRoot: null });
    const changes = events.filter(({ kind }) => kind !== 'healthChanged');
    const finding = (kind: string) => status.findings.find((candidate) => candidate.kind === kind);
    return { ...status, events: changes, finding };
  }
  const change = (number: number, changes: Partial<MockSessions>) => {
    server(number).sessions = { serverId: number, config, log, ...changes };
  };
  return { monitor, server, poll, change, lines };
}

const three = ['leader', 'follower', 'follower'];

describe('health', () => {
  it('is unknown after system sleep, and times an outage across its levels', async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: 1_000 });
    onTestFinished(() => void vi.useRealTimers());
    const { monitor, server, poll } = await monitorOf(three);
    monitor.network = new LocalNetwork({ servers: [], tunnel: null });
    expect((await poll()).health.level).toBe('healthy');
    vi.setSystemTime(60_000);
    expect(monitor.health).toMatchObject({ level: 'unknown', unknownReason: 'outdated' });
    for (const number of [1, 2, 3]) server(number).responses = { srvr: notServingText };
    expect((await poll()).health).toMatchObject({ level: 'noLeader', sinceMs: 60_000 });
    vi.setSystemTime(65_000);
    await Promise.all([server(1).stop(), server(2).stop()]);
    expect((await poll()).health).toMatchObject({ level: 'noQuorum', sinceMs: 60_000 });
  });

  it('has the time of the last change, also if its level stays the same', async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: 1_000 });
    onTestFinished(() => void vi.useRealTimers());
    const { server, poll } = await monitorOf(three);
    expect((await poll()).health.changedAtMs).toBeUndefined();
    vi.setSystemTime(3_000);
    server(1).responses = { srvr: srvrText('follower') };
    server(2).responses = { srvr: srvrText('leader') };
    await poll();
    vi.setSystemTime(5_000);
    expect((await poll()).health).toMatchObject({ level: 'healthy', changedAtMs: 3_000 });
  });

  it('has no time of a change if the first probes only confirm it', async () => {
    const { monitor, poll } = await monitorOf(three);
    await monitor.poller.poll();
    monitor.update();
    expect(monitor.health.level).toBe('unverified');
    const { health } = await poll();
    expect([health.level, health.changedAtMs]).toEqual(['healthy', undefined]);
  });

  it('does not count an observer as a voter', async () => {
    const { server, poll } = await monitorOf([...three, 'observer']);
    await server(4).stop();
    expect((await poll()).health).toMatchObject({ level: 'degraded', working: 3, total: 3, tolerance: 1 });
    await server(4).start();
    expect((await poll()).health).toMatchObject({ level: 'healthy', tolerance: 1 });
    await Promise.all([server(1).stop(), server(2).stop()]);
    for (const number of [3, 4]) server(number).responses = { srvr: notServingText };
    const { health, findings, servers } = await poll();
    expect(health).toMatchObject({ level: 'noQuorum', working: 1, total: 3 });
    expect(String(findings[0]?.what)).toBe('No quorum: 1 of 3 voters running, 2 needed');
    expect(servers[0]?.lastKnown).toMatchObject({ stats: { mode: 'leader', zxid: '0x100000005' } });
  });

  it('claims no failure tolerance while only followers respond', async () => {
    const { server, poll } = await monitorOf([...three, 'follower', 'follower']);
    await poll();
    await server(1).stop();
    const { health, finding } = await poll();
    expect(health).toMatchObject({ level: 'unverified', working: 4, tolerance: null });
    expect(String(finding('memberUnreachable')?.what)).toContain('was the leader');
  });

  it('does not count a read-only server as serving', async () => {
    const { server, poll } = await monitorOf(['read-only', 'follower', 'follower']);
    await Promise.all([server(2).stop(), server(3).stop()]);
    expect((await poll()).health).toMatchObject({ level: 'noQuorum', working: 1, total: 3 });
  });

  it('claims no lost quorum or leader when no server responds', async () => {
    const { poll } = await monitorOf(three);
    await poll();
    await Promise.all(started.map((server) => server.stop()));
    const { health, events } = await poll();
    expect(health.level).toBe('unreachable');
    expect(events.map(({ kind }) => kind)).toEqual(Array(3).fill('memberUnreachable'));
  });

  it('reports omitted servers without contacting them, and uses the count of the leader', async () => {
    const { server, poll } = await monitorOf(three, { named: 1 });
    const first = await poll();
    expect(first.health).toMatchObject({ level: 'unverified', working: 1, total: 3, tolerance: null });
    expect(String(first.finding('omittedServers')?.what)).toContain(`server.3 (${server(3).address})`);
    server(1).responses = { srvr: srvrText('leader', { received: 1 }), mntr: 'zk_synced_followers\t1\n' };
    const second = await poll();
    expect(second.health).toMatchObject({ level: 'degraded', working: 2, tolerance: 0 });
    expect(second.finding('votersNotSynced')).toBeDefined();
    expect([...server(2).received, ...server(3).received]).toEqual([]);
  });

  it('does not call one follower of an unknown ensemble healthy', async () => {
    const { poll } = await monitorOf(['follower'], { hasConfig: false });
    const { health, finding } = await poll();
    expect(health.level).toBe('unverified');
    expect(finding('membershipUnknown')).toBeDefined();
  });

  it('reports lag, overload, divergence and separate ensembles', async () => {
    const { server, poll } = await monitorOf(['leader', 'follower', 'standalone']);
    server(1).responses = { srvr: srvrText('leader', { zxid: '0x100010000' }) };
    server(2).responses = {
      srvr: srvrText('follower').replace('Outstanding: 2', 'Outstanding: 500'),
      mntr: 'zk_digest_mismatches_count\t1\nzk_open_file_descriptor_count\t99\nzk_max_file_descriptor_count\t100',
    };
    const { findings, finding } = await poll();
    const kinds = findings.filter(({ member }) => member === 2).map(({ kind }) => kind);
    expect(kinds).toEqual(['memberLagging', 'diverged', 'overload', 'fileDescriptors']);
    expect(finding('multipleLeaders')).toBeDefined();
  });
});

describe('the evidence for "healthy"', () => {
  const problems = ({ findings }: Pick<RemoteStatus, 'findings'>) =>
    findings.flatMap(({ kind, member, impact }) => (impact === 'nothing' ? [] : [`${kind} ${member}`]));

  async function doctor(connect: string) {
    const { connection, target } = testConnection(connect);
    const ensemble = new RemoteEnsemble(connection, target);
    return ensemble.test().finally(() => ensemble.close());
  }

  it('includes a digest mismatch that only the transactions of the probe reveal', async () => {
    const { monitor, server, poll } = await monitorOf(three);
    const withMismatches = (count: number) => ({
      srvr: srvrText('follower'),
      mntr: `zk_digest_mismatches_count\t${count}`,
    });
    server(2).responses = withMismatches(0);
    await poll();
    server(2).responses = withMismatches(1);
    await monitor.probe();
    monitor.update();
    expect(monitor.health.level).toBe('degraded');
  });

  it('takes one session per server and two more, and is not gathered again at the next poll', async () => {
    const { poll } = await monitorOf(three);
    await poll();
    const { health, servers } = await poll();
    expect(health).toMatchObject({ level: 'healthy', working: 3, total: 3, tolerance: 1 });
    expect(servers.map(({ standing }) => standing)).toEqual(Array(3).fill('confirmed'));
    expect(started.map(({ handshakes }) => handshakes)).toEqual([3, 1, 1]);
  });

  it('includes equal znode counts at the same zxid, from the first poll', async () => {
    const { server, poll } = await monitorOf(three);
    server(2).responses = { srvr: srvrText('follower', { znodes: 213 }) };
    const { health, finding } = await poll();
    expect(health).toMatchObject({ level: 'degraded', tolerance: null });
    expect(String(finding('diverged')?.what)).toContain('member 1 has 14, member 2 has 213, member 3 has 14');
    server(2).responses = { srvr: srvrText('follower') };
    expect((await poll()).health.level).toBe('healthy');
  });

  it.each(['127.0.0.1', 'localhost'])('counts a server once if it is repeated as %s', async (host) => {
    const { server } = await monitorOf(three);
    const again = server(2).address.replace('127.0.0.1', host);
    const status = await doctor([server(1).address, server(2).address, again].join());
    expect(status.health).toMatchObject({ level: 'unverified', working: 2, total: 3, tolerance: null });
    expect(problems(status)).toEqual(['duplicateServer 3']);
    const complete = await doctor([...started.map(({ address }) => address), again].join());
    expect([complete.health.level, problems(complete)]).toEqual(['healthy', []]);
  });

  it('does not estimate the voters from a connection string that repeats a server', async () => {
    const { server } = await monitorOf(three, { hasConfig: false });
    const status = await doctor([1, 2, 2].map((number) => server(number).address).join());
    expect(status.health).toMatchObject({ level: 'unverified', working: 2, tolerance: null });
  });

  it("counts two addresses with the same id once, whatever the leader's count is", async () => {
    const { server, poll, change } = await monitorOf(three);
    change(3, { serverId: 2 });
    server(1).responses = { srvr: srvrText('leader'), mntr: 'zk_synced_followers\t2\n' };
    const status = await poll();
    expect(status.health).toMatchObject({ level: 'unverified', working: 2 });
    expect(problems(status)).toEqual(['duplicateServer 3']);
  });

  // The sessions of the probe bring the two logs to the same zxid if they start one apart.
  it.each([-50, 0, 1, 2, 3, 50])(
    'excludes a follower of another ensemble that is %d ahead',
    async (ahead) => {
      const { poll, change } = await monitorOf(three);
      change(3, { log: { zxid: 0x1_0000_0005 + ahead } });
      const status = await poll();
      expect(status.health).toMatchObject({ level: 'unverified', working: 2, total: 3 });
      expect(problems(status)).toEqual(['otherEnsemble 3']);
    },
  );

  it('excludes a standalone server, even if it is the only one that serves', async () => {
    const { server, poll } = await monitorOf(['standalone', 'leader', 'follower']);
    const status = await poll();
    expect(status.health).toMatchObject({ level: 'unverified', working: 2, total: 3 });
    expect(problems(status)).toEqual(['multipleLeaders null', 'memberStandalone 1']);
    await server(2).stop();
    server(3).responses = { srvr: notServingText };
    expect((await poll()).health).toMatchObject({ level: 'noQuorum', working: 1, total: 3 });
  });

  it('does not take separate standalone servers for an ensemble', async () => {
    const { poll, change } = await monitorOf(Array(3).fill('standalone'), { hasConfig: false });
    for (const number of [1, 2, 3]) change(number, { serverId: 1, log: { zxid: 5 } });
    const status = await poll();
    expect(status.health.level).toBe('unverified');
    expect(problems(status)).toContain('multipleLeaders null');
  });

  it('counts no follower that the leader lists as an observer or not at all', async () => {
    for (const edit of [(line: string) => line.replace('participant', 'observer'), () => '']) {
      const { poll, change, lines } = await monitorOf(three);
      const config = [lines[0], lines[1], edit(lines[2] ?? '')].join('\n');
      for (const number of [1, 2]) change(number, { config });
      const status = await poll();
      expect(status.health).toMatchObject({ level: 'degraded', working: 2, total: 2, tolerance: null });
      expect(problems(status)).toEqual(['notVoting 3', 'serverListDiffers 3']);
      await Promise.all(started.map((server) => server.stop()));
    }
  });

  it('counts no configured voter that runs as an observer', async () => {
    const { server, poll } = await monitorOf(three);
    server(3).responses = { srvr: srvrText('observer') };
    const status = await poll();
    expect(status.health).toMatchObject({ level: 'degraded', working: 2, total: 3, tolerance: 0 });
    expect(problems(status)).toEqual(['notVoting 3']);
  });

  it('includes a session on each server', async () => {
    const { server, poll } = await monitorOf(three);
    server(2).sessions = null;
    const status = await poll();
    expect(status.health).toMatchObject({ level: 'degraded', working: 2 });
    expect(problems(status)).toEqual(['clientsRefused 2']);
  });

  it('is missing if every server rejects requests, and the advice names the login', async () => {
    const { poll, change } = await monitorOf(three);
    for (const number of [1, 2, 3]) change(number, { error: 'sessionClosedRequireSaslAuth' });
    const status = await poll();
    expect(status.health).toMatchObject({ level: 'unverified', working: 0 });
    expect(problems(status)).toEqual(['noSession null']);
    expect(String(status.finding('noSession')?.todo)).toContain('--sasl');
  });

  it('includes the chroot', async () => {
    const { server } = await monitorOf(['standalone'], { hasConfig: false });
    expect(problems(await doctor(`${server(1).address}/kafka`))).toEqual(['noChroot null']);
  });

  it('identifies a leader that serves no clients only if no other server can be the leader', async () => {
    const { server, poll } = await monitorOf(three);
    server(1).responses = { srvr: notServingText };
    const status = await poll();
    expect(status.health).toMatchObject({ level: 'healthy', working: 3, tolerance: 1 });
    expect([status.servers[0]?.standing, problems(status)]).toEqual(['probableLeader', []]);
    const partial = await doctor([server(1).address, server(2).address].join());
    expect([partial.health.level, problems(partial)]).toEqual(['unverified', ['memberNotServing 1']]);
  });
});

describe('timeline', () => {
  it('records a failure, the election and the restart once each', async () => {
    const { server, poll } = await monitorOf(three);
    expect((await poll()).events).toEqual([]);
    await server(1).stop();
    for (const number of [2, 3]) server(number).responses = { srvr: notServingText };
    const lost = await poll();
    expect(lost.health.level).toBe('noLeader');
    expect(lost.events.at(0)).toMatchObject({ kind: 'memberUnreachable', member: 1 });
    expect(lost.events.at(-1)).toMatchObject({ kind: 'leaderLost', member: 1 });
    server(2).responses = { srvr: srvrText('leader', { zxid: '0x200000000', received: 1 }) };
    server(3).responses = { srvr: srvrText('follower', { received: 1 }) };
    expect((await poll()).events).toMatchObject([
      {
        kind: 'leaderElected',
        member: 2,
        facts: { term: 2, before: 1, withoutLeaderMs: expect.any(Number) },
      },
    ]);
    server(1).responses = { srvr: srvrText('follower', { received: 1 }) };
    await server(1).start();
    expect((await poll()).events).toMatchObject([{ kind: 'memberStarted', member: 1 }]);
    expect((await poll()).events).toEqual([]);
  });

  it('reports no election if the leader and the epoch are the same after missed polls', async () => {
    const { server, poll } = await monitorOf(three);
    await poll();
    await Promise.all([server(1).stop(), server(2).stop()]);
    server(3).responses = { srvr: notServingText };
    await poll();
    await Promise.all([server(1).start(), server(2).start()]);
    const kinds = (await poll()).events.map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind.startsWith('leader'))).toEqual(['leaderResumed']);
  });

  it('detects an election and a restart between two polls', async () => {
    const { server, poll } = await monitorOf(three);
    await poll();
    server(1).responses = { srvr: srvrText('leader', { zxid: '0x200000000', received: 5 }) };
    expect((await poll()).events).toMatchObject([{ kind: 'leaderElected', member: 1 }]);
    server(3).responses = { srvr: srvrText('follower', { received: 1 }) };
    expect((await poll()).events).toMatchObject([{ kind: 'memberRestarted', member: 3 }]);
  });

  it('counts the election of an omitted leader once', async () => {
    const { server, poll } = await monitorOf(['follower', 'leader', 'follower'], { named: 1 });
    const epochs = ['0x100000005', null, '0x100000005', '0x200000001', '0x300000001'];
    const elections: number[] = [];
    for (const zxid of epochs) {
      server(1).responses = { srvr: zxid === null ? notServingText : srvrText('follower', { zxid }) };
      elections.push((await poll()).events.filter(({ kind }) => kind === 'leaderElected').length);
    }
    expect(elections).toEqual([0, 0, 1, 0, 1]);
  });

  it('reports a return to older data', async () => {
    const { monitor, server, poll } = await monitorOf(['standalone'], { hasConfig: false });
    expect((await poll()).health).toMatchObject({ level: 'healthy', total: 1, tolerance: 0 });
    server(1).responses = { srvr: srvrText('standalone', { zxid: '0x2' }) };
    expect(String((await poll()).finding('zxidDecreased')?.what)).toContain('from 0x100000005 to 0x2');
    const read = () =>
      monitor.lanes.read({ failure: null, fromMs: null, toMs: null, clients: 0 }, [], Date.now() + 1);
    expect((await poll()).health).toMatchObject({ level: 'degraded', dataLoss: { isRestore: false } });
    expect(read().observed?.opening).toMatchObject({ severity: 'data', isResolved: false });
    expect(read().marks.map(({ label }) => String(label))).toContain('Data went back');
    monitor.acceptLoss();
    expect(monitor.health.level).toBe('healthy');
    expect(read().observed?.opening).toMatchObject({ severity: 'data' });
  });

  it('calls a return to older data a restore if Muster has made it', async () => {
    const { monitor, server, poll } = await monitorOf(['standalone'], { hasConfig: false });
    monitor.regressions.hasRestoredSince = async () => true;
    await poll();
    server(1).responses = { srvr: srvrText('standalone', { zxid: '0x2' }) };
    expect((await poll()).health.dataLoss).toMatchObject({ isRestore: true });
  });

  it.each([
    ['0x100000003', true],
    ['0x100000005', false],
  ])('finds out in a higher epoch whether followers at %s have older data', async (zxid, isLost) => {
    const { server, poll } = await monitorOf(three);
    await poll();
    server(1).responses = { srvr: srvrText('leader', { zxid: '0x200000000' }) };
    for (const number of [2, 3]) server(number).responses = { srvr: srvrText('follower', { zxid }) };
    expect((await poll()).health.dataLoss !== undefined).toBe(isLost);
  });
});

describe('whitelist', () => {
  it('sends a rejected word once, names the setting and charts only what is reported', async () => {
    const { monitor, server, poll } = await monitorOf(three);
    await poll();
    const { finding } = await poll();
    expect(server(1).received.filter((word) => word === 'mntr')).toHaveLength(1);
    expect(String(finding('wordsNotAllowed')?.todo)).toContain('4lw.commands.whitelist');
    const charted = monitor.metrics.seconds.block({ from: 0, to: 1 }).columns.map(({ metric }) => metric);
    expect(new Set(charted)).toEqual(
      new Set(['outstanding', 'unanswered', 'term', 'lag', 'connections', 'znodes']),
    );
  });

  it("lists Keeper's sessions and names Keeper's setting", async () => {
    const { monitor, server } = await monitorOf(['standalone'], { hasConfig: false });
    server(1).responses = {
      srvr: srvrText('standalone').replace('Zookeeper version: ', 'ClickHouse Keeper version: v'),
      cons: ' [::1]:4000(recved=3,sent=3,sid=0x0000000000000007,lop=List,est=5,to=30000,avglat=0,maxlat=1)\n',
      dump: 'Sessions dump (1):\n0x0000000000000007\nSessions with Ephemerals (1):\n0x0000000000000007\n\t/a\n',
      wchc: '',
    };
    const handlers = new RemoteSessions(monitor).handlers(null);
    expect(await handlers['session.list']?.({ after: null, count: 5 })).toMatchObject({
      value: { sessions: [{ id: '7', ephemerals: 1, client: { address: '[::1]:4000', waiting: 0 } }] },
    });
    const watches = await handlers['watch.list']?.({ text: '', member: null, count: 5 });
    expect(watches?.ok === false && String(watches.error.todo)).toContain('four_letter_word_white_list');
  });
});
