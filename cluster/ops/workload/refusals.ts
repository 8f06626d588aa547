/** API errors for starting, stopping and checking a workload. */
import type { ApiError } from '../../api/errors.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { workloadMessages } from '../../base/i18n/messages/workload.en.ts';

export function alreadyRuns(): ApiError {
  return {
    code: 'wrongState',
    what: workloadMessages.workloadRunningAlready,
    meaning: workloadMessages.thereOneAt,
    todo: workloadMessages.stopFirstMuster,
    facts: {},
  };
}

export function noneRuns(): ApiError {
  return {
    code: 'wrongState',
    what: workloadMessages.noWorkloadRunning,
    meaning: workloadMessages.thereNothingStop,
    todo: workloadMessages.startOneMuster,
    facts: {},
  };
}

export function notBegun(problem: DisplayText): ApiError {
  return {
    code: 'operationFailed',
    what: workloadMessages.workloadDidNot({ problem }),
    meaning: workloadMessages.processEndedEnsemble,
    todo: workloadMessages.lookAtMuster,
    facts: { problem },
  };
}

export function notJudged(problem: DisplayText): ApiError {
  return {
    code: 'operationFailed',
    what: workloadMessages.thereNoVerdict({ problem }),
    meaning: workloadMessages.whetherEveryPromise,
    todo: workloadMessages.judgeWithMuster,
    facts: { problem },
  };
}
