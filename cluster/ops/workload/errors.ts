/** API errors for starting, stopping and checking a workload. */
import type { ApiError } from '../../api/errors.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { workloadMessages } from '../../base/i18n/messages/workload.en.ts';

export function alreadyRunning(): ApiError {
  return {
    code: 'wrongState',
    what: workloadMessages.alreadyRunning,
    meaning: workloadMessages.alreadyRunningDetail,
    todo: workloadMessages.alreadyRunningAdvice,
    facts: {},
  };
}

export function notRunning(): ApiError {
  return {
    code: 'wrongState',
    what: workloadMessages.notRunning,
    meaning: '',
    todo: workloadMessages.notRunningAdvice,
    facts: {},
  };
}

export function startFailed(problem: DisplayText): ApiError {
  return {
    code: 'operationFailed',
    what: workloadMessages.startFailed({ problem }),
    meaning: '',
    todo: workloadMessages.startFailedAdvice,
    facts: { problem },
  };
}

export function checkFailed(problem: DisplayText): ApiError {
  return {
    code: 'operationFailed',
    what: workloadMessages.checkFailed({ problem }),
    meaning: workloadMessages.checkFailedDetail,
    todo: workloadMessages.checkFailedAdvice,
    facts: { problem },
  };
}
