/** English messages: replica. */
import { defineMessages } from '../message.ts';

export const replicaMessages = defineMessages('replica', {
  writingLogFailed: 'writing the log failed: {message} ({path})',
  thisMemberCannot: 'This member cannot promise to remember anything; what it acknowledged before is safe.',
  makeRoomOn: 'Make room on the disk or mend it, then start the member again.',
  memberThisData:
    'member {id} of this data directory (incarnation {incarnation}) was removed from the ensemble',
  othersDoNot: 'The others do not count its votes and will not send it the log; it serves nobody any more.',
  haveMemberBack:
    'To have the member back, take it in anew: `muster member replace {id}`. The directory is archived, and a new one is filled by the others.',
  storeDiffersFrom: "its store differs from the majority's at entry {index}",
  noSnapshotCould: "no snapshot could be taken within {takingTimeoutMs} s: see the member's log",
  snapshotChangedWhile: 'the snapshot changed while it was sent',
  sourceNoLonger: 'the source no longer has it',
  sourceSilent: 'the source is silent',
  snapshotBrokeOff: 'the snapshot broke off',
  snapshotEmpty: 'the snapshot is empty',
  noAnswerWithin: 'no answer within {answerTimeoutMs} s: the ensemble may have no leader',
  entryInTerm: 'it is of entry {index} in term {term}',
});
