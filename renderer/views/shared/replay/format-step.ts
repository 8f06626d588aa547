/** Formats the events and election steps of a recording. */

import type { Translate } from '#renderer/i18n/translate.ts';
import type { Step } from '#renderer/store/recording/steps.ts';
import type { SummarizeEvent } from '../text/use-engine-text.ts';

export function formatStep(t: Translate, step: Step, summarize: SummarizeEvent): string {
  switch (step.kind) {
    case 'event':
      return summarize(step.event);
    case 'preVote':
      return t('replay.preVote', { member: step.member });
    case 'votes':
      return t('replay.votes', { member: step.member, candidate: step.candidate, term: step.term });
    case 'follows':
      return t('replay.follows', { member: step.member, leader: step.leader, term: step.term });
  }
}
