/** The API error for a rejected drill command. */
import type { ApiError } from '../../api/errors.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { apiFailure } from '../../server/failures.ts';

export function refused(what: DisplayText, todo: DisplayText): ApiError {
  return { ...apiFailure('refused', what), meaning: '', todo };
}
