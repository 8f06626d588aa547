/** The experiment that loses the disks of a majority. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const diskExperimentMessages = defineMessages('diskExperiment', {
  preparing: 'A shop is storing its orders. The disks are about to be lost.',
  undecided:
    'Which copy of the data to continue from. The surviving member had stopped before an example shop stored its latest orders. They were only on the lost disks, so every choice gives up acknowledged writes.',
  decided:
    'A person had to choose which copy of the data to continue from. {loss} They were newer than that copy.',
  disksReturned:
    'Nothing, because the disks have returned. A recovery is forced only when they are lost for good.',
});

export const diskExperimentErrors = defineErrors('diskExperiment', {
  notReady: {
    code: 'refused',
    what: 'This experiment needs a healthy ensemble of at least three voters, and no active fault.',
    todo: 'Run `muster doctor` for the next step.',
  },
  writeFailed: {
    code: 'operationFailed',
    what: 'The experiment could not write to {path}. {problem}',
    todo: 'Delete that znode or correct its ACL, and run the experiment again.',
  },
  cancelled: {
    code: 'refused',
    what: 'The experiment has ended before the disks were lost.',
    todo: 'Run it again.',
  },
});
