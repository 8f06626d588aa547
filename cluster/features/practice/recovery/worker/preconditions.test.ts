import { describe, expect, it } from 'vitest';
import type { MembershipStatus } from '#api/ensemble/membership.ts';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { assert } from '#base/assert.ts';
import { clusterId, incarnation, logIndex, memberId, term } from '#base/ids.ts';
import { emptyMembership, type MemberIdentity } from '#base/membership.ts';
import { ok } from '#base/result.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import { defaultTiming } from '#engine/member/protocol/member-messages.ts';
import { identitySeed } from '#engine/wal/identity.ts';
import { initialise } from '#engine/wal/initialise.ts';
import { compareDirectories } from '#engine/wal/offline/compare.ts';
import { inspectWal } from '#engine/wal/offline/inspect.ts';
import { writeRepairMark } from '#engine/wal/repair-mark.ts';
import { batch, entry, TestDirectory } from '#engine/wal/testing/directory.ts';
import { directoryName, type FolderScan, type ScannedMember } from './folder-scan.ts';
import { checkRebuild, checkRecovery, serverAgainstRebuild } from './preconditions.ts';

const cluster = clusterId(0xc1);
const identityOf = (id: number): MemberIdentity => ({ id: memberId(id), incarnation: incarnation(id) });
const membership = { ...emptyMembership, voters: [2, 3, 4].map(identityOf), learners: [identityOf(1)] };

/** A data directory whose log ends at index `last`. */
function createMemberDisk(id: number, last: number) {
  const directory = new TestDirectory(`member ${id}`, {
    cluster,
    member: memberId(id),
    incarnation: incarnation(id),
  });
  const bootstrap = { membership, hardState: Uint8Array.of(1) };
  const created = initialise(
    directory.disk(),
    { cluster, member: memberId(id), incarnation: incarnation(id) },
    bootstrap,
  );
  assert(created.ok, 'an empty disk can be initialised');
  const { wal } = directory.mustOpen();
  for (let index = 2; index <= last; index += 1) directory.append(wal, batch([entry(index, 'x')]));
  wal.close();
  return directory.disk();
}

/** Member 1 is a learner and 2 to 4 are voters. Takes the last log index of each surviving member. */
function scanOf(
  lastIndexes: Readonly<Record<number, number>>,
  { repairing = [] }: { readonly repairing?: readonly number[] } = {},
): FolderScan {
  const disks = Object.entries(lastIndexes).map(([id, last]) => ({
    id: Number(id),
    disk: createMemberDisk(Number(id), last),
  }));
  for (const { id, disk } of disks.filter((candidate) => repairing.includes(candidate.id))) {
    const bound = { kind: 'point', index: logIndex(2), term: term(1) } as const;
    const identity = { cluster, member: memberId(id), incarnation: incarnation(id) };
    writeRepairMark(disk, bound, identitySeed(identity));
  }
  const members = [1, 2, 3, 4].map((id): ScannedMember => {
    const membership: MembershipStatus = id === 1 ? 'learner' : 'voter';
    const disk = disks.find((candidate) => candidate.id === id)?.disk;
    const inspected = disk === undefined ? null : inspectWal(disk);
    const state = ok({ digest: '', znodes: 0, sessions: 0, zxid: '0' });
    return {
      member: id,
      folder: '',
      record: { id, clientPort: id, peerPort: id, adminPort: 0, incarnation: id, membership },
      files: null,
      reported: null,
      lastBootCount: 0,
      finding:
        inspected?.ok === true
          ? { kind: 'readable', inspection: inspected.value, state }
          : { kind: 'absent' },
    };
  });
  const record: EnsembleRecord = {
    engine: 'raft',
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

const refusalCodes = (survivor: number, lastIndexes: Readonly<Record<number, number>>) =>
  checkRecovery(survivor, scanOf(lastIndexes)).map(({ code }) => code);

describe('a learner that survives with a minority of the voters', () => {
  it('can be the survivor if it is the most up to date', () => {
    expect(refusalCodes(1, { 1: 5, 2: 3 })).toEqual([]);
    expect(refusalCodes(2, { 1: 5, 2: 3 })).toEqual(['notFurthest']);
  });

  it('is rejected if a voter is more up to date', () => {
    expect(refusalCodes(1, { 1: 3, 2: 5 })).toEqual(['notVoter']);
    expect(refusalCodes(2, { 1: 3, 2: 5 })).toEqual([]);
  });
});

describe('a quorum that can be started', () => {
  const survivors = { 2: 5, 3: 5 };

  it('prevents forced recovery', () => {
    expect(checkRecovery(2, scanOf(survivors)).map(({ code }) => code)).toEqual(['majorityStarts']);
    const scan = scanOf(survivors, { repairing: [3] });
    expect(checkRecovery(2, scan).map(({ code }) => code)).toEqual(['majorityStarts']);
  });

  it('allows forced recovery if no member can lead, as after an interrupted recovery', () => {
    expect(checkRecovery(2, scanOf(survivors, { repairing: [2, 3] }))).toEqual([]);
  });
});

it.each<[string, number[], boolean, boolean]>([
  ['no member has data', [], false, true],
  ['a member has data', [2], false, false],
  ['the operator discards the survivor', [2], true, true],
  ['a quorum can start', [2, 3], true, false],
])('decides on a rebuild if %s', (_, readable, discardSurvivor, isAllowed) => {
  const scan = scanOf(Object.fromEntries(readable.map((id) => [id, 5])));
  expect([
    checkRebuild(scan, { discardSurvivor }).length === 0,
    serverAgainstRebuild(readable, { servers: 3, discardSurvivor }) === null,
  ]).toEqual([isAllowed, isAllowed]);
});
