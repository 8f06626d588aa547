// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { sessionId } from '#base/ids.ts';
import { EphemeralOwners } from './ephemeral-owners.ts';
import { violationOf } from './testing/violation.ts';

const session1 = sessionId(1);
const session2 = sessionId(2);

function createChecker(): EphemeralOwners {
  const owners = new EphemeralOwners();
  owners.created('/e', session1);
  return owners;
}

describe('EphemeralOwners', () => {
  it('accepts ephemerals that last exactly as long as their session', () => {
    createChecker().verify(new Map([['/e', session1]]), new Set([session1, session2]), 'atTheEnd');
    const owners = createChecker();
    owners.ended(session1);
    owners.verify(new Map(), new Set([session2]), 'atTheEnd');
  });

  it('allows ephemerals to be lost in a forced recovery', () => {
    const owners = createChecker();
    owners.recovered();
    owners.verify(new Map(), new Set([session1]), 'underWay');
  });

  it('detects an ephemeral that outlives its session, as seen by the store or the client', () => {
    const violation = violationOf('ephemerals go with their session');
    expect(() =>
      createChecker().verify(new Map([['/e', session1]]), new Set([session2]), 'underWay'),
    ).toThrow(violation);
    const owners = createChecker();
    owners.ended(session1);
    expect(() => owners.verify(new Map([['/e', session1]]), new Set([session1]), 'atTheEnd')).toThrow(
      violation,
    );
  });

  it('detects a missing ephemeral of a live session', () => {
    expect(() => createChecker().verify(new Map(), new Set([session1]), 'underWay')).toThrow(
      violationOf('ephemerals stay with their session'),
    );
  });
});
