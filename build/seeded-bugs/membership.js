// Seeded bugs in membership changes.

const quorum = 'cluster/raft/quorum.ts';
const reconfigure = 'cluster/raft/reconfigure.ts';

/** @type {readonly import('./mutation.js').SeededBug[]} */
export const membership = [
  {
    name: 'commit-by-one-half-only',
    breaks: 'while joint, an entry is committed by a majority of the old and of the new voters',
    edits: [
      {
        file: quorum,
        original: 'return outgoingIndex < index ? outgoingIndex : index;',
        replacement: 'return outgoingIndex < index ? index : outgoingIndex;',
      },
    ],
    caughtBy: [
      'one leader per term',
      'leader completeness',
      'committed is durable',
      'same log',
      'log matching',
      'no acknowledged write is lost',
      'assertion',
    ],
    seeds: 100,
    profile: 'slowChanges',
  },
  {
    name: 'joint-left-early',
    breaks: 'a joint membership is left when it is committed',
    edits: [
      {
        file: reconfigure,
        original:
          'if (!members.isJoint || members.index > raft.commit || leadership.transfer !== null) return;',
        replacement: 'if (!members.isJoint || leadership.transfer !== null) return;',
      },
    ],
    caughtBy: [
      'one leader per term',
      'leader completeness',
      'committed is durable',
      'same log',
      'log matching',
      'no acknowledged write is lost',
      'assertion',
      // A member added by a membership that never commits waits forever.
      'progress',
    ],
    seeds: 100,
    profile: 'changes',
  },
  {
    name: 'learner-counted',
    breaks: "a learner's acknowledgement does not count toward the quorum",
    edits: [
      {
        file: 'cluster/raft/commit.ts',
        original:
          'const quorumMatch = quorumIndex(\n    raft.log.members.voters,\n    (voter) => leadership.followers.get(voter)?.match ?? raft.durability.persisted,\n  );',
        replacement: `const matches = [raft.durability.persisted, ...[...leadership.followers.values()].map(({ match }) => match)];
          const voters = raft.log.members.voters;
          const quorumMatch = voters.outgoing.length > 0
            ? quorumIndex(voters, (voter) => leadership.followers.get(voter)?.match ?? raft.durability.persisted)
            : matches.sort((l, r) => r - l)[Math.floor(voters.incoming.length / 2)] ?? raft.commit;`,
      },
    ],
    caughtBy: [
      'one leader per term',
      'leader completeness',
      'committed is durable',
      'same log',
      'log matching',
      'no acknowledged write is lost',
      'assertion',
    ],
    seeds: 100,
    profile: 'slowChanges',
  },
];
