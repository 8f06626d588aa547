import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { applyEdits, type FileEdit, logFiles, undoEdits } from './file-edits.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'muster-edits-'));
  mkdirSync(join(root, 'data/log'), { recursive: true });
  writeFileSync(join(root, 'data/log/1'), 'first');
  writeFileSync(join(root, 'data/log/2'), 'second');
  writeFileSync(join(root, 'data/vote'), 'vote');
});
afterEach(() => rmSync(root, { recursive: true }));

const folder = () => ({ data: join(root, 'data'), stash: join(root, 'stash') });
const files = () =>
  readdirSync(folder().data, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => `${entry.name}=${readFileSync(join(entry.parentPath, entry.name), 'utf8')}`)
    .sort();

const edits: readonly FileEdit[] = [
  { kind: 'change', file: 'log/1', offset: 0, before: 0x66, after: 0x67 },
  { kind: 'cut', file: 'log/2', lengthBytes: 3, before: Buffer.from('ond').toString('base64') },
  { kind: 'remove', file: 'vote' },
];

it('restores the original bytes, even after partial edits', () => {
  const before = files();
  const log = logFiles(folder().data);
  applyEdits(folder(), edits);
  expect(files()).toEqual(['1=girst', '2=sec']);
  for (const applied of [edits, edits.slice(0, 1), []]) {
    expect(undoEdits(folder(), { edits, log })).toBe('undone');
    expect(files()).toEqual(before);
    applyEdits(folder(), applied);
  }
});

it('leaves the files alone if the member has run since', () => {
  const log = logFiles(folder().data);
  applyEdits(folder(), edits);
  writeFileSync(join(root, 'data/log/3'), 'third');
  expect(undoEdits(folder(), { edits, log })).toBe('superseded');
  expect(files()).toEqual(['1=girst', '2=sec', '3=third']);
});

it('restores a directory unless a non-empty one has replaced it', () => {
  const removeAll: readonly FileEdit[] = [{ kind: 'remove', file: '' }];
  const log = logFiles(folder().data);
  applyEdits(folder(), removeAll);
  mkdirSync(folder().data);
  expect(undoEdits(folder(), { edits: removeAll, log })).toBe('undone');
  applyEdits(folder(), removeAll);
  mkdirSync(join(folder().data, 'log'), { recursive: true });
  expect(undoEdits(folder(), { edits: removeAll, log })).toBe('superseded');
});
