/** The faults that target one client, what an application has not recovered, and the experiment on locks. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const clientRecoveryMessages = defineMessages('clientRecovery', {
  replyLost: 'The write to {path} was applied. {client} lost its connection instead of receiving the reply.',
  noReplyLost: 'The session ended before a matching write, so no reply was lost.',
  reconnectionCause: 'a client reconnected while every member was healthy',

  ephemeral: 'The ephemeral znode {path} was lost with the session of {client} and has no successor.',
  ephemeralAdvice:
    'Create it again in every new session. After NodeExists, check whether an earlier session still owns it.',
  watch: 'The path {path} lost the {watch} of {client} and no new watcher has replaced it.',
  dataWatch: 'data watch',
  childWatch: 'child watch',
  persistentWatch: 'persistent watch',
  recursiveWatch: 'recursive watch',
  watchAdvice: 'A watch ends with its session; read the path with a new watch in every new session.',
  reconnectedWatchAdvice:
    'Some libraries, such as kazoo, drop their watches with the connection; read the path with a new watch after every reconnection.',
  ownLock:
    '{client} is queued behind its own znode in {path}: it created {first} before it reconnected, and {second} afterwards.',
  duplicate:
    '{client} got no reply when it created {first} in {path}, and then created {second}. If that path is a lock, the client is queued behind its own znode.',
  ownLockAdvice:
    'Put a unique id in the name, and look for it among the children before repeating a create after ConnectionLoss.',
  moreMissing: { one: '1 more item is missing.', other: '{count} more items are missing.' },
  atLeastMoreMissing: {
    one: 'At least 1 more item is missing.',
    other: 'At least {count} more items are missing.',
  },
  notRecovered: 'Not recovered: {paths}.',
  inPlaceOf: '{successor} in place of {path}',
  replaced: 'A lost ephemeral znode may be back under another path, which Muster cannot verify: {pairs}.',
  returned: 'Recovered: {paths}.',

  notHealthy: 'The ensemble is not healthy. `muster doctor` gives the reason and the next step.',
  faultActive: 'The fault {id} ({fault}) is still active. `muster fault heal {id}` undoes it.',
  noWriteYet:
    'The fault {id} still waits for a write of {client} in {path}. `muster fault heal {id}` undoes it.',
  disconnected: 'These clients have neither reconnected nor expired yet: {clients}.',
  reacting: 'The clients have not had {duration} to react yet. Use a longer timeout.',
  unverified: 'Muster could not read the znodes of the clients: {problem}',
  tooManyItems:
    'More than {count} znodes and watches were lost, and Muster follows only that many. `muster explain --all --dismiss` clears them.',
  unusedSubtree:
    'No application has had a znode or a watch in {path}. Check the path, which includes any chroot.',
  noApplication: 'No application is connected.',
  freeLocks: 'These locks have stayed free since their contenders lost their sessions: {paths}.',
  shorterQueues: 'These locks have fewer contenders than before: {paths}.',
  observed: {
    one: 'Muster observes 1 session of an application.',
    other: 'Muster observes {count} sessions of applications.',
  },
  unobserved: "On Apache ZooKeeper, it cannot observe clients that use TLS or a server's own port.",

  awaitExpiry: 'Wait until the session of {holder} expires',
  awaitExpiryWhy:
    'Only the expiry passes the lock to {waiter}. An earlier repair would let {holder} keep it.',
  holderStopped: '{holder} noticed that it had lost its connection, and stopped using the lock.',
  handedOver: 'The session of {holder} expired, its znode was deleted, and {waiter} acquired the lock.',
  holderTold: '{holder} reached a member again, and only then was told that its session had expired.',
  lockAnswer:
    'Only if the old holder waits to be told. {holder} stopped by itself after {stopped}. Its session expired and {waiter} got the lock after {acquired}.',
  lockOverlap:
    'Yes. {waiter} got the lock after {acquired}, before {holder} had noticed anything. Only a fencing token protects the resource then.',
  notToldYet: 'No member can tell {holder} until you repair its network.',
  toldLate: '{holder} was told {duration} later, so both would have used the lock for that long.',
  lockKept: 'Not this time: {holder} reconnected before its session expired, and kept the lock.',
});

export const clientRecoveryErrors = defineErrors('clientRecovery', {
  needsClient: {
    code: 'invalidInput',
    what: 'The fault `client` targets a client, and "{target}" names members.',
    todo: 'Give a session id such as 0x100000004, an ephemeral znode or a lock.',
  },
  needsMembers: {
    code: 'invalidInput',
    what: 'This fault targets members, and "{target}" names a client.',
    todo: 'Give member ids or a selector such as leader, or use the fault `client`.',
  },
  unusedPath: {
    code: 'invalidInput',
    what: 'The setting `path` applies only to a lost reply.',
    todo: 'Leave it out, or use mode=loseReply.',
  },
  unknownSession: {
    code: 'refused',
    what: 'Session {target} does not exist or has ended.',
    todo: 'List the clients with `muster session list`.',
  },
  noOwner: {
    code: 'refused',
    what: 'No session owns or watches {target} or a znode below it.',
    todo: 'List the clients with `muster session list`.',
  },
  severalHolders: {
    code: 'refused',
    what: 'Several sessions hold the lock {target}: {sessions}.',
    todo: 'Name one of these sessions.',
  },
  notObserved: {
    code: 'refused',
    what: 'Muster cannot read the packets of session {target}. Its client has not connected since Muster started, or reaches Apache ZooKeeper through TLS or the port of the server itself.',
    todo: 'Connect the client without TLS to the connection string that `muster status` prints.',
  },
  ownSession: {
    code: 'refused',
    what: 'Session {target} belongs to the console.',
    todo: 'Choose the session of another client.',
  },
  notConnected: {
    code: 'refused',
    what: '{client} has no connection to drop.',
    todo: 'Wait until it has reconnected.',
  },
  alreadyTargeted: {
    code: 'refused',
    what: 'The fault {id} already targets {client}.',
    todo: 'Undo it first with `muster fault heal {id}`.',
  },
  inDrill: {
    code: 'refused',
    what: 'A drill has no faults that target one client.',
    todo: 'Use the local ensemble.',
  },
  experimentRunning: {
    code: 'refused',
    what: 'The experiment on locks is still running.',
    todo: 'Repair its fault, and try again in a few seconds.',
  },
  experimentFailed: {
    code: 'operationFailed',
    what: 'The clients of the experiment could not queue for the lock {path}: {problem}',
    todo: 'Check that the ensemble is healthy and that every client may create this path.',
  },
});
