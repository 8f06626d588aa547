import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { outageCauses } from '../../api/outage-causes.ts';
import type { OutageDiagnosis } from '../../api/outage-diagnosis.ts';
import { fixText, outageFixes } from '../../api/outage-fixes.ts';
import { create, first, log, snapshot } from '../../features/outage/copies/testing/small-files.ts';
import { collected } from '../../features/outage/diagnosis/testing/collected.ts';
import { failure, serverLine } from '../../features/outage/diagnosis/testing/excerpts.ts';
import {
  diagnoseAt,
  diagnoseFiles,
  expectations,
  fixturePath,
} from '../../features/outage/diagnosis/testing/outages.ts';
import { diagnosisMessages } from '../../i18n/messages/diagnosis.en.ts';
import { fixMessages } from '../../i18n/messages/fix.en.ts';
import { diagnosisText } from './diagnosis-text.ts';

const shortText = (diagnosis: OutageDiagnosis) => diagnosisText(diagnosis, { showsAll: false });
const textFor = async (log: string) => shortText(await diagnoseFiles({ 'zookeeper.out': log }));
const wordsIn = (text: unknown) => String(text).trim().split(/\s+/).length;
const usedPort = 'java.net.BindException: Address already in use';
const invalid = (reason: string) =>
  failure(
    `org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /etc/a.cfg\nCaused by: ${reason}`,
  );

it('has a short fix for every cause, and none that cannot be selected', () => {
  const fixes = Object.values(outageFixes).flat();
  expect(outageCauses.map((cause) => outageFixes[cause].at(-1)?.name)).toEqual(outageCauses);
  expect(fixes.filter(({ name, on }) => (on === undefined) !== name in diagnosisMessages)).toEqual([]);
  expect(fixes.filter(({ name }) => wordsIn(fixText(name)) > 35)).toEqual([]);
  expect(new Set(fixes.flatMap(({ name, others = [] }) => [name, ...others]))).toEqual(
    new Set(Object.keys(fixMessages)),
  );
});

it.each([
  ['lsof -i :2199', serverLine('binding to port 0.0.0.0/0.0.0.0:2199', 0, 'INFO') + failure(usedPort)],
  ['port 8081 is taken', serverLine('Problem starting AdminServer on address 0.0.0.0, port 8081')],
  ['`/etc/a.cfg` does not exist', invalid('/etc/a.cfg file is missing')],
  ['`/d/myid`', invalid('/d/myid file is missing')],
  ['Add `initLimit` to `/etc/a.cfg`', invalid('initLimit is not set')],
  ['Replace `2s`', invalid('java.lang.NumberFormatException: For input string: "2s"')],
  ['Replace `VALUE`', invalid('java.lang.NumberFormatException: For input string: "`id`"')],
  ['Check that `myid`', failure('java.net.BindException: Cannot assign requested address')],
  ['-Djute.maxbuffer=3145728', serverLine('Len error 2000000')],
  [
    'Remove `UseParNewGC`',
    "Unrecognized VM option 'UseParNewGC'\nError: Could not create the Java Virtual Machine.",
  ],
])('has %s in its third line', async (fix, log) => {
  expect((await textFor(log)).split('\n')[2]).toContain(fix);
});

it('fits the caution to the number of servers and the risk', async () => {
  const alone = await diagnoseFiles({ log: failure(usedPort).replace('QuorumPeer', 'ZooKeeperServerMain') });
  expect(shortText(alone)).toContain('standalone: start it');
  expect(JSON.stringify(alone.plan)).not.toMatch(/collect|do not start/);
  expect(await textFor('zkServer.sh: 9: Bad substitution')).toMatch(/only server, start it.*In an ensemble/s);
  const member = await diagnoseFiles({ log: failure(usedPort) });
  expect(shortText(member)).toMatch(/If any data was lost.*do not start/);
  expect(member.plan?.steps.at(-1)?.command).toMatch(/^muster diagnose \S+ --all/);
  expect(await textFor(failure('java.io.IOException: CRC check failed'))).toContain(
    'do not start or restart server 1',
  );
});

it('lists one cause on three servers once', async () => {
  const logs = [1, 2, 3].map((id) => [`zk-${id}/log`, failure(usedPort).replace('myid:1', `myid:${id}`)]);
  const text = shortText(await diagnoseFiles(Object.fromEntries(logs)));
  expect(text.match(/^.*ause: .*|Fix:/gm)).toEqual(['Cause: Port already in use (servers 1, 2, 3)', 'Fix:']);
});

it('quotes each unknown error once, and explains a harmless message', async () => {
  const text = shortText(
    await diagnoseFiles({ 'app.log': 'ERROR lease 1 lost\nERROR lease 2 lost\npanic: no lease' }),
  );
  expect(text).toMatch(/does not understand.*\n.*lease 2 lost\n.*panic: no lease/);
  const probe = await textFor(
    serverLine('Unable to read additional data from client sessionid 0x0, likely closed', 0, 'WARN'),
  );
  expect(probe.split('\n\n').slice(1, -1)).toEqual([expect.stringContaining('health check')]);
});

it('offers a fix, but names no cause, if nothing shows whose error it is', async () => {
  const diagnosis = await diagnoseFiles({ log: 'Error: JAVA_HOME is not set' });
  expect([diagnosis.verdict, shortText(diagnosis)]).toEqual([
    'unknown',
    expect.stringContaining('from starting: Install a JDK'),
  ]);
});

it('counts no restart when a standalone server reads its configuration twice', async () => {
  const start = 'Reading configuration from: zoo.cfg';
  const lines = [
    start,
    'autopurge.purgeInterval set to 1',
    'Either no config or no quorum',
    start,
    'binding to port',
  ];
  expect(await textFor(lines.map((line, second) => serverLine(line, second, 'INFO')).join(''))).not.toMatch(
    /Restarts|not serving/,
  );
});

it('lists unknown keys with the nearest setting, and without their values', async () => {
  const { risks } = await diagnoseFiles({
    'zoo.cfg': 'tickTime=2000\nauthProvider.1=a.B\nssl.keystore.password=hunter\njute.maxbuffer=9',
  });
  expect(risks.map(({ what }) => String(what))).toEqual([
    expect.stringContaining('`ssl.keyStore.password`'),
    expect.stringContaining('`-D`'),
  ]);
  expect(JSON.stringify(risks)).not.toContain('hunter');
});

it.each([
  ...Object.keys(expectations),
  ...readdirSync(fixturePath('with-data')).map((name) => `with-data/${name}`),
])(
  'gives the fix for %s within 60 words, and every warning within 40 lines',
  { tags: ['slow'] },
  async (name) => {
    const diagnosis = await diagnoseAt(fixturePath(name), fixturePath(''));
    const text = shortText(diagnosis);
    expect(text.split('\n').length).toBeLessThanOrEqual(40);
    for (const warning of diagnosis.plan?.summary ?? []) expect(text).toContain(String(warning));
    if (diagnosis.verdict !== 'active') return;
    const [opening] = text.split('\n    ');
    expect(opening).toContain(`Fix: ${diagnosis.fix}`);
    expect(wordsIn(opening)).toBeLessThanOrEqual(60);
  },
);

it('does not offer to carry out a refusal', async () => {
  const server = (timeMs: number) => ({
    files: { ...snapshot(0), ...log(create(first + 1, 1, timeMs), create(first + 2, 2, timeMs + 100)) },
  });
  const text = shortText(await diagnoseFiles(collected([10, 10, 20].map(server))));
  expect(text).toContain('belongs to another');
  expect(text).not.toContain('carries out the plan');
});
