import { expect, it } from 'vitest';
import { commandsOfFileChange, type ServerFiles } from './file-changes.ts';

const epochFile = 'data/version-2/acceptedEpoch';
const before: ServerFiles = {
  texts: new Map([
    ['data/myid', '1\n'],
    [epochFile, '1'],
  ]),
  database: ['snapshot.0', 'log.100000001'],
  versions: new Map([['log.100000001', 'old']]),
  isAccessible: true,
};

function inputsAfter(after: Partial<ServerFiles>, { isDown = true, isCopied = false, from = before } = {}) {
  const change = { member: 2, before: from, after: { ...from, ...after }, isDown, hasCopy: () => isCopied };
  return commandsOfFileChange(change).map(({ command, input }) => ({ command, ...(input as object) }));
}

it('distinguishes a deleted database from one that was moved or had no data', () => {
  const moved = [{ command: 'serverFile.moveAside', member: 2, path: 'data/version-2' }];
  expect(inputsAfter({ database: [] })).toEqual([
    { command: 'directory.modify', member: 2, operation: 'delete' },
  ]);
  expect(inputsAfter({ database: [] }, { isCopied: true })).toEqual(moved);
  expect(inputsAfter({ database: [] }, { from: { ...before, database: ['snapshot.0'] } })).toEqual(moved);
});

it('reports a deleted log only while the server is down', () => {
  expect(inputsAfter({ database: ['snapshot.0'] })).toMatchObject([{ operation: 'deleteNewestLog' }]);
  expect(inputsAfter({ database: ['snapshot.0'] }, { isDown: false })).toEqual([]);
});

it('reports edits, but not the epochs that the server writes', () => {
  const edit = (path: string, text: string, isDown = false) =>
    inputsAfter({ texts: new Map([...before.texts, [path, text]]) }, { isDown });
  expect(edit('data/myid', '2')).toMatchObject([{ command: 'serverFile.write', path: 'data/myid' }]);
  expect(edit(epochFile, '2\n')).toMatchObject([{ command: 'serverFile.write', path: epochFile }]);
  expect(edit(epochFile, '2')).toEqual([]);
  expect(edit(epochFile, '2', true)).toMatchObject([{ command: 'serverFile.write', path: epochFile }]);
});

it('reports files that appear in the database of a stopped server as one copy', () => {
  const from = { ...before, texts: new Map(), database: [] };
  expect(inputsAfter({ ...before, texts: new Map([[epochFile, '1']]) }, { from })).toEqual([
    { command: 'shell.copyDatabase', member: 2 },
  ]);
  expect(inputsAfter({ database: before.database }, { from, isDown: false })).toEqual([]);
});

it('reports a change of permissions instead of the files that it hides', () => {
  expect(inputsAfter({ database: [], isAccessible: false })).toEqual([
    { command: 'shell.changePermissions', member: 2 },
  ]);
});

it('reports a log that was changed in place only while the server is down', () => {
  const versions = new Map([['log.100000001', 'new']]);
  expect(inputsAfter({ versions })).toEqual([
    { command: 'shell.changeDataFile', member: 2, path: 'data/version-2/log.100000001' },
  ]);
  expect(inputsAfter({ versions }, { isDown: false })).toEqual([]);
});

it('reports files of the same names that replace all of the database as a copy', () => {
  const versions = new Map(before.database.map((name) => [name, 'new']));
  expect(inputsAfter({ versions }, { isCopied: true })).toEqual([
    { command: 'shell.copyDatabase', member: 2 },
  ]);
});
