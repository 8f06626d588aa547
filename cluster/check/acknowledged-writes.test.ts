import { describe, expect, it } from 'vitest';
import { violationOf } from './testing/violation.ts';
import { AcknowledgedWrites } from './acknowledged-writes.ts';

/** Write `a` is acknowledged, `r` is rejected and `t` has no response. */
function writes(): AcknowledgedWrites {
  const made = new AcknowledgedWrites();
  for (const serial of ['a', 'r', 't']) made.tried(serial);
  made.acknowledged('a');
  made.refused('r');
  return made;
}

describe('AcknowledgedWrites', () => {
  it('allows a write without a response to be present or absent', () => {
    writes().verify('member 1', ['a']);
    writes().verify('member 1', ['t', 'a']);
    expect(writes().counts).toEqual({ tried: 3, acknowledged: 1 });
  });

  it.each([
    ['a lost acknowledged write', ['t'], 'no acknowledged write is lost'],
    ['a duplicated write', ['a', 't', 't'], 'exactly once'],
    ['a write that was never sent', ['a', 'x'], 'no phantom'],
    ['a rejected write that was applied', ['a', 'r'], 'no phantom'],
  ])('detects %s', (_what, found, invariant) => {
    expect(() => writes().verify('member 1', found)).toThrow(violationOf(invariant));
  });

  it('allows loss, but not phantom writes, after a forced recovery', () => {
    const made = writes();
    made.mayBeLost('a');
    made.mayBeLost('r');
    made.verify('member 1', []);
    expect(() => made.verify('member 1', ['r'])).toThrow(violationOf('no phantom'));
  });

  it('rejects duplicate serials', () => {
    expect(() => writes().tried('a')).toThrow('unique serials');
  });
});
