/** Autopilot policy that applies pending settings with a rolling restart. */

import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import { bearsLossOf, deedsOf, found, type Policy } from '../situation.ts';
import { fittest } from '../successor.ts';

/** Waits for further changes to the settings. */
const settledMs = 5_000;
/** Long enough for an election and for the new leader to contact every member. */
const transferPauseMs = 10_000;

/** Runs only while all voters are working. The leader restarts last, after transferring leadership. */
export const applySettings: Policy = (situation) => {
  const { nowMs, ensemble } = situation;
  const { leader, health } = ensemble;
  const waiting = found(situation, ['restartPending']).filter(({ sinceMs }) => nowMs - sinceMs >= settledMs);
  if (waiting.length === 0 || leader === null || health.working < health.total) return [];
  const why = autopilotMessages.restartPending;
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
  // Wait for a healthy successor.
  if (successor === null) return [];
  return [{ kind: 'act', act: { kind: 'transfer', member: leader, to: successor.id }, why }];
};
