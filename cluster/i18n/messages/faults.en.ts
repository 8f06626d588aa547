/** English messages for fault descriptions, injection, healing and verification. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const faultsMessages = defineMessages('faults', {
  // Injected disk errors.
  diskFull: 'ENOSPC: no space left on device, writing {path}',
  diskIoError: 'EIO: input/output error, writing {path}',

  // Invalid requests.
  targetTooLarge: {
    one: 'Target {target} requires {count} member; available: {available}.',
    other: 'Target {target} requires {count} members; available: {available}.',
  },
  targetEmpty: 'Too few members for target {target}.',
  noLeader: 'There is no leader.',
  unknownMember: 'There is no member {member}.',
  unknownLink: 'There is no link {from} > {to}.',
  unknownFault: 'There is no fault {id}.',
  duplicateMember: 'Member {member} is listed twice.',
  unsupportedPlatform: 'The {kind} fault is not supported on {platform} ({description}).',
  noLinksAffected: 'The {kind} fault affects no links with target {target}.',
  noArchives: 'No removed member has an archived data directory.',
  availableArchives: 'Only these members have archived data directories: {members}.',
  noArchiveDetail: 'The startRemovedMember fault runs a removed member from its archived directory.',
  noArchiveHint: 'Replace or remove a member first, for example with `muster member replace 2`.',

  // Injection and healing errors.
  journalArchived: 'the fault journal is unreadable and was moved to {archive}: {problem}',
  journalArchiveFailed: '{folder} cannot be read or archived: {problem}; {failure}',
  retryHealHint: 'Check `muster status`, then run `muster fault heal` again.',
  stillInjecting: 'The fault is still being injected and will be undone afterwards.',
  noFreePort: 'no port is free',
  removedMemberReconfigRejected: 'This member was removed.',

  // Activity log of a fault.
  killed: 'killed',
  stopped: 'stopped',
  paused: 'paused',
  resumed: 'resumed',
  started: 'started',
  restarted: 'restarted',
  alreadyDown: 'already down',
  alreadyPaused: 'already paused',
  startFailed: 'failed to start: {reason}',
  startBlocked: 'failed to start because of another fault',
  leftStopped: 'not started, because it was stopped independently of this fault',
  crashedDuringFault: 'crashed while the fault was active',
  powerCutFailed: 'could not simulate the power failure: {reason}',
  undoFailed: 'could not be undone: {reason}',
  loadStarted: '{pattern} load started against {servers} (clients: {clients})',
  loadStopped: 'load clients stopped',
  loadCleaned: 'znodes created by the load deleted',
  loadPartlyCleaned: 'some znodes created by the load could not be deleted: {errors}',
  misconfigured: 'misconfigured: {setting}',
  configurationRestored: 'configuration restored',
  directoryRemoved: 'data directory removed',
  fileRemoved: '{file} removed',
  fileTruncated: '{file} truncated at byte {lengthBytes}, inside its last record',
  bitsFlipped: {
    one: '{count} bit flipped in {file}, at byte {offsets}',
    other: '{count} bits flipped in {file}, at bytes {offsets}',
  },
  filesRestored: 'files restored',
  filesNotRestored: 'files not restored, because the member has run since',
  directoryArchived: 'old data directory is no longer needed and was moved to {archive}',
  voterAdded: 'added as a voter',
  duplicateAdded: 'added twice',
  duplicateRejected: 'duplicate add rejected: {reason}',
  memberRemoved: 'removed from the ensemble',
  removedMemberStarted: 'removed member started on client port {clientPort}',
  removedMemberStopped: 'process of the removed member stopped',

  // Cleanup of faults left by a previous run.
  leftoverUndone: 'member {member}: {result}',
  leftoverUndoFailed: 'member {member}: {kind} could not be undone: {problem}',
  leftoverHealed: '{kind} on member {members} undone',
  removalDeferred: 'member {member} will be removed once there is a quorum',
  loadCleanupDeferred: 'load znodes will be deleted once there is a quorum',
  processMayBeRunning: 'its process may still be running',

  // Heal probes and their results.
  journalProbe: 'leftover fault files',
  processProbe: 'process of member {id}',
  storeProbe: 'store of member {id}',
  clientProbe: 'clients of member {id}',
  diskProbe: 'disk of member {id}',
  clockProbe: 'clock of member {id}',
  linkProbe: 'link {from} > {to}',
  processDown: '{state} (run `muster start {id}`)',
  storeApplying: 'applying entries',
  storeDiverged: 'diverged (run `muster member replace {id}`)',
  storeStalled: 'not applying entries (run `muster restart {id}`)',
  clientsServed: 'receiving responses',
  unexpectedResponse: 'unexpected response',
  writeLatency: 'write took {ms} ms',
  clockInSync: 'in sync',
  clockOffset: 'off by {ms} ms',
  noReport: 'no report from member {id}',
  noMessages: 'no messages received',
  lastMessage: 'last message {ms} ms ago',

  // On-site repairs.
  repairedComponent: '{name} of member {id}',
  clientLinks: 'client links',
  strayProcess: 'stray process',

  // Descriptions of the fault kinds.

  // What healing does; these complete the sentence "Healing it …".
});

export const faultsErrors = defineErrors('faults', {
  scheduleRunning: {
    code: 'wrongState',
    reason: 'scheduleRuns',
    what: 'A fault schedule is already running.',
    todo: 'Stop it or wait for it to finish.',
  },
  systemError: {
    code: 'operationFailed',
    what: 'System error: {problem}.',
    meaning: 'The next `muster fault heal` will undo any partial changes.',
    todo: 'Check the free space and permissions of the data folder, then try again.',
  },
  healIncomplete: {
    code: 'operationFailed',
    what: 'Problems remain after the faults were undone: {problems}.',
    meaning: 'Either a fault could not be undone or there is an unrelated problem.',
    todo: faultsMessages.retryHealHint,
  },
  loadFailed: {
    code: 'operationFailed',
    what: 'The load failed to start: {problem}.',
    meaning: 'Its clients were disconnected.',
    todo: 'Check with `muster status` that the members are serving clients, then try again.',
  },
  loadCleanupFailed: {
    code: 'operationFailed',
    what: 'The znodes created by the load could not be deleted: {problem}',
    meaning: 'The clients have stopped, but deleting their znodes requires a quorum.',
    todo: faultsMessages.retryHealHint,
  },
  misconfigureNoPort: {
    code: 'operationFailed',
    what: 'No free port was found to misconfigure member {member}.',
    todo: 'Free some ports, then try again.',
  },
  damageFailed: {
    code: 'operationFailed',
    what: 'Could not damage the files of member {member}. {problem}',
    meaning: 'Partial changes were rolled back.',
    todo: 'Choose another member or file type, or write some data first.',
  },
  addFailed: {
    code: 'operationFailed',
    what: 'Member {member} was not added.',
    meaning: 'The membership change stopped before promotion and was rolled back.',
    todo: 'Check `muster status`, then try again.',
  },
  removeFailed: {
    code: 'operationFailed',
    what: 'Member {member}, added by the fault, could not be removed.',
    meaning: 'The membership change did not complete.',
    todo: faultsMessages.retryHealHint,
  },
  removedMemberFailed: {
    code: 'operationFailed',
    what: 'Could not start member {member} from its archived directory: {problem}.',
    meaning: 'The archive is unchanged, and the temporary copy was removed.',
    todo: 'Check free disk space and ports, then try again.',
  },
});
