/** Sample data directory scans and a recovery plan for a three-member ensemble. */
import type { RecoveryPreview, RecoveryScan, ScannedMember } from '#api/recovery/recovery.ts';
import { noon } from '#renderer/store/testing/samples.ts';

function scanned(member: number, directory: ScannedMember['directory']): ScannedMember {
  return {
    member,
    folder: `/data/members/${member}/data`,
    membership: 'voter',
    recordedIncarnation: `${member}a`,
    runs: false,
    olderCopy: false,
    files: directory.kind === 'absent' ? null : { sizeBytes: 4_096, changedAtMs: noon },
    directory,
  };
}

const readable = (member: number, index: number): ScannedMember['directory'] => ({
  kind: 'readable',
  identity: { cluster: 'c1', member, incarnation: `${member}a` },
  lives: 1,
  term: 3,
  votedFor: null,
  first: 1,
  last: { term: 3, index },
  membership: { index: 1, cause: 'founded', voters: [], outgoing: [], learners: [], removed: [] },
  snapshots: [],
  votingBound: null,
  fenced: null,
  torn: null,
  damage: [],
  state: { zxid: String(3 * 2 ** 32 + index), digest: 'd1', znodes: 7, sessions: 1 },
  problem: null,
});

/** `survivors` have readable data directories. The first is the most up to date. */
export function sampleScan(survivors: readonly number[]): RecoveryScan {
  return {
    recommended: survivors[0] ?? null,
    majority: survivors.length >= 2 ? [...survivors] : null,
    members: [1, 2, 3].map((member) =>
      scanned(member, survivors.includes(member) ? readable(member, 130 - member) : { kind: 'absent' }),
    ),
  };
}

/** A forced recovery with member 1 as the only survivor. */
export function samplePreview(): RecoveryPreview {
  return {
    scan: sampleScan([1]),
    refusals: [],
    plan: {
      id: 'abc123abc123',
      survivor: 1,
      preconditions: [],
      kept: { first: 1, last: { term: 3, index: 129 }, committedAtLeast: 0 },
      committed: null,
      lost: [],
      lostAtLeast: 0,
      unseen: [2, 3],
      appended: { term: 1_003, index: 130 },
      givenUp: [2, 3],
      removedIncarnations: 2,
      warnings: [],
      contradictions: [],
    },
  };
}
