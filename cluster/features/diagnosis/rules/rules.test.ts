import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { outageCauses } from '../../../api/outage-causes.ts';
import type { OutageDiagnosis } from '../../../api/outage-diagnosis.ts';
import { excerpts } from '../testing/excerpts.ts';
import {
  activeCauses,
  clientLogs,
  diagnoseAt,
  diagnoseFiles,
  expectations,
  fixturePath,
  outageFiles,
  outageLogs,
} from '../testing/outages.ts';
import { rules } from './rules.ts';

const commandsOf = ({ causes }: OutageDiagnosis) =>
  causes[0]?.steps.flatMap(({ command }) => command ?? []) ?? [];

const recorded = await clientLogs();

describe('evidence from real servers', () => {
  it.each(Object.entries(expectations))('%s', async (name, { cause, state, member }) => {
    const { causes, verdict } = await diagnoseAt(fixturePath(name), fixturePath(''));
    if (cause !== 'none' && state === 'active')
      expect(causes[0]).toMatchObject({ cause, state, ...(member === null ? {} : { member }) });
    else expect(verdict).not.toBe('active');
    // Every start begins without a quorum, so its loss is not kept as history.
    if (!['none', 'noQuorum'].includes(cause))
      expect(causes).toContainEqual(expect.objectContaining({ cause, state }));
  });

  it.each(outageCauses)('covers %s, whose drill exists', (cause) => {
    expect([
      ...Object.values(expectations).flatMap((expected) =>
        expected.state === 'active' ? [expected.cause] : [],
      ),
      ...[...recorded.keys()].map((name) => name.split('-')[0]),
    ]).toContain(cause);
    const { drill } = rules[cause];
    expect(
      drill === null || existsSync(new URL(`../../../drills/catalogue/${drill}.yaml`, import.meta.url)),
    ).toBe(true);
  });

  it('quotes each line of evidence with its number', async () => {
    const files = await outageFiles('damagedLog-checksum-3.6.4');
    const evidence = (await diagnoseFiles(files)).causes[0]?.evidence ?? [];
    expect(evidence.map(({ text }) => text)).toContain('java.io.IOException: CRC check failed');
    for (const { file, line, text } of evidence) expect(files[file]?.split('\n')[(line ?? 0) - 1]).toBe(text);
  });
});

describe('clients and start scripts', () => {
  const firstCause = async (log: string) =>
    (await diagnoseFiles({ log })).causes.find(({ state }) => state === 'active');

  it.each([...recorded])('%s', async (name, log) => {
    const cause = await firstCause(log);
    expect(cause?.cause ?? 'none').toBe(name.split('-')[0]);
    const commands = cause?.steps.map(({ command }) => command).join() ?? '';
    expect(commands.includes('zkServer.sh')).toBe(/^(?:launch|unexplained|command)/.test(name));
  });

  it.each(excerpts)('%s gives the cause %s', async (_, cause, text) => {
    expect((await firstCause(text))?.cause ?? null).toBe(cause);
  });

  it('ranks a server’s cause above its client’s symptom', async () => {
    const { causes } = await diagnoseFiles({
      'zookeeper.out': recorded.get('launchFailed-option.log') ?? '',
      'kafka.log': recorded.get('clientCannotConnect-kafka.log') ?? '',
    });
    expect(causes.map(({ cause, consequenceOf }) => [cause, consequenceOf])).toEqual([
      ['launchFailed', null],
      ['clientCannotConnect', 'launchFailed'],
    ]);
  });

  it('sees the new session in the next rotated log', async () => {
    const before = recorded.get('sessionExpired-curator.log') ?? '';
    const after = recorded.get('none-curatorReconnected.log')?.slice(before.length) ?? '';
    expect((await diagnoseFiles({ 'app.log.1': before, 'app.log': after })).verdict).toBe('resolved');
  });
});

describe('reasoning', () => {
  it('ranks a cause above its consequence', async () => {
    const { causes } = await diagnoseFiles(await outageLogs('permissionDenied-files-3.8.4-strimzi'));
    expect(causes[0]).toMatchObject({ cause: 'permissionDenied', consequenceOf: null });
    expect(causes).toContainEqual(
      expect.objectContaining({ cause: 'missingSnapshot', consequenceOf: 'permissionDenied' }),
    );
  });

  it('treats an error as history once a later start fails in another way', async () => {
    const earlier = Object.values(await outageLogs('missingMyid-3.7.2')).find((log) =>
      log.includes('myid file is missing'),
    );
    const [later = ''] = Object.values(await outageLogs('damagedLog-length-3.8.4'));
    const nextYear = later.slice(
      later.lastIndexOf('\n', later.lastIndexOf('Server environment:zookeeper.version')),
    );
    const start = later.split('\n').find((line) => line.includes('Reading configuration from'));
    const { causes } = await diagnoseFiles({
      log: earlier + `${start}${nextYear}`.replace(/^2\d{3}/gm, '2999'),
    });
    expect(causes.map(({ cause, state }) => [cause, state])).toEqual([
      ['damagedLog', 'active'],
      ['missingMyid', 'resolved'],
    ]);
  });

  it('takes a response from a server’s own port as its recovery', async () => {
    const files = await outageFiles('damagedLog-checksum-3.6.4');
    const configuration = files['zk-2/zoo.cfg']?.replace('clientPort=2181', 'clientPort=2182') ?? '';
    const response = `$ echo srvr | nc localhost 2182\n${files['zk-1/srvr.txt']}`;
    const { verdict, servers } = await diagnoseFiles({ ...files, 'zk-2/zoo.cfg': configuration, response });
    expect([verdict, servers.length]).toEqual(['resolved', 3]);
  });

  it('does not call an ensemble healthy, and asks for what is missing', async () => {
    const { 'zk-1': log = '' } = await outageLogs('none-staggeredStart-3.4.14');
    const { verdict, summary, missing } = await diagnoseFiles({ log });
    expect(verdict).toBe('unknown');
    expect(String(summary)).toContain('cannot show that the ensemble is healthy');
    expect(missing.map(({ command }) => command).join('\n')).toMatch(
      /journalctl[\s\S]*echo srvr \| nc zk-3 2181/,
    );
  });

  it('ignores the same errors in the log of another program', async () => {
    const { 'zk-1': log = '' } = await outageLogs('diskFull-standalone-3.8.4');
    const errors = log.split(/^(?=\d{4}-)/m).filter((entry) => entry.includes('No space left on device'));
    const foreign = errors
      .join('')
      .replace(/\[myid:.*? - .*\] - /g, 'ERROR ')
      .replace(/org\.apache\.zookeeper|SyncThread/g, 'com.example');
    expect(foreign).toContain('No space left on device');
    const { causes, unrecognized } = await diagnoseFiles({ 'app.log': foreign });
    expect([causes, unrecognized.map(({ file }) => file)]).toEqual([[], ['app.log']]);
  });

  it('lists a difference that does no harm as a risk', async () => {
    const { causes, risks } = await diagnoseFiles(
      await outageFiles('serverListsDiffer-unknownServer-3.8.0-debian'),
    );
    expect(causes).toEqual([]);
    expect(risks.map(({ risk, member }) => [risk, member])).toEqual([
      ['noAutopurge', null],
      ['evenVoters', 4],
      ['differentLists', 4],
    ]);
  });

  it.each([
    ['invalidConfiguration-noElectionPort-3.8.4', 'invalidConfiguration on 3'],
    ['idNotInPeerList-3.5.9', 'idNotInPeerList on 7'],
    ['duplicateId-sharedList-3.6.4', 'duplicateId on 1'],
    [
      'emptyTransactionLog-3.8.0-debian',
      `emptyTransactionLog on ${expectations['emptyTransactionLog-3.8.0-debian.tar.gz']?.member}`,
    ],
  ])('finds the cause of %s without any log', async (name, cause) => {
    const files = Object.entries(await outageFiles(name)).filter(([path]) => !path.endsWith('.log'));
    expect(activeCauses(await diagnoseFiles(Object.fromEntries(files)))).toEqual([cause]);
  });
});

describe('advice', () => {
  const clearsData = /\b(?:mv|rm) \S*version-2 /;
  const damaged = 'damagedLog-checksum-3.6.4';

  it('replaces a server’s data only after a copy, when the others form a quorum', async () => {
    const commands = commandsOf(await diagnoseFiles(await outageFiles(damaged)));
    const copy = commands.findIndex((command) => command.startsWith('tar '));
    expect(copy).toBeGreaterThan(commands.indexOf('zkServer.sh stop'));
    expect(commands.findIndex((command) => clearsData.test(command))).toBeGreaterThan(copy);
  });

  it.each<[string, (path: string, text: string) => string | null]>([
    ['the other servers are missing', (path, text) => (path.startsWith('zk-2') ? text : null)],
    ['one of them is missing', (path, text) => (path.startsWith('zk-1') ? null : text)],
    [
      'their logs are older',
      (path, text) =>
        path.startsWith('zk-2') ? text : path.endsWith('.log') ? text.replace(/^2\d{3}/gm, '2001') : null,
    ],
    ['their data is older', (_, text) => text.replace(/^Zxid: .*/m, 'Zxid: 0x2')],
  ])('keeps the data if %s', async (_, change) => {
    const files = Object.entries(await outageFiles(damaged)).flatMap(([path, text]) => {
      const changed = change(path, text);
      return changed === null ? [] : [[path, changed]];
    });
    const diagnosis = await diagnoseFiles(Object.fromEntries(files));
    expect(activeCauses(diagnosis)).toEqual(['damagedLog on 2']);
    expect(commandsOf(diagnosis).join('\n')).not.toMatch(clearsData);
    expect(diagnosis.causes[0]?.steps.map(({ text }) => String(text)).join()).toContain(
      'does not show a healthy quorum',
    );
  });

  it('never clears a server whose epoch is above the leader’s', async () => {
    const diagnosis = await diagnoseFiles(await outageFiles('inconsistentEpochs-acceptedAboveLeader-3.8.4'));
    expect(commandsOf(diagnosis)).toContain('zkServer.sh stop');
    expect(commandsOf(diagnosis).join('\n')).not.toMatch(clearsData);
  });

  it.each([
    ["/data/$(id); it's", String.raw`'/data/$(id); it'\''s'/version-2`],
    ['--help', '/path/to/dataDir/version-2'],
    ['/', '/path/to/dataDir/version-2'],
    [String.raw`/a\u001b[2J`, '/path/to/dataDir/version-2'],
  ])('keeps the dataDir %s one argument', async (folder, argument) => {
    const files = await outageFiles(damaged);
    const configuration =
      files['zk-2/zoo.cfg']?.replace(/^dataDir=.*/m, () => `dataDir=${folder}\ndataLogDir=${folder}`) ?? '';
    const commands = commandsOf(await diagnoseFiles({ ...files, 'zk-2/zoo.cfg': configuration }));
    expect(commands.find((command) => command.startsWith('mv '))).toContain(`mv ${argument} ${argument}.`);
  });
});
