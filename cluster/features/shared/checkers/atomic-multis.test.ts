// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { AtomicMultis } from './atomic-multis.ts';
import { violationOf } from './testing/violation.ts';

describe('AtomicMultis', () => {
  const multis = new AtomicMultis();
  multis.tried(['a', 'b']);

  it('accepts a multi that is fully applied or absent', () => {
    multis.verify('the log', new Set(['a', 'b', 'x']));
    multis.verify('the log', new Set(['x']));
  });

  it('detects a partially applied multi', () => {
    expect(() => multis.verify('the log', new Set(['b']))).toThrow(violationOf('multi is atomic'));
  });
});
