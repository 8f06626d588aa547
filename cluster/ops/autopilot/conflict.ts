/** Which acts have to wait for one another. */
import type { Act } from './situation.ts';

/** What only brings something back can go on beside anything else, but for the same subject. */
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

/** A backup takes minutes, and a full disk does not wait for it. */
function subjectOf({ member, kind }: Act): number | 'settings' | 'backups' {
  return member ?? (kind === 'readOnly' ? 'settings' : 'backups');
}
