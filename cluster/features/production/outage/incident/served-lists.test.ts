import { expect, it } from 'vitest';
import { parseProperties } from '#base/properties.ts';
import { publishedList } from '#base/published-list.ts';
import { fail, ok } from '#base/result.ts';
import type { Ensemble } from '../diagnosis/servers/ensemble.ts';
import { participantOf } from '../diagnosis/testing/serving-ensemble.ts';
import { sampleMember } from '../repair-plan/testing/sample-situation.ts';
import { judgeServedLists } from './served-lists.ts';

const list = (prefix: string, ids: readonly number[], client = ';2181') =>
  ids.map((id) => `server.${id}=${prefix}-${id}:2888:3888${client}`);
const own = list('zk', [1, 2, 3]);
const published = (lines: readonly string[]) => publishedList(parseProperties(lines.join('\n'))).split('\n');

function judge(ofLeader: readonly string[] | null, configured: readonly string[] = own) {
  const servers = [1, 2, 3].map((id) =>
    participantOf(id, { list: [...configured], facts: [`name=zk-${id}`] }),
  );
  const lists = [1, 2, 3].map((id) => {
    const lines = id === 3 ? ofLeader : configured;
    return {
      member: sampleMember(id, { isLeader: id === 3 }),
      read: lines ? ok(published(lines)) : fail('No session.'),
    };
  });
  const { wrong, texts } = judgeServedLists(lists, { servers } as unknown as Ensemble);
  return `${wrong.map(({ id }) => id)} ${texts.join(' ')}`.trim();
}

it.each<[string, readonly string[] | null, RegExp, (readonly string[])?]>([
  ['the members', own, /^$/],
  ['nobody', [], /^$/],
  ['some of the members', own.slice(0, 2), /^$/],
  ['one member as a wildcard', ['server.1=0.0.0.0:2888:3888;2181', ...own.slice(1)], /^$/],
  ['other hosts', list('old', [1, 2, 3]), /^3 .*not members: old-1:2181, old-2:2181, old-3:2181/],
  ['other hosts without client ports', list('old', [1, 2, 3], ''), /^3 .*not members/],
  ['the same hosts with another client port', list('zk', [1, 2, 3], ';2182'), /^3 .*zk-1:2182/],
  ['a removed member', list('zk', [1, 2, 3, 4]), /^3 .*not members: zk-4:2181\./],
  ['a removed member without a client port', list('zk', [1, 2, 3, 4], ''), /^The znode.*former servers/],
  ['an ensemble, although it is standalone', list('old', [1, 2]), /^3 /, []],
  ['an unknown list', null, /^Muster could not read .* zk-3.*No session/],
])('judges a leader that names %s', (_, lines, expected, configured) => {
  expect(judge(lines, configured)).toMatch(expected);
});

it('writes a list as ZooKeeper does', () => {
  const lines = [
    'server.1=a:1:2;2181',
    'server.2=[::1]:1:2:observer;b:2181',
    'server.3=c:1:2|d:1:2',
    'weight.1=2',
    'tickTime=9',
  ];
  expect(published(lines)).toEqual([
    'server.1=a:1:2:participant;0.0.0.0:2181',
    'server.2=[::1]:1:2:observer;b:2181',
    'server.3=c:1:2|d:1:2:participant',
    'weight.1=2',
    'version=0',
  ]);
});
