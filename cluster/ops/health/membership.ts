/** Health rules for membership problems and for removed members that are still running. */
import type { HealthReason } from '../../api/health.ts';
import { atSight, type Judge } from './judge.ts';
import type { Scene } from './scene.ts';

export const membership = atSight((scene) => {
  const { unknownVoters, voters, unfinished, pending, changing, members } = scene;
  const reasons: HealthReason[] = unknownVoters.map((member) => ({
    kind: 'voterUnknown',
    member,
    voters: voters.size,
  }));
  if (unfinished !== null)
    reasons.push({ kind: 'changeUnfinished', change: unfinished.kind, member: unfinished.member });
  for (const { member, settings } of pending)
    reasons.push({ kind: 'restartPending', member, settings: [...settings] });
  if (changing !== null || unfinished !== null) return reasons;
  if (voters.size % 2 === 0) reasons.push({ kind: 'evenVoters', voters: voters.size });
  for (const { id, standing } of members)
    if (standing === 'learner') reasons.push({ kind: 'learnerWaits', member: id });
  return reasons;
});

/** A member can keep sending for this long after its removal. */
const farewellMs = 5_000;
const knockMaxMs = 10_000;

/** For each member, when a membership change was last seen in progress. */
type Changed = ReadonlyMap<number, number>;

export const removedMembers: Judge<Changed> = {
  start: new Map(),
  remember: (changed, { changing, nowMs }) =>
    changing === null ? changed : new Map([...changed, [changing, nowMs]]),
  reasons: (scene, changed) => {
    const heardBy = new Map<number, number[]>();
    for (const { id, report } of scene.reporting) {
      for (const knock of report.knocks) {
        if (isNews(knock, scene, changed)) heardBy.set(knock.id, [...(heardBy.get(knock.id) ?? []), id]);
      }
    }
    return [...heardBy].map(([member, by]) => ({ kind: 'removedKnocks', member, heardBy: by }));
  },
};

function isNews(
  { id, heardMsAgo }: { readonly id: number; readonly heardMsAgo: number },
  { nowMs, changing }: Scene,
  changed: Changed,
): boolean {
  if (heardMsAgo > knockMaxMs || id === changing) return false;
  return nowMs - heardMsAgo > (changed.get(id) ?? 0) + farewellMs;
}
