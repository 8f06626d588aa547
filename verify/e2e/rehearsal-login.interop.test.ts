/** Checks who can read the protected znodes of a real server in its rehearsals, and runs the printed login. */
import { spawnSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { type ApacheEnsemble, startApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { MusterHome, readyLine } from './testing/muster-process.ts';
import { readWithoutLogin } from './testing/read-without-login.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

const paths = ['/open', '/address', '/address/child'];

describe.skipIf(isZooKeeperMissing)('a rehearsal', { timeout: 180_000 }, () => {
  let apache: ApacheEnsemble;
  let home: MusterHome;

  beforeAll(async () => {
    apache = await startApacheEnsemble({ members: 1 });
    const client = createZkClient({ servers: apache.connect });
    const acl = [{ permissions: 31, scheme: 'ip', id: '127.0.0.1' }];
    const unlisted = [{ permissions: 30, scheme: 'world', id: 'anyone' }];
    for (const path of [...paths, '/unlisted', '/unlisted/app']) {
      const own = { '/address': acl, '/unlisted': unlisted }[path];
      await expectSuccess(
        client.create({ path, data: Buffer.from(`value of ${path}`), ...(own && { acl: own }) }),
      );
    }
    await client.close();
  });
  afterAll(() => apache?.close());
  beforeEach(() => {
    home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  });
  afterEach(() => home.cleanUp());

  async function start(...args: readonly string[]) {
    const started = await home.start(...args, '--json', '--no-open');
    return { ...started, connect: readyLine.parse(JSON.parse(started.line)).connect };
  }

  /** Follows the two lines that `muster status` prints. */
  async function readWithLogin(path: string): Promise<string> {
    const status = String((await home.run(['status'])).stdout);
    const [, command = '', login = ''] = /^ +(zkCli\.sh .*)\n +(addauth .*)$/m.exec(status) ?? [];
    const env = { ...process.env, PATH: `/usr/share/zookeeper/bin:${process.env['PATH']}` };
    const input = `${login}\nget ${path}\nquit\n`;
    return spawnSync('sh', ['-c', command], { input, env, encoding: 'utf8', timeout: 60_000 }).stdout;
  }

  function copyFiles(configuration: string): string {
    const folder = join(home.folder, 'input');
    cpSync(apache.servers[0]?.dataFolder ?? '', folder, { recursive: true });
    writeFileSync(join(folder, 'zoo.cfg'), configuration);
    return folder;
  }

  it('of files grants nothing to an address', async () => {
    const { connect } = await start('rehearse', '--from', copyFiles('clientPort=2181'));
    expect(await readWithoutLogin(connect, ['/open', '/address'])).toEqual(['ok', 'noAuth']);
    expect(await readWithLogin('/address')).toContain('value of /address');
  });

  it('of servers that require a login serves only its own', async () => {
    const { connect } = await start('rehearse', '--from', copyFiles('sessionRequireClientSASLAuth=true'));
    expect(String((await home.run(['get', '/open'])).stdout)).toContain('value of /open');
    const refused = await home.run(['get', '/open', '--connection', connect]);
    expect(refused.stderr).toMatch(/requires? (?:a login|authentication)/i);
    expect(String(refused.stdout)).toBe('');
  });

  it('protects a chroot that others could not find', async () => {
    const { connect } = await start('rehearse', '--connection', `${apache.connect}/unlisted/app`);
    expect(await readWithoutLogin(connect, ['/unlisted/app'])).toEqual(['noAuth']);
  });

  it.each([
    [
      ['--engine', 'zookeeper'],
      ['ok', 'noAuth', 'noAuth'],
    ],
    [
      ['--engine', 'paxos'],
      ['ok', 'noAuth', 'noAuth'],
    ],
    [['--keep-acls'], ['ok', 'ok', 'ok']],
    [['--open-acls'], ['ok', 'ok', 'ok']],
  ])(
    'with %j gives %j without a login, also after a restart',
    { tags: ['exhaustive'] },
    async (options, expected) => {
      const first = await start('rehearse', '--connection', apache.connect, ...options);
      expect(await readWithoutLogin(first.connect, paths)).toEqual(expected);
      const { instance } = (await home.json('status')) as { instance: { dataFolder: string } };
      first.child.kill();
      await first.ended;
      const { connect } = await start('up', '--data', instance.dataFolder);
      expect(await readWithoutLogin(connect, paths)).toEqual(expected);
      expect(await readWithLogin('/address')).toContain('value of /address');
    },
  );
});
