import { expect, it } from 'vitest';
import { localizeOn } from '#api/engine/member-noun.ts';
import { chineseCatalogue } from '#i18n/chinese.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import type { DisplayText } from '#i18n/message.ts';
import { withPresentNames } from './stored-names.ts';

it('gives a stored message the noun of its engine in both languages, and keeps its parameters', () => {
  const who = { key: 'explanation.member', params: { member: '1' }, english: 'member 1' };
  const stored = {
    text: 'a client of member 1 filled member (1) with znodes of 1 KiB',
    i18n: [
      { path: ['text'], key: 'explanation.loadGrowth', params: { who, path: 'member (1)', size: '1 KiB' } },
    ],
  };
  const { text } = withPresentNames(restoreMessages(stored)) as { text: DisplayText };
  expect(localizeOn('zookeeper')(text)).toBe('a client of server 1 filled member (1) with znodes of 1 KiB');
  expect(localizeOn('zookeeper', chineseCatalogue)(text)).toMatch(/服务器 1.*member \(1\)/);
});
