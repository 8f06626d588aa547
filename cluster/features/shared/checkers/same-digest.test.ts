// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { logIndex } from '#base/ids.ts';
import { SameDigest } from './same-digest.ts';
import { violationOf } from './testing/violation.ts';

const member1 = 'member 1';
const member2 = 'member 2';

describe('SameDigest', () => {
  it('accepts equal digests at equal indexes, in any order', () => {
    const checker = new SameDigest();
    checker.observe(member1, { applied: logIndex(1), digest: 'a' });
    checker.observe(member1, { applied: logIndex(2), digest: 'b' });
    checker.observe(member2, { applied: logIndex(2), digest: 'b' });
    checker.observe(member2, { applied: logIndex(1), digest: 'a' });
  });

  it('detects different digests at one index, across members or on the same member', () => {
    for (const member of [member1, member2]) {
      const checker = new SameDigest();
      checker.observe(member1, { applied: logIndex(3), digest: 'a' });
      const other = () => checker.observe(member, { applied: logIndex(3), digest: 'b' });
      expect(other).toThrow(violationOf('same digest'));
    }
  });
});
