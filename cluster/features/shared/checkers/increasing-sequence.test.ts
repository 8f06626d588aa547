// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { IncreasingSequence } from './increasing-sequence.ts';
import { violationOf } from './testing/violation.ts';

describe('IncreasingSequence', () => {
  it('allows gaps and tracks each parent separately', () => {
    const sequence = new IncreasingSequence();
    sequence.created('/a', '/a/x-0000000001');
    sequence.created('/a', '/a/y-0000000007');
    sequence.created('/b', '/b/x-0000000001');
  });

  it.each(['0000000007', '0000000003'])('detects a repeated or lower sequence number: %s', (number) => {
    const sequence = new IncreasingSequence();
    sequence.created('/a', '/a/x-0000000007');
    expect(() => sequence.created('/a', `/a/z-${number}`)).toThrow(violationOf('sequence rises'));
  });
});
