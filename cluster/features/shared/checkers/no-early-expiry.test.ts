// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { sessionId, term } from '#base/ids.ts';
import { NoEarlyExpiry } from './no-early-expiry.ts';
import { violationOf } from './testing/violation.ts';

function checker(): NoEarlyExpiry {
  const sessions = new NoEarlyExpiry();
  sessions.opened(sessionId(1), 4_000);
  sessions.elected(term(2), 10_000);
  sessions.elected(term(2), 13_000);
  return sessions;
}

describe('sessions', () => {
  it('accepts expiry a full timeout after the election', () => {
    checker().expired(sessionId(1), { term: term(2), atMs: 14_000 });
  });

  it('detects expiry less than a timeout after the election', () => {
    expect(() => checker().expired(sessionId(1), { term: term(2), atMs: 13_800 })).toThrow(
      violationOf('sessions are kept'),
    );
  });
});
