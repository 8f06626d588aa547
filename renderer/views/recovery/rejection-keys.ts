/** Maps the server's rejection codes for recovery actions to messages. */
import type { LabelKey } from '../../i18n/translate.ts';

const messageKeys = new Map<unknown, LabelKey>([
  ['majorityStarts', 'recovery.refusal.majorityStarts'],
  ['notFurthest', 'recovery.refusal.notFurthest'],
  ['survivorLeft', 'recovery.refusal.survivorLeft'],
  ['givenUp', 'recovery.refusal.givenUp'],
  ['nothingThere', 'recovery.refusal.nothingThere'],
  ['otherDirectory', 'recovery.refusal.otherDirectory'],
  ['unreadable', 'recovery.refusal.unreadable'],
  ['notVoter', 'recovery.refusal.notVoter'],
  ['notReplayable', 'recovery.refusal.notReplayable'],
  ['planChanged', 'recovery.refusal.planChanged'],
  ['wouldLoseQuorum', 'recovery.refusal.wouldLoseQuorum'],
  ['changeUnfinished', 'recovery.refusal.changeUnfinished'],
  ['changeRunning', 'recovery.refusal.changeRunning'],
  ['lastVoter', 'recovery.refusal.lastVoter'],
  ['changing', 'recovery.refusal.changing'],
  ['notLearner', 'recovery.refusal.notLearner'],
]);

export function rejectionKey(code: unknown): LabelKey {
  return messageKeys.get(code) ?? 'error.refused';
}
