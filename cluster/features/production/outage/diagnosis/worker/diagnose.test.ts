// @module-tag slow-file
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { crc32, gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { packTar } from 'modern-tar';
import { describe, expect, it } from 'vitest';
import { outageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { zxid } from '#base/ids.ts';
import { exportSnapshot } from '#engine/store/snapshot-file/export-snapshot.ts';
import { beginStoreImage } from '#engine/store/store-image.ts';
import { createInitialState } from '#engine/store/store-state.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import {
  activeCauses,
  diagnoseAt,
  diagnoseFiles,
  type Files,
  outageFiles,
  outageLogs,
  writeEvidence,
} from '#features/production/outage/diagnosis/testing/outages.ts';
import { created, txn, txnLog } from '#zookeeper-files/format/testing/txn-bytes.ts';
import { diagnosePaths } from './diagnose.ts';

const emptyLog = 'emptyTransactionLog-3.8.0-debian';
const repaired = 'corruptLog-checksum-resolved-3.4.14';
const time = '2025-03-04T09:15:02.118734501Z';
const linesOf = (log: string) => log.trimEnd().split('\n');
const verdictOf = async (files: Files) =>
  (await diagnoseFiles(files)).causes.map(({ cause, member, state }) => `${cause} on ${member} is ${state}`);

const tar = (files: Files) =>
  packTar(
    Object.entries(files).map(([name, content]) => ({
      header: { name, size: Buffer.from(content).length },
      body: content,
    })),
  );

/** An archive with one uncompressed file. */
function zip(name: string, content: Uint8Array): Buffer {
  const int = (value: number, size: number) => Buffer.from(Uint32Array.of(value).buffer, 0, size);
  const fields = [
    Buffer.alloc(10),
    int(crc32(content), 4),
    int(content.length, 4),
    int(content.length, 4),
    int(name.length, 4),
  ];
  const local = Buffer.concat([int(0x04034b50, 4), ...fields, Buffer.from(name), content]);
  const central = Buffer.concat([
    int(0x02014b50, 4),
    int(0, 2),
    ...fields,
    Buffer.alloc(14),
    Buffer.from(name),
  ]);
  const end = [
    int(0x06054b50, 4),
    int(0, 4),
    int(0x10001, 4),
    int(central.length, 4),
    int(local.length, 4),
    int(0, 2),
  ];
  return Buffer.concat([local, central, ...end]);
}

describe('wrappers', () => {
  const wrappers: Readonly<Record<string, (line: string, name: string) => string>> = {
    'docker compose': (line, name) => `${name}  | ${line}`,
    'docker compose with timestamps and colours': (line, name) =>
      `\u001b[36m${name}  | \u001b[0m${time} ${line}`,
    'kubectl --prefix': (line, name) => `[pod/${name}/zookeeper] ${time} ${line}`,
    journalctl: (line, name) => `Mar 04 09:15:02 ${name} java[812]: ${line.replaceAll('\t', '        ')}`,
    'Docker json-file': (line) =>
      JSON.stringify({ log: `${line}\n`, stream: 'stdout', time }).replaceAll('<', '\\u003c'),
    'CRI with split lines': (line) =>
      `${time} stdout P ${line.slice(0, 45)}\n${time} stdout F ${line.slice(45)}`,
    'Docker Desktop': (line) => `2025-03-04 09:15:02 ${line}`,
    'CRLF and coloured levels': (line) => `${line.replace(/INFO|WARN|ERROR/, '\u001b[31m$&\u001b[0;39m')}\r`,
  };

  it.each(Object.entries(wrappers))('%s change nothing', async (_, wrap) => {
    for (const name of [emptyLog, repaired]) {
      const logs = await outageLogs(name);
      const expected = await verdictOf(logs);
      const wrapped = Object.entries(logs).map(([server, log]) =>
        linesOf(log).map((line) => wrap(line, server)),
      );
      // A wrapper that names the server allows one file, interleaved even within stack traces.
      const interleaved = wrapped
        .flatMap((lines) => [...lines.entries()])
        .sort(([a], [b]) => a - b)
        .map(([, line]) => line);
      const isNamed = wrap('', 'zk-1').includes('zk-1');
      const files = (isNamed ? [interleaved] : wrapped).map((lines, index) => [
        'abc'[index],
        lines.join('\n'),
      ]);
      expect(expected).toHaveLength(1);
      expect(await verdictOf(Object.fromEntries(files))).toEqual(expected);
    }
  });

  it('separates concatenated logs by their ids', async () => {
    for (const name of [emptyLog, repaired, 'syncTimeout-followerPaused-3.6.4']) {
      const logs = await outageLogs(name);
      expect(await verdictOf({ all: Object.values(logs).join('') })).toEqual(await verdictOf(logs));
    }
  });

  it('keeps a server without an id apart from another in the same folder', async () => {
    const logs = Object.values(await outageLogs('missingMyid-3.7.2'));
    const broken = logs.find((log) => log.includes('myid file is missing')) ?? '';
    const files = {
      alpha: broken.replace(/myid[:=]\d|my id = +\d/gi, ''),
      beta: logs.find((log) => log !== broken) ?? '',
    };
    expect(activeCauses(await diagnoseFiles(files))).toEqual(['missingMyid on null']);
  });

  it('reads a pasted terminal session', async () => {
    const files = Object.entries(await outageFiles('duplicateId-sharedList-3.6.4'));
    const session = files.map(([path, text]) => `root@${path.replace('/', ':~# cat ')}\n${text}`).join('\n');
    expect(activeCauses(await diagnoseFiles({ pasted: session }))[0]).toBe('duplicateId on 1');
  });
});

describe('files', () => {
  const brokenLog = async () =>
    Object.values(await outageLogs('emptyTransactionLog-standalone-3.8.0-debian')).join('');

  it.each<[string, (log: Buffer) => Uint8Array | Promise<Uint8Array>, string]>([
    ['gzip', (log) => gzipSync(log), 'input'],
    ['zip', (log) => zip('a/log', log), 'input:a/log'],
    [
      'zip in gzipped tar',
      async (log) => gzipSync(await tar({ b: 'text', c: zip('d', gzipSync(log)) })),
      'input:c:d',
    ],
    ['UTF-16LE', (log) => Buffer.from(`\ufeff${log}`, 'utf16le'), 'input'],
    ['UTF-16BE', (log) => Buffer.from(`\ufeff${log}`, 'utf16le').swap16(), 'input'],
    [
      'a log with stray bytes',
      (log) => Buffer.concat([Buffer.from('x\0\xe9\xff\x01\n', 'latin1'), log]),
      'input',
    ],
    ['a log that starts with zeros', (log) => Buffer.concat([Buffer.alloc(4_096), log]), 'input'],
  ])('recognizes %s by its content', async (_, pack, file) => {
    const { causes } = await diagnoseFiles({ input: await pack(Buffer.from(await brokenLog())) });
    expect(causes[0]).toMatchObject({
      cause: 'emptyTransactionLog',
      evidence: expect.arrayContaining([expect.objectContaining({ file })]),
    });
  });

  it('reads neither UTF-16 without a byte order mark nor the messages in a binary file', async () => {
    const log = await brokenLog();
    const { causes, inputs, unrecognized } = await diagnoseFiles({
      big: Buffer.from(log, 'utf16le').swap16(),
      dump: `${'\x01\0\x07'.repeat(20)}\n${log}`,
      little: Buffer.from(log, 'utf16le'),
    });
    expect([causes, inputs]).toEqual([[], []]);
    expect(unrecognized.map(({ reason }) => String(reason))).toEqual(
      Array(3).fill(expect.stringMatching(/binary.*UTF-16 text without a byte order mark, save it as UTF-8/)),
    );
  });

  it('lists what it cannot read, and keeps what precedes the damage', async () => {
    const log = await brokenLog();
    const nested = [1, 2, 3, 4].reduce((inner: Buffer) => zip('inner', inner), Buffer.from(log));
    const { causes, unrecognized } = await diagnoseFiles({
      binary: Uint8Array.of(0x89, 0, 1, 2),
      cut: (await tar({ log: log + ' '.repeat(9_000) })).subarray(0, log.length + 2_000),
      empty: '',
      nested,
      notes: 'Call the database team.',
      xz: Buffer.from('\xfd7zXZ\0', 'latin1'),
    });
    expect(causes[0]?.cause).toBe('emptyTransactionLog');
    expect(Object.fromEntries(unrecognized.map(({ file, reason }) => [file, String(reason)]))).toMatchObject({
      binary: expect.stringContaining('binary'),
      'cut:log': expect.stringContaining('truncated'),
      empty: expect.stringContaining('empty'),
      'nested:inner:inner:inner': expect.stringContaining('more than 3 archives'),
      notes: expect.stringContaining('not a ZooKeeper log'),
      xz: expect.stringContaining('compressed with xz'),
    });
  });

  it('refuses a path that does not exist', async () => {
    expect(await diagnosePaths([join(writeEvidence({}), 'absent')])).toMatchObject({
      ok: false,
      error: { code: 'invalidInput' },
    });
  });

  it('finds an error in the middle of a large log, after an overlong line', async () => {
    const log = await brokenLog();
    const routine = `${linesOf(log).find((line) => line.includes('environment:os.name'))}\n`.repeat(16_000);
    const text = `${routine}${'x'.repeat(2_000_000)}\n${log}${routine}`;
    const evidence = (await diagnoseFiles({ log: text })).causes[0]?.evidence ?? [];
    const lines = text.split('\n');
    expect(evidence.map(({ text }) => text).join()).toContain('FileHeader.deserialize');
    for (const { line, text } of evidence) expect(lines[(line ?? 0) - 1]).toBe(text);
  });

  it('escapes control characters', async () => {
    const log = (await brokenLog()).replaceAll('java.io.EOFException', '$&: \u0007\u009b2J\u202e');
    const result = JSON.stringify(await diagnoseFiles({ log }));
    expect(result).toContain(String.raw`\\u0007`);
    expect(result).not.toMatch(/[\u009b\u202e]/);
  });

  it('returns a valid result for any part of a log', async () => {
    const log = Object.values(await outageLogs('tlsHandshake-peerUntrusted-3.5.9')).join('');
    const part = fc
      .tuple(fc.nat(log.length), fc.nat(3_000))
      .map(([start, length]) => log.slice(start, start + length));
    await fc.assert(
      fc.asyncProperty(fc.array(fc.oneof(part, fc.string({ unit: 'binary' }))), async (parts) => {
        outageDiagnosis.parse(await diagnoseFiles({ log: parts.join('') }));
      }),
      { numRuns: 30 },
    );
  });
});

describe('data directories', () => {
  const snapshot = Buffer.concat([
    ...exportSnapshot(() => beginStoreImage(createInitialState()), { zxid: zxid(0) }),
  ]);
  const log = txnLog(
    ...[1, 2].map((count) =>
      txn(2 ** 32 + count, opcodes.create, created(`/${count}`, { childrenCreated: count })),
    ),
  );
  const intact = { 'snapshot.0': snapshot, 'log.100000001': log, currentEpoch: '1', acceptedEpoch: '1' };
  const flip = (bytes: Uint8Array, at: number) =>
    Uint8Array.from(bytes, (byte, index) => (index === at ? ~byte : byte));

  it('ignores a copy beside the data directory', async () => {
    const inFolder = (folder: string, files: Files) =>
      Object.entries(files).map(([name, content]) => [`data/${folder}/${name}`, content]);
    const files = [
      ...inFolder('version-2', intact),
      ...inFolder('version-2.20250304', { ...intact, currentEpoch: '0' }),
    ];
    expect((await diagnoseFiles(Object.fromEntries(files))).causes).toEqual([]);
  });

  it.each<[string | null, Readonly<Record<string, string | Uint8Array | null>>]>([
    [null, {}],
    ['emptyTransactionLog', { 'log.100000003': '' }],
    ['corruptLog', { 'log.100000001': flip(log, 40) }],
    ['corruptSnapshot', { 'snapshot.0': flip(snapshot, 40) }],
    ['missingSnapshot', { 'snapshot.0': null }],
    ['inconsistentEpochs', { currentEpoch: '0' }],
    [null, { currentEpoch: '0', 'currentEpoch.tmp': '1' }],
  ])('shows %s in a folder and in an archive, without changing them', async (cause, changes) => {
    const data = Object.entries({ ...intact, ...changes }).flatMap(([name, content]) =>
      content === null ? [] : [[`data/version-2/${name}`, content]],
    );
    const files = { 'data/myid': '2\n', ...Object.fromEntries(data) };
    const folder = writeEvidence(files);
    const contents = () =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => [
        name,
        statSync(join(folder, name)).isFile() && readFileSync(join(folder, name)),
      ]);
    const before = contents();
    const expected = cause === null ? [] : [`${cause} on 2`];
    expect(activeCauses(await diagnoseAt(folder))).toEqual(expected);
    expect(contents()).toEqual(before);
    expect(activeCauses(await diagnoseFiles({ archive: await tar(files) }))).toEqual(expected);
  });
});
