/** Tells the errors of the connection from the answers of a server. This module does not load Zod. */
import type { ApiError } from './errors.ts';

/** After such an error, an immediate further request would only wait for another timeout. */
export const isConnectionError = ({ code }: ApiError): boolean =>
  ['unreachable', 'noQuorum', 'deadline', 'outcomeUnknown'].includes(code);
