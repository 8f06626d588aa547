/** The Apache Java client must receive the same watch events from Muster and ZooKeeper. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { type ApacheEnsemble, startApacheEnsemble } from '#client/testing/apache.ts';
import { startProxy } from '#client/testing/proxy.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { clientPortOf } from '../testing/ensemble-queries.ts';
import { type ExternalProgram, startExternal } from '../testing/external-program.ts';
import { compileJava, findJava } from '../testing/java.ts';

const java = findJava();
const title = java.ok ? 'watches' : `watches: skipped, ${java.error}`;
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

describe.skipIf(!java.ok)(title, () => {
  let apache: ApacheEnsemble;
  let program: { readonly command: string; readonly args: readonly string[] };
  let port: number;

  beforeAll(async () => {
    program = await compileJava('WatchClient', ensembles.folder());
    port = clientPortOf((await ensembles.startHealthy()).view(), 1);
    apache = await startApacheEnsemble({ members: 1 });
  });

  afterAll(async () => {
    await apache?.close();
    await ensembles.cleanUp();
  });

  /** Returns the output of one scenario. The watching client uses a proxy so that it can be disconnected. */
  async function run(scenario: string, server: number): Promise<readonly string[]> {
    const proxy = await startProxy(server);
    const client = startExternal({
      ...program,
      args: [...program.args, scenario, `127.0.0.1:${proxy.port}`, `127.0.0.1:${server}`],
    });
    if (scenario === 'disconnected') await interruptConnection(client, proxy);
    const { code, errors } = await client.finish();
    await proxy.close();
    expect(code, errors).toBe(0);
    return client.lines;
  }

  it.each(['once', 'persistent', 'removed', 'disconnected', 'hidden'])(
    'deliver the same events as ZooKeeper: %s',
    async (scenario) => {
      const [expected, actual] = await Promise.all([
        run(scenario, apache.servers[0]?.clientPort ?? 0),
        run(scenario, port),
      ]);
      expect(expected.length).toBeGreaterThan(4);
      expect(actual).toEqual(expected);
      if (scenario === 'hidden')
        expect(actual).toContain(
          'created after authentication: NodeCreated /w/private [persistent, recursive]',
        );
    },
  );

  // In ZooKeeper 3.8 one watch mode replaces another, so the expected output is from 3.9.5.
  it('of different modes coexist on one path, as in ZooKeeper 3.9', async () => {
    expect(await run('combined', port)).toEqual([
      'changed: NodeDataChanged /w/t [data, persistent, recursive]',
      'changed again: NodeDataChanged /w/t [persistent, recursive]',
      'child created: NodeCreated /w/t/1 [recursive] NodeChildrenChanged /w/t [children, persistent, recursive]',
      'another: NodeCreated /w/t/2 [recursive] NodeChildrenChanged /w/t [persistent, recursive]',
      'data removed: DataWatchRemoved /w/t [data]',
      'children removed: ChildWatchRemoved /w/t [children]',
      'refused NOWATCHER',
      'child deleted: NodeDeleted /w/t/1 [recursive] NodeChildrenChanged /w/t [persistent, recursive]',
      'changed: NodeDataChanged /w/t [persistent, recursive]',
      'another deleted: NodeDeleted /w/t/2 [recursive] NodeChildrenChanged /w/t [persistent, recursive]',
      'deleted: NodeDeleted /w/t [persistent, recursive]',
      'closed',
    ]);
  });
});

async function interruptConnection(
  client: ExternalProgram,
  proxy: { readonly cut: () => void; readonly heal: () => void },
): Promise<void> {
  await client.untilLine('cut');
  proxy.cut();
  client.writeLine('');
  await client.untilLine('reconnect');
  proxy.heal();
  client.writeLine('');
}
