/** The text of the lessons. A step's text is shown with the state at the end of that step. */

import { defineMessages } from '#i18n/message.ts';

export const lessonText = defineMessages('lessons', {
  election: 'Raft: electing a leader',
  electionStart:
    'Three members keep copies of one log, and a leader decides the order of all writes. Member 1 is the first to time out while it waits for a leader. It becomes a candidate, starts term 1, votes for itself and asks the others for their votes. A term is a numbered period with at most one leader.',
  electionMajority:
    'Member 2 votes for it. Two of the three votes are a majority, also called a quorum, so member 1 becomes leader without waiting for member 3. Each member votes once in a term, so no other member can win term 1.',
  electionWrite:
    'The leader first replicates a no-op, an entry that changes nothing, and then the write A. An entry is committed once a majority has stored it. Only then does the client get a reply.',
  electionCrash:
    'The leader crashes, and its heartbeats stop. Member 2 times out and wins term 2 with the vote of member 3. Two members are still a majority, so writes continue and A is kept. One more failure would stop them.',
  electionEnd:
    'Member 1 restarts as a follower. It learns of term 2 from a heartbeat and receives the entry that it missed. The ensemble can again lose one member.',

  oneValue: 'Paxos: choosing one value',
  oneValueStart:
    'Three members must agree on one value for each slot of a log, despite lost messages and crashes. A value is chosen once a majority has accepted it in the same ballot, which numbers one attempt to lead. In phase 1, member 1 becomes a proposer and asks all members, the acceptors, to promise ballot 11. The last digit is the proposer, so no two proposers use the same ballot.',
  oneValuePromise:
    "Member 2 promises to reject lower ballots. With its own promise, member 1 has a majority and is the leader. It starts phase 2 with a no-op, a value that changes nothing. In Muster, storing a ballot's no-op is how an acceptor records that it has accepted that ballot.",
  oneValueNoOp:
    'The acceptors store the no-op, and slot 1 is chosen. The promise from member 3 arrives late and is not needed. Phase 1 covered all slots, so each further value needs only phase 2.',
  oneValueAccept:
    'Member 1 proposes A for slot 2, and member 2 accepts it. A@11 means A, first proposed in ballot 11. Two of the three members have accepted A, so it is chosen now, although no member knows that yet.',
  oneValueLearn:
    'The Accepted reply tells member 1 that A is chosen, and it informs the others. Try it yourself: go to the previous step and drop that reply. Member 3 can complete the majority instead.',

  adoption: 'Paxos: adopting an accepted value',
  adoptionStart:
    'Member 1 leads ballot 11, and its no-op in slot 1 is chosen. This lesson shows why a chosen value survives even if no member knows that it was chosen.',
  adoptionCrash:
    'Member 1 proposes A. Member 2 accepts it, the message to member 3 is lost, and member 1 crashes before the reply arrives. A is chosen, but no member knows that, and member 3 has never seen A.',
  adoptionPrepare:
    'Member 3 starts ballot 23. Member 2 promises and reports that it accepted A in ballot 11. Any two majorities share a member, so a majority of promises always includes a chosen value.',
  adoptionAdopt:
    'Member 3 cannot tell whether A was chosen, so it must propose A in slot 2 again. A keeps ballot 11, which first proposed it. The no-op of ballot 23 follows in slot 3: accepting it accepts the whole sequence in ballot 23.',
  adoptionEnd:
    'A stays in slot 2, and the new value B is chosen in slot 4. Try it yourself: restart member 1, fire the heartbeat timeout of member 3 and deliver all messages. Member 1 catches up.',

  duel: 'Paxos: duelling proposers',
  duelStart:
    'Paxos never chooses two values for one slot, but it does not guarantee progress. Here members 1 and 3 cannot reach each other, and each needs member 2 for a majority. Member 1 completes phase 1 with ballot 11. Its Accept message to member 2 is still in flight.',
  duelSecond:
    'Before that message arrives, member 2 promises ballot 13 to member 3. Members 1 and 3 now both act as leader. That is safe, because member 2 will accept only the higher ballot.',
  duelRejected:
    'Member 2 rejects the Accept message of ballot 11. The rejection tells member 1 about ballot 13, and it stops leading. Nothing is chosen.',
  duelAgain:
    'Member 1 retries at once with ballot 21, so member 2 rejects the Accept message of ballot 13 too. Nothing is chosen yet. If each proposer keeps preempting the other, this continues indefinitely.',
  duelEnd:
    'This time member 3 waits and the network recovers, so ballot 21 completes phase 2. The no-op that only member 3 had accepted is replaced. In a real ensemble, randomized election timeouts make one proposer wait.',

  splitVote: 'Raft: an election with a split vote',
  splitVoteStart:
    'Raft divides time into terms, each with at most one leader. A candidate needs votes from a majority, three of these five members. Member 5 has crashed, and there is no leader.',
  splitVoteCandidates:
    'Members 1 and 4 time out at almost the same time. Both become candidates in term 1 and vote for themselves.',
  splitVoteVotes:
    'A member votes for the first eligible candidate that asks: member 2 for member 1, and member 3 for member 4. It stores its vote before replying, so it cannot vote twice even after a restart.',
  splitVoteSplit:
    'All remaining requests are refused or lost. Each candidate has two votes and needs three, so term 1 has no leader.',
  splitVoteRetry:
    'Election timeouts are randomized, so one candidate usually retries first. Member 4 starts term 2, in which every member can vote again. Members 1 and 2 vote for it, and it becomes leader.',
  splitVoteEnd:
    'The leader replicates a no-op, an entry that changes nothing, and commits it. Try it yourself: go back to step 4, restart member 5, fire its election timeout and deliver all messages. It loses term 1 too.',

  figure8: 'Raft: figure 8 of the paper',
  figure8Start:
    'Is an entry committed as soon as a majority stores it? Figure 8 of the Raft paper shows that it is not. Member 1 leads term 2, and all five members have its no-op at index 1.',
  figure8A:
    '(a) Member 1 appends A at index 2 and replicates it only to member 2. In this lesson A is large enough to fill a message, so it is always sent separately from other entries.',
  figure8B:
    '(b) Member 1 crashes. Member 5 wins term 3 with the votes of members 3 and 4, which do not have A. It appends a different entry, its no-op, at index 2. That entry reaches no other member.',
  figure8Elected:
    'Member 5 crashes and member 1 restarts. Its requests in term 3 are lost. It wins term 4 with the votes of members 2 and 3, and appends its no-op at index 3.',
  figure8C:
    '(c) Member 1 replicates A to member 3. It knows that three of the five members store A, but it does not commit A, which is from term 2. Only members 1 and 2 have the entry of term 4. The message that carries it to member 3 is in flight.',
  figure8D:
    '(d) First ending: that message is lost and member 1 crashes. Member 5 wins term 5, because its last entry, from term 3, is more up-to-date than those of members 3 and 4. It overwrites A on every running member. Committing A in (c) would have lost a committed value.',
  figure8E:
    '(e) Second ending, again from (c): the message arrives. A majority now stores an entry of the current term, so member 1 commits index 3, and with it A.',
  figure8End:
    'Member 1 crashes and member 5 campaigns as before. Now members 2 and 3 both refuse, because their logs end in term 4. Member 5 cannot win, and every possible leader has A.',

  leaderCrash: 'Raft and Paxos: the same leader crash',
  leaderCrashRaft:
    'Raft first. Leader 1 commits A with member 2 and then crashes. Member 3 missed A, so its log is stale.',
  leaderCrashRefused:
    'Member 3 times out first. Member 2 refuses to vote for it, because its own log is more up-to-date. In Raft, entries flow only from the leader, so a leader must already have every committed entry.',
  leaderCrashElected:
    'The ensemble needs a second timeout. Member 2 wins term 3 and replicates A to member 3.',
  leaderCrashPaxos:
    'Now the same events under Paxos. Leader 1 gets A chosen with member 2 and then crashes. Member 3 missed A again.',
  leaderCrashPromised:
    'Member 3 times out first, and this time it becomes leader. An acceptor compares only ballots, not logs. The promise from member 2 carries A, and member 3 adopts it.',
  leaderCrashEnd:
    'A survives under both algorithms. Raft restricts who can be elected, which keeps vote messages small. Paxos lets a stale member lead, and transfers the missing values in phase 1.',

  replayNoLeader: 'Three members have started. None is the leader yet, and their logs are empty.',
  replayCandidate:
    'Member 1 has waited longest. It becomes a candidate and asks the others for their votes. Each election begins a term, which is the numbered period of one leader.',
  replayElected:
    'Member 2 votes for member 1. With its own vote, member 1 has two of three, which is a majority. It is the leader of term 1, and begins its log with an entry.',
  replayProposed: 'A client sends a write. Only the leader has it, so the client must wait.',
  replayCommitted:
    'Member 2 has stored the write too. Two of three logs are a majority, so it is committed without member 3, and the client gets its reply.',
  replayLeaderCrashed: 'The leader crashes. The committed write is still in the log of member 2.',
  replayClientWaits: 'Client: waiting',
  replayClientAnswered: 'Client: answered',
  replayFiveMembers: 'Five members are running, and member 1 is the leader.',
  replayTwoCrashed: 'Two members crash. The other three are a majority, so the next write is committed.',
  replayThreeCrashed:
    'A third member crashes. The next write reaches only two logs and is not committed. The leader will soon step down.',
  replayBeforePartition: 'Member 1 leads three members.',
  replayCutOff: 'The links of member 1 fail. It still logs a write, but cannot commit it.',
  replayOtherSide:
    'The others elect member 2 in term 2, and commit a write of their own. Member 1 knows nothing of that.',
  replayHealed: 'The links return. Member 1 becomes a follower, and replaces its uncommitted entry.',
  replayAllCommitted:
    'Every log has the same committed entries. This run uses Raft, whose terms and entries correspond to the epochs and transactions of ZooKeeper.',
  replayOnlyLogged: 'The leader logs another write, and crashes before a follower receives it.',
  replaySuccessor:
    'Member 2 is elected and commits a write. The log of member 1 now ends with an entry that the others lack.',
  replayDiscarded: 'Member 1 starts, and replaces that entry with those of the leader.',
});
