/** English messages for forced quorum recovery, rebuilds and the archive. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const recoveryMessages = defineMessages('recovery', {
  rebuildPlanOutdatedDetail: 'The plan is outdated or was made for another backup. It was not applied.',
  rebuildPlanOutdatedAdvice: 'Create a new plan: `muster rebuild BACKUP`.',
  electionTimeout: 'No leader was elected',
  memberElectionTimeout: 'Member {member} did not become leader',
  noDataDirectory: 'it has no data directory',
  directoryArchived: 'Moved the data directory of member {member} to {archive}.',
  directoryDeleted: 'Deleted the data directory of member {member}.',
  nothingToCopy: 'there is nothing to copy',
  directoryCopied: 'Replaced the data directory of member {member} with a copy from member {from}.',
  noLog: 'it has no log',
  logDeleted: 'Deleted {file} of member {member}.',
  noSnapshots: 'it has no snapshots',
  snapshotsDeleted: {
    one: 'Deleted {count} snapshot of member {member}.',
    other: 'Deleted {count} snapshots of member {member}.',
  },
  logEmpty: 'its log is empty',
  logTruncated: 'Truncated {file} of member {member} to {bytes} bytes.',
  cannotPlan:
    'Cannot recover from member {survivor}: its data directory is empty or belongs to another ensemble.',
  nothingToRecover: 'There is no data to recover.',
  chooseAnotherSurvivor: 'Choose another survivor.',
  directoryUnreadable: 'The data directory of member {member} cannot be used: {problem} ({file}).',
  damagedSurvivorAdvice: 'Choose another survivor, or restore the damaged file from a copy.',
  recoverFromSurvivor:
    'Run `muster recover --survivor {survivor}`. To exclude that member, move its directory out of the data folder and retry.',
  survivorBehind:
    'Member {recommended} is the most up-to-date survivor by last term and index, not member {survivor}.',
  survivorBehindDetail: 'The selected member may lack acknowledged writes.',
  confirmPermanentLoss: "confirm that no copy of these members' data directories remains: {states}",
  fenceRemoved: 'no member is running; removed members will be fenced',
  stopAndFenceRemoved: 'running members will be stopped first: {members}; removed members will be fenced',
  archiveSurvivor: 'the data directory of member {survivor} will be copied to the archive first',
  unreadable: 'unreadable: {problem}',
  newIdentity: 'a new cluster ID and secret will fence members with old data directories',
  newIdentityAfterStop:
    'running members will be stopped first: {members}; a new cluster ID and secret will fence members with old data directories',
  nothingToArchive: 'no data directories remain to be archived',
  archiveRemaining: 'the remaining files of these members will be archived: {members}',
  commitPointNotReached: 'replay did not reach entry {index} of term {term}',
  targetSkipped: 'the log skips from zxid {zxid} to beyond {target}',
  targetAfterEnd: 'the last transaction is {zxid}, before {target}',
  snapshotMissing: 'no snapshot covers the entries up to {index}',
  entryMissing: 'entry {index} is missing',
});

export const recoveryErrors = defineErrors('recovery', {
  archiveEntryNotFound: {
    code: 'refused',
    what: 'The archive has no entry {name}.',
    meaning: 'Nothing was deleted.',
    todo: 'List the archive again.',
  },
  editFailed: {
    code: 'refused',
    reason: 'nothingThere',
    what: 'The files of member {member} were not changed: {problem}.',
    todo: 'Inspect the data directories with `muster recover`.',
  },
  planOutdated: {
    code: 'planChanged',
    what: 'Plan {id} does not match the current state.',
    meaning: 'The plan is outdated or was made for another survivor. It was not applied.',
    todo: 'Create a new plan: `muster recover --survivor N`.',
  },
  inProgress: {
    code: 'recoveryRunning',
    what: 'A recovery is already in progress.',
    todo: 'Wait for it to finish. The events show its progress.',
  },
  drillOnly: {
    code: 'onlyInDrills',
    what: 'Member files can be edited only during a drill.',
    meaning: 'Editing them could lose acknowledged writes.',
    todo: 'To discard a data directory, run `muster member replace N`, which archives it.',
  },
  epochReuse: {
    code: 'backInTime',
    what: "The ensemble would reuse the backup's epoch.",
    meaning: 'Clients that have seen later zxids would be unable to reconnect.',
    todo: 'Start a new epoch, which is the default.',
  },
  archiveFailed: {
    code: 'notArchived',
    what: 'Cannot archive the data directory of member {member}: {problem}.',
    meaning: 'Recovery requires an archived copy. Nothing was changed.',
    todo: "Check the data folder's free space and permissions, then plan again.",
  },
  unknownMember: {
    code: 'unknownMember',
    what: 'The ensemble has no member {member}. Its members are {members}.',
    meaning: 'The survivor must be a member of the ensemble.',
    todo: 'Choose an existing member.',
  },
  stillRunning: {
    code: 'stillRunning',
    what: 'Member {member} is still running.',
    meaning: 'Recovery modifies data directories, so all members must be stopped.',
    todo: 'Wait for it to exit. Members exit within seconds of their supervisor.',
  },
  memberRemoved: {
    code: 'givenUp',
    what: 'Member {member} was already removed from the ensemble.',
    meaning: 'Its data directory lacks the writes acknowledged since then.',
    todo: 'Choose another survivor or start the ensemble with `muster up`. Then run `muster member replace {member}`.',
  },
  directoryMissing: {
    code: 'nothingThere',
    what: 'The data directory of member {member} is {state}.',
    meaning: recoveryMessages.nothingToRecover,
    todo: 'Restore the directory, or choose another survivor.',
  },
  identityMismatch: {
    code: 'otherDirectory',
    what: 'The data directory of member {member} has the wrong identity.',
    meaning: 'It belongs to another member, incarnation or ensemble and may lack acknowledged writes.',
    todo: 'Restore the correct directory, or choose another survivor.',
  },
  notVoter: {
    code: 'notVoter',
    what: 'Member {member} is not a voter according to its log.',
    meaning: 'Writes commit without it, so its log may be behind.',
    todo: 'Choose a voter as the survivor.',
  },
  replayFailed: {
    code: 'notReplayable',
    what: 'Cannot rebuild the store of member {member} from its data directory: {problem}.',
    meaning: 'The member could not start, and no other member would remain to repair it.',
    todo: recoveryMessages.damagedSurvivorAdvice,
  },
  quorumAvailable: {
    code: 'majorityStarts',
    what: {
      one: 'Member {members} can be started and forms a quorum.',
      other: 'Members {members} can be started and form a quorum.',
    },
    meaning: 'Forced recovery is unnecessary and could lose acknowledged writes.',
    todo: 'Run `muster up`, or `muster start N` if Muster is running. Then replace lost members with `muster member replace N`.',
  },
  survivorExists: {
    code: 'survivorLeft',
    what: 'The data directory of member {survivor} is still readable.',
    meaning: 'It may contain acknowledged writes that the backup lacks.',
    todo: recoveryMessages.recoverFromSurvivor,
  },
  subtreeOnly: {
    code: 'onlyPart',
    what: '{file} contains only a subtree.',
    meaning: 'A rebuild requires a complete tree.',
    todo: 'Choose a backup: `muster backup list`.',
  },
});
