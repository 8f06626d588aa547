/** English messages: inspect. */
import { defineMessages } from '../message.ts';

export const inspectMessages = defineMessages('inspect', {
  noAnswerWithin: 'no answer within {timeoutMs} ms',
  sessionNotOver: 'The session was not over',
  thereNoMember: 'There is no member {member}.',
  memberDidNot: 'Member {member} did not answer {word} within {consoleOperationMs} ms.',
  memberCannotAsked: 'Member {member} cannot be asked: {message}.',
  noMemberLeads: 'No member leads, so no session can be ended now.',
  sessionsEndBy:
    'Sessions end by an entry of the log, which a majority has to agree on. Until then all of them stay.',
  startOrResume: 'Start or resume members, or heal the partition; then repeat.',
  thereNoSession: 'There is no session 0x{BigInt} any more.',
  closedOrHas: 'It was closed or has expired, and its ephemeral znodes went with it; nothing was done.',
  lookAtList: 'Look at the list of sessions again.',
});
