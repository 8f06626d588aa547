import { existsSync, mkdirSync, mkdtempSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { judgeRun } from '../../drill/judge/judge-run.ts';
import { recordWith } from '../../drill/testing/sample.ts';
import { DrillHistory } from './history.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-history-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const add = (run: string) => new DrillHistory(folder).add(judgeRun(recordWith({ run })));
const runs = () => new DrillHistory(folder).runs().map(({ run }) => run);

it('shows the other runs when a file of one was cut short', () => {
  add('r1');
  add('r2');
  truncateSync(join(folder, 'r1', 'summary.json'), 10);
  expect(runs()).toEqual(['r2']);
});

it('still has the page of a run whose report is of another version', () => {
  add('r1');
  writeFileSync(join(folder, 'r1', 'report.json'), '{"format":1}');
  const history = new DrillHistory(folder);
  expect([history.report('r1'), history.fileOf('r1', 'report.html')]).toEqual([
    null,
    join(folder, 'r1', 'report.html'),
  ]);
  expect([history.fileOf('r2', 'report.html'), history.fileOf('../r1', 'report.html')]).toEqual([null, null]);
});

it('removes what a killed writer left, and not what somebody is writing', () => {
  for (const name of ['r1.draft', 'r2.draft']) mkdirSync(join(folder, name));
  utimesSync(join(folder, 'r1.draft'), 0, 0);
  add('r3');
  expect(['r1.draft', 'r2.draft'].map((name) => existsSync(join(folder, name)))).toEqual([false, true]);
});

it('keeps recordings of the newest runs alone', () => {
  const recording = (run: string) => existsSync(new DrillHistory(folder).recordingOf(run) ?? folder);
  for (let at = 0; at < 101; at += 1) {
    const path = join(folder, `old${at}`);
    mkdirSync(path);
    for (const name of ['summary.json', 'recording.bin']) writeFileSync(join(path, name), '');
    utimesSync(path, at + 1, at + 1);
  }
  new DrillHistory(folder).add(judgeRun(recordWith({ run: 'r1' })), new Uint8Array(1));
  expect(['old0', 'old1', 'old2', 'r1'].map(recording)).toEqual([false, false, true, true]);
});

it('keeps the newest, whatever version wrote them', () => {
  for (let at = 0; at < 501; at += 1) {
    const path = join(folder, `old${at}`);
    mkdirSync(path);
    utimesSync(path, at + 1, at + 1);
  }
  add('r1');
  expect(['old0', 'old1', 'old2', 'r1'].map((name) => existsSync(join(folder, name)))).toEqual([
    false,
    false,
    true,
    true,
  ]);
});
