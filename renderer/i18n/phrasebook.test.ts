import { describe, expect, it } from 'vitest';
import { createSay } from './phrasebook.ts';
import { phrases } from './server-phrases.zh.ts';

const say = createSay(phrases);

describe('the server, in Chinese', () => {
  it.each([
    ['There is no member 4.', '没有成员 4。'],
    ['Member 2 is crashed, so it cannot be paused.', '成员 2 已崩溃，因此无法暂停。'],
    ['No other member took over within 10 s.', '10 秒内，没有其他成员接任。'],
    ['member 3 keeps crashing: 5 times within 2 min', '成员 3 反复崩溃：2 分钟内 5 次'],
  ])('%s', (english, chinese) => {
    expect(say(english)).toBe(chinese);
  });

  it('keeps names, paths and what somebody typed', () => {
    expect(say('There is no znode /stopped.')).toBe('没有 Znode /stopped。');
    expect(say('There is no job "stopped"')).toBeNull();
    expect(say('"stopped" is no regular expression: Nothing to repeat.')).toBe(
      '“stopped”不是有效的正则表达式：Nothing to repeat。',
    );
  });

  it('takes apart what was put together', () => {
    expect(say('Nothing was done. Choose one of them.')).toBe('未执行任何操作。请从中选择一个。');
  });

  it('leaves what it does not know, without exponential backtracking', () => {
    const strange = 'Something else altogether; it, and that. '.repeat(40);
    expect(say(strange)).toBeNull();
  });
});
