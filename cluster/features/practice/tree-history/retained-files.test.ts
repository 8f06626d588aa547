import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { RetainedFiles } from './retained-files.ts';

function start(bytesMax?: number) {
  const folder = mkdtempSync(join(tmpdir(), 'muster-retained-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const data = join(folder, 'data');
  const retained = new RetainedFiles(join(folder, 'history'), bytesMax);
  let seconds = 0;
  const write = (name: string, content = 'x'.repeat(4_096)) => {
    const file = join(data, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
    utimesSync(file, ++seconds, seconds);
    retained.add(1, { data, logs: data });
  };
  const logs = () => retained.folders.map(({ path }) => readdirSync(join(path, 'log')));
  return { retained, directories: { data, logs: data }, data, write, logs };
}

it('keeps what a member compacts, and beyond its limit deletes the oldest files of its own', async () => {
  const { retained, data, write, logs } = start(3 * 4_096);
  for (const number of [1, 2, 3, 4, 5]) write(`log/${number}.wal`);
  for (const number of [1, 3]) rmSync(join(data, 'log', `${number}.wal`));
  await retained.prune();
  expect(logs()).toEqual([['3.wal', '4.wal', '5.wal']]);
  expect(readdirSync(join(data, 'log'))).toEqual(['2.wal', '4.wal', '5.wal']);
});

it('keeps the earlier file if a name is used again', () => {
  const { retained, data, write } = start();
  write('log/1.wal', 'old');
  rmSync(join(data, 'log', '1.wal'));
  write('log/1.wal', 'new');
  const contents = retained.folders.map(({ path }) => readFileSync(join(path, 'log', '1.wal'), 'utf8'));
  expect(contents).toEqual(['new', 'old']);
});

it('loses the newest log with the disk of its member', () => {
  const { retained, directories, data, write, logs } = start();
  for (const number of [1, 2]) write(`log/${number}.wal`);
  retained.dropLostLog(1, directories);
  expect(logs()).toEqual([['1.wal', '2.wal']]);
  rmSync(data, { recursive: true });
  retained.dropLostLog(1, directories);
  expect(logs()).toEqual([['1.wal']]);
});

it('remembers where the files were replaced', () => {
  const { retained, write } = start();
  write('log/1.wal');
  const replacement = { kind: 'restore', afterZxid: 0x1_0000_002a, atMs: 5 } as const;
  retained.markReplaced(replacement);
  expect(new RetainedFiles(retained.path).sourceWith([]).replacements).toEqual([replacement]);
});

it('prefers the members to the files that they had before a restore', () => {
  const { retained, directories, write } = start();
  write('log/1.wal');
  expect(retained.sourceWith([directories]).directories.indexOf(directories)).toBe(1);
  retained.markReplaced({ kind: 'restore', afterZxid: 5, atMs: 5 });
  expect(retained.sourceWith([directories]).directories.indexOf(directories)).toBe(0);
});
