import { expect, it } from 'vitest';
import { judgeFirst, type ServerEvidence, serverLines } from '../testing/serving-ensemble.ts';
import { membershipObstacles } from './quorum.ts';

const [three, four] = [serverLines(1, 2, 3), serverLines(1, 2, 3, 4)];
const edited = (running: readonly string[], list: readonly string[]): ServerEvidence => ({
  list,
  facts: ['editedConfig=yes', `runningSettings=${running.join('\t')}`],
});
const judge = (servers: readonly ServerEvidence[], common: ServerEvidence = {}) =>
  judgeFirst(
    membershipObstacles,
    servers.map((it) => ({ ...it, ...common })),
  );

const moved = [...serverLines(1, 3), 'server.2=new-host:2999:3999'];
const withObserver = [...three, 'server.4=zk-4:2888:3888:observer'];
const changes = {
  growth: [...Array(3).fill(edited(three, four)), { list: four }],
  shrinking: [...Array(3).fill(edited(four, three)), { list: four }],
  'a replaced host': [edited(three, moved), { list: moved }, edited(three, moved)],
  'an added observer': [...Array(3).fill(edited(three, withObserver)), { list: withObserver }],
};

it.each(Object.entries(changes))('accepts %s, unless the release or reconfig defeats it', (name, servers) => {
  for (const version of ['3.4.14', '3.5.9', '3.6.2']) expect(judge(servers, { version })).toBe('yes');
  for (const version of ['3.5.8', '3.6.1'])
    expect(judge(servers, { version })).toMatch(name.includes('observer') ? /^yes/ : /^no.*3829/);
  expect(judge(servers, { config: ['reconfigEnabled=true'] })).toMatch(/^no.*`reconfig`/);
});

it('accepts an unchanged list on an affected release, and with reconfig', () => {
  const servers = Array(3).fill(edited(three, three));
  expect(judge(servers, { version: '3.6.1' })).toBe('yes');
  expect(judge(servers, { config: ['reconfigEnabled=true'] })).toBe('yes');
});

it('refuses the first list after a reconfig, also if the template lacks `reconfigEnabled`', () => {
  expect(judge(Array(3).fill(edited([...four, 'version=100000009'], three)))).toMatch(/^no.*zk-4/);
});

it('does not accept an address that no process has', () => {
  expect(judge([edited(three, moved), {}, {}])).toMatch(/^unknown.*new-host/);
});
