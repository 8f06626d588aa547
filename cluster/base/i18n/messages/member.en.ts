/** English messages: member. */
import { defineMessages } from '../message.ts';

export const memberMessages = defineMessages('member', {
  processHasBeen: 'the process has been killed',
  supervisorDidNot: 'the supervisor did not answer within {answerTimeoutMs} s',
  atByte: '{file} at byte {offset}',
  in: '{what} ({at} in {folder})',
  stayedSoFor: '{what} It stayed so for {Math} s.',
  freeSpaceOn: 'Free space on the disk of the data directory, then `muster start {member}`.',
  dataDirectoryAnother: 'The data directory {folder} is another incarnation than this ensemble founded.',
  mayLackWhat: 'It may lack what the member voted and acknowledged here, so it must not take part.',
  putBackDirectory:
    'Put back the directory that was here before, or take the member in anew: `muster member replace {member}`.',
  dataDirectoryOlder:
    'The data directory {folder} is an older copy: it was started {lives} times, and this member {seen} times.',
  lacksWhatMember: 'It lacks what the member voted and acknowledged since, so it must not take part.',
  putBackDirectory2:
    'Put back the directory as it was last, or take the member in anew: `muster member replace {member}`. If there are only older copies of a majority, see `muster recover`.',
  portCannotOpened: 'Port {port} of 127.0.0.1 cannot be opened: {problem}.',
  anotherProgramTook: 'Another program took it while this member was down; the data was not touched.',
  endProgramAnd: 'End that program and start the member again, or restart the ensemble: it picks free ports.',
  memberFoundItself: 'The member found itself in an impossible state: {message}.',
  stoppedAtOnce: 'It stopped at once, before it could do harm; what it acknowledged is on disk.',
  reportStackIn: "Report the stack in the member's log as a defect, then start the member again.",
  memberToldSomething: 'The member was told something that it does not understand: {problem}',
  supervisorAndMember: 'Supervisor and member are not of one version, or this process was started by hand.',
  buildMusterAgain: 'Build Muster again and start members through `muster up`.',
});
