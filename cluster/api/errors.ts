/** Errors of the console API: what happened, what it means, what to do next. */
import { z } from 'zod';
import { displayText } from './display-text.ts';

export const apiErrorCode = z.enum([
  // Answers of the store (`KeeperException.Code`).
  'noNode',
  'nodeExists',
  'badVersion',
  'notEmpty',
  'noAuth',
  'noChildrenForEphemerals',
  'invalidAcl',
  'badArguments',
  'unimplemented',
  // The ensemble cannot serve.
  'noQuorum',
  /** Of an ensemble that Muster does not run: none of its servers takes the console in. */
  'unreachable',
  /** No answer within the deadline: whether a write happened is unknown. */
  'deadline',
  /** The connection broke while a write was under way: whether it happened is unknown. */
  'outcomeUnknown',
  // Operations on members.
  'unknownMember',
  'wrongState',
  'operationFailed',
  /** A change of members, or an action, that is not safe or not possible now; `facts.reason` says which. */
  'refused',
  /** The client said that it only reads. */
  'readOnly',
  // The API itself.
  'invalidMessage',
  'invalidInput',
  'unknownCommand',
  'notAuthenticated',
  'tooMany',
  'closing',
  'internal',
]);
export type ApiErrorCode = z.infer<typeof apiErrorCode>;

/** English sentences for the CLI and logs; a translating client goes by `code` and `facts`. */
export const apiError = z.object({
  code: apiErrorCode,
  what: displayText,
  meaning: displayText,
  todo: displayText,
  facts: z.record(z.string(), z.union([displayText, z.number(), z.boolean(), z.null()])),
});
export type ApiError = z.infer<typeof apiError>;
