/** `muster test` on a real client that registers itself, with or without a recovery from an expiry. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '../../../build/make.js';
import { sendCommand } from './testing/instance-console.ts';
import { isAlive, MusterHome } from './testing/muster-process.ts';

const library = JSON.stringify(createRequire(import.meta.url).resolve('node-zookeeper-client'));
const service = `
const zookeeper = require(${library});
(function connect() {
  const client = zookeeper.createClient(process.argv[1], { sessionTimeout: 10000, spinDelay: 100 });
  client.on('connected', () => client.create('/worker', zookeeper.CreateMode.EPHEMERAL, () => console.log('registered')));
  client.on('expired', () => process.argv[2] === 'fixed' && connect());
  client.connect();
})();
setInterval(() => undefined, 1000);`;
const patiently = { timeout: 60_000, interval: 100 };

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js'), commandTimeoutMs: 600_000 });
});
afterEach(() => home.cleanUp());

async function test(options: readonly string[], ...command: readonly string[]) {
  const { code, stdout } = await home.run(['test', '--json', ...options, '--', ...command]);
  return { code, ...JSON.parse(String(stdout)) };
}

it('names the znode that a client has not created again, and saves the timeline', async () => {
  const report = join(home.folder, 'report.html');
  const options = ['--only', 'expire', '--timeout', '15s', '--report', report];
  expect(await test(options, process.execPath, '-e', service, '{connect}')).toMatchObject({
    code: 1,
    isPassed: false,
    rounds: [
      { name: 'control', status: 'passed', summary: 'Observed: 1 ephemeral znode.' },
      {
        name: 'expire',
        status: 'failed',
        findings: [{ kind: 'registration', text: expect.stringContaining('missing: /worker.') }],
        output: ['registered'],
      },
    ],
  });
  expect(readFileSync(report, 'utf8')).toMatch(/Timeline.*>expired</s);
}, 180_000);

describe('further cases', { tags: ['exhaustive'], timeout: 600_000 }, () => {
  it('passes a client that recovers from every fault', async () => {
    const { code, rounds } = await test([], process.execPath, '-e', service, '{connect}', 'fixed');
    expect([code, rounds.map(({ name }: { name: string }) => name)]).toEqual([
      0,
      ['control', 'disconnect', 'leader', 'lose-create-ephemeral', 'expire', 'cut', 'quorum'],
    ]);
  });

  it('follows a connected client into its new sessions', async () => {
    const instance = await home.up();
    const client = spawn(process.execPath, ['-e', service, instance.ready.connect, 'fixed']);
    onTestFinished(() => void client.kill());
    await expect.poll(async () => (await home.run(['get', '/worker'])).code, patiently).toBe(0);
    const health = async () => (await sendCommand(instance, 'ensemble.read', {})).health.level;
    await expect.poll(health, patiently).toBe('healthy');
    await sendCommand(instance, 'clientTest.start', { target: '/worker' });
    const read = () => sendCommand(instance, 'clientTest.read', {});
    await expect.poll(read, { timeout: 500_000, interval: 1_000 }).toMatchObject({ isRunning: false });
    expect((await read())?.rounds.map(({ name, status }) => `${name} ${status}`)).toEqual(
      ['control', 'disconnect', 'leader', 'expire', 'cut', 'quorum'].map((name) => `${name} passed`),
    );
  });

  it('fails a program that never connects, with its output', async () => {
    expect(await test([], process.execPath, '-p', '"no server"')).toMatchObject({
      code: 1,
      rounds: [{ status: 'failed', findings: [{ kind: 'noEvidence' }], output: ['no server'] }],
    });
  });

  it.each(['SIGINT', 'SIGKILL'])('leaves no process behind after %s', { tags: ['posix'] }, async (signal) => {
    const file = join(home.folder, 'pids');
    const script = 'trap "" TERM; sleep 600 & echo $PPID $$ $! > "$0.new"; mv "$0.new" "$0"; wait';
    const ended = home.run(['test', '--', 'sh', '-c', script, file]);
    await expect.poll(() => existsSync(file), patiently).toBe(true);
    const [muster, ...application] = readFileSync(file, 'utf8').split(' ').map(Number);
    process.kill(Number(muster), signal);
    expect((await ended).code).toBe(signal === 'SIGINT' ? 130 : null);
    await expect.poll(() => application.filter(isAlive), patiently).toEqual([]);
  });
});
