/** There is always a recent backup that can be read: nobody misses one before the day it is needed. */
import { spanText } from '../../../base/span-text.ts';
import { type Advice, deedsOf, type Policy } from '../situation.ts';

/** Where nobody set a schedule. */
const everyMs = 3_600_000;
/** One that was read longer ago than this is read again: disks rot. */
const checkAgainMs = 24 * 3_600_000;
const retryMs = 60_000;

export const backups: Policy = (situation) => {
  const { backups: known, nowMs } = situation;
  if (known === null) return [];
  const { schedule, newest } = known;
  const advise = (
    kind: 'scheduleBackups' | 'takeBackup' | 'verifyBackup',
    why: string,
  ): readonly Advice[] => {
    const lastMs = deedsOf(situation, { kind, member: null }).at(-1)?.atMs ?? 0;
    return nowMs - lastMs < retryMs ? [] : [{ kind: 'act', act: { kind, member: null }, why }];
  };
  if (schedule.everyMs === null)
    return advise('scheduleBackups', `there is no schedule; one every ${spanText(everyMs)} is usual`);
  if (newest === null) return [];
  const { verified, name, takenAtMs } = newest;
  const problem = verified?.problem ?? null;
  if (problem !== null) return advise('takeBackup', `${name} cannot be read: ${problem}`);
  const readAtMs = verified?.atMs ?? 0;
  if (nowMs - readAtMs > checkAgainMs) return advise('verifyBackup', `${name} was not read for a day`);
  const ageMs = nowMs - takenAtMs;
  if (ageMs < 3 * schedule.everyMs) return [];
  const what = `The newest backup is ${spanText(ageMs)} old, and one is due every ${spanText(schedule.everyMs)}.`;
  const todo = '`muster backup take` says what is in the way.';
  return [{ kind: 'ask', member: null, what, todo, page: 'no-backup' }];
};

/** What the policy puts in place of no schedule. */
export const usualSchedule = { everyMs, kept: 24 } as const;
