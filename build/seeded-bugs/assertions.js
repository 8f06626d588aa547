// Seeded bugs that the engine's own assertions must detect before any checker does.

const wal = 'cluster/engine/wal/wal.ts';
const logWriter = 'cluster/engine/replica/log-writer.ts';
const forwarder = 'cluster/engine/replica/forwarding/forwarder.ts';

/** @type {readonly Omit<import('./mutation.js').SeededBug, 'seeds' | 'caughtBy'>[]} */
const bugs = [
  {
    name: 'batch-missing-from-group-commit',
    breaks: 'a group commit stores every batch',
    edits: [
      {
        file: logWriter,
        original: 'this.#wal.append(batches, (failure) => {',
        replacement: 'this.#wal.append(batches.slice(-1), (failure) => {',
      },
    ],
    message: 'gap in the write-ahead log',
    profile: 'slowDisks',
  },
  {
    name: 'queued-batch-acknowledged',
    breaks: 'only stored entries are acknowledged',
    edits: [
      {
        file: logWriter,
        original: 'this.#host.written(pending);',
        replacement: 'this.#host.written([...pending, ...this.#take()]);',
      },
    ],
    message: 'acknowledging entries that are not stored',
    profile: 'slowDisks',
  },
  {
    name: 'current-segment-deleted',
    breaks: 'installing a snapshot keeps the new segment',
    edits: [
      {
        file: wal,
        original: 'this.#dropBefore(this.#retained.length - 1)',
        replacement: 'this.#dropBefore(this.#retained.length)',
      },
    ],
    message: 'deleting the current segment',
    profile: 'snapshots',
  },
  {
    name: 'hard-state-version-reused',
    breaks: 'each hard state has a higher version than the last',
    edits: [
      {
        file: wal,
        original: 'this.#durable = after;',
        replacement: 'this.#durable = { ...after, hardState: before.hardState };',
      },
    ],
    message: 'a new hard state needs a higher version',
    profile: 'elections',
  },
  {
    name: 'forwarded-bytes-never-released',
    breaks: 'an applied command no longer counts towards the limit of bytes in flight',
    edits: [
      { file: forwarder, original: 'else this.#sentBytes -= pending.encoded.length;', replacement: '' },
    ],
    message: 'sent bytes miscounted',
    profile: 'crashes',
  },
  {
    name: 'dropped-requests-still-counted',
    breaks: 'the requests of a closed connection no longer count as outstanding',
    edits: [
      {
        file: 'cluster/engine/replica/requests/response-queue.ts',
        original: 'this.#counter.unanswered -= this.length;',
        replacement: '',
      },
    ],
    message: 'outstanding requests miscounted',
    profile: 'sessions',
  },
  {
    name: 'new-session-untracked',
    breaks: 'the leader has a deadline for every session',
    edits: [
      {
        file: 'cluster/engine/replica/applier.ts',
        original: 'if (timeoutMs !== undefined) sessionTracker',
        replacement: 'if (timeoutMs !== undefined && isLocal) sessionTracker',
      },
    ],
    message: 'a session has no deadline',
    profile: 'sessions',
  },
  {
    name: 'paxos-ballot-of-another-proposer',
    engine: 'paxos',
    breaks: 'proposers draw their ballots from disjoint sets',
    edits: [
      {
        file: 'cluster/engine/paxos/ballot.ts',
        original: 'if (self.id < ballotsPerRound) return self.id;',
        replacement: 'if (self.id < ballotsPerRound) return 1;',
      },
    ],
    message: 'the ballot belongs to another proposer',
    profile: 'elections',
  },
  {
    name: 'paxos-wrong-proposer-recorded',
    engine: 'paxos',
    breaks: 'an acceptor records the proposer of the ballot that it promises',
    edits: [
      {
        file: 'cluster/engine/paxos/acceptor.ts',
        original: 'paxos.votedFor = { id: proposer.id, incarnation: proposer.incarnation };',
        replacement: 'paxos.votedFor = { id: paxos.config.id, incarnation: proposer.incarnation };',
      },
    ],
    message: 'promised one ballot to two proposers',
    profile: 'elections',
  },
];

/** @type {readonly import('./mutation.js').SeededBug[]} */
export const assertions = bugs.map((bug) => ({ ...bug, caughtBy: ['assertion'], seeds: 20 }));
