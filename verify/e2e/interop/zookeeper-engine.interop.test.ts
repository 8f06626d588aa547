/** `muster up --engine zookeeper` on real servers: failover, recovery with ZooKeeper's tools, and shutdown. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ensembleView } from '#api/ensemble/ensemble.ts';
import { repositoryRoot } from '#build/make.js';
import { processStart } from '#control/supervisor/process-identity.ts';
import { MusterHome, type StartedInstance } from '../testing/muster-process.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';

describe.skipIf(isZooKeeperMissing)('the ZooKeeper engine', () => {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  // Property files and shell scripts both treat these characters specially.
  const data = join(home.folder, "the ensemble's data");
  let instance: StartedInstance;

  const view = async () => ensembleView.parse((await home.json('status'))['ensemble']);
  const processOf = async (id: number) => (await view()).members[id - 1]?.process;
  const untilHealthy = () =>
    expect.poll(async () => (await view()).health.level, { timeout: 90_000 }).toBe('healthy');
  const text = async (...args: string[]) => {
    const { stdout, stderr } = await home.run(args);
    return `${stdout}${stderr}`;
  };
  async function inShell(id: number, ...command: string[]): Promise<string> {
    const { script } = await home.json('server', 'shell', String(id));
    return (await promisify(execFile)(String(script), command, { timeout: 60_000 })).stdout;
  }

  beforeAll(async () => {
    instance = await home.up('--engine', 'zookeeper', '--data', data);
  });
  afterAll(() => home.cleanUp());

  it('reports one leader in ZooKeeper’s terms and rejects what the engine cannot do', async () => {
    await untilHealthy();
    await home.json('create', '/kept', 'value');
    expect(instance.ready.members.filter(({ role }) => role === 'leader')).toHaveLength(1);
    expect(await text('status')).toMatch(/epoch +zxid[\s\S]*0x\d+0{7}\w[\s\S]*Apache ZooKeeper 3\.\d/);
    expect(await text('member', 'replace', '2')).toContain('static server list');
    expect(await text('autopilot', 'on', 'replaceLost')).toContain('unavailable');
  });

  it('loses no acknowledged write when the autopilot restarts a killed leader', async () => {
    await home.json('workload', 'start');
    await home.json('autopilot', 'on');
    const { term } = await view();
    await home.json('kill', 'leader');
    await expect.poll(async () => (await view()).term).toBeGreaterThan(term);
    await untilHealthy();
    await home.json('autopilot', 'off');
    expect(await home.json('workload', 'stop')).toMatchObject({ verdict: { lostCount: 0 } });
  });

  it('names the startup error, and adopts the server after a repair with ZooKeeper’s tools', async () => {
    await inShell(1, 'zkServer.sh', 'stop');
    await expect.poll(() => processOf(1)).toEqual({ kind: 'stopped' });
    const folder = join(data, 'members/1/data/version-2');
    const log =
      readdirSync(folder)
        .filter((name) => name.startsWith('log.'))
        .sort()[0] ?? '';
    expect(await inShell(1, 'zkTxnLogToolkit.sh', join(folder, log))).toContain('/kept');
    writeFileSync(join(folder, 'currentEpoch'), '0');
    expect(await text('start', '1')).toContain('older than the last zxid');
    expect(await text('doctor')).toContain('muster server move-aside 1 data/version-2');

    await home.json('server', 'move-aside', '1', 'data/version-2');
    await inShell(1, 'zkServer.sh', 'start');
    await untilHealthy();
    const pid = Number(readFileSync(join(data, 'members/1/zookeeper_server.pid'), 'utf8'));
    expect(await processOf(1)).toEqual({ kind: 'up', pid });
    expect(await inShell(1, 'zkServer.sh', 'status')).toMatch(/Mode: (follower|leader)/);
    expect(await inShell(1, 'zkCli.sh', 'get', '/kept')).toMatch(/^value$/m);
    expect(await text('logs', '1', '--level', 'error')).toContain('Unable to load database on disk');
  });

  it('leaves no JVM behind when Muster is killed, including adopted and paused ones', async () => {
    await home.json('pause', '2');
    const pids = (await view()).members.flatMap(({ process }) => ('pid' in process ? [process.pid] : []));
    expect(pids).toHaveLength(3);
    instance.child.kill('SIGKILL');
    await expect.poll(() => pids.filter((pid) => processStart(pid) !== null)).toEqual([]);
  });

  it('remembers the engine of the data folder and rejects another', async () => {
    expect(await text('up', '--engine', 'raft', '--data', data)).toContain('belongs to the zookeeper engine');
    await home.up('--data', data);
    expect(await view()).toMatchObject({ engine: 'zookeeper' });
    expect(await text('get', '/kept')).toContain('value');
  });
});
