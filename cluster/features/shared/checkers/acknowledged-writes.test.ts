// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { AcknowledgedWrites } from './acknowledged-writes.ts';
import { violationOf } from './testing/violation.ts';

/** Write `a` is acknowledged, `r` is rejected and `t` has no response. */
function createChecker(): AcknowledgedWrites {
  const checker = new AcknowledgedWrites();
  for (const serial of ['a', 'r', 't']) checker.tried(serial);
  checker.acknowledged('a');
  checker.rejected('r');
  return checker;
}

describe('AcknowledgedWrites', () => {
  it('allows a write without a response to be present or absent', () => {
    createChecker().verify('member 1', ['a']);
    createChecker().verify('member 1', ['t', 'a']);
    expect(createChecker().counts).toEqual({ tried: 3, acknowledged: 1 });
  });

  it.each([
    ['a lost acknowledged write', ['t'], 'no acknowledged write is lost'],
    ['a duplicated write', ['a', 't', 't'], 'exactly once'],
    ['a write that was never sent', ['a', 'x'], 'no phantom'],
    ['a rejected write that was applied', ['a', 'r'], 'no phantom'],
  ])('detects %s', (_name, found, invariant) => {
    expect(() => createChecker().verify('member 1', found)).toThrow(violationOf(invariant));
  });

  it('allows loss, but not phantom writes, after a forced recovery', () => {
    const checker = createChecker();
    checker.allowLoss('a');
    checker.allowLoss('r');
    checker.verify('member 1', []);
    expect(() => checker.verify('member 1', ['r'])).toThrow(violationOf('no phantom'));
  });

  it('rejects duplicate serials', () => {
    expect(() => createChecker().tried('a')).toThrow('unique serials');
  });
});
