/** The Apache Java client must receive the same watch events from Muster and ZooKeeper. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '../../../build/make.js';
import { type ApacheEnsemble, startApacheEnsemble } from '../../client/testing/apache.ts';
import { startProxy } from '../../client/testing/proxy.ts';
import { TestEnsembles } from '../../supervisor/testing/test-ensemble.ts';
import { clientPortOf } from '../testing/ensemble-facts.ts';
import { type ForeignProgram, startForeign } from '../testing/foreign-program.ts';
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
  async function run(part: string, server: number): Promise<readonly string[]> {
    const cable = await startProxy(server);
    const client = startForeign({
      ...program,
      args: [...program.args, part, `127.0.0.1:${cable.port}`, `127.0.0.1:${server}`],
    });
    if (part === 'away') await cutAndMend(client, cable);
    const { code, errors } = await client.finish();
    await cable.close();
    expect(code, errors).toBe(0);
    return client.lines;
  }

  it.each(['once', 'lasting', 'removed', 'away', 'hidden'])(
    'deliver the same events as ZooKeeper: %s',
    async (part) => {
      const theirs = await run(part, apache.servers[0]?.clientPort ?? 0);
      expect(theirs.length).toBeGreaterThan(4);
      expect(await run(part, port)).toEqual(theirs);
    },
  );

  // In ZooKeeper 3.8 one watch mode replaces another, so the expected output is from 3.9.5.
  it('of different modes coexist on one path, as in ZooKeeper 3.9', async () => {
    expect(await run('together', port)).toEqual([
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

async function cutAndMend(
  client: ForeignProgram,
  cable: { readonly cut: () => void; readonly mend: () => void },
): Promise<void> {
  await client.untilLine('cut');
  cable.cut();
  client.say('');
  await client.untilLine('mend');
  cable.mend();
  client.say('');
}
