import { expect, it } from 'vitest';
import { chineseCatalogue } from '#i18n/chinese.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import { localizeOn, withMemberNoun } from './member-noun.ts';

it('calls a member a server only on ZooKeeper, in both languages', () => {
  const text = timelineMessages.killed({ who: timelineMessages.member({ member: 2 }) });
  expect(localizeOn('zookeeper')(text)).toBe('Server 2 killed');
  expect(localizeOn('zookeeper', chineseCatalogue)(text)).toMatch(/^服务器 2/);
  expect(localizeOn('raft')(text)).toBe('Member 2 killed');
  expect(withMemberNoun("Members 1 and 2 lack a member's log.", 'zookeeper')).toBe(
    "Servers 1 and 2 lack a server's log.",
  );
});

it.each([
  'Run `muster member add` with --member 2.',
  'The membership is in members/1/log/member.log.',
  '成员变更尚未完成',
])('keeps commands, paths and other words: %s', (words) => {
  expect(withMemberNoun(words, 'zookeeper')).toBe(words);
});

it('keeps the text of a user', () => {
  const localize = localizeOn('zookeeper');
  expect(localize('member 7')).toBe('member 7');
  expect(
    localize(timelineMessages.both({ first: 'member 7', second: timelineMessages.servedBy({ member: 1 }) })),
  ).toBe('member 7 · Served by server 1');
  const named = timelineMessages.both({ first: 'member', second: timelineMessages.servedBy({ member: 1 }) });
  expect(localize(named)).toBe('member · Served by server 1');
  const chinese = timelineMessages.both({ first: '成员', second: timelineMessages.servedBy({ member: 1 }) });
  expect(localizeOn('zookeeper', chineseCatalogue)(chinese)).toMatch(/^成员.*服务器 1/);
});
