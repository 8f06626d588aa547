/** Decides which autopilot actions must not run concurrently. */
import type { Act } from './situation.ts';

/** These conflict only with actions on the same subject. */
const helps: ReadonlySet<Act['kind']> = new Set([
  'start',
  'resume',
  'readOnly',
  'sendClientsAway',
  'letClientsBack',
  'scheduleBackups',
  'takeBackup',
  'verifyBackup',
]);

export function conflict(one: Act, other: Act): boolean {
  return subjectOf(one) === subjectOf(other) || (!helps.has(one.kind) && !helps.has(other.kind));
}

/** Settings and backups are separate, so that a long backup cannot delay the response to a full disk. */
function subjectOf({ member, kind }: Act): number | 'settings' | 'backups' {
  return member ?? (kind === 'readOnly' ? 'settings' : 'backups');
}
