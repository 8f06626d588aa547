/** Narrates a step that a running member has recorded. */

import type { DiagramRow } from '#api/history/accounts.ts';
import type { ObservedStep } from '#engine/observation/observed-step.ts';
import type { LocalizedMessage } from '#i18n/message.ts';
import { messageParts, sentLabels } from './diagram-row.ts';
import { explainDelivery } from './explain-delivery.ts';
import { startedCampaign } from './explain-pre-vote.ts';
import { commonText, paxosText, textFor } from './messages/explanations.en.ts';
import { recordedText } from './messages/recorded.en.ts';
import type { AlgorithmName } from './model.ts';

/** `sentAt` is the number of the row that sent the step's message, if that is known. */
export function explainStep(
  algorithm: AlgorithmName,
  step: ObservedStep,
  sentAt: number | null,
): Omit<DiagramRow, 'roles'> {
  const { member, input, before, after } = step;
  const text = textFor({ algorithm });
  const common = {
    member,
    sent: sentLabels(algorithm, step.sent),
    advancesCommit: after.commit > before.commit,
  };
  if (input.kind === 'received') {
    const { outcome, sentences } = explainDelivery({ ...step, text, from: input.from }, input.message);
    return { ...common, ...messageParts(algorithm, { ...input, sentAt }, outcome), sentences };
  }
  const [title, ...cause] = explainCause(step);
  const handsOver = step.sent.find(({ message }) => message.kind === 'timeoutNow');
  const effects = [
    ...startedCampaign({ ...step, text }),
    handsOver !== undefined && recordedText.handsOver({ member: handsOver.to }),
    before.role === 'leader' && after.role === 'follower' && commonText.steppedDown,
    common.advancesCommit && text.learned({ index: after.commit }),
  ].filter((sentence) => sentence !== false);
  return { ...common, title, message: null, sentences: [...cause, ...effects] };
}

/** The title of the row, and the sentence on the input. */
function explainCause(step: ObservedStep): readonly [LocalizedMessage, LocalizedMessage] {
  const { member, input, before, mayLead } = step;
  switch (input.kind) {
    case 'peerGone': {
      const sentence = before.role === 'leader' ? recordedText.followerGone : recordedText.leaderGone;
      return [recordedText.peerGoneTitle, sentence({ member, from: input.peer })];
    }
    case 'persisted':
      return [recordedText.persistedTitle, recordedText.persisted({ member })];
    case 'snapshotInstalled':
      return [recordedText.snapshotTitle, recordedText.snapshotInstalled({ member, index: step.after.last })];
    case 'requested':
      return [recordedText.requestTitle, recordedText.requested({ member })];
    default:
      return input.kind === 'leadership' || (before.role === 'leader' && !mayLead)
        ? [recordedText.ineligibleTitle, recordedText.ineligible({ member })]
        : explainTimer(step);
  }
}

function explainTimer({
  member,
  before,
  after,
  sent,
}: ObservedStep): readonly [LocalizedMessage, LocalizedMessage] {
  if (before.role === 'leader')
    return after.role === 'leader'
      ? [recordedText.heartbeatTitle, commonText.heartbeatSent({ member })]
      : [recordedText.noMajorityTitle, recordedText.noMajority({ member })];
  const repeatsPrepare = after.term === before.term && sent.some(({ message }) => message.kind === 'prepare');
  if (repeatsPrepare) return [recordedText.heartbeatTitle, paxosText.prepareResent({ member })];
  const sentence = after.role === 'follower' ? recordedText.doesNotCampaign : recordedText.timerExpired;
  return [recordedText.timeoutTitle, sentence({ member })];
}
