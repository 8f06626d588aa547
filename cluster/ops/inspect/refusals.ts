/** API errors for session operations. */
import type { ApiError } from '../../api/errors.ts';
import { inspectMessages } from '../../base/i18n/messages/inspect.en.ts';

export function nobodyExpires(): ApiError {
  return {
    code: 'noQuorum',
    what: inspectMessages.noMemberLeads,
    meaning: inspectMessages.sessionsEndBy,
    todo: inspectMessages.startOrResume,
    facts: {},
  };
}

export function noSession(session: string): ApiError {
  return {
    code: 'refused',
    what: inspectMessages.thereNoSession({ BigInt: BigInt(session).toString(16) }),
    meaning: inspectMessages.closedOrHas,
    todo: inspectMessages.lookAtList,
    facts: { session },
  };
}
