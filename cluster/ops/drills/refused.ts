/** What a console says when drills cannot do what was asked. */
import type { ApiError } from '../../api/errors.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillsMessages } from '../../base/i18n/messages/drills.en.ts';
import { apiFailure } from '../../server/failures.ts';

export function refused(what: DisplayText, todo: DisplayText): ApiError {
  return { ...apiFailure('refused', what), meaning: drillsMessages.nothingDone, todo };
}
