/** The znode commands with `--connection`, on Apache ZooKeeper. */

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, openAcl, type ZkClient } from '#client/client.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { selectedRelease } from '#client/testing/selected-release.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import { MusterHome, readyLine } from './testing/muster-process.ts';
import { readWithoutLogin } from './testing/read-without-login.ts';

const pollOptions = { timeout: 90_000, interval: 200 };

describe.skipIf(!findApache().ok)('the CLI on a remote cluster', () => {
  let apache: ApacheEnsemble;
  let home: MusterHome;
  let client: ZkClient;
  const consoles: ConsoleClient[] = [];

  beforeAll(async () => {
    apache = await startApacheEnsemble({
      members: 1,
      tickMs: 2_000,
      ...selectedRelease,
    });
    home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
    client = createZkClient({ servers: apache.connect, sessionTimeoutMs: 40_000 });
    for (const path of ['/prod', '/dev', '/prod/config', '/prod/config/a'])
      await expectSuccess(client.create({ path, data: Buffer.from(path) }));
    await home.json('connect', `${apache.connect}/prod`, '--name', 'prod', '--save-only');
    await home.json(
      'connect',
      `${apache.connect}/dev`,
      '--name',
      'dev',
      '--environment',
      'development',
      '--save-only',
    );
  });
  afterAll(async () => {
    for (const opened of consoles) opened.close();
    await client?.close();
    await home?.cleanUp();
    await apache?.close();
  });

  async function failure(args: readonly string[], input?: Uint8Array) {
    const { code, stdout } = await home.run([...args, '--json'], input);
    return { exit: code, ...JSON.parse(String(stdout)).error };
  }

  async function open(address: string): Promise<ConsoleClient> {
    const { origin, hash } = new URL(address);
    const opened = await connectConsole({
      url: origin,
      token: hash.replace('#token=', ''),
      connectTimeoutMs: 10_000,
    });
    if (!opened.ok) throw new Error(opened.error.why);
    consoles.push(opened.value);
    return opened.value;
  }

  it('writes to production and unsaved connections only when their name is repeated', async () => {
    expect(await home.json('ls', '/', '--connection', 'prod')).toMatchObject({ children: ['config'] });
    expect(await failure(['rm', '/config/a', '--connection', 'prod'])).toMatchObject({
      exit: 1,
      code: 'readOnly',
    });
    expect(await failure(['create', '/x', '--connection', apache.connect])).toMatchObject({
      code: 'readOnly',
    });
    expect(
      await failure(['set', '/config', 'x', '--connection', 'prod', '--allow-writes', 'dev']),
    ).toMatchObject({ exit: 2 });
    expect(await failure(['ls', '/', '--connection', 'prodd'])).toMatchObject({ exit: 2 });
    await home.json('set', '/config', 'on', '--connection', 'prod', '--allow-writes', 'prod');
    expect(String((await home.run(['get', '/prod/config', '--connection', apache.connect])).stdout)).toBe(
      'on',
    );
  });

  it('compares and copies between connections, then moves and deletes', async () => {
    const between = ['/config', '/config', '--from-connection', 'prod', '--connection', 'dev'];
    expect((await home.run(['diff', ...between])).code).toBe(1);
    await expectSuccess(client.create({ path: '/prod/config/lock', mode: 'ephemeral' }));
    expect(String((await home.run(['cp', ...between, '--dry-run'])).stdout)).toMatch(
      /1 ephemeral and skipped.*skipped +\/config\/lock/s,
    );
    expect(await home.json('cp', ...between)).toMatchObject({
      difference: { added: 2, skipped: 1 },
    });
    expect(await home.json('diff', ...between)).toMatchObject({ difference: { unchanged: 2, skipped: 1 } });
    expect(await home.json('mv', '/config', '/old', '--connection', 'dev')).toMatchObject({
      source: { deleted: 2 },
    });
    const { id } = await home.json('rm', '-r', '/old', '--connection', 'dev');
    await home.json('rm', '-r', '/old', '--confirm', String(id), '--connection', 'dev');
    expect(await expectSuccess(client.getChildren('/dev'))).toEqual([]);
  });

  it("gives ZooKeeper's advice for a TTL znode and an oversized value", async () => {
    const ttl = await failure(['create', '/ttl', '--ttl', '1000', '--connection', 'dev']);
    expect(`${ttl.what} ${ttl.todo}`).toMatch(/extendedTypesEnabled|requires ZooKeeper 3\.5/);
    const large = await failure(
      ['create', '/large', '--file', '-', '--connection', 'dev'],
      new Uint8Array(1_048_570),
    );
    expect(large.meaning).toContain('jute.maxbuffer');
  });

  it('rehearses on a copy, whose drills load the tree, without writing to the source', async () => {
    const acl = [{ permissions: 1, scheme: 'ip', id: '127.0.0.1' }];
    await expectSuccess(client.create({ path: '/prod/guarded', acl }));
    await expectSuccess(client.create({ path: '/prod/alive', mode: 'ephemeral' }));
    const nodeCount = async () =>
      /Node count: \d+/.exec(await fourLetterWord(apache.servers[0]?.clientPort ?? 0, 'srvr'))?.[0];
    const before = await nodeCount();
    const { line } = await home.start('rehearse', '--connection', 'prod', '--json', '--no-open');
    const ready = readyLine.parse(JSON.parse(line));
    const copy = await open(ready.console);
    expect(await home.json('ls', '/prod')).toMatchObject({ children: ['config', 'guarded'] });
    expect(await copy.command('znode.acl', { path: '/prod/guarded' })).toMatchObject({
      value: { acl: [{ scheme: 'digest' }] },
    });
    expect(await readWithoutLogin(ready.connect, ['/prod/config/a', '/prod/guarded'])).toEqual([
      'ok',
      'noAuth',
    ]);
    const started = await copy.command('drill.start', {
      drill: 'D01',
      operator: 'person',
      autopilot: false,
      seed: null,
      holdMs: null,
    });
    if (!started.ok) throw new Error(String(started.error.what));
    const drill = await open(started.value.console);
    await expect
      .poll(async () => (await drill.command('znode.stat', { path: '/rehearsal/config/a' })).ok, pollOptions)
      .toBe(true);
    const guarded = { path: '/rehearsal/guarded' };
    await expect.poll(async () => (await drill.command('znode.get', guarded)).ok, pollOptions).toBe(true);
    const ensemble = await drill.command('ensemble.read', {});
    expect(await readWithoutLogin(ensemble.ok ? ensemble.value.connect : '', [guarded.path])).toEqual([
      'noAuth',
    ]);
    expect(await nodeCount()).toBe(before);
  }, 180_000);

  it('rehearses without an oversized value and a quota, and names both', async () => {
    const source = await startApacheEnsemble({
      members: 1,
      ...selectedRelease,
      systemProperties: ['jute.maxbuffer=4194304'],
    });
    onTestFinished(() => source.close());
    const writer = createZkClient({ servers: source.connect });
    onTestFinished(() => writer.close());
    const sizes = {
      '/large': 2_000_000,
      '/large/child': 1_048_500,
      '/zookeeper/quota/large': 0,
      '/zookeeper/quota/large/zookeeper_limits': 0,
    };
    for (const [path, size] of Object.entries(sizes))
      await expectSuccess(
        writer.writeLarge({
          kind: 'create',
          path,
          data: Buffer.alloc(size, 'x'),
          acl: openAcl,
          mode: 'persistent',
          wantsStat: false,
        }),
      );
    const { line, child, ended } = await home.start(
      'rehearse',
      '--connection',
      source.connect,
      '--json',
      '--no-open',
    );
    const copy = await open(readyLine.parse(JSON.parse(line)).console);
    for (const [path, dataLength] of [
      ['/large', 0],
      ['/large/child', sizes['/large/child']],
    ] as const)
      expect(await copy.command('znode.stat', { path })).toMatchObject({ value: { stat: { dataLength } } });
    child.kill();
    expect((await ended).stderr).toMatch(/Quotas .*\/large.*without their values.*1\s\(\/large\)/s);
  });
});
