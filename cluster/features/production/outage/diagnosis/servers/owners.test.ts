import { expect, it } from 'vitest';
import { ownerNames } from './owners.ts';

// Each file has the id that it shows. The owner is that of the first file.
it.each<[string, Record<string, number | null>, string]>([
  ['a numbered folder', { 'zk-1/conf/zoo.cfg': null, 'zk-2/zookeeper.log': 2 }, 'zk-1'],
  ['the only numbered file beside it', { 'zoo.cfg': null, 'zk-1.log': 1 }, 'zk-1'],
  ['its own numbered name', { 'zk-2.cfg': null, 'zk-1.log': 1 }, 'zk-2'],
  ['a folder with one server', { 'east/server.log': 1, 'west/server.log': 2 }, 'east'],
  [
    'its name in a folder with several servers',
    { 'east/blue.log': 1, 'east/red.log': 2, 'west/red.log': 3 },
    'east/blue',
  ],
  [
    'nothing, if its number is that of a rotation',
    { 'zookeeper.log.1': 1, 'zookeeper.log.2025-03-04': 1 },
    '',
  ],
])('assigns a file by %s', (_, ids, owner) => {
  const files = Object.entries(ids).map(([file, id]) => ({ file, label: '', id }));
  expect(files.map(ownerNames(files, ({ id }) => id))[0]).toBe(owner);
});
