import { readdirSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ServerMessage } from '#api/messages.ts';
import { socketPath } from '#api/protocol.ts';
import { RawClient } from '#app/testing/raw-client.ts';
import { repositoryRoot } from '#build/make.js';
import { isFree } from '#control/supervisor/ports.ts';
import {
  createZnode,
  readEnsemble,
  sendCommand,
  setZnode,
  waitForHealth,
} from './testing/instance-console.ts';
import { isAlive, MusterHome, type ReadyLine, type StartedInstance } from './testing/muster-process.ts';
import { runSourceCli } from './testing/source-cli.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

const leaderOf = (ready: ReadyLine): number => ready.members.find(({ role }) => role === 'leader')?.id ?? 0;

async function exitCodeOf(...args: readonly string[]): Promise<number | null> {
  return (await home.run(args)).code;
}

const contentOf = (message: ServerMessage) =>
  message.kind === 'snapshot' || message.kind === 'delta' ? message.content : null;

async function openConsole({ ready }: StartedInstance): Promise<RawClient> {
  const address = new URL(ready.console);
  const client = new RawClient(new URL(socketPath, address).href, { origin: address.origin });
  await client.opened();
  client.send({ kind: 'authenticate', token: address.hash.slice('#token='.length), protocol: 1 });
  await client.next('welcome');
  return client;
}

describe('muster up', () => {
  it('prints one ready line and cleans up on SIGTERM', async () => {
    const { child, ended, ready } = await home.up();
    expect(ready.members.map(({ id, role }) => [id, role === 'leader' || role === 'follower'])).toEqual([
      [1, true],
      [2, true],
      [3, true],
    ]);
    expect(ready.connect).toBe(ready.members.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(','));
    expect(ready.members.every(({ pid }) => isAlive(pid))).toBe(true);
    child.kill('SIGTERM');
    const { code, stdout } = await ended;
    expect([code, String(stdout).split('\n').length]).toEqual([0, 2]);
    expect(ready.members.some(({ pid }) => isAlive(pid))).toBe(false);
    const ports = [...ready.members.map(({ clientPort }) => clientPort), Number(new URL(ready.console).port)];
    expect(await Promise.all(ports.map(isFree))).toEqual([true, true, true, true]);
    expect(readdirSync(join(home.folder, 'instances'))).toEqual([]);
    // The `history` folder is created when the first change is stored, which may not happen before SIGTERM.
    const kept = readdirSync(join(home.folder, 'data')).filter((name) => name !== 'history');
    expect(kept.sort()).toEqual(['ensemble.json', 'members']);
  });

  it('serves the console to a client with the token', async () => {
    const up = await home.up('--members', '1');
    const client = await openConsole(up);
    client.send({ kind: 'subscribe', id: 1, view: { kind: 'ensemble' } });
    const { content } = await client.next('snapshot');
    expect(content).toMatchObject({ ensemble: { members: [{ id: 1, process: { kind: 'up' } }] } });
    const page = await fetch(new URL('/', up.ready.console));
    expect([page.status, (await page.text()).includes('<script')]).toEqual([200, true]);
    client.socket.close();
  });

  it('reports an instance that is already running', async () => {
    const { ready } = await home.up('--members', '1');
    const second = await home.run(['up', '--no-open', '--json']);
    expect(second.code).toBe(5);
    expect(JSON.parse(String(second.stdout))).toMatchObject({
      ok: false,
      error: { code: 'alreadyRunning', facts: { console: ready.console, connect: ready.connect } },
    });
    expect(second.stderr).toContain(ready.console);
  });

  it('replaces a busy client port but rejects a busy console port', async () => {
    const blocker = createServer();
    const port = await new Promise<number>((resolve) => {
      blocker.listen({ host: '127.0.0.1', port: 0 }, () => {
        const address = blocker.address();
        resolve(typeof address === 'object' && address !== null ? address.port : 0);
      });
    });
    const { ready } = await home.up('--members', '1', '--client-port', String(port));
    expect(ready.members[0]?.clientPort).not.toBe(port);
    expect(await exitCodeOf('ls', '/')).toBe(0);
    const taken = await home.run([
      'up',
      '--no-open',
      '--data',
      join(home.folder, 'b'),
      '--console-port',
      String(port),
    ]);
    expect([taken.code, taken.stderr.includes(`Port ${port} is in use.`)]).toEqual([1, true]);
    blocker.close();
  });

  it('treats the two SIGINTs of one Ctrl-C under npm as one signal', async () => {
    const { child, ended } = await home.up('--members', '1');
    child.kill('SIGINT');
    child.kill('SIGINT');
    expect((await ended).code).toBe(0);
  });

  it('exits immediately and kills its members on a second signal', async () => {
    const { child, ended, ready } = await home.up();
    // A member suspended without the supervisor's knowledge blocks a graceful shutdown.
    process.kill(ready.members[0]?.pid ?? 0, 'SIGSTOP');
    child.kill('SIGTERM');
    await expect.poll(() => ready.members.slice(1).some(({ pid }) => isAlive(pid))).toBe(false);
    // Long enough not to count as npm's duplicate signal, but shorter than the member's stop timeout.
    await sleep(600);
    child.kill('SIGTERM');
    expect((await ended).code).toBe(130);
    const someAlive = (): boolean => ready.members.some(({ pid }) => isAlive(pid));
    await expect.poll(someAlive).toBe(false);
    expect(readdirSync(join(home.folder, 'instances'))).toEqual([]);
  });

  it('leaves no members running when killed, and restarts with its data', async () => {
    const first = await home.up();
    await createZnode(first, '/kept', 'yes');
    first.child.kill('SIGKILL');
    await first.ended;
    await expect.poll(() => first.ready.members.some(({ pid }) => isAlive(pid))).toBe(false);
    expect(await exitCodeOf('status')).toBe(3);
    expect(readdirSync(join(home.folder, 'instances'))).toEqual([]);
    await home.up();
    expect(String((await home.run(['get', '/kept'])).stdout)).toBe('yes');
  });
});

describe('failure and recovery', () => {
  it('accepts writes and reports degraded health after the leader is killed', async () => {
    const up = await home.up();
    const leader = leaderOf(up.ready);
    await createZnode(up, '/a', 'before');
    expect(await home.json('kill', 'leader')).toMatchObject({ member: leader });
    await expect.poll(() => exitCodeOf('set', '/a', 'after'), { timeout: 20_000 }).toBe(0);
    await waitForHealth(up, 'degraded');
    expect(await home.json('status')).toMatchObject({ ensemble: { health: { level: 'degraded' } } });
    expect(await exitCodeOf('kill', String(leader))).toBe(1);
    expect(await exitCodeOf('start', String(leader))).toBe(0);
    await waitForHealth(up, 'healthy');
    expect(String((await home.run(['get', '/a'])).stdout)).toBe('after');
  });

  it('rejects "leader" as a target when there is no leader', async () => {
    await home.up('--members', '1');
    await home.json('kill', 'leader');
    await expect.poll(() => exitCodeOf('kill', 'leader')).toBe(4);
  });

  it('serves commands while each member is paused in turn', async () => {
    const up = await home.up();
    const { ready } = up;
    await createZnode(up, '/a', '0');
    for (const { id } of ready.members) {
      await sendCommand(up, 'member.pause', { member: id });
      await setZnode(up, '/a', String(id));
      expect(String((await home.run(['get', '/a'])).stdout)).toBe(String(id));
      await sendCommand(up, 'member.resume', { member: id });
      await waitForHealth(up, 'healthy');
    }
  });

  it('elects a new leader during a partition and recovers after healing', async () => {
    const up = await home.up();
    const { ready } = up;
    const leader = leaderOf(ready);
    const others = ready.members.map(({ id }) => id).filter((id) => id !== leader);
    expect(await exitCodeOf('partition', `${leader}/${others.join(',')}`)).toBe(0);
    await expect
      .poll(() => readEnsemble(up).then((view) => view.leader))
      .toSatisfy((id) => others.includes(Number(id)));
    await expect.poll(() => exitCodeOf('create', '/cut', 'x'), { timeout: 20_000 }).toBeOneOf([0, 1]);
    expect(await exitCodeOf('fault', 'heal')).toBe(0);
    await waitForHealth(up, 'healthy');
    expect(String((await home.run(['get', '/cut'])).stdout)).toBe('x');
  });

  it('exits 4 without quorum and accepts writes once quorum is restored', async () => {
    const up = await home.up();
    const { ready } = up;
    await createZnode(up, '/a', 'x');
    const leader = leaderOf(ready);
    const other = ready.members.find(({ id }) => id !== leader)?.id ?? 0;
    await home.json('pause', String(leader));
    await home.json('kill', String(other));
    const before = performance.now();
    expect(await exitCodeOf('set', '/a', 'y')).toBe(4);
    expect(performance.now() - before).toBeLessThan(12_000);
    expect(await home.json('status')).toMatchObject({ ensemble: { health: { level: 'noQuorum' } } });
    await home.json('resume', String(leader));
    await home.json('start', String(other));
    await waitForHealth(up, 'healthy');
    await expect.poll(() => exitCodeOf('set', '/a', 'z'), { timeout: 20_000 }).toBe(0);
  });

  it('keeps znode subscriptions updated while each member is killed in turn', async () => {
    const up = await home.up();
    const client = await openConsole(up);
    await createZnode(up, '/live', '0');
    client.send({ kind: 'subscribe', id: 1, view: { kind: 'znode', path: '/live' } });
    client.send({ kind: 'subscribe', id: 2, view: { kind: 'children', path: '/live' } });
    const receivedValues = (): unknown[] =>
      client.messages.flatMap((message) => {
        const content = contentOf(message);
        if (content?.view !== 'znode' || content.znode.kind !== 'present') return [];
        return [Buffer.from(content.znode.value.data.base64, 'base64').toString()];
      });
    await expect.poll(receivedValues).toEqual(['0']);
    for (const { id } of up.ready.members) {
      await sendCommand(up, 'member.kill', { member: id });
      await setZnode(up, '/live', String(id));
      await expect.poll(() => receivedValues().at(-1)).toBe(String(id));
      await sendCommand(up, 'member.start', { member: id });
      await waitForHealth(up, 'healthy');
    }
    await createZnode(up, '/live/child');
    await expect
      .poll(() => client.messages.findLast((message) => contentOf(message)?.view === 'children'))
      .toMatchObject({ content: { children: { total: 1 } } });
    client.socket.close();
  });
});

describe('instance discovery and usage', () => {
  it('requires --data when several instances are running', async () => {
    await home.up('--members', '1');
    await home.up('--members', '1', '--data', join(home.folder, 'second'));
    const ambiguous = await home.run(['status']);
    expect([ambiguous.code, ambiguous.stderr.includes('--data')]).toEqual([2, true]);
    expect(await exitCodeOf('status', '--data', join(home.folder, 'second'))).toBe(0);
    expect(await exitCodeOf('status', '--data', join(home.folder, 'third'))).toBe(3);
  });

  it('suggests `muster up` when no instance is running', async () => {
    const none = await home.run(['ls', '/', '--json']);
    expect([none.code, JSON.parse(String(none.stdout))]).toMatchObject([
      3,
      { ok: false, error: { code: 'noInstance' } },
    ]);
    expect(none.stderr).toContain('muster up');
  });

  it.each([
    [['kill', 'two']],
    [['kill']],
    [['partition', '1,2/2']],
    [['set', '/a']],
    [['set', '/a', 'b', '-v', 'x']],
    [['up', '--members', '2']],
    [['up', '--client-port', '70000']],
    [['nonsense']],
    [[]],
  ])('rejects the arguments %j', async (args) => {
    expect(await exitCodeOf(...args)).toBe(2);
  });

  it.each(['up', 'status', 'kill', 'partition', 'create', 'get', 'log', 'transfer', 'recover'])(
    'includes an example in the help for %s',
    async (name) => {
      const { code, stdout } = await runSourceCli([name, '--help']);
      expect([code, stdout.includes(`$ muster ${name}`)]).toEqual([0, true]);
    },
  );
});
