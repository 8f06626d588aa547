/** Short explanations of why the server would reject a member action. */
import type { ApiError } from '../../../cluster/api/errors.ts';
import type { LabelKey, Translate } from '../../i18n/translate.ts';

const reasons: Readonly<Record<string, LabelKey>> = {
  changeUnfinished: 'refusal.changeUnfinished',
  changeRunning: 'refusal.changeRunning',
  changing: 'refusal.changing',
  wouldLoseQuorum: 'refusal.wouldLoseQuorum',
  lastVoter: 'refusal.lastVoter',
  notLearner: 'refusal.notLearner',
  tooManyMembers: 'refusal.tooManyMembers',
  nowhereToHandOver: 'refusal.nowhereToHandOver',
  leaderWorks: 'refusal.leaderWorks',
  alreadyLeader: 'refusal.alreadyLeader',
  notVoter: 'refusal.notVoter',
  lagging: 'refusal.lagging',
  mayNotLead: 'refusal.mayNotLead',
  snapshotUnderWay: 'refusal.snapshotUnderWay',
  drill: 'refusal.drill',
};

const codes: Readonly<Partial<Record<ApiError['code'], LabelKey>>> = {
  noQuorum: 'refusal.noQuorum',
  wrongState: 'refusal.notRunning',
};

export function formatRejection(t: Translate, { code, facts }: Pick<ApiError, 'code' | 'facts'>): string {
  return t(reasons[String(facts['reason'])] ?? codes[code] ?? 'refusal.other');
}
