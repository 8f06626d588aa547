// Tests the guards and the verdicts of the routine's script against stand-ins, which all share one host.
import { existsSync, mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type StandIn, startStandIns } from './testing/stand-ins.ts';

type Servers = Awaited<ReturnType<typeof startStandIns>>;
type Change = (servers: Servers) => unknown;

const options = { tags: ['linux'], timeout: 120_000 };
const refusal = (reason: RegExp) => ({ code: 2, output: expect.stringMatching(reason) });
const running = (servers: Servers) => servers.map(({ isRunning }) => isRunning);
const ownStop = "OWN_STOP='kill $pid'";

describe('zk_stop', options, () => {
  it.each<[string, Change, string?]>([
    ['another server is down', ([, second]) => second.crash()],
    ['another server is in no quorum', ([, second]) => (second.mode = 'not serving')],
    [
      'PEERS names this server',
      ([, second]) => second.crash(),
      'PEERS=2=127.0.0.1:$(zkr_setting clientPort zoo.cfg)',
    ],
    ['two servers have one id', ([, second]) => (second.runningId = 3)],
    ['a server of another ensemble has the address', ([, it]) => (it.history = { ...it.history, zxid: 9 })],
    ['the leader counts five voters', ([, , leader]) => (leader.runningVoters = [1, 2, 3, 4, 5])],
    ['the list has groups', () => undefined, 'echo group.1=1:2:3 >>zoo.cfg'],
  ])('keeps a server if %s', async (_, change, setting = ':') => {
    const servers = await startStandIns();
    await change(servers);
    expect(await servers[0].run(`${setting}; ${ownStop}; zk_stop`)).toEqual(refusal(/Nothing was stopped/));
    expect(servers[0].isRunning).toBe(true);
  });

  it('asks for the voters of release 3.4 after an edit of the list', async () => {
    const servers = await startStandIns();
    const [first] = servers;
    for (const server of servers) server.runningVoters = [];
    utimesSync(join(first.folder, 'zoo.cfg'), 0, Date.now() / 1_000 + 60);
    expect(await first.run(`${ownStop}; zk_stop`)).toEqual(refusal(/Set VOTERS/));
    first.history.hasStopZnode = false;
    expect(await first.run(`${ownStop} VOTERS='1 2 3'; zk_stop`)).toMatchObject({ code: 0 });
  });

  it('stops only one of two servers on which it is typed at once', async () => {
    const servers = await startStandIns();
    await Promise.all(servers.slice(0, 2).map((it) => it.run("OWN_STOP='sleep 1; kill $pid'; zk_stop")));
    expect(running(servers).filter(Boolean)).toHaveLength(2);
  });

  it('ends only its own process, although STOP would end all', async () => {
    const servers = await startStandIns();
    expect(await servers[0].run('zk_stop')).toMatchObject({ code: 0 });
    expect(running(servers)).toEqual([false, true, true]);
  });
});

describe('zk_hold', options, () => {
  it('does not run STOP for a stopped server beside others, or for a serving one', async () => {
    const servers = await startStandIns();
    await servers[0].crash();
    const results = await Promise.all(servers.map((server) => server.run('zk_hold')));
    expect([results.map(({ code }) => code), running(servers)]).toEqual([
      [0, 0, 0],
      [false, true, true],
    ]);
  });

  it('runs STOP for a stopped server that is alone on its host', async () => {
    const servers = await startStandIns();
    for (const server of servers) await server.crash();
    await servers[0].run("STOP='touch held'; zk_hold");
    expect(existsSync(join(servers[0].folder, 'held'))).toBe(true);
  });

  it.each([
    ['only this server', '', true],
    ['a stop script', 'ExecStop=/opt/kafka/bin/zookeeper-server-stop.sh', false],
  ])('decides whether to stop a systemd service with %s beside other servers', async (_, unit, isStopped) => {
    const [first] = await startStandIns();
    await first.crash();
    const systemd = `zkr_uses_systemd() { :; }; systemctl() { echo '${unit}'; touch "$1"; }; zkr_signal_process() { :; }`;
    expect(await first.run(`${systemd}; STOP='systemctl stop zookeeper@1'; zk_hold`)).toMatchObject({
      code: 0,
    });
    expect(existsSync(join(first.folder, 'stop'))).toBe(isStopped);
  });

  it('asks for a command of its own if a supervisor starts the server again', async () => {
    const servers = await startStandIns();
    const [first] = servers;
    first.mode = 'not serving';
    first.onExit(() => void first.start());
    expect(await first.run('zk_stop')).toEqual(refusal(/Set OWN_STOP/));
    expect(running(servers)).toEqual([true, true, true]);
  });
});

it('notes where a missing log could begin if the logs skip whole epochs', options, async () => {
  const [first] = await startStandIns();
  await first.crash();
  first.writeLog([1], 4);
  const { output } = await first.run('zk_last; cat zk-notes-*/notes');
  expect(output.match(/(?<= passed )\w+/g)).toEqual(['0x100000004', '0x200000001', '0x300000001']);
});

describe('zk_find', options, () => {
  it.each([
    ['yes', 'its own epoch', 2],
    ['unknown', 'an earlier epoch, in which it may have received one', 3],
  ])('answers %s if the leader has a snapshot from the start of %s', async (answer, _, currentEpoch) => {
    const [, , leader] = await startStandIns();
    writeFileSync(join(leader.folder, 'data/version-2/snapshot.200000000'), '/');
    writeFileSync(join(leader.folder, 'data/version-2/currentEpoch'), String(currentEpoch));
    expect((await leader.run('zk_find 0x100000002/0x7/0x1@1/1/0')).output).toContain(`Answer: ${answer}`);
  });
});

describe('zk_start', options, () => {
  it('starts a server on logs with a gap only with --force, and copies them even then', async () => {
    const [first] = await startStandIns();
    await first.crash();
    first.writeLog([7, 8]);
    const start = 'zkr_wait_for_start() { :; }; zk_start';
    expect(await first.run(start)).toEqual(refusal(/a gap between 0x100000003 and 0x100000007/));
    expect(existsSync(join(first.folder, 'started'))).toBe(false);
    expect(await first.run(`${start} --force && ls started zk-copy-*/data/version-2`)).toMatchObject({
      code: 0,
    });
  });
});

it.each([
  ['awk', 'ln -s /bin/false awk; PATH=$PWD:$PATH', /awk does not work/],
  ['Java', 'java() { return 137; }', /^Answer: unknown/m],
])('gives no answer about the logs if %s fails', options, async (_, failure, output) => {
  const [first] = await startStandIns();
  await first.crash();
  expect((await first.run(`${failure}; zk_last`)).output).toMatch(output);
});

describe('the configuration', options, () => {
  /** The file of a package that was installed and never used. It has the same client port. */
  function installPackage({ folder, port }: StandIn): string {
    const home = join(folder, '../package');
    mkdirSync(join(home, 'data'), { recursive: true });
    writeFileSync(join(home, 'data/myid'), 'Replace this text with a number from 1 to 255.\n');
    writeFileSync(join(home, 'zoo.cfg'), `dataDir=${home}/data\nclientPort=${port}\n`);
    return home;
  }

  it('comes from the process, and is kept for the time after its stop', async () => {
    const [first, ...others] = await startStandIns();
    installPackage(first);
    expect(await first.run('CONF=; zk_last')).toEqual(refusal(/several configurations/));
    for (const other of others) await other.crash();
    const expected = { code: 0, output: expect.stringContaining('Last: 0x100000003/0x7/0x1@1/') };
    expect(await first.run('CONF=; zk_last')).toEqual(expected);
    await first.crash();
    expect(await first.run('CONF=; zk_last')).toEqual(expected);
  });

  it('is not taken from an unused installation', async () => {
    const servers = await startStandIns();
    const [first] = servers;
    const home = installPackage(first);
    expect(await first.run(`CONF=${home}/zoo.cfg; zk_copy`)).toEqual(refusal(/no process runs with/));
    for (const server of servers) await server.crash();
    expect(await first.run('CONF=; zk_copy')).toEqual(refusal(/Set CONF/));
    const withOldList = `grep ^server zoo.cfg >>${home}/zoo.cfg; CONF=; zk_copy`;
    expect(await first.run(withOldList)).toEqual(refusal(/Nothing shows that the server starts with/));
  });

  it('has the client port of the process, whatever the file or the settings now say', async () => {
    const [first, , leader] = await startStandIns();
    const edit = `grep -v clientPort zoo.cfg >new; echo clientPort=${leader.port} >>new; mv new zoo.cfg`;
    for (const change of [`PORT=${leader.port}`, 'HOST=127.0.0.9', edit])
      expect(await first.run(`${change}; zk_ask`)).toEqual({
        code: 0,
        output: expect.stringContaining('Mode: follower'),
      });
    expect(await first.run(`echo secureClientPort=${first.port} >>zoo.cfg; zk_ask`)).toEqual({
      code: 1,
      output: expect.stringMatching(/^Answer: unknown/m),
    });
  });
});

describe('zk_check', options, () => {
  /** Runs step 1, and step 4 on the followers. */
  async function beforeVerdict(earlier: Change = () => undefined): Promise<Servers> {
    const servers = await startStandIns();
    await earlier(servers);
    await Promise.all(servers.map((server) => server.run('zk_last')));
    for (const server of servers.slice(0, 2)) await server.run('zk_check');
    return servers;
  }

  it('judges each follower as it is at the verdict, and says what it has compared', async () => {
    const [first, , leader] = await beforeVerdict();
    const healthy = {
      mode: 'follower',
      znodes: 5,
      hasOtherTree: false,
      digestMismatches: 0,
      runningId: 1,
    } as const;
    const cases: readonly [Partial<StandIn>, RegExp][] = [
      [{}, /^Verified: .*same number of znodes.*no digest mismatch: 1\./ms],
      [{ mode: 'not serving' }, /Server 1: NOT SERVING.*^NOT VERIFIED/ms],
      [{ znodes: 4 }, /its Node count is 4, and the leader's is 5.*^NOT VERIFIED/ms],
      [{ hasOtherTree: true }, /digest is not the leader's.*^NOT VERIFIED/ms],
      [{ runningId: 2 }, /not shown to be server 1.*^UNKNOWN/ms],
    ];
    for (const [index, [state, verdict]] of cases.entries()) {
      Object.assign(first, healthy, state);
      const { code, output } = await leader.run('zk_check');
      expect(output).toMatch(verdict);
      expect([code, output.includes('Verified')]).toEqual(index === 0 ? [0, true] : [1, false]);
    }
    await first.crash();
    expect(await leader.run('zk_check')).toEqual({
      code: 1,
      output: expect.stringMatching(/Server 1: UNKNOWN. It does not answer.*^UNKNOWN/ms),
    });
  });

  it('does not compare trees at different zxids', { tags: ['slow'] }, async () => {
    const [, , leader] = await beforeVerdict();
    leader.history.isBusy = true;
    expect((await leader.run('zk_check')).output).toMatch(/never seen at the leader's zxid.*^UNKNOWN/ms);
  });

  it.each([
    ['no server', [], /^Verified/m],
    ['a follower', [1], /^Server 1: UNKNOWN. Its logs lacked the end of an epoch from 0x3,.*^UNKNOWN/ms],
    ['the leader', [3], /^Server 3: UNKNOWN. Its logs lacked the end of an epoch from 0x3,.*^UNKNOWN/ms],
  ])('notices without a digest that %s lacks the last log of an epoch', async (_, lacking, verdict) => {
    const [, , leader] = await beforeVerdict((servers) => {
      for (const server of servers) {
        server.writeLog([1, 2], 0);
        if (!lacking.some((id) => id === server.runningId)) server.writeLog([3, 4], 0);
      }
    });
    expect((await leader.run('zk_check')).output).toMatch(verdict);
  });

  it('finds the lost end of an epoch in logs that precede the snapshot of the leader', async () => {
    const [, , leader] = await beforeVerdict((servers) => {
      for (const server of servers) server.writeLog([1, 2], 0);
      servers[2].writeLog([3, 4], 0);
      writeFileSync(join(servers[2].folder, 'data/version-2/snapshot.100000001'), '/');
    });
    expect((await leader.run('zk_check')).output).toMatch(
      /^Server 1: UNKNOWN. Its logs lacked.*^Server 2: UNKNOWN. Its logs lacked.*^UNKNOWN/ms,
    );
  });

  it('does not ask for the notes again if the leader cannot read its log', async () => {
    const [, , leader] = await startStandIns();
    const { output } = await leader.run('java() { return 1; }; zk_check');
    expect(output).toMatch(/^Server 1: UNKNOWN. Its notes .* cannot be read.*^UNKNOWN/ms);
    expect(output).not.toContain('Run zk_check there');
  });

  it('names a write that all servers have lost, and a gap that is no longer visible', async () => {
    const [, , leader] = await beforeVerdict(async (servers) => {
      const [first, second] = servers;
      await first.run('zk_copy; zk_last');
      second.writeLog([7]);
      await second.run('zk_last');
      rmSync(join(second.folder, 'data/version-2/log.100000007'));
      for (const server of servers) server.writeLog([1, 2]);
    });
    expect((await leader.run('zk_check')).output).toMatch(
      /Server 1: NOT IN SERVICE.*The copy \S+zk-copy-.*Server 2: UNKNOWN. Its logs had a gap.*^NOT VERIFIED/ms,
    );
  });
});
