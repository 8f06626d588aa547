/** Watches as Apache's Java client sees them: the same steps must tell the same, here and with ZooKeeper. */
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

  /** What the program prints of one part, with the server that it watches behind a cable that can be cut. */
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
    'tell the same as ZooKeeper: %s',
    async (part) => {
      const theirs = await run(part, apache.servers[0]?.clientPort ?? 0);
      expect(theirs.length).toBeGreaterThan(4);
      expect(await run(part, port)).toEqual(theirs);
    },
  );

  // ZooKeeper 3.8 lets one kind of watch replace another. This is what 3.9.5 tells.
  it('of several kinds on one path stand side by side, as from 3.9 on', async () => {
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
