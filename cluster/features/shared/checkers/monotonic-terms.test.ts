// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { incarnation, term } from '#base/ids.ts';
import { MonotonicTerms } from './monotonic-terms.ts';
import { violationOf } from './testing/violation.ts';

const first = incarnation(1);
const second = incarnation(2);

describe('terms', () => {
  it('accepts increasing terms and tracks each incarnation separately', () => {
    const terms = new MonotonicTerms();
    terms.raiseMinimum(first, term(5));
    terms.observe(first, term(5));
    terms.observe(first, term(6));
    terms.observe(second, term(1));
  });

  it('detects a term below one that was already acknowledged', () => {
    const terms = new MonotonicTerms();
    terms.raiseMinimum(first, term(5));
    terms.raiseMinimum(first, term(3));
    expect(() => terms.observe(first, term(4))).toThrow(violationOf('terms never fall'));
  });
});
