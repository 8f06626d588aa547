/** Checks what each algorithm's messages commit their sender to, which must also hold across restarts. */
import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import type { MemberId } from '#base/ids.ts';
import type { MemberIdentity } from '#base/membership.ts';
import { paxosCodec } from '#engine/paxos/codec.ts';
import { raftCodec } from '#engine/raft/codec.ts';
import { MonotonicTerms } from '#features/shared/checkers/monotonic-terms.ts';
import { OneVotePerTerm } from '#features/shared/checkers/one-vote-per-term.ts';
import { PaxosInvariants } from '#features/shared/checkers/paxos-invariants.ts';
import type { Step } from './process.ts';

export interface MessageChecker {
  onStep(member: MemberIdentity, step: Step): void;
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
    onStep: ({ incarnation }, { status }) => terms.observe(incarnation, status.term),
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
    onStep(member, { status: { role, term, membership }, effects }) {
      invariants.checkNotLower(member, term);
      for (const { message } of effects.sendAfterPersist) {
        const decoded = paxosCodec.decode(message);
        if (decoded.ok && 'ballot' in decoded.value) invariants.checkNotLower(member, decoded.value.ballot);
      }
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
