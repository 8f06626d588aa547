/** Reaches folders on this computer as servers, directly and through scripts that stand for `ssh` and `docker`. */
// @module-tag slow-file

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { diagnosePaths, examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { collectScript } from '../collection/script.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { type CommandSequence, printSteps } from '../repair-plan/steps/command-sequence.ts';
import { dockerCommands } from '../repair-plan/steps/docker.ts';
import { dataFilesIn } from './archive.ts';
import { collectHosts } from './collect-hosts.ts';
import { valuesOf } from './collection-files.ts';
import { openHosts } from './open-hosts.ts';
import { otherServers } from './other-servers.ts';
import { ProgramRunner } from './program-runner.ts';
import type { CollectRequest } from './run-collection.ts';
import { runSequence } from './run-sequence.ts';
import { formatSource, mayShareServer, parseSource } from './sources.ts';
import { testHosts, testOptions } from './testing/test-hosts.ts';

const ssh =
  'until [ "$1" = -- ]; do shift; done; case $2 in zk-2 | down-*) echo Connection refused >&2; exit 255 ;; esac; echo Welcome; exec sh -c "$3"';

/** Returns the folder of server 1. The programs can use it as `$ROOT`. */
function setUp(programs: Readonly<Record<string, string>> = { ssh }): string {
  const scripts = Object.entries(programs).map(([name, script]) => [name, `#!/bin/sh\n${script}\n`]);
  const data = { 'data/myid': '1\n', 'data/version-2/snapshot.0': 'ZKSN', 'data/version-2/log.1': 'ZKLG' };
  const root = realpathSync(writeEvidence({ ...data, ...Object.fromEntries(scripts) }));
  for (const name of Object.keys(programs)) chmodSync(join(root, name), 0o755);
  const servers = [1, 2, 3].map((id) => `server.${id}=zk-${id}:2888:3888\n`);
  writeFileSync(join(root, 'zoo.cfg'), `dataDir=${root}/data\n${servers.join('')}`);
  vi.stubEnv('PATH', `${root}:${process.env['PATH']}`);
  vi.stubEnv('ROOT', root);
  return root;
}

it.each([
  'ssh://ops@zk-1:2222/opt/my zk/zoo.cfg?unit=zk@1',
  'ssh://[::1]',
  'local://',
  'docker://proj-zoo1-1?context=unix:///run/other.sock',
  'k8s://kafka/zk-0?context=arn:aws:eks:cluster/a&container=zk',
])('reads and prints %s', (text) => {
  const source = parseSource(text);
  expect(source.ok && formatSource(source.value)).toBe(text);
});

it.each([
  'ssh://',
  'ssh://-v',
  'ssh://a:70000',
  'ssh://a b',
  'ssh://a?context=b',
  'local://zoo.cfg',
  'docker://a?context=-D',
  'k8s://zk-0',
  'ftp://a',
])('rejects %s', (text) => {
  expect(parseSource(text)).toMatchObject({ error: { facts: { reason: 'invalidSource' } } });
});

it.each([
  'ssh://ops:hunter@zk-1',
  'ssh://ops:a/b@ hunter?@zk-1:22',
  'ssh://zk-1?unit=zk&p=hunter',
  'docker://zk-1 --token=hunter',
])('does not repeat the secret in %s', (text) => {
  expect(JSON.stringify(parseSource(text))).toMatch(/^(?!.*hunter).*\[removed\]/);
});

it('gives servers on one host different names, and rejects a server that is named twice', async () => {
  const hosts = await testHosts([
    'local:///srv/a/zoo.cfg',
    'local:///srv/b/zoo.cfg',
    'ssh://zk.east.test',
    'ssh://zk.west.test',
    'ssh://zk-3.test',
  ]);
  expect(hosts.map(({ name }) => name)).toEqual(['local-a', 'local-b', 'zk-east', 'zk-west', 'zk-3']);
  expect(await openHosts(['ssh://zk-1', 'ssh://ops@zk-1'], testOptions())).toMatchObject({
    error: { facts: { reason: 'repeatedSource' } },
  });
});

describe('a host', { tags: ['posix'] }, () => {
  it('transfers only the files that have changed', async () => {
    const root = setUp();
    const [host] = await testHosts([`local://${root}/zoo.cfg`]);
    const copy = (round: string, file: string) => join(root, round, 'local/data/version-2', file);
    expect(await host.collect({ folder: join(root, 'a'), withData: true, earlier: [] })).toMatchObject({
      ok: true,
    });
    const log = `ZKLG${'\0'.repeat(600_000)}`.repeat(2);
    writeFileSync(join(root, 'data/version-2/log.1'), log);
    await host.collect({ folder: join(root, 'b'), withData: true, earlier: [join(root, 'a')] });
    expect(statSync(copy('b', 'snapshot.0')).ino).toBe(statSync(copy('a', 'snapshot.0')).ino);
    expect(['a', 'b'].map((round) => readFileSync(copy(round, 'log.1'), 'utf8') === log)).toEqual([
      false,
      true,
    ]);
  });

  it('gives a check only what a start reads, and a later check only what has changed', async () => {
    const root = setUp();
    const [host] = await testHosts([`local://${root}/zoo.cfg`]);
    const path = (round: string, file = '') => join(root, round, round && 'local', 'data/version-2', file);
    const finished = 'ZKSN, and its end\0\0\0\x01/';
    const zeroValue = `ZKLG${'\0'.repeat(2 ** 20)}B`;
    const files = {
      'snapshot.10': finished,
      'snapshot.20': finished,
      'snapshot.30': 'ZKSN',
      'log.9': 'ZKLG',
      'log.11': '',
      'log.21': zeroValue,
      'log.2.bak': 'ZKLG',
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(path('', name), text);
    truncateSync(path('', 'log.21'), 2 ** 26);
    const check = (round: string, startSnapshots: number) =>
      host.collect({ folder: join(root, round), withData: true, earlier: [join(root, 'a')], startSnapshots });
    await check('a', 1);
    expect(readdirSync(path('a')).join(' ')).toBe('log.11 log.2.bak log.21 snapshot.20 snapshot.30');
    expect(readFileSync(path('a', 'log.21'), 'latin1') === zeroValue.padEnd(2 ** 21, '\0')).toBe(true);
    const { atime, mtime } = statSync(path('', 'snapshot.30'));
    writeFileSync(path('', 'snapshot.30'), 'ZKSM');
    utimesSync(path('', 'snapshot.30'), atime, mtime);
    await check('b', 2);
    expect(readdirSync(path('b'))).toEqual(expect.arrayContaining(['snapshot.10', 'log.9']));
    expect(statSync(path('b', 'snapshot.20')).ino).toBe(statSync(path('a', 'snapshot.20')).ino);
    expect(readFileSync(path('b', 'snapshot.30'), 'utf8')).toBe('ZKSM');
  });

  it.each<[string, (root: string, logs: string) => Partial<CollectRequest>]>([
    [
      'its environment file',
      (root, logs) => {
        writeFileSync(join(root, 'java.env'), `#ZOO_LOG_DIR=/old\nexport ZOO_LOG_DIR="${logs}"\n`);
        return {};
      },
    ],
    [
      'an earlier collection',
      (root, logs) => {
        mkdirSync(join(root, 'a/local'), { recursive: true });
        writeFileSync(join(root, 'a/local/manifest.txt'), `pid=1\nlogFolder=${logs}\n`);
        return { earlier: [join(root, 'a')] };
      },
    ],
  ])('takes the log folder of a stopped server from %s, and can omit old logs', async (_, prepare) => {
    const root = setUp();
    const [host] = await testHosts([`local://${root}/zoo.cfg`]);
    const logs = temporaryFolder();
    for (const name of ['zookeeper-new.out', 'zookeeper-old.log']) writeFileSync(join(logs, name), 'text');
    utimesSync(join(logs, 'zookeeper-old.log'), 1, 1);
    await host.collect({
      folder: join(root, 'b'),
      withData: false,
      earlier: [],
      logSeconds: 600,
      ...prepare(root, logs),
    });
    expect(readdirSync(join(root, 'b/local/logs')).filter((it) => /new|old/.test(it))).toEqual([
      'zookeeper-new.out',
    ]);
  });

  const running = 'process=running\npid=7\nstartedAt=1\nstartChecked=yes\njvmFlags=-Xmx1g';
  const checked = `${running}\nnextStart=read\nnextFlags=-Xmx2g`;

  it.each<[string, string[], (string | undefined)[]]>([
    ['was stopped', ['process=stopped', running], ['yes', undefined]],
    ['was stopped before that', [`${running}\nwasStopped=yes`], ['yes', undefined]],
    ['was not reached at first', ['failed=yes', running], [undefined, '-Xmx1g']],
    ['was not inspected', ['process=running\npid=7\njvmFlags=-Xmx1g'], [undefined, undefined]],
    ['had other flags pending', [running, checked], [undefined, '-Xmx2g']],
    ['could not start with those', [`${checked}\nstartFailure=heap`], [undefined, '-Xmx1g']],
    ['was checked as a later process', [running, checked.replace('pid=7', 'pid=8')], [undefined, '-Xmx1g']],
    [
      'had a process before that',
      [`${checked}\nformer_pid=6\nformer_jvmFlags=-Xmx3g`],
      [undefined, '-Xmx3g'],
    ],
  ])('records what its next process is compared with, if it %s', async (_, manifests, expected) => {
    const root = setUp();
    const [host] = await testHosts(['ssh://zk-2']);
    const earlier = manifests.map((manifest, index) => {
      const file = join(root, `${index}/zk-2/manifest.txt`);
      mkdirSync(join(file, '..'), { recursive: true });
      writeFileSync(file, `# muster collect\n${manifest}\n`);
      utimesSync(file, index, index);
      return join(root, `${index}`);
    });
    await host.collect({ folder: join(root, 'now'), withData: false, earlier });
    const values = valuesOf(join(root, 'now/zk-2'));
    expect([values.get('wasStopped'), values.get('former_jvmFlags')]).toEqual(expected);
  });

  it('is named in the plan as it was reached, and has unknown data if it was not', {
    tags: ['slow'],
  }, async () => {
    const root = setUp();
    const folder = join(root, 'evidence');
    const hosts = await testHosts([`ssh://ops@alias:2222${root}/zoo.cfg`, 'ssh://zk-2']);
    const failures = await collectHosts(hosts, { folder, withData: true, earlier: [] });
    expect(failures.map(({ error }) => String(error.what))).toEqual([
      'zk-2 could not be collected: Connection refused',
    ]);
    expect(otherServers(hosts, folder)).toEqual([{ id: 3, source: `ssh://ops@zk-3:2222${root}/zoo.cfg` }]);
    const diagnosis = await diagnosePaths([folder], { without: [3] });
    const plan = diagnosis.ok ? diagnosis.value.plan : null;
    expect(plan?.kind).toBe('blocked');
    expect(plan?.steps.filter(({ action }) => action === 'collect')).toMatchObject([
      { member: 1, command: expect.stringMatching(/--name alias .*ssh -p 2222 ops@alias sh/) },
      { member: 2, command: expect.stringContaining('ssh zk-2 sh') },
    ]);
  });

  it('is counted once if it was not reached under another name', { tags: ['slow'] }, async () => {
    const root = setUp();
    const folder = join(root, 'evidence');
    const hosts = await testHosts([
      `ssh://ops@alias:2222${root}/zoo.cfg`,
      'ssh://down-north',
      'ssh://down-south',
    ]);
    expect(await collectHosts(hosts, { folder, withData: true, earlier: [] })).toHaveLength(2);
    const examined = await examinePaths([folder], {});
    expect(examined.ok && examined.value.context.members.map(({ id }) => id)).toEqual([1, 2, 3]);
  });

  it('is named if it is silent, and is not asked a second time', async () => {
    const root = setUp({ ssh: 'echo call >>"$ROOT/calls"; exec sleep 600' });
    const notices: string[] = [];
    const hosts = await testHosts(['ssh://zk-3'], { onNotice: (text) => notices.push(String(text)) });
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const failures = collectHosts(hosts, { folder: join(root, 'a'), withData: true, earlier: [] });
    await vi.waitFor(() => readFileSync(join(root, 'calls')), 10_000);
    vi.advanceTimersByTime(15_000);
    expect(notices).toEqual([expect.stringContaining('zk-3 has not answered')]);
    vi.advanceTimersByTime(30_000);
    expect(await failures).toMatchObject([{ error: { facts: { reason: 'noAnswer' } } }]);
    expect(readFileSync(join(root, 'calls'), 'utf8')).toBe('call\n');
  });

  it('is not waited for if it was given up, nor is a blocked df', { tags: ['slow', 'linux'] }, async () => {
    const root = setUp({ ssh: 'exec sleep 600', df: 'exec sleep 600' });
    const hosts = await testHosts([`local://${root}/zoo.cfg`, 'ssh://alias']);
    const request = { folder: join(root, 'a'), withData: false, earlier: [], without: [2, 3] };
    expect(await collectHosts(hosts, request)).toMatchObject([{ error: { facts: { reason: 'givenUp' } } }]);
    expect(readFileSync(join(root, 'a/local/result.txt'), 'utf8')).toContain('`df` did not answer');
  });

  it('records which ports of its peers a server without a quorum reaches', { tags: ['linux'] }, async () => {
    const root = setUp();
    const [open, closed] = await freePorts(2);
    const server = createServer((socket) => socket.once('data', () => socket.end('not currently serving\n')));
    await once(server.listen(open, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    writeFileSync(
      join(root, 'zoo.cfg'),
      `dataDir=${root}/data\nclientPort=${open}\nserver.2=127.0.0.1:${closed}:${open}`,
    );
    const [host] = await testHosts([`local://${root}/zoo.cfg`]);
    await host.collect({ folder: join(root, 'a'), withData: false, earlier: [] });
    expect(valuesOf(join(root, 'a/local')).get('peerPorts')?.split(' ').sort()).toEqual([
      `2:election:${open}:open`,
      `2:quorum:${closed}:refused`,
    ]);
  });

  it('keeps no data of an interrupted transfer', async () => {
    const root = setUp({ ssh: 'sh | head -c 500' });
    const [host] = await testHosts([`ssh://zk-1${root}/zoo.cfg`]);
    expect(await host.collect({ folder: join(root, 'a'), withData: true, earlier: [] })).toMatchObject({
      ok: false,
    });
    expect(readFileSync(join(root, 'a/zk-1/result.txt'), 'utf8')).toContain('data=incomplete');
    expect(existsSync(join(root, 'a/zk-1/data'))).toBe(false);
  });

  it('refuses data for which there is no space', async () => {
    setUp();
    const folder = writeEvidence({
      'zk-1/manifest.txt': '',
      'zk-1/listing.txt': `-rw-r--r-- 1 a a ${2 ** 60} Jan  1 00:00 log.1\n`,
    });
    const failures = await collectHosts(await testHosts(['ssh://zk-1']), {
      folder,
      withData: true,
      earlier: [],
    });
    expect(failures).toMatchObject([{ error: { facts: { reason: 'noSpace' } } }]);
  });

  it('runs a script with files as its input, and uses sudo for another user', async () => {
    const root = setUp({ ssh, sudo: 'echo "$1 $2 $3"; shift 3; exec "$@"' });
    const [host] = await testHosts(['ssh://zk-1']);
    const input = ['myid', 'version-2/log.1'].map((file) => join(root, 'data', file));
    expect(
      await host.run({ script: "cat; echo '$x'\nexit 3", place: 'files', user: 'other', input }),
    ).toEqual({ exitCode: 3, output: 'Welcome\n-n -u other\n1\nZKLG$x\n' });
  });

  it('keeps the answer of a query out of the journal, because it can hold passwords', async () => {
    const onCommand = vi.fn();
    const asked = await new ProgramRunner({ ...testOptions(), onCommand }).ask(['cat'], {
      input: 'hunter22',
    });
    expect([asked.answer, onCommand.mock.calls]).toEqual([
      'hunter22',
      [[['cat'], { exitCode: 0, output: '' }]],
    ]);
  });

  it('forwards the client port', async () => {
    setUp();
    const server = createServer((socket) => socket.once('data', (word) => socket.end(`got ${word}`)));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const [host] = await testHosts(['ssh://zk-1']);
    const port = await host.forward({
      host: '127.0.0.1',
      port: String((server.address() as AddressInfo).port),
    });
    if (!port.ok) throw new Error(String(port.error.what));
    const answer = await connect(Number(port.value.address.split(':')[1]), '127.0.0.1')
      .end('srvr')
      .toArray();
    port.value.close();
    server.close();
    expect(answer.join('')).toBe('got srvr');
  });

  it('explains Windows line endings in the collection script', () => {
    const { status, stderr } = spawnSync('sh', { input: collectScript({}).replaceAll('\n', '\r\n') });
    expect(`${status} ${stderr}`).toMatch(/^2 muster collect: The script has Windows line endings[^\n]*\n$/);
  });
});

describe('a Docker container', { tags: ['posix'] }, () => {
  const docker = (status: string, removes = false) => {
    const description = {
      Name: '/zk',
      Image: 'image',
      State: { Status: status, StartedAt: 'then' },
      Config: { Hostname: 'zk-1' },
      HostConfig: { AutoRemove: removes },
      Mounts: [],
    };
    return `cd "$ROOT"; case $* in context*) echo default;; *json*) echo '${JSON.stringify(description)}';; *AutoRemove*) echo ${removes};;
      *RestartPolicy*) cat policy 2>/dev/null || echo always;; update*) echo "$2" | cut -d= -f2 >policy;; exec*) exec sh;; logs*) ;;
      *) echo "$1 $(cat policy)" >>changes;; esac`;
  };
  const runner = new ProgramRunner(testOptions());
  const ways = {
    printed: async (sequence: CommandSequence) =>
      spawnSync('sh', ['-c', printSteps(sequence).join(' && ')], { cwd: process.env['ROOT'] }).status,
    direct: async (sequence: CommandSequence) => (await runSequence(sequence, runner)).exitCode,
  };
  const { stop, start } = dockerCommands('zk', undefined);

  it.each(Object.entries(ways))('has no restart policy only while it is stopped (%s)', async (_, run) => {
    const root = setUp({ docker: docker('running') });
    for (const operation of [stop, stop, start, start]) expect(await run(operation)).toBe(0);
    expect(readFileSync(join(root, 'changes'), 'utf8')).toBe(
      'stop no\nstop no\nstart always\nstart always\n',
    );
    setUp({ docker: docker('running', true) });
    expect(await run(stop)).toBe(3);
  });

  it('is not stopped if its data is not on a volume', async () => {
    const root = setUp({ docker: docker('running') });
    const [host] = await testHosts([`docker://zk${root}/zoo.cfg?context=default`]);
    await host.collect({ folder: join(root, 'a'), withData: false, earlier: [] });
    expect(await host.container?.stop()).toEqual({
      exitCode: 3,
      output: expect.stringContaining('is not on a volume'),
    });
  });

  it('gets no helper without consent', async () => {
    const root = setUp({ docker: docker('restarting') });
    const [host] = await testHosts(['docker://zk?context=default'], { allowHelper: async () => false });
    expect(await host.collect({ folder: join(root, 'a'), withData: false, earlier: [] })).toMatchObject({
      error: { facts: { reason: 'helperDeclined' } },
    });
    expect(existsSync(join(root, 'changes'))).toBe(false);
  });
});

it('collects only the newest finished snapshot and its logs for a backup', { tags: ['posix'] }, async () => {
  const root = setUp();
  const finished = 'ZKSN\0\0\0\x01/';
  const files = {
    'snapshot.f': finished,
    'snapshot.1b': finished,
    'snapshot.30': 'ZKSN',
    'log.e': '',
    'log.11': '',
    'log.1d': '',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, 'data/version-2', name), text);
  const [host] = await testHosts([`local://${root}/zoo.cfg`]);
  await host.collect({ folder: join(root, 'out'), withData: true, newestSnapshots: 1, earlier: [] });
  expect(dataFilesIn(join(root, 'out/local')).toSorted()).toEqual(
    ['log.11', 'log.1d', 'snapshot.1b'].map((name) => `data/version-2/${name}`),
  );
});

it('recognizes a protected server under another login', () => {
  expect(['ssh://ops@zk-1?unit=zk', 'ssh://zk-10'].map((it) => mayShareServer([it], ['ssh://zk-1']))).toEqual(
    [true, false],
  );
});
