import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { SurveyedDirectory } from '../../../api/recovery.ts';
import { ensembleWith, memberWith, sampleDrill } from '../../testing/sample.ts';
import {
  findDataProblem,
  findMembershipHarm,
  hasChangedServerList,
  hasUntriedJvmOptions,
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
  expect(String(findDataProblem({ directory: directory as SurveyedDirectory }, '16'))).toMatch(expected);
});

it('finds a further member, unless a solution of the drill adds one', () => {
  const members = [...ensembleWith().members, memberWith(4, { standing: 'learner' })];
  const harmIn = (drill = sampleDrill) =>
    findMembershipHarm(drill, ensembleWith(), ensembleWith({ members }));
  const add = { command: 'change.begin', with: { change: { kind: 'add' } }, expect: 'done' } as const;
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

it.each([
  [10, false],
  [30, true],
])(
  'judges JVM options that were edited at second %d of a server that started at second 20',
  (second, isUntried) => {
    const path = mkdtempSync(join(tmpdir(), 'muster-server-'));
    onTestFinished(() => rmSync(path, { recursive: true }));
    for (const [name, time] of Object.entries({ 'java.env': second, 'running.cfg': 20 })) {
      writeFileSync(join(path, name), '');
      utimesSync(join(path, name), time, time);
    }
    expect(hasUntriedJvmOptions({ path, javaEnvFile: join(path, 'java.env') })).toBe(isUntried);
  },
);
