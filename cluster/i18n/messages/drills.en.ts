/** English messages for drill command errors and abort reasons. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const drillsMessages = defineMessages('drills', {
  listDrills: 'Run `muster drill list` to see the available drills.',
  unknownDrill: 'Drill {id} not found.',
  removeFromCampaign: 'Remove it from the campaign.',
  fileUnreadable: 'Cannot read the file: {reason}.',
  healFailed: "Could not undo the drill's faults: {reason}",
  rollbackFailed: 'Rollback command {command} of drill {id} failed: {reason}',
  unknownReport: 'No report found for run {run}.',
  reportRetention: 'Only the reports of recent runs are retained.',
  listRuns: 'Run `muster drill history` to see past runs.',
  commandUnavailable: 'The command "{command}" is not available in drills.',
  invalidCommandInput: 'Invalid input for drill command {command}: {reason}',
  pollFailed: "Cannot read the state of the drill's ensemble: {reason}",
  selectFromList: 'Select one from the list.',
  openExternally: 'Open the file in an external editor.',
  internalError: 'Internal error: {reason}',
  scanFailed: 'Cannot inspect the data directories: {reason}',
  listBackupsFailed: 'Cannot list the backups: {reason}',
  abortedByOperator: 'The operator aborted the drill.',
  verificationInterrupted:
    'The ensemble had recovered, but the run was stopped before Muster had verified its data and its restart.',
  abortedByShutdown: 'Muster was stopped.',
  lowDiskSpace:
    'The disk is nearly full: {folder} has less than {megabytes} MB free. Free some space and run the drill again.',
  memberDidNotStart: 'Member {member} did not start.',
  readProcessLog: 'Read its process log: `muster logs {member}`.',
});

export const drillsErrors = defineErrors('drills', {
  tooManyCampaigns: {
    code: 'refused',
    what: 'The limit of {limit} campaigns has been reached.',
    todo: 'Delete a finished campaign.',
  },
  reportTooLarge: {
    code: 'refused',
    what: 'The report is too large to display.',
    todo: 'Open it from {folder}.',
  },
  shuttingDown: {
    code: 'refused',
    what: 'Muster is shutting down.',
    todo: 'Restart Muster and try again.',
  },
  alreadyRunning: {
    code: 'refused',
    what: 'A drill is already running.',
    todo: 'Finish or abort it first.',
  },
  stillPreparing: {
    code: 'refused',
    what: 'The drill is still preparing the ensemble.',
    todo: 'Wait for the timer to start.',
  },
  noHintsLeft: {
    code: 'refused',
    what: 'There are no more hints.',
    todo: 'Review the earlier hints, or abort the drill.',
  },
  notRunning: {
    code: 'refused',
    what: 'No drill is running.',
    todo: 'Start one with `muster drill run ID`.',
  },
  fileExists: {
    code: 'refused',
    what: 'The file {file} already exists.',
    todo: 'Choose another name, or replace the file.',
  },
  tooManyFiles: {
    code: 'refused',
    what: 'The limit of {limit} drill files has been reached.',
    todo: 'Delete a file that you no longer need.',
  },
  unknownFile: {
    code: 'refused',
    what: 'File {file} not found.',
    todo: drillsMessages.selectFromList,
  },
  severalSettings: {
    code: 'invalidInput',
    what: 'The answer names several settings: {settings}.',
    todo: 'Name only the one that is wrong. This did not use an attempt.',
  },
  nothingToDecide: {
    code: 'refused',
    what: 'The drill has no open question.',
    todo: 'See `muster drill status`.',
  },
  noSuchChoice: {
    code: 'invalidInput',
    what: 'There is no choice {choice}.',
    todo: 'Choose a number from 1 to {last}.',
  },
  noCopyMissing: {
    code: 'refused',
    what: 'Muster is not looking for a copy.',
    todo: 'Continue with the drill.',
  },
  copyNotFound: {
    code: 'refused',
    what: '{path} holds no complete copy of the data.',
    meaning:
      'Muster compares the content of the files, and counts only a copy that was made before the change.',
    todo: 'Name another folder or archive, or answer that there is no copy.',
  },
  noGuessesLeft: {
    code: 'refused',
    what: 'No diagnosis attempts are left.',
    todo: 'Complete the recovery, or see the debrief with `muster drill finish`.',
  },
  noSurpriseCandidate: {
    code: 'refused',
    what: 'No drill of this level can run here.',
    todo: drillsMessages.listDrills,
  },
  repairRuledOut: {
    code: 'refused',
    what: 'This repair is not possible in this incident.',
    todo: 'Read the handover notes and the messages of the previous shift.',
  },
  unknownSurprise: {
    code: 'refused',
    what: 'The seed {seed} belongs to a drill that is not available on the {engine} engine here.',
    todo: 'Use the engine and the version of Muster of the original run, or omit the part from the @.',
  },
  commandForbidden: {
    code: 'refused',
    reason: 'drill',
    what: '{command} is not allowed during a drill.',
    meaning: 'It could reveal or undo the injected faults.',
    todo: 'Diagnose the problem with `muster doctor`, then fix it with `muster fault repair` or the member commands.',
  },
  unavailableUnassisted: {
    code: 'refused',
    reason: 'unassisted',
    what: 'This is not available in an unassisted drill.',
    todo: 'Use the logs, metrics and runbook, or take a hint.',
  },
});
