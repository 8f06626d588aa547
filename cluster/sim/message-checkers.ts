/** Checks what each algorithm's messages commit their sender to, which must also hold across restarts. */
import type { EmbeddedEngineName } from '../api/engines.ts';
import type { MemberId } from '../base/ids.ts';
import type { MemberIdentity } from '../base/membership.ts';
import { MonotonicTerms } from '../check/monotonic-terms.ts';
import { OneVotePerTerm } from '../check/one-vote-per-term.ts';
import { PaxosInvariants } from '../check/paxos-invariants.ts';
import { paxosCodec } from '../paxos/codec.ts';
import type { ConsensusStatus } from '../ports/consensus.ts';
import { raftCodec } from '../raft/codec.ts';

export interface MessageChecker {
  onStep(member: MemberIdentity, status: ConsensusStatus): void;
  onSend(from: MemberIdentity, to: MemberId, message: Uint8Array): void;
}

export const createMessageChecker: Readonly<Record<EmbeddedEngineName, () => MessageChecker>> = {
  raft: createRaftChecker,
  paxos: createPaxosChecker,
};

function createRaftChecker(): MessageChecker {
  const votes = new OneVotePerTerm();
  const terms = new MonotonicTerms();
  return {
    onStep: ({ incarnation }, { term }) => terms.observe(incarnation, term),
    onSend(from, to, bytes) {
      const decoded = raftCodec.decode(bytes);
      if (!decoded.ok) return;
      const message = decoded.value;
      const isVote = message.kind === 'requestVoteReply' && message.verdict === 'granted';
      if (isVote || message.kind === 'requestVote')
        votes.voted(from.incarnation, { term: message.term, candidate: isVote ? to : from.id });
      else if (message.kind !== 'appendAccepted') return;
      terms.raiseMinimum(from.incarnation, message.term);
    },
  };
}

function createPaxosChecker(): MessageChecker {
  const invariants = new PaxosInvariants();
  return {
    onStep(member, { role, term, membership }) {
      invariants.observePromised(member, term);
      if (role === 'candidate' || role === 'leader')
        invariants.observeProposer(member, { ballot: term, membership });
    },
    onSend(from, to, bytes) {
      const decoded = paxosCodec.decode(bytes);
      if (!decoded.ok) return;
      const message = decoded.value;
      if (message.kind === 'prepare')
        invariants.promised(from, { ballot: message.ballot, proposer: from.id });
      if (message.kind === 'promise') invariants.promised(from, { ballot: message.ballot, proposer: to });
      if (message.kind === 'accepted') invariants.accepted(from, message.ballot);
    },
  };
}
