/** What a console says when drills cannot do what was asked. */
import type { ApiError } from '../../api/errors.ts';
import { apiFailure } from '../../server/failures.ts';

export function refused(what: string, todo: string): ApiError {
  return { ...apiFailure('refused', what), meaning: 'Nothing was done.', todo };
}
