/** English messages for membership changes and leadership actions. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const membershipMessages = defineMessages('membership', {
  // Timeouts. `timedOut` appends the duration to the others.
  noNewLeader: 'No other member became leader',
  notElected: 'Member {member} did not become leader',
  snapshotIncomplete: 'The snapshot on member {members} did not finish',
  learnerNotAdded: 'Member {member} was not added as a learner',
  notPromoted: 'Member {member} was not promoted',
  leadershipNotTransferred: 'Leadership was not transferred from member {member}',
  notRemoved: 'Member {member} was not removed',
  noProgress: 'Member {member} received no data',
  noProgressLinkCut:
    'The link to the leader (member {leader}) appears to be cut: member {member} received no data',

  // Step failures.
  stepFailed: 'The step "{step}" failed: {reason}.',
  stepFailedDetail: 'The change to member {member} has stopped. Completed steps remain in effect.',
  stepFailedHint: 'Fix the cause and run `muster member continue`, or run `muster member abort`.',
  noFreePorts: 'No free ports were found for member {member}.',
  learnerDown: 'Member {member} cannot catch up: its process has {state}.',
  archiveFailed: 'The data directory of member {member} could not be archived: {problem}.',
  stepNotRecorded: 'The step "{step}" could not be recorded and was not started. {reason}',
  completionNotRecorded: 'All steps completed, but the result could not be recorded. {reason}',
  completionNotRecordedDetail: 'The membership has changed, but the change is still listed as unfinished.',
  notRecordedHint: 'Check the permissions and free space of that folder, then run `muster member continue`.',

  // Rejected requests.
  oneChangeAtATime: 'Only one membership change can run at a time.',
  notLearner: 'Member {member} is not a learner (status: {status}).',
  notLearnerDetail: 'Only learners can be promoted.',
  alreadyVoterHint: 'No action is needed: it is already a voter.',
  replaceFirstHint: 'Replace it first: `muster member replace {member}`.',
  portUsedByMember: 'member {member} uses one of them',
  portInUse: 'port {port} is in use',

  // Requests rejected by a member, and its reasons.
  rejected: 'Member {responder} rejected the request: {reason}.',
  rejectedForMember: 'Member {responder} rejected the request for member {member}: {reason}.',
  rejectedHint: 'Fix the problems shown by `muster status`, then try again.',
  reasonNotLeader: 'it is no longer the leader',
  reasonBacklogFull: 'too many entries are uncommitted',
  reasonTransferring: 'a leadership transfer is in progress',
  reasonChanging: 'the previous membership change is incomplete',
  reasonUnknownMember: 'the member is unknown',
  reasonAlreadyMember: 'the member already exists',
  reasonNotVoter: 'the member is not a voter',
  reasonNotLearner: 'the member is not a learner',
  reasonLagging: 'the member is too far behind or unresponsive',
  reasonWouldLoseQuorum: 'the remaining voters would have no quorum',
  reasonLastVoter: 'the member is the only voter',
  reasonRemoved: 'this incarnation of the member was removed',
  reasonIneligible: 'the member is repairing its log, is fenced or has a disk problem',
  reasonAlreadyLeader: 'the member is already the leader',
  reasonSnapshotRunning: 'a snapshot is already in progress',
  reasonNothingApplied: 'no entries were applied since the last snapshot',
});

export const membershipErrors = defineErrors('membership', {
  timedOut: {
    code: 'deadline',
    what: '{failure} within {seconds} s.',
    meaning: 'The step may still complete. Earlier steps remain in effect.',
    todo: 'Check `muster status`, then run `muster member continue` or `muster member abort`.',
  },
  noLeader: {
    code: 'noQuorum',
    what: 'The ensemble has no leader.',
    meaning: 'This operation requires a leader and a quorum of voters.',
    todo: 'Start or resume members, or repair the network. With manual elections, run `muster campaign N`. If quorum is permanently lost, see `muster recover`.',
  },
  changeUnfinished: {
    code: 'refused',
    reason: 'changeUnfinished',
    what: 'A membership change is unfinished: {kind} member {member}.',
    meaning: membershipMessages.oneChangeAtATime,
    todo: 'Run `muster member continue` or `muster member abort`.',
  },
  changeRunning: {
    code: 'refused',
    reason: 'changeRunning',
    what: 'A membership change is in progress: {kind} member {member}.',
    meaning: membershipMessages.oneChangeAtATime,
    todo: 'Wait for it to finish. `muster status` shows its progress.',
  },
  noUnfinishedChange: {
    code: 'refused',
    reason: 'noChange',
    what: 'There is no unfinished membership change.',
    todo: 'Check `muster status`.',
  },
  changeUncommitted: {
    code: 'refused',
    reason: 'changing',
    what: 'The previous membership change is not committed yet.',
    meaning: membershipMessages.oneChangeAtATime,
    todo: 'Try again shortly. If this persists, start a majority of both the old and the new voters.',
  },
  wouldLoseQuorum: {
    code: 'refused',
    reason: 'wouldLoseQuorum',
    what: 'Without member {member}, {available} of the remaining {remaining} voters would be available; quorum requires {needed}.',
    meaning: 'The ensemble would stop accepting writes.',
    todo: 'Restore another voter first, or add one with `muster member add --promote`.',
  },
  lastVoter: {
    code: 'refused',
    reason: 'lastVoter',
    what: 'Member {member} is the only voter.',
    meaning: 'Removing it would lose acknowledged writes.',
    todo: 'Add another voter first: `muster member add --promote`.',
  },
  tooManyMembers: {
    code: 'refused',
    reason: 'tooManyMembers',
    what: 'The ensemble already has the maximum of {limit} members.',
    meaning: 'Every member is a process on this machine, and every write waits for a majority of the voters.',
    todo: 'Remove one first: `muster member remove N`.',
  },
  alreadyMember: {
    code: 'refused',
    reason: 'alreadyMember',
    what: 'Member {member} already exists.',
    todo: 'Choose another ID, or run `muster member remove {member}` first.',
  },
  portsUnavailable: {
    code: 'refused',
    reason: 'portInUse',
    what: 'Member {member} cannot use the requested ports: {reason}.',
    meaning: 'Each member needs its own client port and peer port.',
    todo: 'Choose other ports.',
  },
  noSuccessor: {
    code: 'refused',
    reason: 'nowhereToHandOver',
    what: 'Member {member} is the leader, and no other voter can take over.',
    meaning: 'Transferring leadership requires another reachable voter.',
    todo: 'Start another voter and wait until it has caught up.',
  },
  leaderActive: {
    code: 'refused',
    reason: 'leaderWorks',
    what: 'Member {leader} is the leader and has a quorum.',
    meaning: 'Voters in contact with a leader will not vote for member {member}.',
    todo: 'Transfer leadership instead: `muster transfer {member}`.',
  },
  alreadyLeader: {
    code: 'refused',
    reason: 'alreadyLeader',
    what: 'Member {member} is already the leader.',
    todo: 'To change the leader, run `muster transfer`, optionally with a member ID.',
  },
  notRunning: {
    code: 'wrongState',
    what: 'Member {member} is {state}.',
    meaning: 'This operation requires a running member.',
    todo: 'Start it first: `muster start {member}`.',
  },
});
