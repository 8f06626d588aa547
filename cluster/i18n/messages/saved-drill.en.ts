/** Saving a failure as a drill, running a drill's application, and handing drills out. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const savedDrillMessages = defineMessages('savedDrill', {
  faultStep: { one: 'Member {members}: {fault}', other: 'Members {members}: {fault}' },
  deletesOne: 'A client deletes {path}',
  deletesSome: 'A client deletes {count} subtrees of {path}',
  overwrites: {
    one: 'A client overwrites a value in {path}',
    other: 'A client overwrites {count} values in {path}',
  },
  restoreToBefore: 'Restore {path} to just before the failure',
  restoreFromBackup: 'Restore {path} from a backup of before the failure',
  olderTree: 'No remaining disk has the writes after zxid {zxid}, so the drill has the tree of that moment.',
  clientFault: 'The fault "{fault}" names one session, which a drill does not have.',
  unknownCause: 'Muster has not seen what led to this: {cause}',
  tooManyWrites: 'Only the first {limit} harmful writes to {path} are captured.',
  commandNotCaptured: 'The step {command} depends on this ensemble, or is not available to a script.',
  repairNotCaptured: 'This repair has no command: {repair}',
  undoNotCaptured: 'Undoing the fault "{fault}" has brought its files back, which a player cannot do.',
  shellNotCaptured: 'Starts and stops in a shell are captured, but changes to files there are not.',
  restoredByHand:
    'Muster has seen no restore of {path}. The reference solution restores it to just before the failure.',
  diskKeywords: 'lost disk, disk loss',
  twoDisksKeywords: 'lose two disks, 2 lost disks, disk loss',
  invalidExportLine: 'line {line} of this export is invalid; paste the whole output of `muster export`',
  applicationNotStarted: 'The drill’s application did not start.',
  applicationEnded: 'It has ended before the fault, and a drill needs an application that keeps running.',
  lastOutput: 'Its last output was: {output}',
  unknownInstance: 'The placeholder {placeholder} names an instance that does not exist.',
  applicationNotJudged: 'The application is judged only after the ensemble has recovered.',
});

export const savedDrillErrors = defineErrors('savedDrill', {
  noFailure: {
    code: 'refused',
    what: 'This ensemble has had no failure since it started.',
    todo: 'Inject a fault or restore a deleted subtree, repair the ensemble, and then save the drill.',
  },
  unknownFailure: { code: 'refused', what: 'Failure {id} is not kept.', todo: 'See `muster explain --all`.' },
  notRepaired: {
    code: 'refused',
    what: 'The failure has not been repaired yet.',
    meaning: 'Your repair becomes the reference solution.',
    todo: 'Repair it, and then save the drill.',
  },
  unusualEnsemble: {
    code: 'refused',
    what: 'A drill begins with a leader and 1, 3, 5 or 7 voters, and this failure did not.',
    todo: 'Repeat the failure on such an ensemble.',
  },
  noCause: {
    code: 'refused',
    what: 'No cause of this failure can be captured. {reasons}',
    todo: 'Repeat it with the faults of `muster fault inject`.',
  },
  treeTooLarge: {
    code: 'refused',
    what: 'The export of the tree is larger than {limitMiB} MiB.',
    todo: 'Repeat the failure on an ensemble with only the subtrees that it needs.',
  },
  subtreesTooLarge: {
    code: 'refused',
    what: 'The subtrees do not fit into a drill file, which has room for about {limit} characters of them.',
    todo: 'Choose fewer or smaller subtrees.',
  },
  unknownSubtree: {
    code: 'invalidInput',
    what: '{path} was no subtree before the failure.',
    todo: 'Choose one of the listed subtrees, or a znode below one.',
  },
  invalidDrill: {
    code: 'refused',
    what: 'This failure gives no valid drill. {problem}',
    todo: 'Write the drill in the editor instead.',
  },
  notApproved: {
    code: 'refused',
    what: 'This drill runs a command on this computer, and you have not approved it: {command}',
    todo: 'Read it in the briefing, and approve it only if you trust it.',
  },
  commandsDisabled: {
    code: 'refused',
    what: 'This console cannot run the command of an application.',
    todo: 'Use the desktop app, start Muster with `--terminal`, or run the drill with `muster drill run`.',
  },
  invalidFile: {
    code: 'invalidInput',
    what: '{file} cannot be imported: {problem}',
    todo: 'Ask for a new export of the drill, the campaign or the results.',
  },
  missingDrill: {
    code: 'refused',
    what: 'The campaign needs the built-in drill {id}, which this version does not have.',
    todo: 'Upgrade Muster.',
  },
  unknownPlayer: {
    code: 'refused',
    what: 'No results were imported under the name {name}.',
    todo: 'Import them first.',
  },
  tooManyPlayers: {
    code: 'refused',
    what: 'The results of {limit} players are stored already.',
    todo: 'Delete those of another player.',
  },
  duplicateId: {
    code: 'refused',
    what: 'Another drill has the id {id}.',
    todo: 'Choose another id, and save again.',
  },
  changedOutside: {
    code: 'refused',
    what: '{file} has changed since you opened it, so it was not replaced.',
    todo: 'Download your version if you need it, and revert to see the other one.',
  },
});
