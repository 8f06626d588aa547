/** What a failure did to the clients and the data. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const accountMessages = defineMessages('account', {
  application: 'Session {id}',
  workload: 'Workload client {id}',
  example: 'Experiment client {id}',
  load: 'Load client {id}',
  console: 'Console session {id}',
  andAtLeastMore: '{list} and at least {count} more',
  andMore: '{list} and {count} more',
  atLeast: 'at least {duration}',
  atMost: 'at most {duration}',

  expiryCause: 'a client lost its session while every member was healthy',
  deletionCause: 'a client deleted a subtree',
  restoreCause: 'the operator restored the whole tree',
  restoreBegunCause: 'the operator began to restore the whole tree',
  recoveryCause: 'the operator started a forced recovery or a rebuild',

  noClients: 'No client was connected.',
  unaffected: 'No client was seen to lose its connection or to wait longer than {duration}.',
  noneExpired: 'No session expired.',
  someExpired: { one: '1 session expired.', other: '{count} sessions expired.' },
  locksLost: { one: 'The lock {paths} was lost.', other: 'The locks {paths} were lost.' },
  holdersLost: { one: '{clients} lost the lock {paths}.', other: '{clients} lost the locks {paths}.' },
  ephemeralsLost: {
    one: 'The ephemeral znode {path} was lost.',
    other: '{count} ephemeral znodes were lost, such as {path}.',
  },
  someWaiting: { one: '1 client is without service.', other: '{count} clients are without service.' },
  someMoved: { one: '1 client moved to another member.', other: '{count} clients moved to another member.' },
  longestOfAll: 'The longest interruption of a session lasted {duration}.',
  tooManyClients: 'Only the first {count} sessions were counted.',

  moved: 'It moved from member {from} to member {to}.',
  reconnected: 'It reconnected to member {to}.',
  isWaiting: 'It is without service now.',
  longestWait: 'Its longest time without service was {duration}.',
  longestWaitBefore: 'Until then, its longest time without service was {duration}.',
  keptSession: 'It kept its session.',
  clientGroup: '{count} clients ({names})',
  theyMoved: 'They moved from member {from} to member {to}.',
  theyReconnected: 'They reconnected to member {to}.',
  theyWait: 'They are without service now.',
  theyKeptSessions: 'They kept their sessions.',
  theirLongestWait: 'Their longest time without service was {duration}.',
  theirSessionsExpired: 'Their sessions expired.',
  theirSessionsInvalidated: 'The ensemble no longer had their sessions.',
  theyLostItems: 'They lost {items}.',
  theirQueues: {
    one: 'their places in the queue for {paths}',
    other: 'their places in the queues for {paths}',
  },
  theirWatches: { one: 'their watches on the path {paths}', other: 'their watches on {paths}' },
  eventsOmitted: { one: '1 further event is not listed.', other: '{count} further events are not listed.' },
  closed: 'It closed its session at {time}.',
  expired: 'Its session expired at {time}.',
  invalidated: 'At {time}, the ensemble no longer had its session.',
  lostItems: 'It lost {items}.',
  locks: { one: 'the lock {paths}', other: 'the locks {paths}' },
  queues: { one: 'its place in the queue for {paths}', other: 'its places in the queues for {paths}' },
  ephemerals: { one: 'the ephemeral znode {paths}', other: 'the ephemeral znodes {paths}' },
  watches: { one: 'its watch on {paths}', other: 'its watches on {paths}' },

  noneLost: 'No acknowledged write was lost.',
  notChecked: 'Whether a write was lost is unknown until a leader serves again.',
  lost: {
    one: '1 acknowledged write was lost, in {paths}.',
    other: '{count} acknowledged writes were lost, in {paths}.',
  },
  lostAtLeast: {
    one: 'At least 1 acknowledged write was lost, in {paths}.',
    other: 'At least {count} acknowledged writes were lost, in {paths}.',
  },
  historyUnreadable:
    'The logs do not show which history the new leader continued, so a loss cannot be ruled out.',
  recordIncomplete:
    'Writes that Muster has no record of may be lost: older ones, or the last ones of a member that crashed under load.',
  treesDiffered:
    "The members' trees differed, so the log does not prove that the tree has every acknowledged write.",
  deleted: { one: '{client} deleted the znode {path}.', other: '{client} deleted {count} znodes in {path}.' },
  restored: 'That path was restored afterwards.',
  unrestorable: 'Muster could not read the earlier tree from the logs and backups.',
  writeGroup: { one: '{client}: 1 write to {path}', other: '{client}: {count} writes in {path}' },

  requestsServed: 'No request of the workload has failed.',
  requestsWaiting: 'A client of the workload is waiting for service.',
  requestsFailed: '{count} of {total} requests failed or timed out.',
  notMeasured: 'The traffic has not been measured since the failure.',
  totalKept: 'The balances still have their total.',
  totalWrong: 'The balances had a wrong total in {count} of {total} audits.',
  notAudited: 'The balances have not been audited since the failure.',
  instances: 'service instances',
  devices: 'devices',
  stayedRegistered: 'All {total} {items} stayed registered.',
  registeredAgain: '{count} of the {items} lost their registration, and all have registered again.',
  unregistered: 'Only {count} of {total} {items} are registered.',
  mayBeUnregistered: 'Some {items} are without service, and may lose their registration.',
  keptWriting: '{application} kept writing.',
  pausedWriting: '{application} wrote nothing for {duration}, and then continued.',
  notWriting: '{application} has written nothing for {duration}.',

  discarded: {
    one: 'Member {member} discarded 1 uncommitted entry.',
    other: 'Member {member} discarded {count} uncommitted entries.',
  },
  received: {
    one: 'Member {member} received 1 entry that was committed without it.',
    other: 'Member {member} received {count} entries that were committed without it.',
  },
  snapshot: {
    one: 'Member {member} received a snapshot that reached 1 entry beyond its log.',
    other: 'Member {member} received a snapshot that reached {count} entries beyond its log.',
  },
  missed: {
    one: 'Member {member} had missed 1 transaction.',
    other: 'Member {member} had missed {count} transactions.',
  },
  missedUnknown: "The leader's log does not show which transactions member {member} missed or discarded.",
  lostIn: 'The lost writes were in {paths}.',
  ephemeralsBack: {
    one: 'The ephemeral znode {path} was lost, and is back.',
    other: '{count} ephemeral znodes were lost, such as {path}, and are back.',
  },
});

export const accountErrors = defineErrors('account', {
  unknownFailure: {
    code: 'refused',
    what: 'Failure {id} does not exist or is no longer kept.',
    todo: 'List the failures with `muster explain --all`.',
  },
  withheld: {
    code: 'refused',
    what: 'A drill withholds the account of its failure.',
    todo: 'Finish the drill, and read its debrief.',
  },
});
