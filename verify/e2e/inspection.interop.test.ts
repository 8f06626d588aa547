/** Who holds a lock, who watches it and what changed, with real recipes: locally, remotely and in data files. */
import { join } from 'node:path';
import { afterAll, assert, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { engineNames } from '#api/engine/engines.ts';
import { hexId } from '#base/ids.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { quickStartFlags } from '#client/testing/real-server.ts';
import { findOnPath } from '#control/drivers/java/locations.ts';
import { findRuntime, JarDownloads } from '#features/shared/workload/applications/runtime.ts';
import { type ExternalProgram, startExternal } from './testing/external-program.ts';
import { createZnode, readEnsemble, sendCommand } from './testing/instance-console.ts';
import { findKazoo, kazooCommand } from './testing/kazoo.ts';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

const isMissing = !findKazoo().ok || isZooKeeperMissing;
const hasMaven = findOnPath('mvn', process.env) !== null;

for (const engine of engineNames) {
  describe.skipIf(isMissing)(
    `inspection on ${engine}`,
    { tags: engine === 'raft' ? [] : ['exhaustive'] },
    () => {
      let home: MusterHome;
      let instance: StartedInstance;
      let kazoo: ExternalProgram;
      const tableOf = (path: string) => sendCommand(instance, 'tree.table', { path, offset: 0, limit: 10 });
      const remote = () => ['--connection', instance.ready.connect];
      const output = async (...args: string[]) => {
        const { code, stdout, stderr } = await home.run(args);
        expect(code, stderr).toBe(0);
        return String(stdout);
      };

      beforeAll(async () => {
        home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
        instance = await home.up('--engine', engine, '--members', '1');
        kazoo = startExternal(kazooCommand('contenders', instance.ready.connect));
        await kazoo.untilLine('ready');
      });
      afterAll(async () => {
        kazoo?.kill();
        await home.cleanUp();
      });

      async function expectQueues(root: string, program: ExternalProgram): Promise<void> {
        const queues = { mutex: 'a0 b1 c2', primary: 'a0 b1 c2', shared: 'a0 b0 c1 d2' };
        const holders: string[] = [];
        for (const [name, queue] of Object.entries(queues)) {
          const rows = (await tableOf(`${root}/${name}`)).children.map(({ value, contender }) => ({
            client: typeof value === 'string' ? value : value.text,
            position: contender?.position,
          }));
          expect(rows.map(({ client, position }) => client + position).join(' ')).toBe(queue);
          holders.push(
            ...rows.flatMap(({ client, position }) =>
              position === 0 ? `holds ${root}/${name} ${client}` : [],
            ),
          );
        }
        expect(holders).toEqual(program.lines.filter((line) => line.startsWith('holds')));
      }

      it("marks the holders and queues of kazoo's recipes", () => expectQueues('/kazoo', kazoo));

      it('names the next contender as the watcher of the holder', async () => {
        const [holder, next] = (await tableOf('/kazoo/mutex')).children;
        assert(holder && next?.stat);
        const [path, session] = [`/kazoo/mutex/${holder.name}`, next.stat.ephemeralOwner];
        const watched = async (text: string) =>
          (await sendCommand(instance, 'watch.list', { text, exact: true, member: null, count: 10 })).paths;
        await expect.poll(() => watched(path)).toMatchObject([{ path, watchers: [{ session }] }]);
        expect(await watched('/kazoo/mutex')).toEqual([]);
        const { sessions } = await sendCommand(instance, 'session.list', {
          after: null,
          count: 10,
          only: [session, '7'],
        });
        expect(sessions.map(({ name }) => String(name))).toEqual(['b']);
        expect(await output('session', 'list', ...remote())).toMatch(/\w: Holder of kazoo\/mutex/);
        expect(await output('watches', path, ...remote())).toContain(hexId(session));
        expect(await output('session', 'show', session, ...remote())).toContain(path);
      });

      it('finds znodes by time of change and by owner, and prints ACLs', async () => {
        const [holder] = (await tableOf('/kazoo/mutex')).children;
        assert(holder?.stat);
        await createZnode(instance, '/flag');
        const since = new Date(
          (await sendCommand(instance, 'znode.stat', { path: '/flag' })).stat.mtimeMs,
        ).toISOString();
        const files = ['--dir', (await readEnsemble(instance)).members[0]?.dataFolder ?? ''];
        for (const source of engine === 'zookeeper' ? [[], remote(), files] : [[]]) {
          expect(await output('find', '/', '--since', since, ...source)).toBe(`${since}  /flag\n`);
          expect(
            await output('find', '/', '--since', '1h', '--owner', holder.stat.ephemeralOwner, ...source),
          ).toContain(holder.name);
          expect((await home.run(['find', '/missing', ...source])).code).toBe(1);
          expect(await output('getacl', '/flag', ...source)).toBe('world:anyone:cdrwa\n');
        }
      });

      it('lists the busiest session first', { tags: ['exhaustive'] }, async () => {
        const client = createZkClient({ servers: instance.ready.connect });
        await client.create({ path: '/noisy', mode: 'ephemeral' });
        const timer = setInterval(() => void client.exists('/'), 10);
        onTestFinished(async () => {
          clearInterval(timer);
          await client.close();
        });
        const busiest = async (...source: readonly string[]) =>
          (await output('session', 'list', '--rates', ...source)).split('\n')[1];
        expect(await busiest()).toMatch(new RegExp(`\\d\\.\\d +/noisy \\(.*, pid ${process.pid}\\)$`));
        expect(await busiest(...remote())).toMatch(/\d\.\d +\/noisy$/);
      });

      it.skipIf(!hasMaven)(
        "marks the holders and queues of Curator's recipes",
        { tags: ['exhaustive'] },
        async () => {
          // Hadoop depends on Curator.
          vi.stubEnv('MUSTER_HOME', join(repositoryRoot, '.cache/applications'));
          expect(await new JarDownloads().download('hdfs')).toMatchObject({ ok: true });
          const runtime = await findRuntime('hdfs');
          assert(runtime.ok);
          const source = join(import.meta.dirname, 'interop/Contenders.java');
          const curator = startExternal({
            command: runtime.value.java,
            args: [...quickStartFlags, '-cp', join(runtime.value.jars, '*'), source, instance.ready.connect],
          });
          onTestFinished(curator.kill);
          await curator.untilLine('ready');
          await expectQueues('/curator', curator);
        },
      );
    },
  );
}

it('names the four-letter word that a remote server does not allow', { tags: ['exhaustive'] }, async () => {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  onTestFinished(() => home.cleanUp());
  const { ready } = await home.up('--members', '1', '--four-letter-words', 'srvr');
  for (const [word, ...command] of [
    ['wchc', 'watches'],
    ['dump', 'session', 'list'],
  ]) {
    const { code, stderr } = await home.run([...command, '--connection', ready.connect]);
    expect(code).toBe(1);
    expect(stderr.split('\n')[0]).toContain(word);
  }
});
