// @module-tag slow-file
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { outageCauses } from '#api/outage/outage-causes.ts';
import { archiveFiles } from '../testing/archive-texts.ts';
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
  writeEvidence,
} from '../testing/outages.ts';
import { rules } from './rules.ts';

/** The active causes in the evidence that `npm run outages -- --repair` saved, which includes the data. */
const withData: Readonly<Record<string, readonly string[]>> = {
  'split-scale-down': ['serverListsDiffer on 1', 'splitBrain on null'],
  'stale-majority': ['corruptLog on 3', 'quorumLacksTransactions on 3'],
  'logs-deleted-live': ['deletedFiles on 1', 'deletedFiles on 2', 'deletedFiles on 3'],
  'log-gap': ['corruptLog on 1', 'incompleteTree on 1'],
  'stale-srvr': ['corruptLog on 2', 'corruptLog on 3', 'contradictoryEvidence on null'],
  'two-volumes-no-myid': ['missingMyid on 1', 'missingMyid on 2', 'serverDown on 3'],
  'unwritable-folder': ['permissionDenied on 1'],
  'disk-full-purge': ['diskFull on null'],
  'oversized-record': ['requestTooLarge on null'],
  'standalone-length-data': ['corruptLog on null'],
};

const recorded = await clientLogs();

describe('evidence from real servers', () => {
  it.each(Object.entries(expectations))('%s', { tags: ['slow'] }, async (name, { cause, state, member }) => {
    const { causes, verdict } = await diagnoseAt(fixturePath(name), fixturePath(''));
    if (cause !== 'none' && state === 'active')
      expect(causes[0]).toMatchObject({ cause, state, ...(member === null ? {} : { member }) });
    else expect(verdict).not.toBe('active');
    // Every start begins without a quorum, so its loss is not kept as history.
    if (!['none', 'noQuorum'].includes(cause))
      expect(causes).toContainEqual(expect.objectContaining({ cause, state }));
  });

  it.each(Object.entries(withData))('%s, with its data', async (name, expected) => {
    const found = activeCauses(
      await diagnoseAt(fixturePath(`with-data/${name}.tar.gz`), fixturePath('with-data')),
    );
    expect(found).toEqual(expected.length === 1 ? expected : expect.arrayContaining([...expected]));
  });

  it.each(outageCauses)('covers %s, whose drill exists', (cause) => {
    expect([
      ...Object.values(expectations).flatMap((expected) =>
        expected.state === 'active' ? [expected.cause] : [],
      ),
      ...Object.values(withData)
        .flat()
        .map((found) => found.split(' ')[0]),
      ...[...recorded.keys()].map((name) => name.split('-')[0]),
    ]).toContain(cause);
    const { drill } = rules[cause];
    expect(
      drill === null || existsSync(new URL(`../../../../../drills/catalogue/${drill}.yaml`, import.meta.url)),
    ).toBe(true);
  });

  it('quotes each line of evidence with its number', async () => {
    const files = await outageFiles('corruptLog-checksum-3.6.4');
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
    const isOnServer = cause?.steps.some(({ runOn }) => runOn === 'server') ?? false;
    expect(isOnServer).toBe(/^(?:launch|unexplained|command)/.test(name));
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

  it('restarts a server that could not write its log only if another has those writes', async () => {
    const files = await archiveFiles(fixturePath('with-data/unwritable-folder.tar.gz'));
    const folder = writeEvidence(Object.fromEntries(files));
    const summaryOf = async (path: string) => String((await diagnoseAt(path)).plan?.summary);
    expect(await summaryOf(folder)).not.toMatch(/memory|--confirm/);
    expect(await summaryOf(join(folder, 'zk-1'))).toContain('only in the memory of server 1');
  });

  it('treats an error as history once a later start fails in another way', async () => {
    const earlier = Object.values(await outageLogs('missingMyid-3.7.2')).find((log) =>
      log.includes('myid file is missing'),
    );
    const [later = ''] = Object.values(await outageLogs('corruptLog-length-3.8.4'));
    const nextYear = later.slice(
      later.lastIndexOf('\n', later.lastIndexOf('Server environment:zookeeper.version')),
    );
    const start = later.split('\n').find((line) => line.includes('Reading configuration from'));
    const { causes } = await diagnoseFiles({
      log: earlier + `${start}${nextYear}`.replace(/^2\d{3}/gm, '2999'),
    });
    expect(causes.map(({ cause, state }) => [cause, state])).toEqual([
      ['corruptLog', 'active'],
      ['missingMyid', 'resolved'],
    ]);
  });

  it('takes a response from a server’s own port as its recovery', async () => {
    const files = await outageFiles('corruptLog-checksum-3.6.4');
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
    expect(missing.map(({ command }) => command).join('\n')).toMatch(/muster collect .*\| ssh zk-3 sh/);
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
      ['differentLists', 4],
      ['noAutopurge', null],
      ['evenVoters', 4],
      ['releaseDefect', null],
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
