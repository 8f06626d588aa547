import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { cutLinks, noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { repositoryRoot } from '#build/make.js';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import { proxyFiles } from '#control/supervisor/data-folder.ts';
import { runningProcess } from '#control/supervisor/process-record.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { eventually } from '#control/supervisor/testing/test-ensemble.ts';
import { ProxyProcess } from './proxy-process.ts';

const names = ['1>2 quorum', '1>2 election', '2>1 election', '2 quorum', '2 election', '2 client', 'proxy'];

let dataFolder: string;
let ports: Record<string, number>;
let proxies: ProxyProcess;

beforeEach(async () => {
  dataFolder = mkdtempSync(join(tmpdir(), 'muster-proxies-'));
  const planned = await freePorts(names.length);
  ports = Object.fromEntries(names.map((name, index) => [name, planned[index] ?? 0]));
  proxies = createProxies(join(repositoryRoot, 'dist/node/member.js'));
});

afterEach(async () => {
  await proxies.close();
  rmSync(dataFolder, { recursive: true });
});

const portOf = (name: string): number => ports[name] ?? 0;
const proxyPid = () => runningProcess(proxyFiles(dataFolder).processFile);

function createProxies(memberModule: string): ProxyProcess {
  const members = [
    { id: 1, clientPort: 0 },
    { id: 2, clientPort: portOf('proxy') },
  ];
  return new ProxyProcess({ spawn: childProcessSpawn, memberModule, dataFolder }, { members, ports });
}

async function startServer(): Promise<void> {
  expect(await proxies.start()).toEqual({ ok: true, value: null });
  proxies.serverStarted(2);
  await proxies.serverReady(2, portOf('2 client'));
}

/** Blocks this process until a server in another process has answered a client through the proxy. */
function exchangeWhileBlocked(): string {
  const script = `
    const server = net.createServer((socket) => socket.end('imok', () => server.close()));
    server.listen(${portOf('2 client')}, '127.0.0.1', () =>
      net.connect(${portOf('proxy')}, '127.0.0.1').pipe(process.stdout));`;
  return execFileSync(process.execPath, ['-e', script], { encoding: 'utf8', timeout: 30_000 });
}

it("forwards traffic while the supervisor's event loop is blocked, and frees its ports on closing", async () => {
  await startServer();
  expect(exchangeWhileBlocked()).toBe('imok');
  await proxies.close();
  await expect(once(connect(portOf('proxy'), '127.0.0.1'), 'connect')).rejects.toThrow('ECONNREFUSED');
});

it('restores the ports and the faults after the process is killed', async () => {
  await startServer();
  await proxies.setFaults((id) => ({
    ...noMemberFaults,
    links: cutLinks({ to: id === 1 ? [2] : [], from: [] }),
  }));
  const killed = await eventually('the process is recorded', proxyPid);
  process.kill(killed, 'SIGKILL');
  await eventually('another process runs', () => (proxyPid() ?? killed) !== killed);
  const silenceMs = async (id: number) =>
    (await proxies.linksOf(id))[0]?.heardMsAgo ?? Number.POSITIVE_INFINITY;
  const isOneWayPartition = async () => (await silenceMs(2)) > (await silenceMs(1)) + 500;
  await expect.poll(isOneWayPartition, { timeout: 30_000 }).toBe(true);
  expect(exchangeWhileBlocked()).toBe('imok');
});

it('names the output file if the process exits during startup', async () => {
  const { outputFile } = proxyFiles(dataFolder);
  const started = await createProxies(join(dataFolder, 'member.js')).start();
  expect(started.ok || String(started.error.todo)).toContain(outputFile);
  expect(readFileSync(outputFile, 'utf8')).toContain('Cannot find module');
});
