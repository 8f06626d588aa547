import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { takeFileWarnings } from '#control/supervisor/file-warnings.ts';
import { summarizeDrillRun } from '#drills/history/past-run.ts';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import { cleanVerdict, recordWith } from '#drills/testing/sample.ts';
import { causesMessages } from '#i18n/messages/causes.en.ts';
import { renderStoredReport } from './document.ts';
import { DrillHistory } from './history.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-history-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const add = (run: string) => new DrillHistory(folder).add(evaluateRun(recordWith({ run })));
const runs = () => new DrillHistory(folder).runs().map(({ run }) => run);

it('lists a run with a truncated summary, and reports one whose report is also unreadable', () => {
  add('r1');
  add('r2');
  truncateSync(join(folder, 'r1', 'summary.json'), 10);
  expect(runs().sort()).toEqual(['r1', 'r2']);
  truncateSync(join(folder, 'r1', 'report.json'), 10);
  expect(runs()).toEqual(['r2']);
  const problem = `Cannot read ${join(folder, 'r1', 'report.json')}`;
  expect(takeFileWarnings().join()).toContain(problem);
  const read = new DrillHistory(folder).readReport('r1');
  expect(read.ok ? '' : String(read.error.what)).toContain(problem);
});

it('serves the stored HTML of a report from another version', () => {
  add('r1');
  writeFileSync(join(folder, 'r1', 'report.json'), '{"format":1}');
  const history = new DrillHistory(folder);
  expect([history.report('r1'), history.fileOf('r1', 'report.html')]).toEqual([
    null,
    join(folder, 'r1', 'report.html'),
  ]);
  expect([history.fileOf('r2', 'report.html'), history.fileOf('../r1', 'report.html')]).toEqual([null, null]);
});

it('removes abandoned drafts and keeps recent ones', () => {
  for (const name of ['r1.draft', 'r2.draft']) mkdirSync(join(folder, name));
  utimesSync(join(folder, 'r1.draft'), 0, 0);
  add('r3');
  expect(['r1.draft', 'r2.draft'].map((name) => existsSync(join(folder, name)))).toEqual([false, true]);
});

it('retains recordings only for the newest runs', () => {
  const summary = JSON.stringify(summarizeDrillRun(evaluateRun(recordWith({}))));
  const recording = (run: string) => existsSync(new DrillHistory(folder).recordingOf(run) ?? folder);
  for (let index = 0; index < 101; index += 1) {
    const path = join(folder, `old${index}`);
    mkdirSync(path);
    for (const name of ['summary.json', 'recording.bin']) writeFileSync(join(path, name), summary);
    utimesSync(path, index + 1, index + 1);
  }
  new DrillHistory(folder).add(evaluateRun(recordWith({ run: 'r1' })), new Uint8Array(1));
  expect(['old0', 'old1', 'old2', 'r1'].map(recording)).toEqual([false, false, true, true]);
  add('r2');
  expect(['old2', 'old3'].map(recording)).toEqual([false, true]);
});

it('retains the newest runs regardless of their format version', () => {
  for (let index = 0; index < 501; index += 1) {
    const path = join(folder, `old${index}`);
    mkdirSync(path);
    utimesSync(path, index + 1, index + 1);
  }
  add('r1');
  expect(['old0', 'old1', 'old2', 'r1'].map((name) => existsSync(join(folder, name)))).toEqual([
    false,
    false,
    true,
    true,
  ]);
});

it('translates the verdict of a stored report and keeps its JSON fields as strings', () => {
  const verdict = { ...cleanVerdict, broken: [causesMessages.divergence], unread: [causesMessages.diskFull] };
  const history = new DrillHistory(folder);
  history.add(evaluateRun(recordWith({ verdict })));
  const render = (format: 'html' | 'md') => {
    const result = renderStoredReport({ run: 'r1', beside: null, format, language: 'zh' }, history);
    return result.ok ? result.value.text : '';
  };
  expect(render('html')).toMatch(/结束时无法读取：磁盘已满.*成员数据与其他成员不一致/s);
  expect(render('md')).toContain('结束时无法读取：磁盘已满');
  expect(readFileSync(join(folder, 'r1', 'report.json'), 'utf8')).toContain('"unread":["disk full"]');
});

it('keeps the score of a stored run of formula 4, which has no end state', () => {
  mkdirSync(join(folder, 'r1'));
  copyFileSync(
    new URL('../../migrations/testing/formula-4-report.json', import.meta.url),
    join(folder, 'r1', 'report.json'),
  );
  const history = new DrillHistory(folder);
  expect(history.runs()).toMatchObject([{ formula: 4, result: 'passed', total: 99, isUnsafe: false }]);
  const rendered = renderStoredReport({ run: 'r1', beside: null, format: 'md', language: 'en' }, history);
  expect(rendered.ok && rendered.value.text).toContain('Passed, 99 / 100**, scored with the earlier formula');
});

it('keeps the score of a stored run of formula 5, and does not claim that it survived a restart', () => {
  mkdirSync(join(folder, 'r1'));
  copyFileSync(
    new URL('../../migrations/testing/formula-5-report.json', import.meta.url),
    join(folder, 'r1', 'report.json'),
  );
  const history = new DrillHistory(folder);
  expect(history.runs()).toMatchObject([{ formula: 5, result: 'passed', total: 100, isUnsafe: false }]);
  const rendered = renderStoredReport({ run: 'r1', beside: null, format: 'md', language: 'en' }, history);
  expect(rendered.ok && rendered.value.text).toMatch(
    /restart: \*\*Not checked.*Passed, 100 \/ 100\*\*, scored with the earlier/s,
  );
});

it('keeps the score and the advice of a stored run of formula 6, which names no decisive step', () => {
  mkdirSync(join(folder, 'r1'));
  copyFileSync(
    new URL('../../migrations/testing/formula-6-report.json', import.meta.url),
    join(folder, 'r1', 'report.json'),
  );
  const history = new DrillHistory(folder);
  expect(history.runs()).toMatchObject([{ formula: 6, result: 'failed', total: 10 }]);
  const rendered = renderStoredReport({ run: 'r1', beside: null, format: 'md', language: 'en' }, history);
  expect(rendered.ok && rendered.value.text).toMatch(
    /Why the run failed.*loss of 159.*most complete copy.*Failed, 10 \/ 100\*\*, scored with the earlier/s,
  );
});

it('keeps the score of a stored run of formula 3, and shows that it skipped a precaution', () => {
  const skippedPrecautions = [{ kind: 'saveLastCopy' as const, what: 'No copy.', risk: 'A loss.' }];
  const report = evaluateRun(recordWith({ skippedPrecautions }));
  const history = new DrillHistory(folder);
  history.add({ ...report, score: { ...report.score, formula: 3, total: 75 } });
  writeFileSync(
    join(folder, 'r1', 'summary.json'),
    `{"run":"r1","drill":"Z23","engine":"zookeeper","startedAtMs":1,"operator":"person","autopilot":false,
    "unassisted":false,"formula":3,"result":"passed","total":75,"detectMs":1,"locateMs":1,"recoverMs":1,"lost":0,
    "excess":0,"unsafePoints":0}`,
  );
  expect(history.runs()).toMatchObject([{ formula: 3, result: 'passed', total: 75, isUnsafe: true }]);
});
