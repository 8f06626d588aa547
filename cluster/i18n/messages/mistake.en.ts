/** English messages for the decisive step of a drill. A `{step}` begins a sentence, and a `{state}` is one. */
import { defineMessages } from '../message.ts';

export const mistakeMessages = defineMessages('mistake', {
  atTime: 'At {time} you {step}',
  cleared: 'cleared member {member}',
  replacedFiles: 'replaced the data files of member {member}',
  started: 'started member {member}',
  restarted: 'restarted member {member}',
  stopped: 'stopped member {member}',
  edited: 'edited {path} of member {member}',
  choseTo: 'chose to {action}',
  triedTo: 'tried to {action}',
  deleteBelow: 'delete znodes under {path}',
  otherClientDeleted:
    'At {time} the session {session} deleted znodes in {path}. Muster has not seen its process in a shell of the drill.',
  otherClientChanged:
    'At {time} the session {session} changed {path}. Muster has not seen its process in a shell of the drill.',
  throughClient: '{action} through a client',
  members: { one: 'member {members}', other: 'members {members}' },
  writes: { one: 'this {count} write', other: 'these {count} writes' },
  atLeastWrites: { one: 'at least {count} write', other: 'at least {count} writes' },
  separator: '; ',

  // Lost data
  clearedOnly: '{step}, the only member with {writes}.',
  clearedLast: '{step}, the last member with {writes}.',
  lostWithFiles: '{step}, which removed {writes} from {holders}. No other member had that data.',
  lostWithMemory: '{step}, which had {writes} only in its memory. No other member had that data.',
  quorumWithout: '{step}, which let a quorum form without {writes}. Only {holders} had that data.',
  joinedStaleQuorum:
    '{step}, which joined a quorum that lacked {writes}, and discarded the only copy in service.',
  replacedData: '{step}, which continued from data without {writes}, although {holders} had that data.',
  neverRestored: 'You left the service without {writes}, although {holders} still had that data.',
  requestRemovedWrites: '{step}, which removed or overwrote {writes} on every member.',
  deletionNoticed: '{step}. The znodes are back, but a client missed its own write in the meantime.',
  removedFromTree:
    'The members applied {writes}, but a later change to the tree removed or overwrote that data.',
  requestChangedZnode: '{step}, which changed {path} although the repair did not concern it.',
  wereLost: 'The ensemble has lost {writes}.',
  znodesChanged: 'Znodes from before the incident are missing or changed.',

  // Members that do not work
  serviceFailed: 'The ensemble did not return to its normal state.',
  membersFailed: 'At the end, {members} did not work.',
  restartFailed: 'The ensemble then failed its restart.',
  membersFailedRestart: 'When Muster restarted the ensemble, {members} failed.',
  membersUnsafe: 'Muster found {members} unsafe to restart.',
  volatileData: 'The data of {members} is now in a temporary folder.',
  harmfulStep: '{step}, and did not undo it. {state}',
  wrongMember: '{step}, but it was member {member} that needed this step. {state}',
  tooEarly: '{step} before the step that it depends on: {action}. {state}',
  missingStep: 'You left out a step of the repair: {action}. {state}',
  notBegun: 'You did not begin the repair, whose first step is to {action}. {state}',
  severalSteps: '{state} The evidence does not single out one step. The candidates are: {steps}.',
  noStep: '{state} The evidence does not connect this with any step that Muster observed.',
  decisiveStep: 'This step decided the outcome of the run.',

  // Advice
  keepHolder:
    'Leave the data of {holders} in place, and start from it. Clear a member only if another has all its writes.',
  startHolderFirst: 'Let {holders} lead: start with that data, and add older members one at a time.',
  stopStaleQuorumFirst: 'Stop a quorum that lacks writes before you start {holders}.',
  saveMemoryFirst: 'Save the tree first, and stop a member only while the others serve all its writes.',
  exportFirst: 'Change only the znodes that the repair needs, and export a subtree before you change it.',
  restoreDeleted:
    'Every member applies a deletion, so no copy of their files undoes it. Restore the znodes from the log: `muster backup restore --path {path} --before {before} --existing keep`.',
  restoreChanged:
    'Every member applies a write, so no copy of their files undoes it. Restore the znode from the log, after the preview of `muster backup restore --path {path} --before {before} --existing overwrite --dry-run`.',
  checkFiles: 'A running member does not notice a change to its files. Check them before you leave it.',
  keepOnDisk: 'Keep the data on a disk, in a folder that the system does not empty.',
  checkMember: 'Check which member a step is for before you take it. This one was needed: {action}.',
  keepRunning: 'Stop a member only if the repair needs it, and start it again.',
  changeOnlyEvidence: 'Change only what the evidence points to, and undo a change that has not helped.',
  takeStep: 'Check every member after the repair. This step was needed: {action}.',
  keepOrder: 'First {first}, and then {second}.',
});
