/** English messages: workload. */
import { defineMessages } from '../message.ts';

export const workloadMessages = defineMessages('workload', {
  said: 'it said: {error}',
  exitCode: 'exit code {code}',
  processEnded: 'its process ended: {how}',
  didNotBegin: 'it did not begin within {beginTimeoutMs} s',
  workloadRunningAlready: 'A workload is running already.',
  thereOneAt: 'There is one at a time, so that what it measures is not its own doing; nothing was changed.',
  stopFirstMuster: 'Stop it first: `muster workload stop`.',
  noWorkloadRunning: 'No workload is running.',
  thereNothingStop: 'There is nothing to stop, and nothing to judge.',
  startOneMuster: 'Start one: `muster workload start`.',
  workloadDidNot: 'The workload did not begin: {problem}.',
  processEndedEnsemble: 'Its process was ended; the ensemble is as it was.',
  lookAtMuster: 'Look at `muster status`: a majority must work. Then repeat.',
  thereNoVerdict: 'There is no verdict on the workload: {problem}.',
  whetherEveryPromise: 'Whether every promise was kept is not known. The history is kept.',
  judgeWithMuster:
    'Judge it with `muster check FILE --model znode`; `muster workload status` names the file.',
  noMajorityWorks: 'no majority works',
  member: 'member {member}',
  noAnswerWithin: 'no answer within {answerTimeoutMs} s',
  said2: 'it said "{kind}"',
});
