/** `muster test` on a real client that registers itself, with or without a recovery from an expiry. */

import { execFile, spawn } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { findApache } from '#client/testing/apache.ts';
import { sendCommand } from './testing/instance-console.ts';
import { isAlive, MusterHome } from './testing/muster-process.ts';

const library = JSON.stringify(createRequire(import.meta.url).resolve('node-zookeeper-client'));
const service = `
const zookeeper = require(${library});
(function connect() {
  const client = zookeeper.createClient(process.argv[1], { sessionTimeout: 10000, spinDelay: 100 });
  client.on('connected', () => client.create(process.argv[3] ?? '/worker', zookeeper.CreateMode.EPHEMERAL, () => console.log('registered')));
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
  const options = ['--only', 'expire', '--ready-line', 'registered', '--timeout', '15s', '--report', report];
  expect(await test(options, process.execPath, '-e', service, '{connect}')).toMatchObject({
    code: 1,
    isPassed: false,
    rounds: [
      {
        name: 'control',
        status: 'passed',
        summary: expect.stringMatching(/^Observed: 1 ephemeral znode\. Not compared: any loop [^:]*$/),
      },
      {
        name: 'expire',
        status: 'failed',
        findings: [
          {
            kind: 'registration',
            text: expect.stringContaining('missing: /worker.'),
            requests: [
              { instance: 1, request: 'create-ephemeral', result: 'ok' },
              { instance: 1, request: 'sessionEnd' },
            ],
          },
        ],
        output: ['registered'],
      },
    ],
  });
  expect(readFileSync(report, 'utf8')).toMatch(/Timeline.*>Instance 1</s);
}, 180_000);

it('passes two instances that lose a reply, and saves the files of a CI job', {
  tags: ['posix'],
  timeout: 180_000,
}, async () => {
  const [junit, output] = [join(home.folder, 'reports/rounds.xml'), join(home.folder, 'reports/output')];
  const options = [
    ...[
      '--instances',
      '2',
      '--only',
      'lose-create-ephemeral,quorum',
      '--skip',
      'quorum',
      '--accept',
      'lose-create-ephemeral:/a',
    ],
    ...['--setup', 'touch {dir@2}/prepared', '--invariant', 'test -f {dir@2}/prepared', '--probe', 'true'],
    ...['--ready-line', 'registered', '--max-session-timeout', '8s', '--junit', junit, '--output', output],
  ];
  expect(
    await test(options, process.execPath, '-e', service, '{connect}', 'fixed', '/worker-{port}'),
  ).toMatchObject({
    code: 0,
    isPassed: true,
    sessionTimeoutMs: 8_000,
    unusedAcceptances: ['lose-create-ephemeral:/a'],
    rounds: [
      { name: 'control', status: 'passed' },
      {
        status: 'passed',
        fault: expect.stringMatching(/is lost, on \/worker-\d+$/),
        summary: expect.stringMatching(
          /^As in the control: 2 ephemeral znodes, an invariant .*, a successful probe/,
        ),
        warnings: [],
      },
      { name: 'quorum', status: 'skipped' },
    ],
  });
  expect(readFileSync(junit, 'utf8')).toContain('tests="3" failures="0" errors="0" skipped="1"');
  expect(readFileSync(join(output, 'lose-create-ephemeral.log'), 'utf8')).toContain('[2] registered');
});

it.each([
  [['node', 'worker.js', '--fixed'], 'Put -- before node'],
  [['--accept', '/a', '--', 'node'], 'Expected a round and a path'],
  [['--skip', 'control', '--', 'node'], 'cannot be skipped'],
  [['--', 'node', '{port@2}'], 'names an instance that does not exist'],
])('refuses the command line %j', async (args, text) => {
  const { code, stderr } = await home.run(['test', ...args]);
  expect([code, String(stderr)]).toEqual([2, expect.stringContaining(text)]);
});

describe('further cases', { tags: ['exhaustive'], timeout: 600_000 }, () => {
  it('passes a client that recovers from every fault', async () => {
    const { code, rounds } = await test([], process.execPath, '-e', service, '{connect}', 'fixed');
    expect([code, rounds.map(({ name }: { name: string }) => name)]).toEqual([
      0,
      ['control', 'disconnect', 'leader', 'lose-create-ephemeral', 'expire', 'cut', 'quorum'],
    ]);
  });

  it.each(['raft', ...(findApache().ok ? ['zookeeper'] : [])])(
    'keeps an abandoned session for the timeout that the client has asked for, on %s',
    async (engine) => {
      // It opens a new session after a lost connection, and tries to register three times in 10 s.
      const impatient = `
      const zookeeper = require(${library});
      (function connect() {
        const client = zookeeper.createClient(process.argv[1], { sessionTimeout: 25000, spinDelay: 100 });
        const register = () => client.create('/worker', zookeeper.CreateMode.EPHEMERAL, () => console.log('tried'));
        client.once('connected', () => [0, 5000, 10000].forEach((ms) => setTimeout(register, ms)));
        client.once('disconnected', () => { client.connectionManager.connect = () => undefined; connect(); });
        client.connect();
      })();
      setInterval(() => undefined, 1000);`;
      const options = [
        '--engine',
        engine,
        '--only',
        'quorum',
        '--ready-line',
        'tried',
        '--max-session-timeout',
        '6s',
      ];
      expect(await test(options, process.execPath, '-e', impatient, '{connect}')).toMatchObject({
        sessionTimeoutMs: 6_000,
        requestedSessionTimeoutMs: 25_000,
        rounds: [{}, { status: 'failed', findings: [{ advice: expect.stringContaining('got NodeExists') }] }],
      });
    },
  );

  it('resolves the paths of every command from the folder in which npm was called', {
    tags: ['posix'],
  }, async () => {
    const diagnose = (path: string) =>
      promisify(execFile)(
        'npm',
        ['--prefix', repositoryRoot, 'run', '-s', 'muster', '--', 'diagnose', path],
        { cwd: home.folder },
      ).catch((failure) => failure);
    writeFileSync(join(home.folder, 'server.log'), 'java.io.IOException: No space left on device\n');
    expect((await diagnose('server.log')).stderr).not.toContain('ENOENT');
    expect((await diagnose('README.md')).stderr).toContain('ENOENT');
  });

  it('names the instance of each session', { tags: ['linux'] }, async () => {
    const options = [
      '--instances',
      '2',
      '--only',
      'cut',
      '--ready-line',
      'registered',
      '--max-session-timeout',
      '6s',
    ];
    const { rounds } = await test(
      options,
      process.execPath,
      '-e',
      service,
      '{connect}',
      'faulty',
      '/worker-{instance}',
    );
    expect(rounds[1].findings[0].requests).toEqual(
      expect.arrayContaining(
        [1, 2].map((instance) => expect.objectContaining({ instance, path: `/worker-${instance}` })),
      ),
    );
    expect(rounds[1].lanes.clients.map(({ name }: { name: string }) => name).sort()).toEqual([
      'Instance 1',
      'Instance 2',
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

  it('keeps the sessions of the set-up and of the invariant apart from the application', {
    tags: ['posix'],
  }, async () => {
    const client = `'${process.execPath}' ${join(home.folder, 'client.cjs')} "$MUSTER_CONNECT"`;
    writeFileSync(
      join(home.folder, 'client.cjs'),
      `const zookeeper = require(${library}), client = zookeeper.createClient(process.argv[2]);
      client.once('connected', () => {
        client.create('/other-', zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL, (error) => {
          if (error || process.argv[3] === undefined) process.exit(error ? 1 : 0);
          require('fs').writeFileSync(process.argv[3], '');
        });
      }).connect();`,
    );
    const setup = `${client} {dir}/up & until [ -f {dir}/up ]; do sleep 0.1; done`;
    const options = [
      '--setup',
      setup,
      '--invariant',
      client,
      '--only',
      'lose-*,cut',
      '--max-session-timeout',
      '6s',
      '--jobs',
      '2',
    ];
    const { code, rounds } = await test(options, process.execPath, '-e', service, '{connect}', 'fixed');
    expect([code, rounds.map(({ name }: { name: string }) => name), rounds[0].summary]).toEqual([
      0,
      ['control', 'lose-create-ephemeral', 'cut'],
      expect.stringMatching(/^Observed: 1 ephemeral znode, an invariant/),
    ]);
  });

  it("starts in the caller's folder through npm, and saves the cause of an error", {
    tags: ['posix'],
  }, async () => {
    const args = [
      '--prefix',
      repositoryRoot,
      'run',
      '-s',
      'muster',
      '--',
      'test',
      '--junit',
      'a.xml',
      '--',
      './absent',
    ];
    await expect(promisify(execFile)('npm', args, { cwd: home.folder })).rejects.toMatchObject({ code: 1 });
    expect(readFileSync(join(home.folder, 'a.xml'), 'utf8')).toContain(
      'message="Cannot start ./absent: no such program."',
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
