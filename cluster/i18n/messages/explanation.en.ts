/** The explanation of a failure: its causes, the state of the service, the clients, and the rows of its diagram. */
import { defineMessages } from '../message.ts';

export const explanationMessages = defineMessages('explanation', {
  member: 'member {member}',
  leader: 'the leader (member {member})',
  members: 'members {members}',
  term: 'term {term}',
  ballot: 'ballot {term}',
  epoch: 'epoch {term}',

  killed: '{who} was killed with SIGKILL',
  signalled: 'the process of {who} was ended by {signal}',
  exited: 'the process of {who} exited with code {code}',
  ended: 'the process of {who} ended unexpectedly',
  failed: '{who} went down with an error ({reason})',
  stopped: '{who} was shut down',
  paused: '{who} was suspended with SIGSTOP',
  suspended: 'the process of {who} was suspended by a signal',
  isolated: 'the network cut {who} off from the other members',
  slowDisk: 'every disk write of {who} was delayed by {delay}',
  slowLinks: 'the messages on the links of {who} were delayed by {delay}',
  injected: 'the fault "{fault}" was injected into {who}',
  requested: '{who} was asked to start an election or to transfer its leadership',
  moreCauses: {
    one: '{causes}, followed by 1 more failure',
    other: '{causes}, followed by {count} more failures',
  },
  twoCauses: '{first}, and {second}',
  leaderReplaced: '{who} lost its role, and Muster observed no cause',
  quorumLost: 'the quorum was lost, and Muster observed no cause',
  cause: '{cause}.',

  tooFewRunning:
    'Only {running} of {total} voters can respond and a write needs {majority}, so the service has stopped.',
  noLeader:
    'No member has won a majority ({majority} of {total} voters) yet, so there is no leader to accept writes.',
  tooFewFollowing:
    'Member {leader} leads, but is not known to have a working majority ({majority} of {total} voters), which every write needs.',
  leaderCutOff:
    'Member {leader} still acts as the leader, but cannot reach a majority ({majority} of {total} voters), so it cannot commit a write.',
  leaderStalled:
    'Member {leader} is still reported as the leader in {term}, but it is not completing writes.',
  elected:
    'A majority ({majority} of {total} voters) was still available and elected member {leader} in {term} after {duration}, so the service could continue.',
  electedAfterOutage:
    'Without a majority ({majority} of {total} voters) the service stopped, until one was available again and elected member {leader} in {term} after {duration}.',
  electedLater:
    'A majority ({majority} of {total} voters) elected member {leader} in {term} after {duration}, so writes could be committed again.',
  resumed:
    'For {duration}, no leader was known to have a majority ({majority} of {total} voters), and then member {leader} continued as the leader in {term}.',
  continued:
    'Member {leader} remained the leader in {term}, and the service continued because a write needs only {majority} of the {total} voters.',
  unchanged:
    'Member {leader} remained the leader in {term} and kept a majority ({majority} of {total} voters), so no election was needed.',

  noClients: 'No workload was running, so the effect on clients was not measured.',
  measuring: 'The effect on clients is being measured.',
  clientsWaiting: 'Clients have had no write acknowledged for {gap}, and {failures}.',
  clientsSaw: 'For clients, the longest gap between acknowledged writes was {gap}, and {failures}.',
  clientsSlowed:
    'For clients, the longest gap between acknowledged writes was {gap}, write latency (p99) peaked at {latency}, and no request failed.',
  noFailures: 'no request failed',
  failures: { one: '1 request failed or timed out', other: '{count} requests failed or timed out' },

  downTitle: 'Down',
  pausedTitle: 'Suspended',
  faultTitle: 'Fault',
  healedTitle: 'Healed',
  startedTitle: 'Started',
  resumedTitle: 'Resumed',
  started: 'Member {member} starts with the data on its disk.',
  continues: 'Member {member} continues from where it was suspended.',
  healed: 'The fault "{fault}" is healed.',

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
});
