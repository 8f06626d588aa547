import { describe, expect, it } from 'vitest';
import { zxid } from '../base/ids.ts';
import { CommittedOnly } from './committed-only.ts';
import { violationOf } from './testing/violation.ts';

const checker = new CommittedOnly();
const read = { path: '/x', zxid: zxid(5) };

describe('CommittedOnly', () => {
  it('accepts committed zxids and reads that match the log', () => {
    checker.told('client', { zxid: zxid(5), committed: zxid(5) });
    checker.showed('client', { ...read, shown: null, stood: null });
    checker.showed('client', { ...read, shown: { data: 'a', version: 1 }, stood: { data: 'a', version: 1 } });
    checker.showed('client', {
      ...read,
      shown: { data: null, version: 1 },
      stood: { data: 'a', version: 1 },
    });
  });

  it('detects a response with an uncommitted zxid', () => {
    const check = () => checker.told('client', { zxid: zxid(6), committed: zxid(5) });
    expect(check).toThrow(violationOf('committed only'));
  });

  it.each([
    ['a wrong value', { data: 'b', version: 1 }, { data: 'a', version: 1 }],
    ['a wrong version', { data: null, version: 2 }, { data: 'a', version: 1 }],
    ['a read of a nonexistent znode', { data: 'a', version: 1 }, null],
    ['a read that misses an existing znode', null, { data: 'a', version: 1 }],
  ])('detects %s', (_name, actual, expected) => {
    const check = () => checker.showed('client', { ...read, shown: actual, stood: expected });
    expect(check).toThrow(violationOf('reads show the log'));
  });
});
