/** English messages: check. */
import { defineMessages } from '../message.ts';

export const checkMessages = defineMessages('check', {
  noOrderExplains: 'no order explains {text} by process {process} ({place}){key}: {states}.',
  on: ' on {key}',
  thereTooMany: 'there are too many possible states to list',
  possibleStatesBefore: 'possible states before its return include {states}',
  linearizable: '{what} are linearizable.',
  noAnswerWithin: 'no answer within {facts} s; give it more time',
  tooManyWays: 'too many ways to follow at once; record shorter histories or fewer clients per object',
  whetherLinearizableUnknown: 'Whether {what} are linearizable is unknown: {why}.',
  thereAfterSession: '{key} was there after session {owner} had ended',
  stillThereAnd: '{path} is still there, and session {owner} has ended',
  tookWriteWith:
    '{key} took a write of {process} with token {token} at {zxid}, after one with token {before}',
  shownAsThough: '{process} was shown {key} as of {zxid}, though it knew of {known}',
  whatWrittenAt: 'what was written at {zxid}',
  wroteAtAnd: '{process} wrote {key} at {zxid}, and was then shown {what}',
  accountsInHeld: 'the accounts in {folder} held {sum} together instead of {due}',
  accountsInHold: 'the accounts in {folder} hold {left} together at the end instead of {due}',
  andHoldDifferent: '{one} and {other} hold different znodes, such as {example}',
  watchedSinceAnd:
    '{process} watched the {of} of {key} since {since} and knew of {known}, but was not told of the change at {missed}',
});
