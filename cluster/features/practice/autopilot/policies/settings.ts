/** Autopilot policy that applies pending settings with a rolling restart. */

import { autopilotMessages } from '#i18n/messages/autopilot.en.ts';
import { findingsOfKind, hasQuorumWithout, type Policy, pastActions } from '../policy.ts';
import { selectSuccessor } from '../successor.ts';

/** Waits for further changes to the settings. */
const debounceMs = 5_000;
/** Long enough for an election and for the new leader to contact every member. */
const transferPauseMs = 10_000;

/** Runs only while all voters are working. The leader restarts last, after transferring leadership. */
export const applySettings: Policy = (context) => {
  const { nowMs, ensemble } = context;
  const { leader, health } = ensemble;
  const waiting = findingsOfKind(context, ['restartPending']).filter(
    ({ sinceMs }) => nowMs - sinceMs >= debounceMs,
  );
  if (waiting.length === 0 || leader === null || health.working < health.total) return [];
  const why = autopilotMessages.restartPending;
  const follower = waiting.find(({ member }) => member !== leader);
  if (follower !== undefined) {
    const { member } = follower;
    return hasQuorumWithout(member, context)
      ? [{ kind: 'act', action: { kind: 'restart', member }, why }]
      : [];
  }
  const isOnlyVoter = ensemble.members.every(({ id, membership }) => id === leader || membership !== 'voter');
  const successor = selectSuccessor(context);
  const lastMs = pastActions(context, { kind: 'transfer', member: leader }).at(-1)?.atMs ?? 0;
  if (nowMs - lastMs < transferPauseMs) return [];
  if (isOnlyVoter) return [{ kind: 'act', action: { kind: 'restart', member: leader }, why }];
  // Wait for a healthy successor.
  if (successor === null) return [];
  return [{ kind: 'act', action: { kind: 'transfer', member: leader, to: successor.id }, why }];
};
