/** The account of a failure: its causes, the state of the service, the clients, and the rows of its diagram. */
import { defineMessages } from '../message.ts';

export const accountCausesMessages = defineMessages('accountCauses', {
  member: 'member {member}',
  leader: 'the leader (member {member})',
  members: 'members {members} and {last}',
  sameMembers: 'the same members',
  leaderAmong: '{member} (the leader)',
  term: 'term {term}',
  ballot: 'ballot {term}',
  epoch: 'epoch {term}',

  killed: { one: '{who} was killed', other: '{who} were killed' },
  killedBySignal: { one: '{who} was killed with SIGKILL', other: '{who} were killed with SIGKILL' },
  wentDown: '{who} went down',
  signalled: 'the process of {who} was ended by {signal}',
  exited: 'the process of {who} exited with code {code}',
  ended: 'the process of {who} ended unexpectedly',
  failed: '{who} went down with an error ({reason})',
  stopped: { one: '{who} was shut down', other: '{who} were shut down' },
  paused: { one: '{who} was paused', other: '{who} were paused' },
  pausedBySignal: { one: '{who} was paused with SIGSTOP', other: '{who} were paused with SIGSTOP' },
  suspended: 'the process of {who} was suspended by a signal',
  powerCut: '{who} lost power before the disk had stored every entry',
  diskFull: { one: 'the disk of {who} was full', other: 'the disks of {who} were full' },
  diskFailing: { one: 'the disk of {who} had write errors', other: 'the disks of {who} had write errors' },
  fenced: { one: '{who} fenced itself', other: '{who} fenced themselves' },
  diverged: '{who} diverged from the other members',
  requested: '{who} was asked to start an election or to transfer its leadership',
  moreCauses: { one: '{causes}, with 1 more failure', other: '{causes}, with {count} more failures' },
  twoCauses: '{first}, and {second}',
  leaderReplaced: '{who} lost its role, and Muster observed no cause',
  interrupted: 'the service was interrupted, and Muster observed no cause',
  cause: '{cause}.',

  election: 'Member {leader} was elected in {term}.',
  forcedElection:
    'Member {leader} became the leader in {term}. A recovery skips ahead, so that no zxid of a lost write is used again.',
  tooFewRunning: '{running} of {total} voters can respond, and a write needs {majority}.',
  noLeader: 'There is no leader.',
  leaderCannotCommit: 'Member {leader} leads in {term}, but cannot commit.',
  nowLeads: 'Member {leader} now leads in {term}.',
  stillLeads: 'Member {leader} still leads in {term}.',
  writesStopped: {
    one: 'Writes stopped for {duration}.',
    other: 'Writes stopped {count} times, for {duration} in total.',
  },
  writesStopping: 'Writes have been stopped for {duration}.',
  writesContinued: 'Writes did not stop.',
  writesUnobserved: 'Muster saw no stop of the writes, but did not observe the whole time.',

  stillBroken: 'Still to repair: {findings}.',
  moreFindings: { one: '1 more finding', other: '{count} more findings' },
  partitioned: 'the network separates {first} from {others}',
  nobodyMayLead:
    'Every running member has lost entries that it may have acknowledged, so none may become the leader.',
  manualElections: 'Elections are manual, so no member starts one.',

  tookOver:
    'Member {leader} took over after {duration}. Only a member that has every committed write can win the election.',
  twoLeaders:
    'For a moment, members {old} and {leader} both acted as the leader. Only member {leader} had a majority, so only it could commit.',
  oneLeader:
    'Not two that can commit. Member {old} lost its majority with the cut, and member {leader} was elected by that majority.',
  minorityStops:
    'A minority cannot tell failed members from unreachable ones. Those could be accepting other writes, so it must accept none.',
  majoritySuffices:
    'No. The leader commits once {majority} of {total} voters have an entry, so only the clients of the slow follower wait for it.',

  receivedDiff: 'The leader sent member {member} only what it lacked (DIFF).',
  receivedSnapshot: "Member {member} replaced its data with the leader's snapshot (SNAP).",
  truncated: 'Member {member} discarded its uncommitted transactions (TRUNC).',
  replaced: 'Member {member} was replaced, and received all data from the leader.',
  forced: 'A forced recovery kept the log of member {member}.',
  combined: 'A forced recovery combined the remaining files up to zxid {zxid}.',
  rebuilt: 'The ensemble was rebuilt from a backup, without the writes after zxid {zxid}.',
  writesKept: 'None of the {total} writes acknowledged since the traffic started was lost.',
  writesLost: {
    one: 'Of the {total} writes acknowledged since the traffic started, 1 was lost.',
    other: 'Of the {total} writes acknowledged since the traffic started, {count} were lost.',
  },
  writesUnverified:
    'Of the {total} writes acknowledged since the traffic started, {unverified} could not be verified.',

  downTitle: 'Down',
  pausedTitle: 'Paused',
  faultTitle: 'Fault',
  healedTitle: 'Fault ended',
  startedTitle: 'Started',
  resumedTitle: 'Resumed',
  started: 'Member {member} starts with the data on its disk.',

  looking: 'Member {member} has no leader and starts looking for one.',
  leading: 'Member {member} has won the election, and waits for a quorum of followers to synchronize.',
  following: 'Member {member} accepts the result of the election and connects to the leader.',
  voteTitle: 'Vote for {leader}',
  ownVote: 'Member {member} votes for member {leader} (zxid {zxid}) in round {round}.',
  vote: 'Member {member} receives the vote of member {from} for member {leader} (zxid {zxid}) in round {round}.',
  knownLeader: 'Member {from} tells member {member} that member {leader} is the leader.',
  syncDiff: 'Member {member} receives from the leader the transactions that it lacks, if any.',
  syncSnapshot: "Member {member} replaces its data with the leader's snapshot.",
  syncTruncate: 'Member {member} truncates its log to match that of the leader.',
  quorumTitle: 'Quorum',
  quorum: 'Member {member} has a quorum of supporters ({members}) and starts serving epoch {term}.',
  thenCause: '{first}, and then {second}',
  thenAlso: '{first}, and then {who}',
  successor: 'its successor (member {member})',
  removed: { one: '{who} was removed from the ensemble', other: '{who} were removed from the ensemble' },
  stoppedForReplacement: '{who} was shut down for its replacement',
  directoryMissing: 'the data directory of {who} was found missing',
  directoryUnusable: 'the data directory of {who} was found unusable',
  noSuccessor:
    'Nobody takes over: {running} of {total} voters can respond, and an election needs {majority}.',
});
