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
  starved: 'other work took {percent} % of the CPU time of {who}, which delays heartbeats and responses',
  willCrash: 'the process of {who} was set to crash in the middle of an operation',
  cannotReceive: '{who} could still send messages, but no longer received them from some or all peers',
  cannotSend: '{who} could still receive messages, but outgoing ones no longer reached some or all peers',
  partlyCut: 'some links of {who} were cut, so the members disagreed on who was reachable',
  lossyLinks: 'the links of {who} became unreliable and lost {percent} % of the messages',
  narrowLinks: 'the links of {who} carried only {size} per second, so replication had to queue',
  connectionsReset: 'the peer connections of {who} were reset again and again',
  connectionsHalfOpen:
    'the connections of {who} stayed open but delivered nothing, which only a timeout reveals',
  clientsCut: 'some clients could no longer reach {who}, although the members could reach each other',
  clientsDelayed: 'the requests of some clients reached {who} {delay} late',
  diskFull: 'the disk of {who} ran out of space, so no new entry could be stored there',
  diskFailing: 'the disk of {who} returned I/O errors, so no new entry could be stored there',
  tornWrite: '{who} went down in the middle of a write, which left the end of the log incomplete',
  corrupted: 'bits were flipped in a file of {who}, so a checksum no longer matched',
  wrongEpoch: 'an epoch file of {who} was corrupted, and contradicted the other files',
  ignoresFsync: 'the disk of {who} ignored fsync, so acknowledged entries were only in memory',
  powerCut: '{who} lost power, and with it the acknowledged entries that the disk had not stored',
  lostDirectory: '{who} lost all data, including the record of past elections',
  lostSnapshots: '{who} lost the snapshots on which the log builds',
  lostNewestLog: '{who} lost the newest log file, and the acknowledged entries in it',
  wrongClock: 'the clock of {who} went wrong, which affects timestamps but not the order of writes',
  wrongPeers: '{who} got wrong peer addresses, and could no longer connect to the others',
  wrongAddress: '{who} listened on a wrong address, where the others could not connect',
  wrongServerList: '{who} got another list of servers than the rest of the ensemble',
  wrongId: '{who} got a wrong id, which does not match the data or the address',
  wrongFolder: '{who} looked for the data in a wrong directory',
  readOnlyFolder: '{who} lost the permission to write to the data directory',
  wrongHeap: '{who} got another heap size, which limits the data that fits in memory',
  wrongProperty: '{who} got the setting {name}={value}, unlike the other members',
  addedTwice: 'the leader was asked to add {who} a second time, which would count one vote twice',
  addedUnreachable:
    '{who} became a voter at an unreachable address, which raised the quorum without adding a vote',
  removedRunning: 'a process started on the data that {who} had before its removal, and tried to rejoin',
  applyStalled: '{who} kept storing entries but stopped applying them, so the tree fell behind',
  applySkipped: '{who} skipped committed writes, so the tree came to differ from the log',
  loadRetries: 'clients of {who} retried their writes without any backoff',
  loadWatches: 'many clients of {who} watched one znode, and read it again after every change',
  loadLarge: 'clients of {who} kept writing values of {size}',
  loadConnections: '{clients} idle clients held connections to {who}',
  loadGrowth: 'a client of {who} filled {path} with znodes of {size}',
  loadPublish: 'a client published a value of {size} in {path} through {who}',
  loadDeletion: 'a client was started to delete {path} recursively',
  requested: '{who} was asked to start an election or to transfer its leadership',
  moreCauses: {
    one: '{causes}, followed by 1 more failure',
    other: '{causes}, followed by {count} more failures',
  },
  twoCauses: '{first}, and {second}',
  leaderReplaced: '{who} lost its role, and Muster observed no cause',
  interrupted: 'the service was interrupted, and Muster observed no cause',
  cause: '{cause}.',

  noneRunning: 'No voter can respond, so the service has stopped.',
  interruptions:
    'The service stopped {count} times, for {duration} in total. Member {leader} then led in {term}.',
  recovered: 'The service stopped for {duration}, and returned only through a forced recovery or a rebuild.',
  election: 'Member {leader} was elected in {term}.',
  forcedElection:
    'Member {leader} became the leader in {term}. A recovery skips ahead, so that no zxid of a lost write is used again.',
  tooFewRunning:
    'Only {running} of {total} voters can respond and a write needs {majority}, so the service has stopped.',
  noLeader:
    'No member has won a majority ({majority} of {total} voters) yet, so there is no leader to accept writes.',
  tooFewFollowing:
    'Member {leader} leads, but is not known to have a working majority ({majority} of {total} voters), which every write needs.',
  leaderCutOff:
    'Member {leader} still acts as the leader, but cannot reach a majority ({majority} of {total} voters), so it cannot commit a write.',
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

  stillBroken: 'Still to repair: {findings}.',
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
