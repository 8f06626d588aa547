// @module-tag slow-file
import { X509Certificate } from 'node:crypto';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { ok } from '#base/result.ts';
import { judgeEndState } from '#features/production/outage/diagnosis/next-start/end-state.ts';
import { diagnoseAt, writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import type { Host, HostOptions } from '#features/production/outage/hosts/host.ts';
import { ProgramRunner } from '#features/production/outage/hosts/program-runner.ts';
import { stepsWithoutFault } from '#features/production/outage/incident/next-steps.ts';
import { readLastCheck } from '#features/production/outage/incident/restart/last-check.ts';
import { type Files, soundFiles } from '#features/production/outage/incident/testing/sound-server.ts';
import {
  lossAfter,
  observationAt,
  savedConnection,
} from '#features/production/outage/observed-data/testing/observations.ts';
import type { StartCheck } from '#features/production/outage/start-inspection/inspect-start.ts';
import { checkHosts } from './check-hosts.ts';

type Change = (files: Files) => unknown;

const certificate =
  'MIIBLjCB4aADAgECAhRdrWxNW/e1zrznW331IhUvnmR6TzAFBgMrZXAwDTELMAkGA1UEAwwCemswHhcNMjYxMjMwMjIzNjMyWhcNMjcxMjMwMjIzNjMyWjANMQswCQYDVQQDDAJ6azAqMAUGAytlcAMhAE8B0RDIUQpXliCotsySu7QpzxOAWE36x9UZjDQAiDZ9o1MwUTAdBgNVHQ4EFgQU64Yc5mGtQsGinXK0wOXG4Vem+L8wHwYDVR0jBBgwFoAU64Yc5mGtQsGinXK0wOXG4Vem+L8wDwYDVR0TAQH/BAUwAwEB/zAFBgMrZXADQQAQuSec6caI3FQTSCeHTnd8gEoeCQBflv0b/IgcizhI4YR1UIhebGpxDiqM2IAQqWFmh2Jwh/Cqq3A987NnthEF';
const expiryMs = Date.parse(new X509Certificate(Buffer.from(certificate, 'base64')).validTo);
const list = (...ids: number[]) => ids.map((id) => `server.${id}=zk-${id}.example:2888:3888`);

const write =
  (name: string, text: string): Change =>
  (files) =>
    Object.assign(files, { [name]: text });
const append =
  (name: string, lines: readonly string[]): Change =>
  (files) =>
    write(name, `${files[name]}${lines.join('\n')}\n`)(files);
const all =
  (...changes: Change[]): Change =>
  (files) =>
    changes.map((change) => change(files));
const replace =
  (name: string, old: RegExp, text: string): Change =>
  (files) =>
    write(name, String(files[name]).replace(old, text))(files);
const facts = (...lines: string[]) => append('result.txt', lines);
const edit = (...lines: string[]) => all(append('conf/zoo.cfg', lines), facts('editedConfig=yes'));
const expiresIn = (days: number) =>
  facts(`quorumCertificates=${certificate}`, `time=${new Date(expiryMs - days * 86_400_000).toISOString()}`);
const corruptLog: Change = (files) => (files['data/version-2/log.100000001'] as Buffer).write('?', 4_000);

async function check(
  change: Change,
  { changed = [1], named = [1, 2, 3], request = {}, home = writeEvidence({}) } = {},
) {
  const startChecks: (StartCheck | undefined)[] = [];
  const extents: (number | undefined)[] = [];
  const hosts = named.map((id) => {
    const [files, name] = [soundFiles(id), `zk-${id}`];
    if (changed.includes(id)) change(files);
    const collect: Host['collect'] = async ({ folder, withData, startSnapshots, startCheck }) => {
      startChecks.push(startCheck);
      if (id === 1 && withData) extents.push(startSnapshots);
      rmSync(join(folder, name), { recursive: true, force: true });
      cpSync(writeEvidence(files), join(folder, name), { recursive: true });
      return ok(null);
    };
    return { id: `ssh://${name}.example`, name, refusal: null, container: null, collect } as Host;
  });
  const [folder, sources] = [writeEvidence({}), hosts.map(({ id }) => id)];
  const checked = await checkHosts(hosts, {
    home,
    folder,
    sources,
    earlier: [],
    connection: undefined,
    operator: { report: (text) => assert.fail(String(text)) },
    signal: new AbortController().signal,
    ...request,
  });
  assert(checked.ok);
  const { check: result } = checked.value;
  const reasons = String(result.servers[0]?.obstacles.map(({ what }) => what));
  return {
    ...result,
    verdicts: result.servers.map(({ safe }) => safe).join(' '),
    reasons,
    endState: judgeEndState(checked.value.starts),
    extents,
    startCheck: startChecks.at(-1),
    folder,
    saved: readLastCheck(home, sources),
  };
}

it('finds a sound ensemble safe, shows its pending changes, and saves the result', async () => {
  const { isSafe, servers, risks, saved, checkedAtMs } = await check(edit('initLimit=20'));
  expect([isSafe, risks.map(({ risk }) => risk), saved?.checkedAtMs]).toEqual([
    true,
    ['backup'],
    checkedAtMs,
  ]);
  expect(String(servers[0]?.pendingChanges)).toBe('`initLimit` changes from 10 to 20.');
});

it('reports first a loss of data that a connection of these hosts has found, until it is accepted', async () => {
  const { home, record } = await savedConnection({ hosts: ['ssh://zk-1.example'] });
  record.addLoss(lossAfter(observationAt('0x100000090')), null);
  const runner = new ProgramRunner({ sudo: false, signal: new AbortController().signal } as HostOptions);
  const risksOf = async () => (await check(facts(), { named: [1], home, request: { runner } })).risks;
  const [first] = await risksOf();
  expect(String(first?.what)).toMatch(/^The connection orders reports a loss of data.*358 znodes/);
  record.acceptLoss();
  expect((await risksOf()).map(({ risk }) => risk)).not.toContain('dataLoss');
});

it.each<[string, Change]>([
  ['the start scripts are unchanged', facts()],
  ['could not read all start scripts', replace('result.txt', /nextStart=launched/, 'nextStart=opaque')],
  ['No start was tried', edit('initLimit=20')],
  [
    'A trial server started with the changes. Joining the peers was not tried',
    all(edit('initLimit=20'), facts('trial=passed')),
  ],
])('rests a "yes" on: %s', async (basis, change) => {
  expect(String((await check(change)).servers[0]?.basis)).toContain(basis);
});

it('refuses a voter without `myid`, and gives no basis', async () => {
  const { servers, reasons } = await check((files) => delete files['data/myid']);
  expect([servers[0]?.safe, servers[0]?.basis, reasons]).toEqual([
    'no',
    undefined,
    expect.stringContaining('`myid` is missing'),
  ]);
});

it('allows a trial server unless it is left out', async () => {
  const allowsTrial = async (request: object) => (await check(facts(), { request })).startCheck?.withTrial;
  expect([await allowsTrial({}), await allowsTrial({ withTrial: false })]).toEqual([true, false]);
});

it('passes on the questions of the previous check, but only those that read a file', async () => {
  const request = { home: writeEvidence({}) };
  await check(facts('fileQuestions=content /etc/a\trm /etc/a\tparts a'), { request });
  expect((await check(facts(), { request })).startCheck?.questions?.get('zk-1')).toEqual(['content /etc/a']);
});

it.each<[string, string, Change]>([
  ['will reject `syncLimit=5 # raised`', 'no yes yes', edit('syncLimit=5 # raised')],
  ['A comment needs a line of its own', 'no yes yes', edit('initLimit=9 # raised')],
  ['lacks `initLimit`', 'no yes yes', replace('conf/zoo.cfg', /initLimit.*/, '')],
  ['conflicts with', 'no yes yes', edit('minSessionTimeout=900000')],
  ['listens on port 9090', 'no yes yes', edit('secureClientPort=9090')],
  ['the next start would use', 'no yes yes', all(edit('dataLogDir=/logs'), facts('dataLogDir=/logs'))],
  ['keeps its data in /old', 'no yes yes', all(edit(), facts('otherLogFolder=/old'))],
  ['Remove the server lines', 'no yes yes', edit('dynamicConfigFile=/zoo.cfg.dynamic')],
  ['cannot write to /conf', 'no yes yes', facts('unwritableFolder=/conf')],
  ['could not inspect', 'unknown yes yes', replace('result.txt', /nextStart=launched/, '')],
  ['`myid` holds 7', 'no yes yes', write('data/myid', '7\n')],
  ['its own quorum', 'no yes yes', edit(...list(4, 5))],
  ['do not resolve', 'no yes yes', facts('unresolvedHosts=zk-3.example')],
  ['expired at', 'no yes yes', expiresIn(-1)],
  ['Raise `-Xmx`', 'no yes yes', facts('nextFlags=-Xmx512')],
  ['/var/lib/zookeeper/version-2', 'no yes no', facts('deniedPath=/var/lib/zookeeper/version-2')],
  ['log.100000001', 'no yes no', corruptLog],
  ['do not give the tree', 'no yes no', (files) => delete files['data/version-2/snapshot.0']],
  ['its files end at', 'no yes no', facts('zxidBefore=0x100000099')],
  ['epoch files', 'no yes no', write('data/version-2/acceptedEpoch', '9')],
  [
    'It is not serving',
    'no no no',
    write('srvr.txt', 'This ZooKeeper instance is not currently serving requests\n'),
  ],
  ['one leader', 'no no no', replace('srvr.txt', /follower/, 'leader')],
  ['another stage of quorum TLS', 'no yes yes', edit('sslQuorum=true')],
  ['2889', 'unknown yes yes', edit('server.3=zk-3.example:2889:3888')],
  ['does not report its server list', 'unknown yes yes', all(edit(), facts('runningSettings=tickTime=2000'))],
  ['could not inspect', 'unknown yes yes', replace('result.txt', /startedAt=1/, '')],
  ['could not be checked', 'unknown yes yes', facts('data=incomplete')],
])('says "%s", with the verdicts %s', async (reason, verdicts, change) => {
  expect(await check(change)).toMatchObject({
    isSafe: false,
    verdicts: expect.stringMatching(`^${verdicts}`),
    reasons: expect.stringContaining(reason),
  });
});

it.each<[string, Change, (number | undefined)[]]>([
  ['sound files', all(), [1]],
  ['a corrupt log', corruptLog, [1, 3, undefined]],
  [
    'a server outside the quorum',
    write('srvr.txt', 'This ZooKeeper instance is not currently serving requests\n'),
    [1, undefined],
  ],
])('reads as many snapshots as it needs for %s', async (_, change, expected) => {
  expect((await check(change)).extents).toEqual(expected);
});

it('mentions comments only for a line that has one', async () => {
  expect((await check(edit('peerType=voter'))).reasons).toMatch(/`peerType=voter`\. [^.]+\.(?! A comment)/);
});

it('does not count on a server that was not named', async () => {
  expect((await check(all(), { named: [1, 3] })).verdicts).toBe('unknown unknown unknown');
});

it('leaves the interruption of two voters to a confirmation', async () => {
  const two = all(...['conf/zoo.cfg', 'result.txt'].map((name) => replace(name, /server\.2=\S+/, '')));
  const { servers } = await check(two, { changed: [1, 3], named: [1, 3] });
  expect(servers).toMatchObject(
    Array(2).fill({ safe: 'no', obstacles: [{ kind: 'quorum', isConfirmable: true }] }),
  );
});

it('lists the most urgent risk first, and leaves the verdict alone', async () => {
  const { isSafe, risks } = await check(
    all(
      write('df.txt', '/dev/sdb 99000000 95000000 4000000 96% /var/lib\n'),
      expiresIn(1),
      facts(
        'maxBuffer=1800',
        'jvmFlags=-Xmx80k',
        'nextFlags=-Xmx80k -Djute.maxbuffer=1800',
        'closedSnapshots=snapshot.100000050',
      ),
      write('data/version-2/snapshot.100000050', 'ZKSN and no more of it'),
      replace('srvr.txt', /3\.9\.4/, '3.8.4'),
    ),
  );
  expect(isSafe).toBe(true);
  expect(risks.map(({ risk }) => risk).join(' ')).toBe(
    'certificate diskSpace corruptSnapshot largeChildList heap releaseDefect backup',
  );
});

it('does not take a snapshot that is being written for a corrupt one', async () => {
  const { isSafe, risks } = await check(write('data/version-2/snapshot.100000050', 'ZKSN and no more of it'));
  expect([isSafe, risks.length]).toEqual([true, 1]);
});

it('agrees with the diagnosis of the same evidence', async () => {
  const { folder, reasons } = await check(write('data/myid', '7\n'));
  expect((await diagnoseAt(folder)).risks.map(({ what }) => String(what))).toEqual([
    `A restart is not safe. ${reasons}`,
  ]);
});

it.each<[RegExp, Change, string]>([
  [/^On zk-1.*from 10 to 20.*rolling restart/, edit('initLimit=20'), ''],
  [/^On zk-1.*700 ms, against 9 ms/, facts('fsyncMsMax=700'), '9'],
  [/^If clients/, facts('fsyncMsMax=700'), '600'],
  [/^If clients/, facts('fsyncMsMax=700'), ''],
  [/^On zk-1.*600 ms for a quorum/, facts('fsyncMsMax=5', 'quorumAckMsMax=600'), '9'],
  [/^If clients/, facts('fsyncMsMax=5', 'quorumAckMsMax=600'), '550'],
  [/^If clients/, facts('fsyncMsMax=90'), '9'],
])('names the next step for servers that need no repair: %s (%#)', async (expected, change, othersMs) => {
  const files = [1, 2, 3].flatMap((id) => {
    const own = soundFiles(id);
    (id === 1 ? change : facts(`fsyncMsMax=${othersMs}`))(own);
    return Object.entries(own).map(([name, content]) => [`zk-${id}/${name}`, content]);
  });
  const folder = writeEvidence(Object.fromEntries(files));
  const examined = await examinePaths([folder], { relativeTo: folder });
  assert(examined.ok);
  expect(stepsWithoutFault(examined.value).join(' ')).toMatch(expected);
});

it.each<[string, Change, number[], boolean]>([
  ['two of three, although neither can be spared', facts(), [1, 2], true],
  ['one whose configuration is invalid', edit('syncLimit=five'), [1, 2, 3], false],
  ['one of three, which is no quorum of its list', facts(), [1], false],
])('judges the end state of %s', async (_, change, named, canRestart) => {
  const { isSafe, endState } = await check(change, { named });
  expect([isSafe, endState.canRestart]).toEqual([false, canRestart]);
});
