/** Settings that hold from a member's next start on: a restart of everybody, one after the other, that no client misses. */

import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import { bearsLossOf, deedsOf, found, type Policy } from '../situation.ts';
import { fittest } from '../successor.ts';

/** Somebody may be changing more of them. */
const settledMs = 5_000;
/** An election has ended and everybody has been heard again by then. */
const transferPauseMs = 10_000;

/** Only while all voters work; the leader comes last, and hands over first. */
export const applySettings: Policy = (situation) => {
  const { nowMs, ensemble } = situation;
  const { leader, health } = ensemble;
  const waiting = found(situation, ['restartPending']).filter(({ sinceMs }) => nowMs - sinceMs >= settledMs);
  if (waiting.length === 0 || leader === null || health.working < health.total) return [];
  const why = autopilotMessages.settingsWaitFor;
  const follower = waiting.find(({ member }) => member !== leader);
  if (follower !== undefined) {
    const { member } = follower;
    return bearsLossOf(member, situation) ? [{ kind: 'act', act: { kind: 'restart', member }, why }] : [];
  }
  const isAlone = ensemble.members.every(({ id, standing }) => id === leader || standing !== 'voter');
  const successor = fittest(situation);
  const lastMs = deedsOf(situation, { kind: 'transfer', member: leader }).at(-1)?.atMs ?? 0;
  if (nowMs - lastMs < transferPauseMs) return [];
  if (isAlone) return [{ kind: 'act', act: { kind: 'restart', member: leader }, why }];
  // It can wait until somebody is well enough to lead.
  if (successor === null) return [];
  return [{ kind: 'act', act: { kind: 'transfer', member: leader, to: successor.id }, why }];
};
