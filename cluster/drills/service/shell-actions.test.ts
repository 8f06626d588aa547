import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { emptyMember, emptyView } from '#app/testing/idle-ensemble.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { databasePath } from '#drills/actions/file-changes.ts';
import { memberWith } from '#drills/testing/sample.ts';
import { OperatorCopies } from './operator-copies.ts';
import { ShellActions } from './shell-actions.ts';

const stopped: EnsembleView = {
  ...emptyView,
  engine: 'zookeeper',
  members: [{ ...emptyMember, id: 1, process: { kind: 'stopped' } }],
};
const files = ['log.100000001', 'snapshot.0', 'snapshot.100000005'];
let dataFolder: string;
let view: EnsembleView;
let shell: ShellActions;
let reported: unknown[];

const database = () => join(new ServerDirectory(dataFolder, 1).path, databasePath);

function deleteAndScan(name: string): void {
  rmSync(join(database(), name));
  shell.scan([]);
}

const hasCopyForEdit = (path: string) =>
  shell.copySearchOf({ command: 'serverFile.write', input: { path }, members: [1] })?.();

beforeEach(() => {
  dataFolder = mkdtempSync(join(tmpdir(), 'muster-shell-'));
  mkdirSync(database(), { recursive: true });
  for (const name of files) writeFileSync(join(database(), name), name.repeat(9));
  reported = [];
  view = stopped;
  shell = new ShellActions(
    { dataFolder, view: () => view, onEvent: () => () => undefined, onChange: () => () => undefined },
    new OperatorCopies(dataFolder),
    ({ input }) => reported.push(input),
  );
});
afterEach(() => rmSync(dataFolder, { recursive: true }));

it('reports one deletion of the database if scans fall between its files', () => {
  for (const name of files) deleteAndScan(name);
  expect(reported).toEqual([{ member: 1, operation: 'delete' }]);
});

it('reports the deletion of a database that was not writable', { tags: ['posix'] }, () => {
  chmodSync(database(), 0o500);
  shell.scan([]);
  chmodSync(database(), 0o700);
  rmSync(database(), { recursive: true });
  shell.scan([]);
  expect(reported.at(-1)).toEqual({ member: 1, operation: 'delete' });
});

it('reports a partial deletion once, at the scan that finds no further change', () => {
  deleteAndScan('log.100000001');
  shell.scan([]);
  shell.scan([]);
  expect(reported).toEqual([{ member: 1, operation: 'deleteNewestLog' }]);
});

it('reports a partial deletion before a command changes the files', async () => {
  deleteAndScan('log.100000001');
  await shell.during('serverFile.moveAside', async () => rmSync(database(), { recursive: true }));
  shell.scan([]);
  expect(reported).toEqual([{ member: 1, operation: 'deleteNewestLog' }]);
});

it('finds the copy for an edit of an epoch file only if it was made before the edit', async () => {
  const edit = { command: 'serverFile.write', input: { path: `${databasePath}/currentEpoch` }, members: [1] };
  const searchOfEarlierEdit = shell.copySearchOf(edit);
  await sleep(30);
  cpSync(database(), `${database()}.bak`, { recursive: true });
  expect([searchOfEarlierEdit?.(), ...[edit.input.path, 'conf/zoo.cfg'].map(hasCopyForEdit)]).toEqual([
    false,
    true,
    undefined,
  ]);
});

it('accepts a copy of only the edited epoch file', () => {
  writeFileSync(join(database(), 'currentEpoch'), '1');
  expect(hasCopyForEdit(`${databasePath}/currentEpoch`)).toBe(false);
  writeFileSync(join(database(), 'currentEpoch.bak'), '1');
  expect(hasCopyForEdit(`${databasePath}/currentEpoch`)).toBe(true);
});

it('reports a file that a copied database has overwritten', () => {
  for (const name of ['log.100000001', 'log.200000001']) writeFileSync(join(database(), name), 'other');
  shell.scan([]);
  expect(reported).toEqual([{ member: 1, path: `${databasePath}/log.100000001` }, { member: 1 }]);
});

it('lists a running server from the deletion of its current log until its next snapshot', () => {
  view = { ...stopped, members: [memberWith(1)] };
  writeFileSync(join(database(), 'log.100000006'), '');
  shell.scan([]);
  deleteAndScan('log.100000001');
  expect(shell.serversWithoutLog).toEqual([]);
  deleteAndScan('log.100000006');
  expect(shell.serversWithoutLog).toEqual([1]);
  writeFileSync(join(database(), 'snapshot.100000009'), '');
  shell.scan([]);
  expect(shell.serversWithoutLog).toEqual([]);
});

it('accepts a copy of a deleted log only with all its data and its snapshot', async () => {
  const [log = '', , snapshot = ''] = files;
  view = { ...stopped, members: [memberWith(1)] };
  shell.scan([]);
  writeFileSync(join(database(), log), log.repeat(20));
  await shell.during('shell.deleteLogs', async () => rmSync(join(database(), log)));
  const isSavedWith = (name: string, content: string) => {
    writeFileSync(join(database(), '../..', name), content);
    return shell.hasCopyOfDeletedLog(Date.now());
  };
  expect(isSavedWith('57', log.repeat(20))).toBe(false);
  expect(isSavedWith('saved', snapshot.repeat(9))).toBe(true);
  expect(isSavedWith('57', log.repeat(10))).toBe(false);
});
