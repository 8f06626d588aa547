import { describe, expect, it } from 'vitest';
import { blockedPeers, healthyLink, noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { type Fault, fault } from '#api/faults/faults.ts';
import { type ActiveFault, effectiveFaults, isInEffect } from './effective-faults.ts';

function active(
  spec: { readonly kind: Fault['kind'] } & Record<string, unknown>,
  overrides: Partial<ActiveFault> = {},
): ActiveFault {
  return { fault: fault.parse(spec), members: [1], peers: null, sinceMs: 7, mended: [], ...overrides };
}

/** For each member, the peers from which it cannot receive. */
function blockedSenders(injected: ActiveFault, all: readonly number[]): readonly string[] {
  return all.map(
    (id) => `${id} < ${blockedPeers(effectiveFaults(id, [injected], all).links).from.join(',')}`,
  );
}

describe('cut links', () => {
  const all = [1, 2, 3, 4, 5];

  it('separate the targets of a partition from the others in both directions', () => {
    const injected = active({ kind: 'partition' }, { members: [1, 2] });
    expect(blockedSenders(injected, all)).toEqual([
      '1 < 3,4,5',
      '2 < 3,4,5',
      '3 < 1,2',
      '4 < 1,2',
      '5 < 1,2',
    ]);
    expect(blockedPeers(effectiveFaults(1, [injected], all).links).to).toEqual([3, 4, 5]);
  });

  it('can affect a single direction', () => {
    const to = active({ kind: 'oneWayPartition', direction: 'to' });
    const from = active({ kind: 'oneWayPartition', direction: 'from' }, { peers: [2] });
    expect(blockedSenders(to, [1, 2, 3])).toEqual(['1 < 2,3', '2 < ', '3 < ']);
    expect(blockedSenders(from, [1, 2, 3])).toEqual(['1 < ', '2 < 1', '3 < ']);
  });

  it('between two members leave a third connected to both', () => {
    expect(blockedSenders(active({ kind: 'partialPartition' }, { peers: [3] }), [1, 2, 3])).toEqual([
      '1 < 3',
      '2 < ',
      '3 < 1',
    ]);
  });

  it.each([3, 5, 7])('in a ring leave each of %i members a different majority', (count) => {
    const members = Array.from({ length: count }, (_, index) => index + 1);
    const cuts = blockedSenders(active({ kind: 'partialPartition' }, { members }), members);
    const reachable = members.map(
      (id) =>
        count -
        blockedPeers(effectiveFaults(id, [active({ kind: 'partialPartition' }, { members })], members).links)
          .from.length,
    );
    expect(Math.min(...reachable)).toBeGreaterThan(count / 2);
    expect(cuts.filter((line) => !line.endsWith('< ')).length).toBeGreaterThanOrEqual(2);
  });
});

describe('a delayed link', () => {
  it('is delayed once per direction, at the sender', () => {
    const injected = active({ kind: 'delayLinks', delayMs: 80 }, { members: [1, 2, 3] });
    expect(effectiveFaults(1, [injected], [1, 2, 3]).links).toEqual([
      { ...healthyLink, peer: 2, direction: 'to', delayMs: 80 },
      { ...healthyLink, peer: 3, direction: 'to', delayMs: 80 },
    ]);
  });
});

describe('the faults in effect on a member', () => {
  it('are exactly those that target it', () => {
    const faults = [
      active({ kind: 'slowDisk', delayMs: 300 }, { members: [1, 2] }),
      active({ kind: 'skewClock', offsetMs: -5, rate: 2 }, { members: [2] }),
      active({ kind: 'kill' }),
    ];
    expect(effectiveFaults(2, faults, [1, 2, 3])).toEqual({
      ...noMemberFaults,
      disk: { ...noMemberFaults.disk, syncDelayMs: 300 },
      clock: { offsetMs: -5, rate: 2, sinceMs: 7 },
    });
    expect(effectiveFaults(3, faults, [1, 2, 3])).toEqual(noMemberFaults);
  });

  it('exclude repaired members, and end when all are repaired', () => {
    const disks = active({ kind: 'writeErrors' }, { members: [1, 2], mended: [1] });
    expect(effectiveFaults(1, [disks], [1, 2, 3])).toEqual(noMemberFaults);
    expect([isInEffect(disks, [1, 2, 3]), isInEffect({ ...disks, mended: [1, 2] }, [1, 2, 3])]).toEqual([
      true,
      false,
    ]);
    const cut = active({ kind: 'partition' }, { mended: [2] });
    expect(blockedSenders(cut, [1, 2, 3])).toEqual(['1 < 3', '2 < ', '3 < 1']);
    expect([isInEffect(cut, [1, 2, 3]), isInEffect({ ...cut, mended: [2, 3] }, [1, 2, 3])]).toEqual([
      true,
      false,
    ]);
  });
});
