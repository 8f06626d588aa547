/** Why a workload cannot be started, stopped or judged, in the three sentences of promise 10. */
import type { ApiError } from '../../api/errors.ts';

export function alreadyRuns(): ApiError {
  return {
    code: 'wrongState',
    what: 'A workload is running already.',
    meaning: 'There is one at a time, so that what it measures is not its own doing; nothing was changed.',
    todo: 'Stop it first: `muster workload stop`.',
    facts: {},
  };
}

export function noneRuns(): ApiError {
  return {
    code: 'wrongState',
    what: 'No workload is running.',
    meaning: 'There is nothing to stop, and nothing to judge.',
    todo: 'Start one: `muster workload start`.',
    facts: {},
  };
}

export function notBegun(problem: string): ApiError {
  return {
    code: 'operationFailed',
    what: `The workload did not begin: ${problem}.`,
    meaning: 'Its process was ended; the ensemble is as it was.',
    todo: 'Look at `muster status`: a majority must work. Then repeat.',
    facts: { problem },
  };
}

export function notJudged(problem: string): ApiError {
  return {
    code: 'operationFailed',
    what: `There is no verdict on the workload: ${problem}.`,
    meaning: 'Whether every promise was kept is not known. The history is kept.',
    todo: 'Judge it with `muster check FILE --model znode`; `muster workload status` names the file.',
    facts: { problem },
  };
}
