import { deserialize, serialize } from 'node:v8';
import { describe, expect, it } from 'vitest';
import { diffJson } from '#base/json-diff.ts';
import { attachMessageKeys, restoreMessages } from './envelope.ts';
import { errorText, LocalizedError } from './error.ts';
import {
  asSentence,
  concatText,
  defineMessages,
  joinText,
  LocalizedMessage,
  renderText,
  substituteMessages,
  uniqueTexts,
} from './message.ts';

const messages = defineMessages('test', {
  diskFull: 'disk full',
  failed: 'member {id} failed: {reason}',
  znodes: { one: '{count} znode', other: '{count} znodes' },
});
const chinese = new Map([
  ['test.diskFull', '磁盘已满'],
  ['test.failed', '成员 {id} 故障：{reason}'],
  ['terms.; ', '；'],
  ['terms..', '。'],
  ['terms.ENOSPC', '空间不足（{detail}）'],
]);
const failed = messages.failed({ id: 2, reason: messages.diskFull });
const throughJson = (value: unknown) => JSON.parse(JSON.stringify(value));

describe('a localized message', () => {
  it('is English in strings and JSON, with plural forms', () => {
    expect(`${failed}`).toBe('member 2 failed: disk full');
    expect(throughJson([1, 2].map((count) => messages.znodes({ count })))).toEqual(['1 znode', '2 znodes']);
  });

  it('translates nested and combined messages', () => {
    const sentence = asSentence(joinText([failed, concatText`[${messages.diskFull}]`], '; '));
    expect(String(sentence)).toBe('Member 2 failed: disk full; [disk full].');
    expect(renderText(sentence, { catalogue: chinese })).toBe('成员 2 故障：磁盘已满；[磁盘已满]。');
  });

  it.each(['disk full', '{id}'])('keeps the user text "%s" unchanged', (reason) => {
    expect(renderText(messages.failed({ id: 2, reason }), { catalogue: chinese })).toBe(
      `成员 2 故障：${reason}`,
    );
  });

  it.each(['test.removed', 'test.failed'])('falls back to English if %s no longer fits', (key) => {
    expect(renderText(new LocalizedMessage(key, {}, 'stored text'), { catalogue: chinese })).toBe(
      'stored text',
    );
  });

  it('lets a reader adapt its own words, and never its parameters', () => {
    const adapt = (template: string) => template.replace('member', 'server').replace('成员', '服务器');
    const text = asSentence(messages.failed({ id: 'member', reason: failed }));
    expect(renderText(text, { adapt })).toBe('Server member failed: server 2 failed: disk full.');
    expect(renderText(messages.failed({ id: 2, reason: '成员' }), { adapt, catalogue: chinese })).toBe(
      '服务器 2 故障：成员',
    );
  });

  it('exchanges a nested message, and not a parameter with the same words', () => {
    const text = messages.failed({ id: 'disk full', reason: messages.diskFull });
    const other = messages.znodes({ count: 1 });
    expect(
      substituteMessages(text, ({ key }) => (key === 'test.diskFull' ? other : undefined)),
    ).toStrictEqual(messages.failed({ id: 'disk full', reason: other }));
  });

  it('is compared by text in lists and recordings', () => {
    const copy = messages.failed({ id: 2, reason: messages.diskFull });
    expect(uniqueTexts([failed, copy])).toEqual([failed]);
    expect(diffJson({ what: failed }, { what: copy })).toBeNull();
    expect(diffJson({ what: messages.diskFull }, { what: failed })).toEqual({ what: [failed] });
  });

  it('is recovered from exceptions and system errors', () => {
    expect(errorText(new LocalizedError(failed))).toBe(failed);
    const system = Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', syscall: 'write' });
    expect(renderText(errorText(system), { catalogue: chinese })).toBe('空间不足（ENOSPC）');
  });
});

describe('message keys in transit', () => {
  const reply = { error: { what: failed }, warnings: ['plain', messages.diskFull] };

  it('are added beside the English fields', () => {
    expect(throughJson(attachMessageKeys({ what: messages.diskFull }))).toEqual({
      what: 'disk full',
      i18n: [{ path: ['what'], key: 'test.diskFull', params: {} }],
    });
  });

  it('repeat a template only if it has changed', () => {
    const counts = { texts: [2, 3, 1].map((count) => messages.znodes({ count })) };
    const sent = throughJson(attachMessageKeys(counts));
    expect(sent.i18n.map(({ template }: { template?: string }) => template)).toEqual([
      '{count} znodes',
      undefined,
      '{count} znode',
    ]);
    expect(restoreMessages(sent)).toStrictEqual(counts);
  });

  it('survive JSON and structured cloning', () => {
    expect(restoreMessages(throughJson(attachMessageKeys(reply)))).toStrictEqual(reply);
    expect(restoreMessages(deserialize(serialize(attachMessageKeys(reply))))).toStrictEqual(reply);
  });

  it.each([
    null,
    { path: ['what'], key: 1, params: {} },
    { path: ['what'], key: 'a', params: { id: null } },
    { path: ['missing', 'what'], key: 'a', params: {} },
    { path: ['constructor', 'name'], key: 'a', params: {} },
  ])('leave the English text if an entry is malformed: %j', (entry) => {
    expect(restoreMessages({ what: 'text', i18n: [entry] })).toStrictEqual({ what: 'text' });
  });
});
