/** `status` while the leader of real ZooKeeper servers is suspended with SIGSTOP. */
import { join } from 'node:path';
import { assert, describe, expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { startApacheEnsemble } from '#client/testing/apache.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { readEnsemble, waitForHealth } from '../testing/instance-console.ts';
import { MusterHome } from '../testing/muster-process.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';

function createHome(): MusterHome {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  onTestFinished(() => home.cleanUp());
  return home;
}

function freeze(pid: number | null | undefined): void {
  assert(typeof pid === 'number');
  process.kill(pid, 'SIGSTOP');
  onTestFinished(() => void process.kill(pid, 'SIGCONT'));
}

describe.skipIf(isZooKeeperMissing)('a frozen leader', { tags: ['posix', 'exhaustive'] }, () => {
  it('is still named on the local engine after the next election', async () => {
    const home = createHome();
    const instance = await home.up('--engine', 'zookeeper');
    await waitForHealth(instance, 'healthy');
    const { leader, term } = await readEnsemble(instance);
    freeze(instance.ready.members.find(({ id }) => id === leader)?.pid);
    await expect.poll(async () => (await readEnsemble(instance)).term).toBeGreaterThan(term);
    expect(String((await home.run(['status'])).stdout)).toContain(`${leader} was the leader`);
  });

  it('is named on a connection, which claims no failure tolerance', async () => {
    // With this tick, the followers wait 100 s for their leader.
    const apache = await startApacheEnsemble({ members: 3, tickMs: 10_000 });
    onTestFinished(() => apache.close());
    const states = await Promise.all(
      apache.servers.map(({ clientPort }) => fourLetterWord(clientPort, 'srvr')),
    );
    const index = states.findIndex((text) => text.includes('Mode: leader'));
    freeze(apache.servers[index]?.pid);
    const text = String((await createHome().run(['status', '--connection', apache.connect])).stdout);
    expect(text).toContain('failure tolerance unknown');
    expect(text).toMatch(new RegExp(`Member ${index + 1} \\S+ is probably the leader`));
  });
});
