import { describe, expect, it } from 'vitest';
import { violationOf } from './testing/violation.ts';
import { incarnation, term } from '../base/ids.ts';
import { TermsNeverFall } from './terms-never-fall.ts';

const [one, two] = [incarnation(1), incarnation(2)];

describe('terms', () => {
  it('accepts increasing terms and tracks each incarnation separately', () => {
    const terms = new TermsNeverFall();
    terms.promised(one, term(5));
    terms.observe(one, term(5));
    terms.observe(one, term(6));
    terms.observe(two, term(1));
  });

  it('detects a term below one that was already acknowledged', () => {
    const terms = new TermsNeverFall();
    terms.promised(one, term(5));
    terms.promised(one, term(3));
    expect(() => terms.observe(one, term(4))).toThrow(
      violationOf('terms never fall'),
    );
  });
});
