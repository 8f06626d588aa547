/** Why nothing can be said or done about a session, in the words of the console. */
import type { ApiError } from '../../api/errors.ts';

export function nobodyExpires(): ApiError {
  return {
    code: 'noQuorum',
    what: 'No member leads, so no session can be ended now.',
    meaning:
      'Sessions end by an entry of the log, which a majority has to agree on. Until then all of them stay.',
    todo: 'Start or resume members, or heal the partition; then repeat.',
    facts: {},
  };
}

export function noSession(session: string): ApiError {
  return {
    code: 'refused',
    what: `There is no session 0x${BigInt(session).toString(16)} any more.`,
    meaning: 'It was closed or has expired, and its ephemeral znodes went with it; nothing was done.',
    todo: 'Look at the list of sessions again.',
    facts: { session },
  };
}
