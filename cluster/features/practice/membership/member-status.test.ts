import { describe, expect, it } from 'vitest';
import type { MembershipStatus, MembershipView } from '#api/ensemble/membership.ts';
import { defaultSettings } from '#api/ensemble/settings.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import { defaultTiming } from '#engine/member/protocol/member-messages.ts';
import { reconcileMemberStatuses } from './member-status.ts';

const nowMs = 1_000;

function recordOf(...initial: readonly MembershipStatus[]): EnsembleRecord {
  return {
    engine: 'raft',
    state: 'created',
    name: 'test',
    clusterId: 1,
    secret: '0'.repeat(64),
    timing: defaultTiming,
    settings: defaultSettings,
    clientPortBase: 0,
    members: initial.map((status, index) => ({
      id: index + 1,
      clientPort: index + 1,
      peerPort: index + 101,
      adminPort: 0,
      incarnation: index + 10,
      membership: status,
    })),
    removed: [],
    recoveredTerm: 0,
    change: null,
    autopilot: [],
  };
}

const identities = (...ids: readonly number[]) =>
  ids.map((id) => ({ id, incarnation: (id + 9).toString(16) }));

const leaderView = (membership: Partial<MembershipView>, settled = true) => ({
  settled,
  membership: { voters: [], outgoing: [], learners: [], removed: [], ...membership },
});

const statusesAfter = (record: EnsembleRecord, reported: ReturnType<typeof leaderView>) =>
  reconcileMemberStatuses(record, reported, nowMs)?.members.map(({ membership: status }) => status) ?? null;

describe('membership status reconciliation', () => {
  it('returns null if nothing changed', () => {
    expect(statusesAfter(recordOf('voter', 'voter'), leaderView({ voters: identities(1, 2) }))).toBeNull();
  });

  it('follows the committed membership', () => {
    const record = recordOf('voter', 'joining', 'learner');
    const reported = leaderView({ voters: identities(1, 3), learners: identities(2) });
    expect(statusesAfter(record, reported)).toEqual(['voter', 'learner', 'voter']);
  });

  it('waits until a membership change is complete', () => {
    expect(
      statusesAfter(recordOf('voter', 'learner'), leaderView({ voters: identities(1, 2) }, false)),
    ).toBeNull();
  });

  it('matches members by incarnation as well as ID', () => {
    const reported = leaderView({ voters: [...identities(1), { id: 2, incarnation: 'ffff' }] });
    expect(statusesAfter(recordOf('voter', 'joining'), reported)).toBeNull();
  });

  it('adds a tombstone for a removed member', () => {
    const reported = leaderView({ voters: identities(1), removed: identities(2) });
    expect(reconcileMemberStatuses(recordOf('voter', 'voter'), reported, nowMs)).toMatchObject({
      members: [{ membership: 'voter' }, { membership: 'lost' }],
      removed: [{ member: 2, incarnation: 11, why: 'removed', atMs: nowMs, archive: null }],
    });
  });

  it('ignores a member whose directory is being created', () => {
    expect(statusesAfter(recordOf('voter', 'creating'), leaderView({ voters: identities(1, 2) }))).toBeNull();
  });
});
