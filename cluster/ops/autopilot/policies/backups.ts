/** Autopilot policy that maintains a recent, verified backup. */

import type { DisplayText } from '../../../base/i18n/message.ts';
import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import { spanText } from '../../../base/span-text.ts';
import { type Advice, deedsOf, type Policy } from '../situation.ts';

/** Interval of the default schedule. */
const everyMs = 3_600_000;
/** Periodic verification detects corruption at rest. */
const checkAgainMs = 24 * 3_600_000;
const retryMs = 60_000;

export const backups: Policy = (situation) => {
  const { backups: known, nowMs } = situation;
  if (known === null) return [];
  const { schedule, newest } = known;
  const advise = (
    kind: 'scheduleBackups' | 'takeBackup' | 'verifyBackup',
    why: DisplayText,
  ): readonly Advice[] => {
    const lastMs = deedsOf(situation, { kind, member: null }).at(-1)?.atMs ?? 0;
    return nowMs - lastMs < retryMs ? [] : [{ kind: 'act', act: { kind, member: null }, why }];
  };
  if (schedule.everyMs === null)
    return advise('scheduleBackups', autopilotMessages.noBackupSchedule({ interval: spanText(everyMs) }));
  if (newest === null) return [];
  const { verified, name, takenAtMs } = newest;
  const problem = verified?.problem ?? null;
  if (problem !== null) return advise('takeBackup', autopilotMessages.backupUnreadable({ name, problem }));
  const readAtMs = verified?.atMs ?? 0;
  if (nowMs - readAtMs > checkAgainMs) return advise('verifyBackup', autopilotMessages.backupNotVerified({ name }));
  const ageMs = nowMs - takenAtMs;
  if (ageMs < 3 * schedule.everyMs) return [];
  const what = autopilotMessages.backupOverdue({
    age: spanText(ageMs),
    interval: spanText(schedule.everyMs),
  });
  const todo = autopilotMessages.backupOverdueHint;
  return [{ kind: 'ask', member: null, what, todo, page: 'no-backup' }];
};

export const usualSchedule = { everyMs, kept: 24 } as const;
