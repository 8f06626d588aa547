/** Decides which autopilot actions must not run concurrently. */
import type { Action } from './policy.ts';

/** These conflict only with actions on the same subject. */
const nonDisruptive: ReadonlySet<Action['kind']> = new Set([
  'start',
  'resume',
  'readOnly',
  'sendClientsAway',
  'letClientsBack',
  'scheduleBackups',
  'takeBackup',
  'verifyBackup',
]);

export function actionsConflict(first: Action, second: Action): boolean {
  return (
    subjectOf(first) === subjectOf(second) ||
    (!nonDisruptive.has(first.kind) && !nonDisruptive.has(second.kind))
  );
}

/** Settings and backups are separate, so that a long backup cannot delay the response to a full disk. */
function subjectOf({ member, kind }: Action): number | 'settings' | 'backups' {
  return member ?? (kind === 'readOnly' ? 'settings' : 'backups');
}
