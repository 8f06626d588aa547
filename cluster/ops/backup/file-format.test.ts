import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { BackupTitle } from '../../api/backups.ts';
import { MalformedInput } from '../../base/bytes.ts';
import { type BackupContent, readBackupTitle, readExtras, readSnapshot, writeBackup } from './file-format.ts';

const title: BackupTitle = {
  takenAtMs: 1_766_000_000_000,
  zxid: '4294967299',
  index: 7,
  term: 1,
  ensemble: 'größer 群',
  cluster: 'c1',
  znodes: 5,
  ephemerals: 1,
  digest: '0123456789abcdef',
  follows: { index: 3, term: 1 },
  why: 'asked',
};
const snapshot = Buffer.from('all znodes, one after the other '.repeat(500));
/** Large enough to exceed one extra field before compression. */
const journal = Buffer.from(Array.from({ length: 150_000 }, (_, at) => Math.imul(at, 0x9e37_79b1) >>> 24));
const extras = { state: Buffer.from('sessions'), journal };

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-backup-'));
  path = join(folder, 'one.gz');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function content(): BackupContent {
  const parts = Array.from({ length: 16 }, (_, at) => snapshot.subarray(at * 1_000, (at + 1) * 1_000));
  return { snapshot: parts, extras, title };
}

async function contentOf(file: string): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of readSnapshot(file)) parts.push(part);
  return Buffer.concat(parts);
}

it('reads back what was written and remains a valid gzip file', async () => {
  await writeBackup(path, content());
  expect(await readBackupTitle(path)).toEqual(title);
  expect(Buffer.compare(await contentOf(path), snapshot)).toBe(0);
  const { state, journal: entries } = await readExtras(path);
  expect([
    Buffer.compare(state ?? snapshot, extras.state),
    Buffer.compare(entries ?? snapshot, journal),
  ]).toEqual([0, 0]);
  expect(Buffer.compare(gunzipSync(readFileSync(path)), snapshot)).toBe(0);
  if (process.platform !== 'win32') expect(statSync(path).mode & 0o777).toBe(0o600);
});

it('rejects a corrupt or truncated file', async () => {
  await writeBackup(path, content());
  const whole = readFileSync(path);
  const title = Array.from({ length: 110 }, (_, at) => at * 19);
  const rest = Array.from(
    { length: 100 },
    (_, at) => 2_071 + Math.floor((at * (whole.length - 2_071)) / 100),
  );
  for (const at of [...title, ...rest]) {
    const damaged = Buffer.from(whole);
    damaged[at] = (damaged[at] ?? 0) ^ 0x10;
    writeFileSync(path, damaged);
    // Only `gunzip` reads the empty body of the header member.
    if (at >= 2_061 && at < 2_071) continue;
    await expect(contentOf(path), `byte ${at}`).rejects.toThrow(MalformedInput);
  }
  for (const length of [0, 9, 2_070, 2_071, whole.length - 1]) {
    writeFileSync(path, whole.subarray(0, length));
    await expect(contentOf(path), `${length} bytes`).rejects.toThrow(MalformedInput);
  }
});

it('leaves no file after a failed write', async () => {
  async function* breakingOff(): AsyncGenerator<Uint8Array> {
    yield snapshot;
    throw new Error('member disconnected');
  }
  const written = writeBackup(path, { ...content(), snapshot: breakingOff() });
  await expect(written).rejects.toThrow('member disconnected');
  expect(readdirSync(folder)).toEqual([]);
});
