/** The console's representation of a failed command. */
import type { ApiError } from '#api/errors.ts';
import type { DisplayText } from '#i18n/message.ts';
import { bridgeMessages } from '#i18n/messages/bridge.en.ts';

/** API error codes plus client-side ones. */
export type FailureCode = ApiError['code'] | 'notConnected' | 'notConfirmed';

export interface Failure {
  readonly code: FailureCode;
  readonly what: DisplayText;
  /** The server's explanation and next step. Replaces the generic advice for `code`. */
  readonly advice?: DisplayText;
  /** Identifies why access was denied, so that a form can offer the matching option. */
  readonly reason?: string;
}

/** These codes cover many situations, so only the server can give useful advice. */
const genericCodes: readonly FailureCode[] = ['refused', 'operationFailed', 'wrongState'];

export function toFailure({ code, what, meaning, todo, facts: { reason } }: ApiError): Failure {
  if (code === 'noAuth' && typeof reason === 'string') return { code, what, reason };
  const advice = meaning && todo ? bridgeMessages.advice({ meaning, todo }) : meaning || todo;
  return genericCodes.includes(code) && advice !== '' ? { code, what, advice } : { code, what };
}
