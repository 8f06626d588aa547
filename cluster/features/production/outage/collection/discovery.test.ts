/** Runs the collection script on imitations of deployments. Their system folders are moved into a temporary folder. */
// @module-tag slow-file
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, chmodSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { manifestLines } from '#zookeeper-files/input/collection.ts';
import { archiveTexts } from '../diagnosis/testing/archive-texts.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { type CollectSettings, collectScript } from './script.ts';

type Files = Readonly<Record<string, string>>;

/** `/ROOT` stands for the folder of the files, in their text, in the settings and in the result. */
function imitate(files: Files) {
  const root = realpathSync(writeEvidence(files));
  const fill = (text: string) => text.replaceAll('/ROOT', root);
  for (const path of Object.keys(files).map((name) => join(root, name))) {
    writeFileSync(path, fill(readFileSync(path, 'utf8')));
    chmodSync(path, 0o755);
  }
  async function collect(settings: CollectSettings, variables = '', processFolder = '/proc/') {
    const script = collectScript({ name: 'zk', hasSource: true, ...settings })
      .replace(/(?<=[ "'])\/(?:etc|run|opt|conf|lib|usr\/lib|var\/log)\//g, '/ROOT$&')
      .replaceAll('/proc/', processFolder)
      .replace('candidates=$(server_processes)', (text) => (settings.volumes ? 'candidates=' : text));
    const { stdout } = spawnSync('sh', ['-s', settings.volumes ? 'volumes' : ''], {
      input: fill(`${variables}\n${script}`),
    });
    writeFileSync(join(root, 'zk.tar.gz'), stdout);
    const texts = await archiveTexts(join(root, 'zk.tar.gz'));
    const text = `${texts.get('zk/manifest.txt')}${texts.get('zk/result.txt')}`.replaceAll(root, '/ROOT');
    return Object.fromEntries(manifestLines(text));
  }
  return { collect, fill };
}

const config = '/ROOT/zk/conf/zoo.cfg';
const installation = {
  'zk/conf/zoo.cfg': 'dataDir=/ROOT/data',
  'zk/bin/zkServer.sh': '',
  'data/myid': '1',
  'run/systemd/system/other.service': '',
};
const unit = (name: string, command: string) => ({
  [`etc/systemd/system/${name}.service`]: `[Service]\nExecStart=${command}\n`,
});

describe('the supervisor of a stopped server', { tags: ['linux'] }, () => {
  const start = '/ROOT/zk/bin/zkServer.sh start';
  it.each<[string, Files, object]>([
    ['a unit with a similar name', unit('zkfc', '/ROOT/hadoop/bin/hdfs zkfc'), {}],
    ['the unit of another installation', unit('zookeeper', '/ROOT/old/bin/zkServer.sh start'), {}],
    ['a unit with only the name', unit('zookeeper-ui', '/ROOT/ui'), { possibleUnits: 'zookeeper-ui' }],
    ['a unit that runs its script', unit('quorum', start), { unit: 'quorum' }],
    ['a unit with a wrapper', { ...unit('zk', '/ROOT/wrapper'), wrapper: `exec ${start}` }, { unit: 'zk' }],
    [
      'supervisord',
      { 'etc/supervisord.conf': `command=${start}-foreground` },
      { supervisor: '/ROOT/etc/supervisord.conf' },
    ],
  ])('follows the evidence beside %s', async (_, files, expected) => {
    const {
      unit: found,
      possibleUnits,
      supervisor,
    } = await imitate({ ...installation, ...files }).collect({ config });
    expect({ unit: found, possibleUnits, supervisor }).toEqual(expected);
  });
});

describe("the init script of Debian's package", { tags: ['linux'] }, () => {
  const debian = {
    'etc/zookeeper/conf/zoo.cfg': 'dataDir=/ROOT/data',
    'etc/init.d/zookeeper': '. /ROOT/etc/zookeeper/conf/environment',
    'data/myid': '1',
  };
  it.each<[string, Files, string | undefined]>([
    ['without systemd', {}, '/ROOT/etc/init.d/zookeeper'],
    ['with systemd', { 'run/systemd/system/other.service': '' }, undefined],
    ['after a start by zkServer.sh', { 'data/zookeeper_server.pid': '7' }, undefined],
    [
      'that starts another installation',
      { 'etc/init.d/zookeeper': '/ROOT/zk/bin/zkServer.sh $1' },
      undefined,
    ],
  ])('%s', async (_, files, expected) => {
    const found = await imitate({ ...debian, ...files }).collect({
      config: '/ROOT/etc/zookeeper/conf/zoo.cfg',
    });
    expect(found['initScript']).toBe(expected);
  });
});

describe('the configured jute.maxbuffer of a stopped server', { tags: ['linux'] }, () => {
  const flags = (name: string, bytes: number) => `export ${name}="-Xmx1g -Djute.maxbuffer=${bytes}"\n`;
  it.each<[string | undefined, Files]>([
    ['5', { 'zk/bin/zkServer.sh': flags('JVMFLAGS', 5) }],
    ['6', { 'etc/profile.d/zk.sh': flags('JVMFLAGS', 6) }],
    ['7', { 'etc/profile.d/zk.sh': flags('JVMFLAGS', 9), 'zk/conf/java.env': flags('JVMFLAGS', 7) }],
    [undefined, { 'zk/conf/java.env': `# ${flags('JVMFLAGS', 5)}${flags('CLIENT_JVMFLAGS', 5)}` }],
    [
      undefined,
      { 'etc/profile.d/zk.sh': flags('JVMFLAGS', 6), ...unit('zk', '/ROOT/zk/bin/zkServer.sh start') },
    ],
  ])('is %s with %j', async (expected, files) => {
    const found = await imitate({ ...installation, ...files }).collect({ config });
    expect(found['configuredMaxBuffer']).toBe(expected);
  });
});

it('tells whether the start script has left a trace', { tags: ['linux'] }, async () => {
  const files = { ...installation, 'zk/bin/zkServer.sh': 'ZOOPIDFILE=', 'data/version-2/log.1': 'ZKLG' };
  const isUnused = async (log: string) =>
    (await imitate({ ...files, [`zk/logs/${log}`]: '' }).collect({ config }))['scriptUnused'];
  expect([await isUnused('zookeeper.log'), await isUnused('zookeeper.out')]).toEqual(['yes', undefined]);
});

it('takes the log folder of a peer only from another host', { tags: ['linux'] }, async () => {
  const { collect, fill } = imitate({ ...installation, 'peer/zookeeper.log': 'A line.' });
  const countLogs = async (host: string) => {
    const peer = new Map(Object.entries({ host, logFolder: fill('/ROOT/peer') }));
    // With `volumes`, the script ignores the servers that other tests run on this computer.
    return Number((await collect({ config, peer, volumes: [] }))['logCount']);
  };
  expect([await countLogs('other'), await countLogs(hostname())]).toEqual([1, 0]);
});

describe('the folders of a crashed pod', { tags: ['linux'] }, () => {
  const data = { 'claim/a/version-2/snapshot.0': 'ZKSN', 'claim/b/version-2/log.1': 'ZKLG' };
  const withCopy = { ...data, 'claim/copy/version-2/snapshot.0': 'ZKSN' };
  const folders = { dataDir: '/ROOT/claim/a', dataLogDir: '/ROOT/claim/b' };
  const defaults = 'ZOO_DATA_DIR=/ROOT/data ZOO_DATA_LOG_DIR=/ROOT/data';
  it.each<[string, Files, CollectSettings, object]>([
    ['are those on its volume, not the defaults of its image', data, {}, folders],
    [
      'are not those of a sample configuration',
      { ...data, 'conf/zoo.cfg': 'dataDir=/ROOT/data' },
      {},
      folders,
    ],
    ['are unknown if there are several', withCopy, {}, {}],
    ['are then those of a running peer', withCopy, { peer: new Map(Object.entries(folders)) }, folders],
    ['can be named by its source', withCopy, folders, folders],
  ])('%s', async (_, files, settings, expected) => {
    const { dataDir, dataLogDir } = await imitate(files).collect(
      { volumes: ['/ROOT/claim'], ...settings },
      defaults,
    );
    expect({ dataDir, dataLogDir }).toEqual(expected);
  });
});

it('finds a process with a new configuration by its data, and keeps no secret of its flags', {
  tags: ['linux'],
}, async () => {
  const { collect, fill } = imitate({ ...installation, 'next/zoo.cfg': 'dataDir=/ROOT/data/' });
  const harmless = [
    '-Xmx1g',
    '-Dzookeeper.sessionRequireClientSASLAuth=true',
    '-Djava.security.auth.login.config=/ROOT/gone',
  ];
  const secret = [
    '-Dzookeeper.ssl.keyStore.password',
    '-Dzookeeper.DigestAuthenticationProvider.superDigest',
    '-Dother',
  ];
  const words = [
    ...harmless,
    ...secret.map((it) => `${it}=hunter2`),
    'org.apache.zookeeper.server.quorum.QuorumPeerMain',
    '/ROOT/next/zoo.cfg',
  ];
  const server = spawn('sh', ['-c', 'read -r _', 'java', ...words.map(fill)], {
    env: { PATH: process.env['PATH'] },
  });
  onTestFinished(() => void server.kill());
  expect(await collect({ config })).toMatchObject({
    pid: String(server.pid),
    config: '/ROOT/next/zoo.cfg',
    supervisor: readFileSync('/proc/self/comm', 'utf8').trim(),
    jvmFlags: [...harmless, ...secret.map((it) => `${it}=[removed]`), ''].join(' '),
    missingFile: '/ROOT/gone',
  });
});

it('finds the client port of a process whose list lacks its own line', { tags: ['linux'] }, async () => {
  const { collect, fill } = imitate(installation);
  const listener = `const server = net.createServer((socket) => socket.resume().end('Mode: follower\\n'));
    server.listen(0, '127.0.0.1', () => console.log(server.address().port));`;
  const words = ['java', 'org.apache.zookeeper.server.quorum.QuorumPeerMain', fill(config)];
  const server = spawn(process.execPath, ['-e', listener.replaceAll('\n', ''), ...words]);
  onTestFinished(() => void server.kill());
  const port = Number(String(await once(server.stdout, 'data')));
  appendFileSync(fill(config), `\nserver.2=127.0.0.1:1:2;${port}\nserver.3=127.0.0.1:3:4;5\n`);
  expect(await collect({ config })).toMatchObject({ pid: String(server.pid), client: `localhost:${port}` });
});

describe('the release of a stopped server', { tags: ['linux'] }, () => {
  it.each<[string | undefined, Files]>([
    ['3.4.14', { 'zk/zookeeper-3.4.14.jar': '' }],
    ['3.9.3', { 'zk/lib/zookeeper-3.9.3.jar': '', 'zk/lib/zookeeper-jute-3.9.2.jar': '' }],
    ['3.5.6', { 'zk/bin/zkEnv.sh': 'CLASSPATH="/ROOT/jars/*"', 'jars/zookeeper-3.5.6.jar': '' }],
    [
      undefined,
      {
        'zk/zookeeper-3.4.14.jar': '',
        'zk/conf/java.env': 'CLASSPATH=/ROOT/new/*',
        'new/zookeeper-3.8.0.jar': '',
      },
    ],
    [undefined, { 'zk/lib/zookeeper-3.9.3.jar': '', 'zk/zookeeper-3.4.14.jar': '' }],
  ])('is %s with the files %j', async (release, files) => {
    expect((await imitate({ ...installation, ...files }).collect({ config }))['libraryVersion']).toBe(
      release,
    );
  });
});

it('finds a process without /proc, although its path has a space', { tags: ['linux'] }, async () => {
  const path = '/ROOT/Application Support/zoo.cfg';
  const { collect } = imitate({
    'Application Support/zoo.cfg': 'dataDir=/ROOT/data',
    'tools/ps': `#!/bin/sh\n[ "$1" != -A ] || printf '77 '\necho java org.apache.zookeeper.server.quorum.QuorumPeerMain ${path}`,
  });
  expect(await collect({ config: path }, 'PATH=/ROOT/tools:$PATH', '/ROOT/absent/')).toMatchObject({
    pid: '77',
  });
});
