import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { campaignText, resultsText, sharedFileBytesMax } from '#api/drills/drill-sharing.ts';
import { drillFile } from '#drills/drill-file.ts';
import { summarizeDrillRun } from '#drills/history/past-run.ts';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import { minimalDrillFile, recordWith } from '#drills/testing/sample.ts';
import { approvedDrill, authorizedCommand } from './approval.ts';
import { Catalogue } from './catalogue.ts';
import { openLibrary } from './drill-library.ts';
import { DrillHistory } from './history.ts';

let folder: string;
let history: DrillHistory;
let library: ReturnType<typeof openLibrary>;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-sharing-'));
  mkdirSync(join(folder, 'built-in'));
  mkdirSync(join(folder, 'own'));
  writeFileSync(join(folder, 'built-in/T01.yaml'), JSON.stringify(minimalDrillFile));
  history = new DrillHistory(join(folder, 'history'));
  const catalogue = new Catalogue({ builtIn: join(folder, 'built-in'), own: join(folder, 'own') });
  library = openLibrary({ catalogue, history, campaigns: join(folder, 'campaigns.json') });
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const drillWith = (fields: object) => JSON.stringify({ ...minimalDrillFile, id: 'mine', ...fields });
const ownFiles = () => readdirSync(join(folder, 'own'));
const campaignOf = (...drills: { id: string; source?: string }[]) =>
  campaignText({ title: '第一周', engine: 'raft', drills });

function receive(content: string | Buffer) {
  const file = join(folder, 'received');
  writeFileSync(file, content);
  return library.sharing.import({ file });
}

describe('an imported campaign', () => {
  const text = campaignOf({ id: 'mine', source: drillWith({}) }, { id: 'T01' });

  it.each([
    ['as it was written', text],
    ['with a BOM and CRLF', `\ufeff${text.replaceAll('\n', '\r\n')}`],
    ['in UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ])('is stored once, %s', async (_, content) => {
    for (const _attempt of [1, 2])
      expect(await receive(content)).toMatchObject({
        value: { campaign: '第一周', drills: ['mine', 'T01'] },
      });
    expect(ownFiles()).toEqual(['mine.yaml']);
    expect(await library.campaigns.list()).toMatchObject({ value: [{ title: '第一周' }] });
  });

  it.each(['mine', 'T01'])('does not replace another drill with the id %s', async (id) => {
    await receive(drillWith({}));
    const other = campaignOf({ id, source: drillWith({ id, title: 'Another' }) });
    expect(await receive(other)).toMatchObject({ value: { drills: [`${id}-2`] } });
    expect(await receive(other)).toMatchObject({ value: { drills: [`${id}-2`] } });
    expect(await library.files.source({ drill: 'mine' })).toMatchObject({ value: { text: drillWith({}) } });
  });

  it.each([
    ['an invalid drill', campaignOf({ id: 'mine', source: drillWith({}) }, { id: 'b', source: 'id: b' })],
    ['an unknown built-in drill', campaignOf({ id: 'mine', source: drillWith({}) }, { id: 'D99' })],
    ['a path as an id', campaignOf({ id: 'mine', source: drillWith({ id: '../mine' }) })],
    [
      'a command that reads a file',
      drillWith({ preparation: [{ command: 'drill.import', with: { file: '/etc/hosts' } }] }),
    ],
    ['a tree with an invalid line', drillWith({ tree: ['{}'] })],
    ['a missing end', text.slice(0, -20)],
    ['a newer version', text.replace('"version": 1', '"version": 2')],
    ['too many bytes', text + ' '.repeat(sharedFileBytesMax)],
    ['no content', ''],
  ])('stores nothing if it has %s', async (_, content) => {
    expect(await receive(content)).toMatchObject({ ok: false });
    expect(ownFiles()).toEqual([]);
    expect(await library.campaigns.list()).toMatchObject({ value: [] });
  });
});

it('keeps imported results under their name, apart from the own history', async () => {
  const runOf = (run: string, operator = 'person') =>
    summarizeDrillRun(evaluateRun(recordWith({ run, operator })));
  const name = '../夜班 <b>';
  await receive(resultsText(name, [runOf('a'), runOf('script', 'reference')]));
  await receive(resultsText(name, [runOf('a'), runOf('b')]));
  expect(await library.sharing.players()).toEqual({ ok: true, value: [name] });
  expect(library.sharing.runsOf(name)).toMatchObject({ value: [{ run: 'a' }, { run: 'b' }] });
  expect(history.runs()).toEqual([]);
  await library.sharing.deletePlayer({ name });
  expect(library.sharing.runsOf(name)).toMatchObject({ ok: false });
});

describe('the command of an application', () => {
  const withCommand = (command: string) =>
    drillFile.safeParse({ ...minimalDrillFile, application: { command } });

  it.each([
    [undefined, false],
    ['./serve', false],
    ['./serve {connect} ', false],
    ['./serve {connect}', true],
  ])('with the approval of %j, runs: %s', (approvedCommand, runs) => {
    const drill = drillFile.parse(withCommand('./serve {connect}').data);
    expect(approvedDrill(drill, { engine: undefined, approvedCommand }).ok).toBe(runs);
  });

  it('is approved in a console only with the key of its terminal', () => {
    const terminal = { key: 'right', command: ['muster'] };
    const allows = (key: string, access = terminal) => authorizedCommand({ command: 'a', key }, access).ok;
    expect([allows('right'), allows('wrong'), allows('')]).toEqual([true, false, false]);
    expect(authorizedCommand({ command: 'a', key: '' }, undefined).ok).toBe(false);
  });

  it.each(['a\nb', 'a\rb', 'a\u001b[2Kb', 'a\u202eb', 'a\u200bb', `a${' '.repeat(200)}b`])(
    'cannot hide a part of %j',
    (command) => {
      expect(withCommand(command).success).toBe(false);
    },
  );
});
