// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { zxid } from '#base/ids.ts';
import { CommittedOnly } from './committed-only.ts';
import { violationOf } from './testing/violation.ts';

const checker = new CommittedOnly();
const read = { path: '/x', zxid: zxid(5) };

describe('CommittedOnly', () => {
  it('accepts committed zxids and reads that match the log', () => {
    checker.checkResponse('client', { zxid: zxid(5), committed: zxid(5) });
    checker.checkRead('client', { ...read, actual: null, expected: null });
    checker.checkRead('client', {
      ...read,
      actual: { data: 'a', version: 1 },
      expected: { data: 'a', version: 1 },
    });
    checker.checkRead('client', {
      ...read,
      actual: { data: null, version: 1 },
      expected: { data: 'a', version: 1 },
    });
  });

  it('detects a response with an uncommitted zxid', () => {
    const check = () => checker.checkResponse('client', { zxid: zxid(6), committed: zxid(5) });
    expect(check).toThrow(violationOf('committed only'));
  });

  it.each([
    ['a wrong value', { data: 'b', version: 1 }, { data: 'a', version: 1 }],
    ['a wrong version', { data: null, version: 2 }, { data: 'a', version: 1 }],
    ['a read of a nonexistent znode', { data: 'a', version: 1 }, null],
    ['a read that misses an existing znode', null, { data: 'a', version: 1 }],
  ])('detects %s', (_name, actual, expected) => {
    const check = () => checker.checkRead('client', { ...read, actual, expected });
    expect(check).toThrow(violationOf('reads show the log'));
  });
});
