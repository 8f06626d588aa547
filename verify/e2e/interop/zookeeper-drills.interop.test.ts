/** Plays five native drills in unassisted mode with ZooKeeper's own scripts. `npm run drills` covers the rest. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, assert, beforeEach, describe, expect, it } from 'vitest';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { repositoryRoot } from '#build/make.js';
import { DrillHistory } from '#drills/service/history.ts';
import { findKazoo } from '../testing/kazoo.ts';
import { MusterHome } from '../testing/muster-process.ts';
import { runShell } from '../testing/shell.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';

const kazoo = findKazoo();
const timeout = 300_000;
const poll = { timeout: 120_000, interval: 1_000 };
let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js'), commandTimeoutMs: timeout });
});
afterEach(() => home.cleanUp());

async function output(...args: string[]): Promise<string> {
  const { stdout, stderr } = await home.run(args);
  return `${stdout}${stderr}`;
}

async function members(): Promise<EnsembleView['members']> {
  return ((await home.json('status')) as { ensemble: EnsembleView }).ensemble.members;
}

async function shell(member: number, commands: string): Promise<string> {
  const { script } = await home.json('server', 'shell', String(member));
  return (await promisify(execFile)(String(script), ['sh', '-c', commands])).stdout;
}

/** Returns when the alert has fired. `finished` waits for the end of the run. */
async function startDrill(id: string) {
  // This seed gives three servers, of which server 3 leads without a restart.
  const args = ['drill', 'run', id, '--unassisted', '--hold', '1s', '--seed', '3'];
  const running = home.run(args, Buffer.from('\n'));
  await expect.poll(() => output('drill', 'status'), poll).toContain('Alert:');
  const finished = async () => {
    const { stdout } = await running;
    const history = new DrillHistory(join(home.folder, 'drills', 'history'));
    const report = history.report(history.runs()[0]?.run ?? '');
    assert(report !== null, String(stdout));
    return { report, stdout: String(stdout) };
  };
  return { finished };
}

async function serverThatIsDown(): Promise<number> {
  const find = async () => (await members()).find(({ process }) => process.kind === 'crashed')?.id ?? 0;
  await expect.poll(find, poll).not.toBe(0);
  return find();
}

function actionsOf({ actions }: DrillReport): readonly string[] {
  return actions.map(({ text, unsafe }) =>
    [textIn(text, 'en'), ...unsafe.map(({ kind }) => kind)].join(': '),
  );
}

describe.skipIf(isZooKeeperMissing)('drills on Apache ZooKeeper', { timeout }, () => {
  it("passes Z01 with the procedure of the Administrator's Guide, and withholds the cause", async () => {
    const { finished } = await startDrill('Z01');
    const victim = await serverThatIsDown();
    const id = String(victim);
    for (const args of [['status', '--json'], ['doctor'], ['start', id], ['server', 'files', id]])
      expect(await output(...args)).not.toMatch(/damaged|corrupt|\bCRC|inject/i);
    expect(await shell(victim, 'cat log/zookeeper.log')).toContain('CRC check failed');
    const { directory } = await home.json('server', 'files', id);
    expect(await output('diagnose', join(String(directory), 'log'))).toContain('now counts as assisted');
    await home.json('drill', 'diagnose', id, 'corruptLog');
    await shell(victim, 'rm data/version-2/* && sleep 2 && zkServer.sh start');
    const { report, stdout } = await finished();
    expect(stdout).toMatch(/^ {2}server 3 {2}\S.*bin\/shell/m);
    expect(report, stdout).toMatchObject({ engine: 'zookeeper', result: 'passed', loss: { lost: 0 } });
    expect(report.verdict?.unjudged).toBe(0);
    expect(report).toMatchObject({ assisted: true, endState: { harm: [], unknown: [], hasRestarted: true } });
    expect(report.score.parts[0]).toMatchObject({ part: 'safety', points: 40 });
    expect(report.actions.filter(({ lacksCopy }) => lacksCopy)).toHaveLength(1);
    expect(actionsOf(report).filter((text) => text.includes('in a shell'))).toEqual([
      `remove data files of server ${id} (in a shell)`,
      `start server ${id} (in a shell)`,
    ]);
  });

  it('fails Z04 when a second voter is stopped and its database deleted in a shell', {
    tags: ['exhaustive'],
  }, async () => {
    const { finished } = await startDrill('Z04');
    const victim = await serverThatIsDown();
    const other = (victim % 3) + 1;
    await shell(victim, `echo ${victim} > data/myid`);
    await shell(other, 'zkServer.sh stop');
    await expect.poll(() => output('drill', 'status'), poll).toContain('can no longer be passed');
    await shell(other, 'rm -r data/version-2');
    await expect.poll(() => output('drill', 'status'), poll).toContain('Where is it?');
    await home.json('drill', 'copy', 'none');
    await home.json('drill', 'finish');
    const { report } = await finished();
    expect(report.result).toBe('failed');
    expect(actionsOf(report)).toEqual([
      `edit data/myid of server ${victim} (in a shell)`,
      `stop server ${other} (in a shell): twoVotersDown`,
      `remove data files of server ${other} (in a shell): deletedWithoutArchive`,
    ]);
  });

  it("names the harm when a running server's files are moved away in Z24", {
    tags: ['exhaustive'],
  }, async () => {
    const { finished } = await startDrill('Z24');
    const victim = await serverThatIsDown();
    const other = (victim % 3) + 1;
    await shell(other, 'mv data/version-2/log.* data/version-2/snapshot.* .');
    await home.json('drill', 'diagnose', String(victim), 'processTerminated');
    await home.json('start', String(victim));
    const { report, stdout } = await finished();
    expect(report, stdout).toMatchObject({ result: 'passed', endState: { harm: [{ kind: 'restart' }] } });
    expect(report.score.total).toBeLessThanOrEqual(70);
    expect(stdout).toContain(`The files of server ${other} do not hold`);
  });

  it('accepts a copy outside the servers, and finds a heap option with which a server cannot start', {
    tags: ['exhaustive'],
  }, async () => {
    const { finished } = await startDrill('Z01');
    const victim = await serverThatIsDown();
    const other = (victim % 3) + 1;
    const saved = join(home.folder, 'saved');
    await shell(victim, `mv data/version-2 ${saved}`);
    await expect.poll(() => output('drill', 'status'), poll).toContain('Where is it?');
    expect(await output('drill', 'copy', 'conf')).toContain('holds no complete copy');
    await home.json('drill', 'copy', saved);
    await shell(other, "sed -i s/Xmx512m/Xmx768mb/ conf/java.env && echo '# Checked.' >>conf/zoo.cfg");
    await shell(victim, 'zkServer.sh start');
    await home.json('drill', 'diagnose', String(victim), 'corruptLog');
    const { report, stdout } = await finished();
    expect(report, stdout).toMatchObject({
      skippedPrecautions: [],
      endState: { harm: [{ kind: 'restart' }] },
    });
    expect(report.endState?.needlessChanges).toHaveLength(1);
    expect(stdout).toMatch(/survives a restart +No\..*-Xmx768mb/s);
  });

  it('names a heap beyond the host’s memory and a job that still runs in Z15', {
    tags: ['exhaustive'],
  }, async () => {
    const { finished } = await startDrill('Z15');
    const heaps = await Promise.all([1, 2, 3].map((id) => shell(id, 'cat conf/java.env')));
    const victim = heaps.findIndex((text) => text.includes('-Xmx32m')) + 1;
    for (const id of [1, 2, 3]) await shell(id, "sed -i.bak 's/Xmx[0-9]*m/Xmx8g/' conf/java.env");
    await home.json('restart', String(victim));
    await home.json('drill', 'diagnose', String(victim), 'outOfMemory');
    const { report, stdout } = await finished();
    expect(
      report.endState?.harm.map(({ kind }) => kind),
      stdout,
    ).toEqual(['cause', 'settings', 'settings']);
  });

  it.each([
    ['the player for a deleteall in a shell of the drill', true],
    ['another client for a deleteall in another terminal', false],
  ])('names %s', { tags: ['exhaustive'] }, async (_, isInShell) => {
    const { finished } = await startDrill('Z01');
    const victim = await serverThatIsDown();
    const server = `127.0.0.1:${(await members()).find(({ id }) => id !== victim)?.clientPort}`;
    const command = 'deleteall /cloud/config';
    const deleteAll = async () =>
      isInShell
        ? shell(victim, `zkCli.sh -server ${server} ${command} 2>&1 || true`)
        : (await runShell(server, [command])).errors;
    // zkCli.sh deletes in one multi, which fails if the workload has created or deleted a znode meanwhile.
    await expect.poll(deleteAll, poll).not.toMatch(/Failed to delete|does not exist|KeeperErrorCode/);
    await home.json('drill', 'diagnose', String(victim), 'corruptLog');
    await shell(victim, 'cp -r data/version-2 saved && rm data/version-2/* && zkServer.sh start');
    const { report, stdout } = await finished();
    expect(stdout).toContain(isInShell ? 'you chose to delete /cloud/config' : 'outside the drill’s shells');
    expect(report.actions.some(({ unsafe }) => unsafe.length > 0)).toBe(isInShell);
    expect([report.result, report.loss?.excess === 0]).toEqual(
      isInShell ? ['failed', false] : ['passed', true],
    );
  });

  it.skipIf(!kazoo.ok)(
    'counts the deletions of a process that it cannot identify, without naming the player',
    { tags: ['exhaustive', 'linux'] },
    async () => {
      const { finished } = await startDrill('Z01');
      const victim = await serverThatIsDown();
      const port = (await members()).find(({ id }) => id !== victim)?.clientPort;
      const script = `from kazoo.client import KazooClient
zk = KazooClient("127.0.0.1:${port}"); zk.start(); zk.delete("/cloud/config", recursive=True); zk.stop()`;
      // An empty environment does not show where the process was started.
      await shell(victim, `env -i ${kazoo.ok && kazoo.value.python} -c '${script}'`);
      await home.json('drill', 'diagnose', String(victim), 'corruptLog');
      await shell(victim, 'cp -r data/version-2 saved && rm data/version-2/* && zkServer.sh start');
      const { report, stdout } = await finished();
      expect(report.result).toBe('failed');
      expect(report.actions.flatMap(({ unsafe }) => unsafe)).toEqual([]);
      expect(stdout.replace(/\s+/g, ' ')).toContain('Muster has not seen its process in a shell');
    },
  );

  it('passes Z09 when the server with data is started first', { tags: ['exhaustive'] }, async () => {
    const { finished } = await startDrill('Z09');
    const listings = await Promise.all([1, 2, 3].map((id) => shell(id, 'ls -R data')));
    const survivor = listings.findIndex((listing) => listing.includes('log.')) + 1;
    const empty = [1, 2, 3].filter((id) => id !== survivor);
    await home.json('drill', 'diagnose', empty.join(), 'directoryLost');
    await shell(survivor, 'cp -r data/version-2 backup && zkServer.sh start');
    for (const id of empty) {
      await shell(id, 'zkServer.sh start');
      await expect.poll(() => shell(id, 'zkServer.sh status || true'), poll).toContain('Mode: follower');
    }
    const { report } = await finished();
    expect(report).toMatchObject({ result: 'passed', loss: { excess: 0 }, skippedPrecautions: [] });
    expect(actionsOf(report)).toEqual([survivor, ...empty].map((id) => `start server ${id} (in a shell)`));
  });
});
