import { expect, it } from 'vitest';
import { failure, serverLine } from '../testing/excerpts.ts';
import { activeCauses, diagnoseFiles, outageLogs } from '../testing/outages.ts';

const manifest = (name: string, ...lines: readonly string[]) => ({
  [`${name}/manifest.txt`]: ['# muster collect', `name=${name}`, `source=ssh://${name}`, ...lines, ''].join(
    '\n',
  ),
});

const withoutSnapshots = (version: string) => ({
  ...manifest('zk-1', 'process=running', 'dataDir=/data', 'dataLogDir=/data'),
  'zk-1/data/myid': '1\n',
  'zk-1/srvr.txt': `Zookeeper version: ${version}-abc\nZxid: 0x200000009\nMode: follower\n`,
  'zk-1/listing.txt': '-rw-r--r-- 1 zk zk 67108880 Mar  4 09:15 log.200000001\n',
});

it.each([
  ['stopped', 'is not running'],
  ['running', 'answers neither its peers nor `srvr`'],
])('does not blame the limits for a silent leader whose process is %s', async (process, text) => {
  const logs = Object.entries(await outageLogs('syncTimeout-leaderPaused-3.8.4'));
  const [leader = ''] = logs.find(([, log]) => !log.includes('Read timed out')) ?? [];
  const diagnosis = await diagnoseFiles({
    ...Object.fromEntries(logs.map(([name, log]) => [`${name}/logs/zookeeper.log`, log])),
    ...manifest(leader, `process=${process}`, 'client=localhost:2181'),
  });
  expect(activeCauses(diagnosis)).toEqual(['serverDown on 3']);
  expect(String(diagnosis.summary)).toContain(text);
});

it('does not advise a new owner for a read-only volume', async () => {
  const { causes } = await diagnoseFiles({
    ...manifest('zk-1', 'process=stopped', 'readOnly=/data'),
    'zk-1/logs/zookeeper.log': failure('DatadirException: Cannot write to data directory /data/version-2'),
  });
  expect(String(causes[0]?.title)).toBe('Volume is read-only');
  expect(JSON.stringify(causes)).not.toContain('chown');
});

it.each([
  ['0.0.0.0', ['invalidConfiguration on 1']],
  ['zk-1', []],
])('explains the unanswered votes of a server with the address %s as %j', async (host, expected) => {
  const dropped = 'Have smaller server identifier, so dropping the connection: (2, 1)';
  const diagnosis = await diagnoseFiles({
    'zk-1/zoo.cfg': `dataDir=/data\nserver.1=${host}:2888:3888\nserver.2=zk-2:2888:3888\nserver.3=zk-3:2888:3888\n`,
    'zk-1/zookeeper.log': ['New election. My id =  1', dropped, dropped, dropped]
      .map((text, second) => serverLine(text, second, 'INFO'))
      .join(''),
  });
  expect(activeCauses(diagnosis)).toEqual(expected);
});

it.each([
  ['3.8.4', ['deletedFiles on 1']],
  ['3.4.14', []],
])('reports a server of release %s that serves without a snapshot as %j', async (version, expected) => {
  expect(activeCauses(await diagnoseFiles(withoutSnapshots(version)))).toEqual(expected);
});

it('only notes a rejected connection that may be Muster’s own', async () => {
  const log = serverLine('Client authentication scheme(s) [ip] does not match with any of the expected');
  const { causes, notes } = await diagnoseFiles({
    ...withoutSnapshots('3.4.14'),
    'zk-1/logs/zookeeper.log': log,
  });
  expect(causes).toEqual([]);
  expect(JSON.stringify(notes)).toContain('rejected a client without credentials');
});

it('advises no restart while a tree is only in memory', async () => {
  const log = serverLine('Client failed to SASL authenticate');
  const diagnosis = await diagnoseFiles({ ...withoutSnapshots('3.8.4'), 'zk-1/logs/zookeeper.log': log });
  expect(activeCauses(diagnosis)).toEqual(['deletedFiles on 1', 'authenticationFailed on 1']);
  expect(JSON.stringify(diagnosis)).not.toContain('Restart each');
});

it.each([1, 2])(
  'asks for a higher initLimit only at the second transfer of a snapshot (%i)',
  async (count) => {
    const attempt = (second: number) =>
      ['LOOKING', 'FOLLOWING', 'Getting a snapshot from leader 0x9']
        .map((text) => serverLine(text, second, 'INFO'))
        .join('');
    const ended = `${serverLine('Exception when following the leader', 9, 'WARN')}java.io.EOFException\n\tat org.apache.zookeeper.server.quorum.Learner.syncWithLeader(Learner.java:398)\n`;
    const diagnosis = await diagnoseFiles({
      ...manifest('zk-1', 'process=running'),
      'zk-1/srvr.txt': 'This ZooKeeper instance is not currently serving requests\n',
      'zk-1/logs/zookeeper.log': [attempt(1), attempt(10)].slice(0, count).join(ended),
    });
    expect(JSON.stringify(diagnosis.plan).includes('Raise `initLimit`')).toBe(count === 2);
  },
);

const afterError = (error: string, ...facts: readonly string[]) =>
  diagnoseFiles({
    ...manifest('zk-1', 'process=stopped', 'user=zookeeper', ...facts),
    'zk-1/logs/zookeeper.log': failure(error),
  });
const unresolved = 'java.net.SocketException: Unresolved address zk-1:2888';
const inUse = 'java.net.BindException: Address already in use: address zk-1:2888';

it.each([
  [unresolved, 'resolvedHosts=zk-1 zk-2', /resolves now.*Restart the server/],
  [unresolved, 'resolvedHosts=zk-2', /does not resolve.*Correct/],
  [inUse, 'listeningPorts=none', /free now.*Start the server again/],
  [inUse, 'listeningPorts=22 2888', /Another process holds/],
  [inUse, 'listeningPorts=22\ncontainer=docker', /Another process holds/],
  [inUse, 'startChecked=yes', /Another process holds/],
])('after "%s", advises by the fact %s', async (error, fact, expected) => {
  const { summary, fix } = await afterError(error, fact);
  expect(`${summary} ${fix}`).toMatch(expected);
});

it.each([
  [['touchedAfterLog=yes'], false],
  [[], true],
  [['touchedAfterLog=yes', 'deniedPath=/data'], true],
  [['touchedAfterLog=yes', 'user=root'], true],
])('with the facts %j, takes a denied folder to be a cause: %s', async (facts, expected) => {
  const diagnosis = await afterError(
    'DatadirException: Cannot write to data directory /data/version-2',
    ...facts,
  );
  expect(String(activeCauses(diagnosis)).includes('permissionDenied')).toBe(expected);
});
