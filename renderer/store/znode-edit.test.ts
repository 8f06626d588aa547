import { expect, it } from 'vitest';
import { loadEncoders } from '#base/text-encoders.ts';
import { utf8Bytes } from '#renderer/format/bytes.ts';
import { contentBytes, detectContent, withText } from '#renderer/format/value-content.ts';
import type { DecodedValue } from './decoded-value.ts';
import { sampleStat } from './testing/samples.ts';
import { changesEncoding, reduceDrafts } from './znode-edit.ts';

await loadEncoders();

const path = '/a';
const base: DecodedValue = {
  value: { path, stat: sampleStat(), data: { base64: 'tqk=', length: 2 } },
  compression: null,
  bytes: Uint8Array.of(0xb6, 0xa9),
  encoding: 'gbk',
};

function draftAfter(text: string, ...actions: Parameters<typeof reduceDrafts>[1][]) {
  const started = reduceDrafts(new Map(), { kind: 'edit.started', base });
  const content = withText(started.get(path)?.content ?? expect.fail('no draft'), text);
  const typed = reduceDrafts(started, { kind: 'edit.typed', path, content });
  return actions.reduce(reduceDrafts, typed).get(path) ?? expect.fail('no draft');
}

it('keeps the encoding of a draft through the hex view', () => {
  const draft = draftAfter(
    '单',
    { kind: 'edit.viewed', path, view: 'hex' },
    { kind: 'edit.viewed', path, view: 'text' },
  );
  expect([draft.content.kind, ...contentBytes(draft.content)]).toEqual(['text', 0xb5, 0xa5]);
  expect(changesEncoding(draft)).toBe(false);
});

it('does not review a draft with a character that its encoding lacks', () => {
  expect(draftAfter('😀', { kind: 'edit.reviewed', path }).stage.kind).toBe('typing');
});

it('notices an upload in another encoding', () => {
  expect(
    changesEncoding(draftAfter('', { kind: 'edit.typed', path, content: detectContent(utf8Bytes('订')) })),
  ).toBe(true);
});
