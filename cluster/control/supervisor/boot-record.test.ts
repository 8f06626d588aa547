import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { deleteBootRecord, recordedBootCount, recordedZxid, saveBootRecord } from './boot-record.ts';
import { takeFileWarnings } from './file-warnings.ts';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-life-'));
  file = join(folder, 'life.json');
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('the boot count', () => {
  it('is the last recorded value for the same incarnation', () => {
    saveBootRecord(file, { incarnation: 'ff', life: 2 });
    saveBootRecord(file, { incarnation: 'ff', life: 3 });
    expect(recordedBootCount(file, 255)).toBe(3);
    expect(recordedBootCount(file, 254)).toBe(0);
  });

  it('is 0 if the record is missing, truncated or deleted', () => {
    expect(recordedBootCount(file, 255)).toBe(0);
    writeFileSync(file, '{"incarnation":"ff","li');
    expect(recordedBootCount(file, 255)).toBe(0);
    saveBootRecord(file, { incarnation: 'ff', life: 3 });
    deleteBootRecord(file);
    expect(recordedBootCount(file, 255)).toBe(0);
  });

  it('ignores write failures', () => {
    saveBootRecord(join(folder, 'absent/life.json'), { incarnation: 'ff', life: 3 });
    expect(recordedBootCount(join(folder, 'absent/life.json'), 255)).toBe(0);
  });
});

it('keeps the last applied transaction when the member reports an older one or the start of an epoch', () => {
  for (const zxid of [0x1_0000_0020, 0x2_0000_0000, 0])
    saveBootRecord(file, { incarnation: 'ff', life: 1, commit: zxid, applied: zxid, zxid: String(zxid) });
  expect(recordedZxid(file, 255)).toBe(0x1_0000_0020);
});

it('reports an unreadable record and keeps it when it saves a new one', () => {
  writeFileSync(file, '{"incarnation":"ff","life":"3"}');
  saveBootRecord(file, { incarnation: 'ff', life: 4 });
  expect(takeFileWarnings().join()).toMatch(/life: .*outdated copy/);
  expect(readFileSync(`${file}.invalid`, 'utf8')).toContain('"3"');
  expect(recordedBootCount(file, 255)).toBe(4);
});
