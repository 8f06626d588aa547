/** Why a command did not succeed, as the console shows it. */
import type { ApiError } from '../../cluster/api/errors.ts';
import { concatText, type DisplayText } from '../../cluster/base/i18n/message.ts';

/** The server's errors, and those that only a client can have. */
export type FailureCode = ApiError['code'] | 'notConnected' | 'notConfirmed';

/** What happened in this very case, in English. */
export interface Failure {
  readonly code: FailureCode;
  readonly what: DisplayText;
  /** What it means and what to do, in English, where the server knows more than the code tells. */
  readonly advice?: DisplayText;
}

/** Codes that stand for many cases, each with its own way out. */
const ofManyCases: readonly FailureCode[] = ['refused', 'operationFailed', 'wrongState'];

/** The part of a server's error that the console keeps. */
export function failureOf({ code, what, meaning, todo }: ApiError): Failure {
  return ofManyCases.includes(code) && meaning !== ''
    ? { code, what, advice: concatText`${meaning} ${todo}` }
    : { code, what };
}
