/** Damages and repairs an ensemble on real Docker, systemd or Kubernetes. See docs/internals/testing.md. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { epochOf } from '#api/history/log-ranges.ts';
import { repositoryRoot } from '#build/make.js';
import { controlOf } from '#features/production/outage/hosts/control.ts';
import type { Host } from '#features/production/outage/hosts/host.ts';
import { testHosts } from '#features/production/outage/hosts/testing/test-hosts.ts';
import { askCommand, shellScript } from '#features/production/outage/repair-plan/steps/shell-script.ts';
import { MusterHome } from '../e2e/testing/muster-process.ts';
import { namedTarget, patiently } from './testing/targets.ts';

const zookeeper = createRequire(import.meta.url)('node-zookeeper-client');
const target = namedTarget();
const home = new MusterHome({
  program: join(repositoryRoot, 'dist/node/muster.js'),
  commandTimeoutMs: 1_800_000,
});
const written: string[] = [];
let hosts: readonly [Host, ...Host[]];
let hasFailed = false;

async function onServer(host: Host, script: string): Promise<string> {
  const { exitCode, output } = await controlOf(host).run({ script, place: 'server' });
  expect(exitCode, output).toBe(0);
  return output;
}

const statusOf = (host: Host) => onServer(host, `bash -c '${askCommand('srvr')}'`);

type Call = (method: 'create' | 'getData', ...parameters: unknown[]) => Promise<unknown>;

async function withSession<Value>(host: Host, action: (call: Call) => Promise<Value>): Promise<Value> {
  const port = await host.forward({ host: 'localhost', port: '2181' });
  if (!port.ok) throw new Error(String(port.error.what));
  const client = zookeeper.createClient(port.value.address, { sessionTimeout: 120_000 });
  client.connect();
  try {
    await once(client, 'connected');
    return await action((method, ...parameters) => promisify(client[method].bind(client))(...parameters));
  } finally {
    client.close();
    await once(client, 'disconnected');
    port.value.close();
  }
}

async function expectEveryWrite(host: Host): Promise<void> {
  const values = await withSession(host, (call) =>
    Promise.all(written.map((id) => call('getData', `/${id}`))),
  );
  expect(values.map(String)).toEqual(written.map((id) => `value-${id}`));
}

/** Corrupts another recent record on each server, and ends its process. */
async function damage(damaged: readonly Host[]): Promise<void> {
  for (const [index, host] of damaged.entries()) {
    const statements = [
      'p=$(zkpids "")',
      String.raw`config=$(tr '\0' '\n' </proc/$p/cmdline | tail -n 1)`,
      'cd "$(grep -E "^data(Log)?Dir=" "$config" | sort | tail -n 1 | cut -d= -f2)/version-2"',
      `set -- $(grep -Habo value-${written.at(-5 - 4 * index)} log.* | tr : ' ')`,
      'printf X | dd of="$1" bs=1 seek="$2" conv=notrunc',
      '{ (sleep 2; kill $p) >/dev/null 2>&1 & }',
    ];
    await onServer(host, shellScript([statements.join(' && ')]));
  }
  for (const host of damaged)
    await expect.poll(() => target.log(hosts.indexOf(host)), patiently).toContain('CRC check failed');
}

/** A new leader would write a snapshot, after which it no longer reads the damaged record. */
async function leaderLast(): Promise<readonly Host[]> {
  const leader = (await Promise.all(hosts.map(statusOf))).findIndex((status) =>
    status.includes('Mode: leader'),
  );
  return [...hosts.toSpliced(leader, 1), ...hosts.slice(leader, leader + 1)];
}

async function expectRecovery(): Promise<void> {
  const { code, stdout, stderr } = await home.run([
    'recover',
    ...target.sources,
    '--yes',
    ...(target.sudo ? ['--sudo'] : []),
  ]);
  expect(code, `${stdout}${stderr}`).toBe(0);
  expect(String(stdout)).not.toMatch(/now runs|does not run under/);
  await Promise.all(hosts.map(expectEveryWrite));
  await target.followEnding?.(String(stdout));
  await target.expectRestored();
}

beforeAll(async () => {
  await target.create();
  hosts = await testHosts(target.sources, { sudo: target.sudo });
});

beforeEach(async ({ onTestFailed }) => {
  onTestFailed(() => {
    hasFailed = true;
  });
  for (const host of hosts.toReversed())
    await expect.poll(() => statusOf(host), patiently).toMatch(/Mode: (leader|follower)/);
  const ids = Array.from({ length: 20 }, () => randomUUID());
  await withSession(hosts[0], (call) =>
    Promise.all(ids.map((id) => call('create', `/${id}`, Buffer.from(`value-${id}`)))),
  );
  written.push(...ids);
});

// After a failure, the ensemble and the incident folder stay for inspection.
afterAll(async () => {
  if (!hasFailed) await Promise.all([target.remove(), home.cleanUp()]);
});

test('takes a backup that has every write', async () => {
  const taken = await home.run([
    'backup',
    'take',
    ...target.sources,
    '--json',
    ...(target.sudo ? ['--sudo'] : []),
  ]);
  expect(taken.code, `${taken.stdout}${taken.stderr}`).toBe(0);
  const { backup, digest } = JSON.parse(String(taken.stdout));
  expect([backup.incomplete, digest]).toEqual([undefined, 'matches']);
  const { stdout } = await home.run(['ls', '/', '--dir', backup.file]);
  expect(written.filter((id) => !stdout.includes(id))).toEqual([]);
  // A server that is process 1 of its container would keep each zombie until it ends.
  const listZombies = shellScript([String.raw`grep -hs -B 2 '^State:\sZ' /proc/[0-9]*/status || :`]);
  expect(await Promise.all(hosts.map((host) => onServer(host, listZombies)))).toEqual(['', '', '']);
});

test('restarts every server with one election', async () => {
  const readEpoch = async () =>
    Math.max(
      ...(await Promise.all(hosts.map(statusOf))).map((status) =>
        epochOf(Number(/Zxid: (\w+)/.exec(status)?.[1])),
      ),
    );
  const readStarts = () =>
    Promise.all(
      hosts.map((host) => onServer(host, shellScript([`cut -d ' ' -f 22 /proc/$(zkpids "")/stat`]))),
    );
  const [epoch, starts] = [await readEpoch(), await readStarts()];
  for (const command of [['doctor'], ['restart', '--yes']]) {
    const { code, stdout, stderr } = await home.run([
      ...command,
      ...target.sources,
      ...(target.sudo ? ['--sudo'] : []),
    ]);
    expect(code, `${stdout}${stderr}`).toBe(0);
  }
  expect((await readStarts()).filter((start, index) => start === starts[index])).toEqual([]);
  expect(await readEpoch()).toBe(epoch + 1);
  await Promise.all(hosts.map(expectEveryWrite));
  await target.expectRestored();
});

test('repairs a server that crashes at every start', async () => {
  await damage((await leaderLast()).slice(0, 1));
  await expectRecovery();
});

test('repairs an ensemble that is damaged on every server', async () => {
  await damage(await leaderLast());
  await target.worsen?.();
  await expectRecovery();
});
