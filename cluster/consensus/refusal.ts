/** Rejection reasons. `ConsensusRefusal` in ports/consensus.ts documents them. */
export type Refusal =
  | 'notLeader'
  | 'full'
  | 'handingOver'
  | 'changing'
  | 'unknownMember'
  | 'alreadyMember'
  | 'notVoter'
  | 'notLearner'
  | 'lagging'
  | 'wouldLoseQuorum'
  | 'lastVoter'
  | 'removedSeat'
  | 'mayNotLead'
  | 'alreadyLeader';
