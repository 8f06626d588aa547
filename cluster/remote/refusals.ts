/** What speaks against a connection, or against a wish that only an ensemble of Muster's own can fulfil, in words. */
import type { ApiError } from '../api/errors.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { apiFailure } from '../server/failures.ts';

export function notOurs(what: DisplayText): ApiError {
  return {
    ...apiFailure('refused', what),
    meaning: remoteMessages.somebodyElseRuns,
    todo: remoteMessages.useEnsembleMuster,
  };
}

export function noWay(what: DisplayText): ApiError {
  return {
    ...apiFailure('refused', what),
    meaning: remoteMessages.connectionCannotUsed,
    todo: remoteMessages.correctThenRepeat,
  };
}
