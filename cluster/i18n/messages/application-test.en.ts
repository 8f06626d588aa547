/** The rounds of a test of an application, their findings and their evidence. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const applicationTestMessages = defineMessages('applicationTest', {
  control: 'No fault',
  namedControl: 'Control round, without a fault',
  disconnect: 'The connection is dropped',
  leader: 'The leader crashes',
  expire: 'The session expires',
  cut: 'The client is cut off for {duration}',
  quorum: 'The quorum is lost for {duration}',
  thenExpiry: '{fault}, and an expiry follows after the recovery',
  lostFirstReply: 'The reply to the first {request} is lost',
  lostReply: 'The reply to a repeated {request} is lost',
  lostSeveralReplies:
    'The application lost {count} replies instead of one, because this computer was overloaded, and did not recover. Repeat the round with `--jobs 1`.',
  lostReplyOn: '{fault}, on {path}',
  lostReplyAt: 'The reply to {request} on {path} is lost',
  instance: 'Instance {instance}',
  replyWasLost: 'The reply to {request} on {path} was lost.',
  undoneLabel: 'Fault undone',
  undone: 'Muster undid the fault.',

  registrations: { one: '1 ephemeral znode', other: '{count} ephemeral znodes' },
  candidates: { one: '1 candidate', other: '{count} candidates' },
  contenders: { one: '1 contender for a lock', other: '{count} contenders for locks' },
  watchers: { one: '1 watch', other: '{count} watches' },
  repeats: 'repeated {requests}',
  finished: 'exit code 0',
  probePassed: 'a successful probe',
  invariantHeld: { one: 'an invariant that held in 1 run', other: 'an invariant that held in {count} runs' },
  reactions: { one: 'the requests after 1 watch event', other: 'the requests after {count} watch events' },
  observed: 'Observed: {items}.',
  cameBack: 'As in the control: {items}.',
  unlikeControl: '{item} ({usual} in the control)',
  secondExpiry: 'The second fault, an expiry, came {duration} after the first.',
  noSecondExpiry: 'The application kept no session after its recovery, so there was no second expiry.',
  watchedOnDemand: 'The application set its missing watches during the probe.',
  restarted: { one: 'A process was restarted once.', other: 'The processes were restarted {count} times.' },
  refusedStart: 'Instance {instance} exited during its start, and was started once more.',
  slowLoops: 'Not compared: any loop that is so slow that it ran fewer than three times in these {duration}.',
  rareRequests:
    'Not compared: {requests}, which the application sent too rarely or too irregularly for a loop.',
  randomLoops:
    'Not decided with certainty: the rate of {requests}. The requests arrive at random, so two such loops can have the count of one.',
  unpacedLoops:
    'Not compared: the rate of {requests}, which depends on the load. A second such loop is found only if its requests overlap with those of the first.',
  unusedWatches:
    'Not compared: the watches on {paths}, because the application ignored the creation of these znodes.',
  uncountedCallbacks: 'Not compared: the number of callbacks for the watches on {paths}.',
  lostUnusedWatches:
    'Not compared: the watches on {paths}, which are missing. In the control, the application ignored the creation of these znodes.',
  droppedEntries:
    'Not compared: the watches or ephemeral znodes on {paths}, which the application had before the fault and lacks now. Their number keeps growing in the control. Only a probe can show whether a cache serves stale entries.',
  undecidedLoops: 'Not decided: the count of {requests} does not exclude a second loop.',
  tooManyPaths:
    'Not compared: the names of the paths and any further ephemeral znodes, because the sessions used {count} paths or more.',
  idleLikeControl: 'The application became idle, as it does without a fault.',

  missingRegistration: {
    one: '1 ephemeral znode is missing: {paths}. Under that parent, the application has {found}, and the control {expected}.',
    other:
      '{count} ephemeral znodes are missing: {paths}. Under those parents, the application has {found}, and the control {expected}.',
  },
  missingCandidate: {
    one: '1 candidate is missing in {paths}. The application has {found} there, and {expected} in the control.',
    other:
      '{count} candidates are missing in {paths}. The application has {found} there, and {expected} in the control.',
  },
  missingContender: {
    one: '1 contender is missing in the lock {paths}. The application has {found} there, and {expected} in the control.',
    other:
      '{count} contenders are missing in the locks {paths}. The application has {found} there, and {expected} in the control.',
  },
  missingWatcher: {
    one: '1 watch is missing: {paths}. Under that parent, the application has {found}, and the control {expected}.',
    other:
      '{count} watches are missing: {paths}. Under those parents, the application has {found}, and the control {expected}.',
  },
  someOf: { one: 'one of {paths}', other: '{count} of {paths}' },
  request: '{request} on {path}',
  stopped: {
    one: 'The application has stopped a request that it repeats in the control: {requests}.',
    other: 'The application has stopped {count} requests that it repeats in the control: {requests}.',
  },
  fewerSessions: '{request} (sessions: {found} of {expected})',
  skipped: 'The application ended without these writes of the control: {requests}.',
  ownLock: 'Session {session} waits for itself in {path}: it owns both {first} and {second}.',
  duplicate: 'Session {session} created a sequential znode twice in {path}: {first} and {second}.',
  surplus:
    'The application has {found} ephemeral znodes where it had at most {usual} without a fault: {paths}.',
  extraRequests:
    'The application sent {request} {count} times in {duration}, and the control sends it {usual} times.',
  overlaps:
    'The application sent {request} {count} times in {duration} before it had the reply to the previous one. In the control, it always waits for that reply.',
  extraReaction:
    'After one event on {path}, the application sends {request} {count} times. The highest count in the control is {usual}.',
  droppedWatches: {
    one: 'The application has not set 1 watch from before the fault again: {paths}.',
    other: 'The application has set none of {count} watches from before the fault again: {paths}.',
  },
  keepsFailing:
    '{request} has failed {count} times in {duration} since the fault, with the result "{error}".',
  otherWatchKind: 'The {missing} on {path} is missing, and a {present} does not replace it.',
  movedZnode: 'The application has the ephemeral znode {path} in place of {usual}.',
  movedWatch: 'The application has a {watch} on {path} in place of {usual}.',
  movedRequest: 'The application sends {request} to {path} in place of {usual}.',
  ofInstances: {
    one: 'This concerns instance {instances}.',
    other: 'This concerns the instances {instances}.',
  },
  moreOfKind: { one: 'There is 1 more such case.', other: 'There are {count} more such cases.' },
  exitCode: 'Instance {instance} exited with code {code}.',
  exitSignal: 'Instance {instance} was ended by {signal}.',
  exitsWithoutFault: 'The application exits without a fault, after {duration}.',
  notEnded: 'The application is still running, although it ends in the control.',
  probeFailed: 'The probe {problem}.',
  failedWith: 'failed with code {code}',
  timedOut: 'did not end within {duration}',
  setupFailed: 'The set-up command {problem}.',
  invariantFailed: 'The invariant {problem} without a fault.',
  invariantFailedAfter: 'The invariant {problem}, {duration} after the fault began.',
  failedRuns: 'It failed in {failed} of {total} runs.',
  notStarted: 'Instance {instance} was not ready within {duration}.',
  endedUnready: 'Instance {instance} ended before it was ready.',
  neverConnected: 'The application opened no session within {duration}.',
  endedUnconnected: 'The application ended without opening a session.',
  nothingToCompare:
    'The application keeps no ephemeral znode and no watch, and repeats no request, so nothing can be compared.',

  noSessionAdvice:
    'The application has no connection. It must reconnect, and open a new session after an expiry.',
  watchAdvice:
    'The application is connected, but has not set the watch again. Set it after every reconnection, and repeat a request that ConnectionLoss has interrupted.',
  createAdvice:
    'Create it again in every new session, and repeat a request that ConnectionLoss has interrupted.',
  queueAdvice:
    'An instance has no znode in this queue. `muster test --invariant` can check whether it still acts as the holder. If a recipe such as LeaderLatch manages the znode, upgrade its library, or close the recipe and start a new one after a lost session.',
  usedOldZnode:
    'The new session used this znode while the old session still owned it. It was deleted {duration} later. Compare its ephemeralOwner with the present session, and create it again once it is deleted.',
  foundOldZnode:
    'The new session got NodeExists while the old session still owned this znode. It was deleted {duration} later. Compare its ephemeralOwner with the present session, and create it again once it is deleted.',
  notCreatedAgain:
    'The znode was deleted with its session, and the instance has sent no request for it since. Create it again in every new session.',
  foundOwnZnode:
    'The application got no reply to {request} on {path}, sent it again, and got NodeExists for the znode that it had created itself. After NodeExists, check whose znode it is.',
  notRepeated:
    'The application got no reply to {request} on {path}, and has not sent it again. Repeat a request that ConnectionLoss has interrupted.',
  stoppedAdvice: 'Check that the loop which sends this request continues after an error.',
  duplicateAdvice:
    'After an error, find the znode that the session already has, and use or delete it before creating another one. A unique id in its name identifies it.',
  surplusAdvice:
    'A session that survives a reconnection keeps its ephemeral znodes. Create them only in a new session, or under the same name.',
  extraRequestsAdvice: 'Check whether the recovery starts this loop again while the earlier one still runs.',
  extraReactionAdvice:
    'Check whether the recovery adds a callback for this watch while the earlier one is still registered.',
  droppedWatchesAdvice:
    'The number of these watches keeps growing, so Muster cannot tell an emptied cache from one with stale entries. Give `muster test` a --probe that asks the application for these entries, or accept the finding.',
  failingLoopAdvice:
    'The loop continues, but its request keeps failing. After an error, read the state again that the request depends on, such as the version of the znode.',
  newErrorAdvice:
    'The control never had this result. Check whether the request uses state from before the fault, or whether a second loop competes with the first.',
  watchKindAdvice:
    'Set the watch again with the same request as at the start. `getChildren` watches the children, and `exists` and `getData` watch the value.',
  idleWatchAdvice:
    'Muster has not seen the application depend on this watch, so it cannot tell a lazy cache from a lost watch. Give `muster test` a --probe that asks the application for the value, or accept the finding.',
  otherPathAdvice:
    'The name was the same in every run without a fault. Build the path after a recovery in the same way as at the start.',
  newNameAdvice:
    'Muster has not seen this name differ without a fault, and cannot tell whether the new one is right. If it is, give `muster test` the option --accept "*:newName".',
  exitAdvice: 'If a service manager restarts this application in production, add --restart.',
  controlExitAdvice:
    'Check the command and its output. Files from an earlier test and a port that is in use are possible causes; MUSTER_DIR and MUSTER_PORT give fresh ones.',
  readyAdvice:
    'Every instance must print the text of --ready-line, and pass --ready-command. If the application needs longer to start, raise --timeout.',
  invariantAdvice:
    'The invariant must succeed from the end of the start. If the application was still starting, add --ready-line or --ready-command.',
  connectAdvice:
    'Give it the connection string with {placeholder} in an argument, or read MUSTER_CONNECT. If it needs longer to start, raise --timeout.',
  compareAdvice:
    'Give the application work to do during the test. If it was still starting, give `muster test` the option --ready-line or --timeout. It also takes --probe.',

  controlFailed: 'The control has failed, so there is nothing to compare with.',
  longerControlFailed: 'A control that lasted as long as this round has also failed. {finding}',
  placeNotUsed: 'The application did not send this request in this run, so no reply was lost.',
  notKept:
    'An abandoned session expired before Muster could renew it. Use fewer jobs, or a longer --max-session-timeout.',
  notLikeControl: 'The application was not in the state of the control before the fault. {difference}',
  endedBeforeFault:
    'The application ended before the fault. Each round has a new ensemble, so files from an earlier round are a possible cause, and so is a fixed port. Keep its files in the folder MUSTER_DIR, and use the port MUSTER_PORT.',
  stillStarting: 'The application had not finished its start before the fault.',
  noConnection: 'The application had no connection that the fault could affect.',
  noEffect: 'The fault has not affected a connection of the application.',
  notExpired: 'The session has not expired during the cut.',
  requestNotSent: 'The application sent no {request} in this round.',
  requestNotInControl: 'The control showed no request for this round.',
  faultFailed: 'The fault could not be injected or undone: {problem}',
  notHealthy: 'The ensemble did not become healthy.',
  unreadable: 'Muster could not read the sessions: {problem}',
  unsettled: 'The application kept losing its connections or sessions.',
  skippedRound: 'The round was skipped with --skip.',
  interrupted: 'The test was stopped.',

  endedDaemons: 'Muster ended processes that the application had left running: {programs}.',
  survivors:
    'A process has outlived the round, and Muster could not end it. These sessions were still connected: {sessions}. Stop that process or container, and let the command end it on SIGTERM.',
  waitsForEnsemble: 'Waiting for the ensemble to start.',
  waitsForSetup: 'Waiting for the set-up command.',
  waitsForStart: 'Waiting for the application to finish its start.',
  waitsForSession: 'Waiting for the first session.',
  waitsForDuration: 'Observing the application without a fault for {duration}.',
  waitsForQuiet: 'Waiting until the application has done nothing new for {duration}.',
  waitsForRepetition: 'Waiting to see whether the application repeats a rare request.',
  waitsForRate: 'Counting the requests of an irregular loop.',
  waitsForEvidence: 'Waiting for an ephemeral znode, a watch or a repeated request.',
  waitsForReaction: 'Waiting to see whether the application reacts to its watches.',
  waitsForFault: 'Waiting for the end of the fault.',
  waitsForRequest: 'Waiting for the application to send {request}.',
  waitsForRecovery: 'Waiting for the recovery. {difference}',
  waitsForCalm: 'Waiting to see whether the recovery lasts.',
  waitsForProbe: 'Waiting for the probe to succeed.',
  waitsForEnd: 'Waiting for the processes to end.',
});

export const applicationTestErrors = defineErrors('applicationTest', {
  alreadyRunning: {
    code: 'refused',
    what: 'A test of {client} is still running.',
    todo: 'Wait for its end, or stop it.',
  },
  notReady: {
    code: 'refused',
    what: 'A test needs a healthy ensemble without an active fault.',
    todo: 'Repair the ensemble, and start the test again.',
  },
  notAnApplication: {
    code: 'refused',
    what: '{client} belongs to Muster.',
    todo: 'Connect your own application, and choose its session.',
  },
  cannotStart: {
    code: 'refused',
    what: 'Cannot start {program}: {problem}.',
    todo: 'Check the name and the permissions of the program. Its arguments must be separate words after --, because no shell reads them.',
  },
  testEnded: {
    code: 'refused',
    what: 'The test has ended before this ensemble was started.',
    todo: 'Run the test again.',
  },
  noPorts: {
    code: 'refused',
    what: 'There are not enough free ports for the application.',
    todo: 'Use fewer instances or jobs.',
  },
  cannotWrite: {
    code: 'operationFailed',
    what: 'Cannot write {file}: {problem}.',
    todo: 'Free disk space, or give --output another folder.',
  },
  ensembleNotHealthy: {
    code: 'deadline',
    what: 'The temporary ensemble did not become healthy within {duration}.',
    todo: 'Check the free memory and disk space, and run the test again.',
  },
});
