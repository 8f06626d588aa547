/** Runs `muster workload --connection` against Apache ZooKeeper while the test breaks and repairs it. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { WorkloadSecond } from '#api/workload/workload.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { selectedRelease } from '#client/testing/selected-release.ts';
import { hasSshd, startSshd, type TestSshd } from '#features/production/connections/access/testing/sshd.ts';
import { MusterHome } from './testing/muster-process.ts';

const jvm = {
  ...selectedRelease,
  tickMs: 200,
  configuration: ['initLimit=100', 'syncLimit=50', 'maxSessionTimeout=20000'],
};

describe.skipIf(!findApache().ok || !hasSshd)('a game day', () => {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  const connectionsFile = join(home.folder, 'connections.json');
  let apache: ApacheEnsemble;
  let sshd: TestSshd;
  let client: ZkClient;

  beforeAll(async () => {
    const jaas = join(home.folder, 'jaas.conf');
    writeFileSync(
      jaas,
      'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="right"; };',
    );
    const systemProperties = [
      'zookeeper.fips-mode=false',
      `java.security.auth.login.config=${jaas}`,
      'zookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    ];
    [apache, sshd] = await Promise.all([
      startApacheEnsemble({ members: 3, ...jvm, systemProperties }),
      startSshd(),
    ]);
    vi.stubEnv('PATH', sshd.searchPath);
    vi.stubEnv('MUSTER_PASSWORD', 'right');
    client = createZkClient({ servers: apache.connect, onExpiry: 'renew', requestTimeoutMs: 30_000 });
    await client.create({ path: '/app' });
    const common = {
      servers: `${apache.connect}/app`,
      environment: 'staging',
      protection: 'confirm',
      tls: null,
    };
    const connections = [
      { ...common, id: 'a', name: 'tunnelled', login: { scheme: 'sasl', user: 'ann' }, ssh: 'bastion' },
      // As saved before connections had SSH tunnels.
      { ...common, id: 'b', name: 'direct', login: { scheme: 'digest', user: 'ann' } },
    ];
    writeFileSync(connectionsFile, JSON.stringify({ format: 1, connections }));
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await Promise.all([client?.close(), home.cleanUp()]);
    await Promise.all([apache?.close(), sshd?.close()]);
  });

  async function start(...args: readonly string[]) {
    const { child, ended } = await home.start('workload', 'start', '--follow', '--json', ...args);
    let output = '';
    child.stdout?.on('data', (chunk) => {
      output += chunk;
    });
    const lines = () =>
      output
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line));
    return {
      child,
      async until(condition: (second: WorkloadSecond) => boolean) {
        const seen = lines().length;
        await vi.waitUntil(() => lines().slice(seen).some(condition), { timeout: 60_000 });
      },
      async stop() {
        child.kill('SIGINT');
        const { code } = await ended;
        return { code, report: lines().at(-1).report };
      },
    };
  }
  const isServing = ({ probe, writes }: WorkloadSecond) => probe === 'good' && writes.ok > 0;
  const isDown = ({ writes }: WorkloadSecond) => writes.ok === 0;
  async function childrenOf(path: string) {
    await client.sync(path);
    const listed = await client.getChildren(path);
    return listed.ok ? listed.value.toSorted() : listed.error.code;
  }

  it('reports a loss of quorum through a tunnel, and leaves other znodes alone', async () => {
    const path = '/app/shared';
    for (const own of [path, `${path}/shop`]) await client.create({ path: own, data: Buffer.from('mine') });
    const run = await start('--connection', 'tunnelled', '--path', '/shared');
    const [root] = await childrenOf(path);
    const foreign = `${path}/${root}/orders/note`;
    expect(await client.create({ path: foreign })).toMatchObject({ ok: true });
    const modes = await Promise.all(
      apache.servers.map(({ clientPort }) => fourLetterWord(clientPort, 'srvr')),
    );
    const leader = modes.findIndex((text) => text.includes('Mode: leader'));
    const victims = apache.servers.filter((_, index) => index !== (leader + 1) % 3);
    await Promise.all(victims.map((server) => server.kill()));
    await run.until(isDown);
    await Promise.all(victims.map((server) => server.start()));
    await run.until(isServing);
    const { code, report } = await run.stop();
    expect(report.verdict).toMatchObject({
      lostCount: 0,
      phantom: 0,
      broken: [],
      linearizability: { verdict: 'ok' },
    });
    expect(report.downtimeMs).toBeGreaterThanOrEqual(1_000);
    expect(report.elections).toBeGreaterThanOrEqual(1);
    expect(report.leftover).toContain('znodes that the workload did not create');
    expect(code).toBe(0);
    expect(JSON.parse(readFileSync(report.reportFile, 'utf8'))).toMatchObject(report);
    expect(await childrenOf(`${path}/${root}`)).toEqual(['orders']);
    expect(await childrenOf(`${path}/${root}/orders`)).toEqual(['note']);
    for (const own of [path, `${path}/shop`, foreign])
      expect(await client.exists(own)).toMatchObject({ value: { version: 0 } });
    expect(sshd.clientPids()).toEqual([]);
  });

  it('deletes the path that it created, with a connection saved by an earlier version', async () => {
    const saved = readFileSync(connectionsFile, 'utf8');
    const args = [
      '--connection',
      'direct',
      '--path',
      '/new/path',
      '--duration',
      '2s',
      '--profile',
      'finance',
    ];
    const { code, stdout } = await home.run(['workload', 'start', ...args]);
    expect(String(stdout)).toMatch(/Downtime: .*Elections: 0.*none were lost.*Linearizable: yes/s);
    expect(code).toBe(0);
    expect(await childrenOf('/app/new')).toBe('noNode');
    expect(readFileSync(connectionsFile, 'utf8')).toBe(saved);
  });

  it('refuses to start without permission to write', async () => {
    await client.create({ path: '/app/locked', acl: [{ permissions: 1, scheme: 'world', id: 'anyone' }] });
    const before = await childrenOf('/app');
    const unsaved = await home.run(['workload', 'start', '--connection', apache.connect, '--path', '/app/a']);
    expect(unsaved).toMatchObject({ code: 1, stderr: expect.stringContaining('read-only') });
    const denied = await home.run(['workload', 'start', '--connection', 'direct', '--path', '/locked/a']);
    expect(denied).toMatchObject({ code: 1, stderr: expect.stringContaining('noAuth') });
    expect(await childrenOf('/app')).toEqual(before);
  });

  it('leaves no ssh behind when Muster is killed', async () => {
    const { child } = await home.start('connect', 'tunnelled', '--json');
    expect(sshd.clientPids()).toHaveLength(1);
    child.kill('SIGKILL');
    await expect.poll(sshd.clientPids).toEqual([]);
  });

  it('reports the writes that a wiped server lost', async () => {
    const standalone = await startApacheEnsemble({ members: 1, ...jvm });
    onTestFinished(() => standalone.close());
    const { connect, servers } = standalone;
    const run = await start(
      '--connection',
      connect,
      '--allow-writes',
      connect,
      '--path',
      '/a',
      '--session-timeout',
      '2s',
    );
    await run.until(isServing);
    for (const server of servers) {
      await server.kill();
      rmSync(server.dataFolder, { recursive: true });
      await server.start();
    }
    await run.until(({ expiredSessions }) => expiredSessions > 0);
    await run.until(isServing);
    const { code, report } = await run.stop();
    expect(report.verdict.lostCount).toBeGreaterThan(0);
    expect(report.leftover).toContain('kept for inspection');
    expect(code).toBe(1);
  });
});
