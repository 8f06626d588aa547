/** A matcher for invariant violations, for use with `toThrow`. */
import { expect } from 'vitest';
import type { Violation } from '../violation.ts';

export function violationOf(name: string) {
  const expected: Partial<Violation> = { invariant: name };
  return expect.objectContaining(expected);
}
