import { describe, expect, it } from 'vitest';
import { violationOf } from './testing/violation.ts';
import { sessionId } from '../base/ids.ts';
import { EphemeralOwners } from './ephemeral-owners.ts';

const [one, two] = [sessionId(1), sessionId(2)];

function checker(): EphemeralOwners {
  const owners = new EphemeralOwners();
  owners.created('/e', one);
  return owners;
}

describe('EphemeralOwners', () => {
  it('accepts ephemerals that last exactly as long as their session', () => {
    checker().verify(new Map([['/e', one]]), new Set([one, two]), 'atTheEnd');
    const owners = checker();
    owners.ended(one);
    owners.verify(new Map(), new Set([two]), 'atTheEnd');
  });

  it('allows ephemerals to be lost in a forced recovery', () => {
    const owners = checker();
    owners.recovered();
    owners.verify(new Map(), new Set([one]), 'underWay');
  });

  it('detects an ephemeral that outlives its session, as seen by the store or the client', () => {
    const survived = violationOf('ephemerals go with their session');
    expect(() => checker().verify(new Map([['/e', one]]), new Set([two]), 'underWay')).toThrow(survived);
    const told = checker();
    told.ended(one);
    expect(() => told.verify(new Map([['/e', one]]), new Set([one]), 'atTheEnd')).toThrow(survived);
  });

  it('detects a missing ephemeral of a live session', () => {
    expect(() => checker().verify(new Map(), new Set([one]), 'underWay')).toThrow(
      violationOf('ephemerals stay with their session'),
    );
  });
});
