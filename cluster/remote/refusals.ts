/** What speaks against a connection, or against a wish that only an ensemble of Muster's own can fulfil, in words. */
import type { ApiError } from '../api/errors.ts';
import { apiFailure } from '../server/failures.ts';

export function notOurs(what: string): ApiError {
  return {
    ...apiFailure('refused', what),
    meaning: 'Somebody else runs this ensemble; nothing was done.',
    todo: 'Use an ensemble that Muster runs itself for that.',
  };
}

export function noWay(what: string): ApiError {
  return {
    ...apiFailure('refused', what),
    meaning: 'The connection cannot be used like that; nothing was done.',
    todo: 'Correct it, then repeat.',
  };
}
