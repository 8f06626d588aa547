import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { ScannedDirectory } from '#api/recovery/recovery.ts';
import { ensembleWith, memberWith, sampleDrill } from '#drills/testing/sample.ts';
import { zookeeperDataMessages } from '#i18n/messages/zookeeper-data.en.ts';
import {
  findDataProblem,
  findMembershipHarm,
  hasChangedServerList,
  hasLoggedOutOfOrder,
} from './server-harm.ts';

const readable = (zxid: string, cure?: string) => ({
  kind: 'readable',
  state: { zxid },
  damage: cure === undefined ? [] : [{ cure, what: 'A bad checksum.' }],
});

it.each<[object, RegExp]>([
  [{ kind: 'empty' }, /no snapshot and no log/],
  [{ kind: 'foreign' }, /another member/],
  [{ kind: 'server', start: { zxid: '15' } }, /up to 0xf, but it has applied 0x10/],
  [{ kind: 'server', start: { zxid: '16' } }, /^null$/],
  [readable('15'), /up to 0xf/],
  [readable('17', 'peers'), /bad checksum/],
  [readable('17', 'olderSnapshot'), /^null$/],
])('judges the files %j of a member that has applied 16 transactions', (directory, expected) => {
  expect(String(findDataProblem({ directory: directory as ScannedDirectory }, '16'))).toMatch(expected);
});

const rewound = { what: zookeeperDataMessages.logRewinds };
const warning = 'WARN  [SyncThread:1:FileTxnLog@276] - Current zxid 4294971785 is <= 4294972785 for setData';

it.each([
  ['attributes a log that is out of order to the server that warned of it', [rewound], warning, true],
  ['does not do so without that warning', [rewound], 'INFO  Started', false],
  ['does not do so beside other damage', [rewound, { what: 'A bad checksum.' }], warning, false],
  ['finds nothing if the server has repeated the transactions in order', [], warning, false],
])('%s', (_title, damage, line, expected) => {
  const folder = mkdtempSync(join(tmpdir(), 'muster-harm-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const processLog = join(folder, 'zookeeper.log');
  writeFileSync(processLog, line);
  const directory = { kind: 'server', damage } as unknown as ScannedDirectory;
  expect(hasLoggedOutOfOrder({ directory }, processLog)).toBe(expected);
});

it('finds a further member, unless a solution of the drill adds one', () => {
  const members = [...ensembleWith().members, memberWith(4, { membership: 'learner' })];
  const harmIn = (drill = sampleDrill) =>
    findMembershipHarm(drill, ensembleWith(), ensembleWith({ members }));
  const add = { command: 'change.start', with: { change: { kind: 'add' } }, expect: 'done' } as const;
  expect(String(harmIn())).toContain('3 among 4 members');
  expect(harmIn({ ...sampleDrill, operators: { ...sampleDrill.operators, reference: [add] } })).toBeNull();
  expect(findMembershipHarm(sampleDrill, ensembleWith(), ensembleWith())).toBeNull();
});

const list = (...lines: readonly string[]) =>
  new Map(lines.map((line, index) => [`server.${index + 1}`, line]));
const original = list('a:1:2', 'b:3:4');

it.each([
  ['another host name', original, list('a:1:2', 'c:3:4'), false],
  ['a port that has never been used', original, list('a:1:2', 'b:3:5'), true],
  ['a port that is in use', list('a:1:2', 'b:3:5'), list('a:1:2', 'b:3:5'), false],
  ['a missing server', list('a:1:2'), list('a:1:2'), true],
  ['a voter that became an observer', original, list('a:1:2', 'b:3:4:observer'), true],
])('judges a server list with %s', (_title, running, next, isChanged) => {
  expect(hasChangedServerList({ original, running, next })).toBe(isChanged);
});
