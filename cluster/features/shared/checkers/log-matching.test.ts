// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import type { Entry } from '#base/entry.ts';
import { logIndex, memberId, term } from '#base/ids.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { LogMatching } from './log-matching.ts';
import { violationOf } from './testing/violation.ts';

const member1 = memberId(1);
const member2 = memberId(2);

function entry(index: number, entryTerm: number, text: string): Entry {
  return { index: logIndex(index), term: term(entryTerm), kind: 'command', payload: encodeUtf8(text) };
}

/** Member 1 has appended `a` at index 1 and `b` at index 2, both in term 1. */
function createChecker(): LogMatching {
  const matching = new LogMatching();
  matching.checkAppend(member1, { entries: [entry(1, 1, 'a'), entry(2, 1, 'b')], termBefore: term(0) });
  return matching;
}

describe('LogMatching', () => {
  it('accepts identical entries, and different entries in different terms', () => {
    const matching = createChecker();
    matching.checkAppend(member2, { entries: [entry(1, 1, 'a')], termBefore: term(0) });
    matching.checkAppend(member2, { entries: [entry(2, 2, 'x')], termBefore: term(1) });
    matching.checkAppend(member2, { entries: [entry(2, 1, 'b')], termBefore: term(1) });
  });

  it.each([
    ['different payloads at the same index and term', [entry(2, 1, 'x')], 1],
    ['different preceding terms', [entry(2, 1, 'b')], 0],
  ])('detects %s', (_name, entries, before) => {
    const append = () => createChecker().checkAppend(member2, { entries, termBefore: term(before) });
    expect(append).toThrow(violationOf('log matching'));
  });

  it.each([
    ['accepts', 'the term was lost', { durableTerm: 0, isShared: false }],
    ['rejects', 'the term was durable', { durableTerm: 1, isShared: false }],
    ['rejects', 'another member has the entry', { durableTerm: 0, isShared: true }],
  ])('%s a different entry after a restart if %s', (verdict, _, { durableTerm, isShared }) => {
    const matching = createChecker();
    if (isShared) matching.checkAppend(member2, { entries: [entry(2, 1, 'b')], termBefore: term(1) });
    matching.restarted(member1, durableTerm);
    const append = () => matching.checkAppend(member1, { entries: [entry(2, 1, 'x')], termBefore: term(1) });
    if (verdict === 'accepts') expect(append).not.toThrow();
    else expect(append).toThrow(violationOf('log matching'));
  });
});
