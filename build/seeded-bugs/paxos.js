// Seeded bugs in the Paxos acceptor, proposer and learner.

const acceptor = 'cluster/engine/paxos/acceptor.ts';
const proposer = 'cluster/engine/paxos/proposer.ts';
const brokenPromise = ['promises are kept', 'one promise per ballot', 'one leader per term', 'assertion'];
const lostValue = [
  'leader completeness',
  'committed is durable',
  'same log',
  'log matching',
  'no acknowledged write is lost',
  'assertion',
];

/** @type {readonly Omit<import('./mutation.js').SeededBug, 'seeds'>[]} */
const bugs = [
  {
    name: 'paxos-promise-before-fsync',
    breaks: 'a promise is sent only when it is durable',
    edits: [
      {
        file: acceptor,
        original: 'sendAfterPersist(paxos, proposer.id, promiseFor',
        replacement: 'send(paxos, proposer.id, promiseFor',
      },
    ],
    caughtBy: brokenPromise,
    profile: 'elections',
  },
  {
    name: 'paxos-prepare-before-fsync',
    breaks: 'a proposer stores its ballot before it uses it',
    edits: [
      {
        file: proposer,
        original: 'sendAfterPersist(paxos, to, {',
        replacement: '((core, to, message) => core.out.send.push({ to, message }))(paxos, to, {',
      },
    ],
    caughtBy: brokenPromise,
    profile: 'elections',
  },
  {
    name: 'paxos-lower-ballot-promised',
    breaks: 'an acceptor promises only the highest ballot',
    edits: [{ file: acceptor, original: "if (ballot < promised) return 'lowerBallot';", replacement: '' }],
    caughtBy: brokenPromise,
    profile: 'elections',
  },
  {
    name: 'paxos-promise-not-recorded',
    breaks: 'an acceptor remembers the ballot that it promised',
    edits: [
      {
        file: acceptor,
        original: 'becomeFollower(paxos, prepare.ballot);',
        replacement: 'becomeFollower(paxos, paxos.term);',
      },
    ],
    caughtBy: brokenPromise,
    profile: 'elections',
  },
  {
    name: 'paxos-lower-ballot-accepted',
    breaks: 'an acceptor rejects a ballot below its promise',
    edits: [
      {
        file: 'cluster/engine/paxos/receive.ts',
        original: 'else if (checkTerm(paxos, from.id, header))',
        replacement:
          "else if (checkTerm(paxos, from.id, header) || (message.kind === 'accept' && paxos.role.kind === 'follower'))",
      },
    ],
    caughtBy: [...brokenPromise, ...lostValue],
    profile: 'elections',
  },
  {
    name: 'paxos-ballots-shared',
    breaks: 'proposers draw ballots from disjoint sets',
    edits: [
      {
        file: 'cluster/engine/paxos/ballot.ts',
        original: 'if (self.id < ballotsPerRound) return self.id;',
        replacement: 'if (self.id < ballotsPerRound) return 0;',
      },
      {
        file: 'cluster/engine/paxos/invariants.ts',
        original: 'assert(mayUseBallot(config.id, term),',
        replacement: 'assert(true,',
      },
    ],
    caughtBy: ['unique ballots'],
    profile: 'elections',
  },
  {
    name: 'paxos-promised-values-ignored',
    breaks: 'a proposer adopts the highest accepted proposal',
    edits: [
      {
        file: proposer,
        original: 'const highest = highestPromise(acceptedProposal(paxos.log), promises);',
        replacement: 'const highest = null;',
      },
    ],
    caughtBy: lostValue,
    profile: 'crashes',
  },
  {
    name: 'paxos-longest-proposal-adopted',
    breaks: 'proposals are ordered by ballot first',
    edits: [
      {
        file: 'cluster/engine/paxos/proposal.ts',
        original: 'left.ballot === right.ballot ? left.slot > right.slot : left.ballot > right.ballot',
        replacement: 'left.slot > right.slot',
      },
    ],
    caughtBy: lostValue,
    profile: 'fallingLeaders',
  },
  {
    name: 'paxos-shorter-proposal-adopted',
    breaks: 'within a ballot, the longer proposal is the higher',
    edits: [
      {
        file: 'cluster/engine/paxos/proposal.ts',
        original: 'left.ballot === right.ballot ? left.slot > right.slot : left.ballot > right.ballot',
        replacement: 'left.ballot > right.ballot',
      },
    ],
    caughtBy: lostValue,
    profile: 'divergence',
  },
  {
    name: 'paxos-phase-1-without-majority',
    breaks: 'phase 1 needs promises from a majority',
    edits: [
      {
        file: proposer,
        original: 'return hasWon(paxos, acceptors);',
        replacement: 'return acceptors.size > 1;',
      },
    ],
    caughtBy: lostValue,
    profile: 'fallingLeaders',
  },
  {
    name: 'paxos-damaged-promise-counted',
    breaks: 'a damaged acceptor counts only if its lost values are adopted',
    edits: [
      {
        file: proposer,
        original: 'if (promise.lost === null || !isHigher(promise.lost, adopted))',
        replacement: 'if (true)',
      },
    ],
    caughtBy: lostValue,
    profile: 'damage',
  },
  {
    name: 'paxos-accepted-out-of-order',
    breaks: 'an acceptor accepts slots in order',
    edits: [
      {
        file: acceptor,
        original: 'if (firstSlot > expectedSlot) {',
        replacement: 'if (firstSlot > paxos.log.last + 1) {',
      },
    ],
    caughtBy: lostValue,
    profile: 'fallingLeaders',
  },
  {
    name: 'paxos-older-log-taken-for-current',
    breaks: 'only a log of the current ballot is known to match',
    edits: [
      {
        file: acceptor,
        original: 'if (paxos.log.lastTerm === paxos.term) proposer.matched',
        replacement: 'proposer.matched',
      },
    ],
    caughtBy: lostValue,
    profile: 'divergence',
  },
  {
    name: 'paxos-chosen-across-ballots',
    breaks: 'a majority must accept in the same ballot',
    edits: [
      {
        file: 'cluster/engine/paxos/learner.ts',
        original: 'slot > paxos.commit && isAcceptedInThisBallot',
        replacement: 'slot > paxos.commit',
      },
    ],
    caughtBy: lostValue,
    profile: 'fallingLeaders',
  },
];

/** @type {readonly import('./mutation.js').SeededBug[]} */
export const paxos = bugs.map((bug) => ({ ...bug, engine: 'paxos', seeds: 100 }));
