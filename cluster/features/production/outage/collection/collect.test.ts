/** Runs the script of `muster collect` on folders without a server. */
// @module-tag slow-file
import { spawnSync } from 'node:child_process';
import { readdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { assert, describe, expect, it } from 'vitest';
import { parseProperties } from '#base/properties.ts';
import { secretRemover } from '#base/secrets.ts';
import { diagnosePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { judgeCollection } from '#zookeeper-files/input/collection.ts';
import { unknownReasons } from '#zookeeper-files/input/data-state.ts';
import { archiveTexts } from '../diagnosis/testing/archive-texts.ts';
import { type Files, writeEvidence } from '../diagnosis/testing/outages.ts';
import { collectScript } from './script.ts';

/** `ROOT` stands for the folder of the files. */
interface Host {
  readonly config?: string;
  readonly files?: Files;
  readonly link?: readonly [target: string, path: string];
  readonly dataDir?: string;
  readonly env?: Readonly<Record<string, string>>;
}

const dataIn = (folder: string) => ({
  [`${folder}/version-2/snapshot.0`]: 'ZKSN',
  [`${folder}/version-2/log.1`]: 'ZKLG',
});

async function collect({ files = dataIn('data'), ...host }: Host) {
  const root = realpathSync(writeEvidence(files));
  const { config, link, dataDir = '', env }: Host = JSON.parse(JSON.stringify(host).replaceAll('ROOT', root));
  if (config !== undefined) writeFileSync(join(root, 'zoo.cfg'), config, 'latin1');
  if (link !== undefined) symlinkSync(...link);
  const input = collectScript({ name: 'zk', withData: true, config: join(root, 'zoo.cfg'), dataDir });
  const { status, stdout } = spawnSync('sh', { input, env: { PATH: process.env['PATH'], ...env } });
  writeFileSync(join(root, 'zk.tar.gz'), stdout);
  const entries = await archiveTexts(join(root, 'zk.tar.gz'));
  const texts = new Map([...entries].map(([name, text]) => [name.slice('zk/'.length), text]));
  const state = judgeCollection({
    name: 'zk',
    texts,
    files: [...texts.keys()].map((name) => basename(name)),
  });
  return {
    root,
    texts,
    outcome: `${status} ${state.kind} ${unknownReasons(state)}`.replaceAll(root, 'ROOT'),
  };
}

const secrets = [
  'ssl.keyStore.password = hunter01',
  'DigestAuthenticationProvider.superDigest:hunter02',
  'METRICS_API_TOKEN=hunter03',
  'METRICS_API_KEY=hunter04',
  'AWS_CREDENTIALS=hunter05',
  'metricsProvider.authorization=hunter06',
  'metricsProvider.url=https://monitor:hunter07@example.com/push',
  'SERVER_JVMFLAGS=-Xmx1g -Dzookeeper.ssl.trustStore.password=hunter08',
  'metricsProvider.header=Bearer hunter09',
  'metricsProvider.endpoint=https://example.com/?sig=hunter10',
  'backup.arguments=--secret hunter11',
  'ssl.quorum.keyStore.password hunter12',
];
const harmless = [
  'dataDir=/nonexistent/secret data',
  'server.1=token-store:2888:3888',
  'ssl.keyStore.location=/run/secrets/zk.jks',
  'ssl.clientAuth=need',
  'quorum.auth.enableSasl=true',
  'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  'digest.enabled=true',
];

it('removes each kind of secret setting from a report', () => {
  expect(secrets.map((line) => secretRemover([]).fromText(line)).join('\n')).not.toContain('hunter');
});

describe('the script of muster collect', { tags: ['posix'] }, () => {
  it('removes the same secrets, and keeps the other settings on their lines', async () => {
    const removed = ['# hunter', 'pass\\', '  word=hunter\\', 'hunter', 'signing.KEY=hunter', ...secrets];
    const { texts } = await collect({ config: [...removed, ...harmless].join('\r\n') });
    expect(texts.get('conf/zoo.cfg')).not.toContain('hunter');
    expect(texts.get('conf/zoo.cfg')?.split('\n').slice(removed.length, -1)).toEqual(harmless);
  });

  it.each([
    String.raw`dataDir=ROOT/zk\:1\ a\\b%s[\u00e9\u914d\ud83d\ude00`,
    'dataDir=/old\r# comment \\\r  data\\Dir : ROOT/a\\\r\n   #b\\tc \t',
    'dataDir ROOT/données\ndataDirectory=/other',
  ])('reads %j as Java does', { tags: ['slow'] }, async (config) => {
    const folder = parseProperties(config).get('dataDir')?.slice('ROOT/'.length) ?? '';
    expect((await collect({ config, files: dataIn(folder) })).outcome).toBe('0 known ');
  });

  const config = 'dataDir=ROOT/data';
  const snapshot = { 'data/version-2/snapshot.0': 'ZKSN' };
  const separate = { ...snapshot, 'logs/version-2/log.1': 'ZKLG' };
  const bitnami = { BITNAMI_APP_NAME: 'zookeeper', ZOO_DATA_DIR: 'ROOT/data' };
  const leftByPlans = {
    ...dataIn('data/recovered-2-ab'),
    'data/version-2.before-1/log.1': 'ZKLG',
    'data/version-2/before-1/log.1': 'ZKLG',
    'data/version-2/.muster-log.1': 'ZKLG',
    'data/invalid.snapshot.5': 'ZKSN',
    'data/zookeeper.log.1': 'INFO',
  };

  it.each<[string, Host, RegExp]>([
    ['a trailing version-2', { config, dataDir: 'ROOT/data/version-2/' }, /^0 known/],
    ['a missing folder', { config, files: {} }, /^1 unknown .*ROOT\/data does not exist/],
    ['another folder', { config, dataDir: 'ROOT' }, /^1 unknown .*dataDir is ROOT\/data/],
    ['only what plans left', { config, files: leftByPlans }, /^0 empty/],
    [
      'a renamed folder',
      { config, files: { 'data/version-2.bak/log.1': 'ZKLG' } },
      /^1 unknown .*version-2.bak/,
    ],
    [
      'a renamed log',
      { config, files: { ...snapshot, 'data/version-2/broken': 'ZKLG' } },
      /^1 unknown .*broken/,
    ],
    ['swapped settings', { config: 'dataDir=ROOT/logs\ndataLogDir=ROOT/data', files: separate }, /^0 known/],
    ['logs without a configuration', { dataDir: 'ROOT/data' }, /^0 known/],
    ['an image without its variables', { files: separate, env: bitnami }, /^1 unknown .*where dataLogDir is/],
    [
      'the dataLogDir of an image',
      { files: separate, env: { ...bitnami, ZOO_DATA_LOG_DIR: 'ROOT/logs' } },
      /^0 known/,
    ],
    [
      'the default of an image',
      { files: snapshot, env: { ...bitnami, ALLOW_ANONYMOUS_LOGIN: 'yes' } },
      /^0 known/,
    ],
  ])('gives the exit code and the state for %s', { tags: ['slow'] }, async (_, host, expected) => {
    expect((await collect(host)).outcome).toMatch(expected);
  });

  it('records the target of a linked version-2', async () => {
    const files = { 'data/myid': '1', ...dataIn('data/large') };
    const { texts, outcome } = await collect({
      config,
      files,
      link: ['large/version-2', 'ROOT/data/version-2'],
    });
    expect(outcome).toBe('0 known ');
    expect(texts.get('manifest.txt')).toMatch(/^dataLink=\/.*\/large\/version-2$/m);
  });
});

it("is not affected by the login's variables", { tags: ['posix'] }, async () => {
  const env = {
    TIME_STYLE: 'long-iso',
    LS_BLOCK_SIZE: "'1K",
    BLOCK_SIZE: 'human-readable',
    QUOTING_STYLE: 'c',
    GZIP: '-d',
    POSIXLY_CORRECT: '1',
  };
  const { outcome, texts } = await collect({ config: 'dataDir=ROOT/data', env });
  expect([outcome, texts.get('data/version-2/log.1')]).toEqual(['0 known ', 'ZKLG']);
  expect(texts.get('listing.txt')).toMatch(/ 4 \w{3} +\d+ [\d:]+ log\.1$/m);
});

describe('the diagnosis of a collection', { tags: ['posix'] }, () => {
  async function recognize(path: string) {
    const diagnosis = await diagnosePaths([path], {});
    assert(diagnosis.ok);
    const { inputs, unrecognized } = diagnosis.value;
    return { known: inputs.map(({ file }) => basename(file)), unknown: unrecognized.map(({ file }) => file) };
  }

  it('recognizes each of its files, in the archive and after it was extracted', async () => {
    const log =
      '2026-01-02 03:04:05,006 [myid:1] - INFO  [main:QuorumPeerConfig@1] - Reading configuration from: a\n';
    const { root, texts } = await collect({
      config: 'dataDir=ROOT/data\nclientPort=1\n',
      files: { ...dataIn('data'), 'data/myid': '1\n', 'zookeeper.log': log },
    });
    const entries = [...texts].filter(([name]) => !name.includes('version-2'));
    const extracted = writeEvidence(Object.fromEntries(entries.map(([name, text]) => [`zk/${name}`, text])));
    for (const path of [join(root, 'zk.tar.gz'), extracted]) {
      const { known, unknown } = await recognize(path);
      expect(known).toEqual(expect.arrayContaining(entries.map(([name]) => basename(name))));
      expect(unknown).toEqual([]);
    }
  });

  it.each(['-Pk', '-h'])('recognizes a pasted `df %s` with its heading', async (option) => {
    const folder = writeEvidence({ 'pasted.txt': spawnSync('df', [option, '/']).stdout });
    expect(await recognize(folder)).toEqual({ known: ['pasted.txt'], unknown: [] });
  });
});

it('leaves the files of its host as they are', { tags: ['posix'] }, async () => {
  const { root } = await collect({ config: 'dataDir=ROOT/data\n' });
  const files = ['data/version-2', 'data/version-2/log.1', 'data/version-2/snapshot.0'];
  expect(readdirSync(root, { recursive: true }).sort()).toEqual(['data', ...files, 'zk.tar.gz', 'zoo.cfg']);
});
