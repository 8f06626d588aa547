import { describe, expect, it } from 'vitest';
import type { MembershipView, Standing } from '../../api/membership.ts';
import { defaultSettings } from '../../api/settings.ts';
import { defaultTiming } from '../../member/protocol/member-messages.ts';
import type { EnsembleRecord } from '../../supervisor/ensemble-file.ts';
import { standingsAfter } from './standings.ts';

const nowMs = 1_000;

function recordOf(...wanted: readonly Standing[]): EnsembleRecord {
  return {
    format: 2,
    state: 'created',
    name: 'test',
    clusterId: 1,
    secret: '0'.repeat(64),
    timing: defaultTiming,
    settings: defaultSettings,
    clientPortBase: 0,
    members: wanted.map((standing, at) => ({
      id: at + 1,
      clientPort: at + 1,
      peerPort: at + 101,
      adminPort: 0,
      incarnation: at + 10,
      standing,
    })),
    removed: [],
    recoveredTerm: 0,
    change: null,
    autopilot: [],
  };
}

const seats = (...ids: readonly number[]) => ids.map((id) => ({ id, incarnation: (id + 9).toString(16) }));

const agreed = (membership: Partial<MembershipView>, settled = true) => ({
  settled,
  membership: { voters: [], outgoing: [], learners: [], removed: [], ...membership },
});

const standings = (record: EnsembleRecord, said: ReturnType<typeof agreed>) =>
  standingsAfter(record, said, nowMs)?.members.map(({ standing }) => standing) ?? null;

describe('membership status reconciliation', () => {
  it('returns null if nothing changed', () => {
    expect(standings(recordOf('voter', 'voter'), agreed({ voters: seats(1, 2) }))).toBeNull();
  });

  it('follows the committed membership', () => {
    const record = recordOf('voter', 'joining', 'learner');
    const said = agreed({ voters: seats(1, 3), learners: seats(2) });
    expect(standings(record, said)).toEqual(['voter', 'learner', 'voter']);
  });

  it('waits until a membership change is complete', () => {
    expect(standings(recordOf('voter', 'learner'), agreed({ voters: seats(1, 2) }, false))).toBeNull();
  });

  it('matches members by incarnation as well as ID', () => {
    const said = agreed({ voters: [...seats(1), { id: 2, incarnation: 'ffff' }] });
    expect(standings(recordOf('voter', 'joining'), said)).toBeNull();
  });

  it('adds a tombstone for a removed member', () => {
    const said = agreed({ voters: seats(1), removed: seats(2) });
    expect(standingsAfter(recordOf('voter', 'voter'), said, nowMs)).toMatchObject({
      members: [{ standing: 'voter' }, { standing: 'lost' }],
      removed: [{ member: 2, incarnation: 11, why: 'removed', atMs: nowMs, archive: null }],
    });
  });

  it('ignores a member whose directory is being created', () => {
    expect(standings(recordOf('voter', 'making'), agreed({ voters: seats(1, 2) }))).toBeNull();
  });
});
