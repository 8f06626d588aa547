/** Health rules for membership problems and for removed members that are still running. */
import type { HealthReason } from '#api/findings/health.ts';
import type { HealthContext } from './context.ts';
import { type HealthRule, statelessRule } from './rule.ts';

export const membershipRule = statelessRule((context) => {
  const { unknownVoters, voters, unfinished, pending, changing, isReplacing, members } = context;
  const reasons: HealthReason[] = unknownVoters.map((member) => ({
    kind: 'voterUnknown',
    member,
    voters: voters.size,
  }));
  if (unfinished !== null)
    reasons.push({ kind: 'changeUnfinished', change: unfinished.kind, member: unfinished.member });
  for (const { member, settings } of pending)
    reasons.push({ kind: 'restartPending', member, settings: [...settings] });
  // The remaining voters work, but the ensemble lacks one until the replacement has been promoted.
  if (changing !== null && isReplacing) reasons.push({ kind: 'replacementRunning', member: changing });
  if (changing !== null || unfinished !== null) return reasons;
  if (voters.size % 2 === 0) reasons.push({ kind: 'evenVoters', voters: voters.size });
  for (const { id, membership } of members)
    if (membership === 'learner') reasons.push({ kind: 'learnerNotPromoted', member: id });
  return reasons;
});

/** A member can keep sending for this long after its removal. */
const removalGraceMs = 5_000;
const contactAgeMaxMs = 10_000;

/** For each member, when a membership change was last seen in progress. */
type ChangeTimes = ReadonlyMap<number, number>;

export const removedMemberRule: HealthRule<ChangeTimes> = {
  initialState: new Map(),
  nextState: (changeTimes, { changing, nowMs }) =>
    changing === null ? changeTimes : new Map([...changeTimes, [changing, nowMs]]),
  reasons: (context, changeTimes) => {
    const heardBy = new Map<number, number[]>();
    for (const { id, report } of context.reporting) {
      for (const contact of report.knocks) {
        if (isUnexpectedContact(contact, context, changeTimes))
          heardBy.set(contact.id, [...(heardBy.get(contact.id) ?? []), id]);
      }
    }
    return [...heardBy].map(([member, peers]) => ({
      kind: 'removedMemberRunning',
      member,
      heardBy: peers,
    }));
  },
};

function isUnexpectedContact(
  { id, heardMsAgo }: { readonly id: number; readonly heardMsAgo: number },
  { nowMs, changing }: HealthContext,
  changeTimes: ChangeTimes,
): boolean {
  if (heardMsAgo > contactAgeMaxMs || id === changing) return false;
  return nowMs - heardMsAgo > (changeTimes.get(id) ?? 0) + removalGraceMs;
}
