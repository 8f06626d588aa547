import { describe, expect, it } from 'vitest';
import type { Standing } from '../../../api/membership.ts';
import { defaultSettings } from '../../../api/settings.ts';
import { assert } from '../../../base/assert.ts';
import { clusterId, incarnation, logIndex, memberId, term } from '../../../base/ids.ts';
import { emptyMembership, type Seat } from '../../../base/membership.ts';
import { ok } from '../../../base/result.ts';
import { defaultTiming } from '../../../member/protocol/member-messages.ts';
import type { EnsembleRecord } from '../../../supervisor/ensemble-file.ts';
import { identitySeed } from '../../../wal/identity.ts';
import { initialise } from '../../../wal/initialise.ts';
import { compareDirectories } from '../../../wal/offline/compare.ts';
import { inspectWal } from '../../../wal/offline/inspect.ts';
import { writeRepairMark } from '../../../wal/repair-mark.ts';
import { batch, entry, TestDirectory } from '../../../wal/testing/directory.ts';
import { againstRecovery } from './preconditions.ts';
import { directoryName, type Survey, type Surveyed } from './survey.ts';

const cluster = clusterId(0xc1);
const seatOf = (id: number): Seat => ({ id: memberId(id), incarnation: incarnation(id) });
const membership = { ...emptyMembership, voters: [2, 3, 4].map(seatOf), learners: [seatOf(1)] };

/** A data directory whose log ends at index `last`. */
function diskOf(id: number, last: number) {
  const directory = new TestDirectory(`member ${id}`, {
    cluster,
    member: memberId(id),
    incarnation: incarnation(id),
  });
  const founding = { membership, hardState: Uint8Array.of(1) };
  const made = initialise(
    directory.disk(),
    { cluster, member: memberId(id), incarnation: incarnation(id) },
    founding,
  );
  assert(made.ok, 'an empty disk can be initialised');
  const { wal } = directory.opened();
  for (let index = 2; index <= last; index += 1) directory.append(wal, batch([entry(index, 'x')]));
  wal.close();
  return directory.disk();
}

/** Member 1 is a learner and 2 to 4 are voters. Takes the last log index of each surviving member. */
function surveyOf(
  lastOf: Readonly<Record<number, number>>,
  { repairing = [] }: { readonly repairing?: readonly number[] } = {},
): Survey {
  const disks = Object.entries(lastOf).map(([id, last]) => ({
    id: Number(id),
    disk: diskOf(Number(id), last),
  }));
  for (const { id, disk } of disks.filter((one) => repairing.includes(one.id))) {
    const bound = { kind: 'point', index: logIndex(2), term: term(1) } as const;
    const identity = { cluster, member: memberId(id), incarnation: incarnation(id) };
    writeRepairMark(disk, bound, identitySeed(identity));
  }
  const members = [1, 2, 3, 4].map((id): Surveyed => {
    const standing: Standing = id === 1 ? 'learner' : 'voter';
    const disk = disks.find((one) => one.id === id)?.disk;
    const inspected = disk === undefined ? null : inspectWal(disk);
    const state = ok({ digest: '', znodes: 0, sessions: 0, zxid: '0' });
    return {
      member: id,
      folder: '',
      record: { id, clientPort: id, peerPort: id, adminPort: 0, incarnation: id, standing },
      files: null,
      reported: null,
      livesSeen: 0,
      finding:
        inspected?.ok === true
          ? { kind: 'readable', inspection: inspected.value, state }
          : { kind: 'absent' },
    };
  });
  const record: EnsembleRecord = {
    format: 2,
    state: 'created',
    name: 'test',
    clusterId: cluster,
    secret: '0'.repeat(64),
    timing: defaultTiming,
    settings: defaultSettings,
    clientPortBase: 0,
    members: members.map((member) => member.record),
    removed: [],
    recoveredTerm: 0,
    change: null,
    autopilot: [],
  };
  const comparison = compareDirectories(disks.map(({ id, disk }) => ({ name: directoryName(id), disk })));
  return { record, members, running: [], isSupervised: false, comparison };
}

const against = (survivor: number, lastOf: Readonly<Record<number, number>>) =>
  againstRecovery(survivor, surveyOf(lastOf)).map(({ code }) => code);

describe('a learner that survives with a minority of the voters', () => {
  it('can be the survivor if it is the most up to date', () => {
    expect(against(1, { 1: 5, 2: 3 })).toEqual([]);
    expect(against(2, { 1: 5, 2: 3 })).toEqual(['notFurthest']);
  });

  it('is rejected if a voter is more up to date', () => {
    expect(against(1, { 1: 3, 2: 5 })).toEqual(['notVoter']);
    expect(against(2, { 1: 3, 2: 5 })).toEqual([]);
  });
});

describe('a quorum that can be started', () => {
  const left = { 2: 5, 3: 5 };

  it('prevents forced recovery', () => {
    expect(againstRecovery(2, surveyOf(left)).map(({ code }) => code)).toEqual(['majorityStarts']);
    const survey = surveyOf(left, { repairing: [3] });
    expect(againstRecovery(2, survey).map(({ code }) => code)).toEqual(['majorityStarts']);
  });

  it('allows forced recovery if no member can lead, as after an interrupted recovery', () => {
    expect(againstRecovery(2, surveyOf(left, { repairing: [2, 3] }))).toEqual([]);
  });
});
