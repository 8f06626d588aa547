/** `muster du` at the exact limits of Apache's server and Java client. */
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type TreeUsage, treeUsage } from '#api/tree/tree-usage.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { type ApacheEnsemble, type ApacheServer, startApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { selectedRelease } from '#client/testing/selected-release.ts';
import { runExternal } from './testing/external-program.ts';
import { compileJava, findJava } from './testing/java.ts';
import { MusterHome } from './testing/muster-process.ts';

describe.skipIf(!findJava().ok)('muster du on Apache ZooKeeper', () => {
  let apache: ApacheEnsemble;
  let server: ApacheServer;
  let home: MusterHome;
  let client: ZkClient;
  const connect = () =>
    createZkClient({ servers: apache.connect, sessionTimeoutMs: 40_000, requestTimeoutMs: 60_000 });

  beforeAll(async () => {
    // A busy JVM does not encode 70 MB within the default timeout.
    vi.stubEnv('MUSTER_SESSION_TIMEOUT', '40');
    apache = await startApacheEnsemble({
      members: 1,
      tickMs: 2_000,
      heapMegabytes: 1_536,
      ...selectedRelease,
    });
    server = apache.servers[0] as ApacheServer;
    home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
    client = connect();
  });
  afterAll(async () => {
    await client?.close();
    await home?.cleanUp();
    await apache?.close();
  });

  async function du(...args: readonly string[]): Promise<TreeUsage & { readonly exit: number | null }> {
    const { code, stdout } = await home.run(['du', ...args, '--json']);
    const result = JSON.parse(String(stdout));
    expect(result.error).toBeUndefined();
    return { exit: code, ...treeUsage.parse(result) };
  }

  /** The names with their length fields have `bytes` in all. */
  async function createChildren(parent: string, bytes: number, { owner = client, count = 4 } = {}) {
    const mode = owner === client ? 'persistent' : 'ephemeral';
    await expectSuccess(client.create({ path: parent }));
    for (let index = 0; index < count; index += 1) {
      const length = Math.floor((bytes + index) / count) - 4;
      await expectSuccess(owner.create({ path: `${parent}/${`${index}-`.padEnd(length, 'x')}`, mode }));
    }
  }

  it('agrees with the Java client to the byte, on a connection and on the data directory', async () => {
    for (const [name, excess] of [
      ['fits', 0],
      ['over', 1],
    ] as const) {
      const bytes = clientFrameBytesMax - 88 + excess;
      await expectSuccess(client.create({ path: `/value-${name}`, data: new Uint8Array(bytes) }));
      await createChildren(`/list-${name}`, bytes);
    }
    await expectSuccess(client.create({ path: '/lock', mode: 'ephemeral' }));
    const usage = await du('--connection', apache.connect, '--top', '2');
    const responses = [...usage.values, ...usage.childLists];
    const java = await compileJava('ReadLimits', join(home.folder, 'classes'));
    const read = await runExternal({
      ...java,
      args: [...java.args, apache.connect, ...responses.map(({ path }) => path)],
    });
    expect(read.lines).toEqual(
      responses.map(({ path, shareOfLimit }) => `${path} ${shareOfLimit > 1 ? 'CONNECTIONLOSS' : 'read'}`),
    );
    expect(responses.map(({ responseBytes }) => responseBytes - clientFrameBytesMax)).toEqual([1, 0, 1, 0]);
    expect(usage).toMatchObject({ exit: 0, sessions: [{ session: String(client.exactSessionId) }] });
    const { values, childLists, sessions, overLimit } = usage;
    expect(await du('--dir', server.dataFolder, '--top', '2')).toMatchObject({
      exit: 0,
      values,
      childLists,
      sessions,
      overLimit,
    });
  });

  it('reads a snapshot without its logs, and says so', async () => {
    const copy = join(home.folder, 'copy');
    cpSync(server.dataFolder, copy, { recursive: true });
    for (const name of readdirSync(copy)) if (name.startsWith('log.')) rmSync(join(copy, name));
    expect(await du('--dir', copy)).toMatchObject({ exit: 1, warnings: [{ kind: 'incompleteTree' }] });
  });

  it('measures a list that is too large to receive', { tags: ['exhaustive'] }, async () => {
    await createChildren('/wide', 70_000_000, { count: 100 });
    const usage = await du('--connection', apache.connect, '--top', '1');
    expect(usage).toMatchObject({
      exit: 1,
      childLists: [{ path: '/wide', children: 100, responseBytes: 70_000_088, isPartial: false }],
      unreadable: { listed: [{ path: '/wide', why: 'tooLarge' }] },
    });
    expect((await du('--dir', server.dataFolder, '--top', '1')).subtrees[0]?.bytes).toBe(
      usage.subtrees[0]?.bytes,
    );
  });

  it('predicts to the byte which closeSession keeps the server from starting', {
    tags: ['exhaustive'],
  }, async () => {
    for (const excess of [0, 1]) {
      const owner = connect();
      const parent = `/owned-${excess}`;
      await createChildren(parent, 2 * clientFrameBytesMax - 48 - 4 * (parent.length + 1) + excess, {
        owner,
      });
      expect((await du(parent, '--connection', apache.connect)).overLimit.sessions).toBe(excess);
      await owner.close();
      await server.kill();
      if (excess === 0) await server.start();
      else await expect(server.start()).rejects.toThrow('exited with 1 before it was serving');
    }
  });
});
