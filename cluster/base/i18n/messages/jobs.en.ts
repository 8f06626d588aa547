/** English messages: jobs. */
import { defineMessages } from '../message.ts';

export const jobsMessages = defineMessages('jobs', {
  answerNotUnderstood: 'its answer is not understood: {error}',
  processEndedWithout: 'its process ended without an answer; what it said is in {outputFile}',
  thisWorkNot: 'This work is not under way any more.',
  doneOrHad: 'It was done, or had failed, before it could be called off.',
  lookAtWhat: 'Look at what came of it.',
  jobNotCalled: 'The job "{job}" is not called off half-way.',
  putsSomethingIn: 'It puts something in place as a whole; ended now, nobody could say whether it did.',
  waitForHas: 'Wait for it: it has a deadline of its own.',
  jobsOnMembers: "{jobsMax} jobs on the members' files are under way already.",
  eachReadsWhole:
    'Each reads whole data directories, and more at a time would slow the members down; nothing was done.',
  waitUntilOne: 'Wait until one of them is done, then repeat.',
  jobCalledOff: 'The job "{job}" was called off.',
  whatHadDone: 'What it had done by then stays done.',
  beginAgainGo: 'Begin it again to go on.',
  jobNotDone: 'The job "{job}" was not done within {Math} s.',
  processEndedDisk: 'Its process was ended; the disk is very slow, or there is very much on it.',
  lookAtHealth: 'Look at the health of the disks, then repeat.',
  jobFailed: 'The job "{job}" failed: {problem}.',
  processOwnMembers: 'It is a process of its own; the members do not depend on it.',
  repeatIfFails: 'Repeat it. If it fails again, check free space and permissions of the data folder.',
  thereNoJob: 'there is no job "{name}"',
  jobNotUnderstood: 'The job is not understood: {problem}.',
  supervisorAndProgram: 'Supervisor and program are not of one version; nothing was done.',
  buildMusterAgain: 'Build Muster again, then repeat.',
});
