/** Classifies API errors as connection errors. It is separate from `errors.ts`, so that callers do not load Zod. */
import type { ApiError } from './errors.ts';

/** Whether the request failed because the ensemble was unavailable or did not respond. */
export const isConnectionError = ({ code }: ApiError): boolean =>
  ['unreachable', 'noQuorum', 'deadline', 'outcomeUnknown'].includes(code);
