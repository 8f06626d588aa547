/** Keeps the result of the last check of each set of hosts. It holds no znode values. Throws system errors. */

import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type RestartCheck, restartCheck } from '#api/outage/restart-check.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { restartCheckKind } from '#migrations/incident.ts';
import { clusterIdOf, findBackups } from '../../backups/backup-folders.ts';
import { readDerived, writeDerived } from '../derived-file.ts';

const backupDaysMax = 2;
const checkFile = { ...restartCheckKind, schema: restartCheck };

const fileOf = (home: string, sources: readonly string[]) =>
  join(home, 'checks', `${clusterIdOf(sources)}.json`);

export const readLastCheck = (home: string, sources: readonly string[]): RestartCheck | null =>
  readDerived(fileOf(home, sources), checkFile) ?? null;

/** Adds the age of the last backup that has one of `backupKeys`. */
export async function saveCheck(
  check: RestartCheck,
  { home, sources, backupKeys }: { home: string; sources: readonly string[]; backupKeys: readonly string[] },
): Promise<RestartCheck> {
  const { backups } = await findBackups(home, [...sources, ...backupKeys]);
  const last = backups.findLast(({ incomplete }) => incomplete === undefined);
  const days = Math.floor((check.checkedAtMs - (last?.takenAtMs ?? 0)) / 86_400_000);
  const risk = {
    risk: 'backup',
    member: null,
    what: last ? messages.oldBackup({ days }) : messages.noBackup,
  };
  const saved = days < backupDaysMax ? check : { ...check, risks: [...check.risks, risk] };
  mkdirSync(dirname(fileOf(home, sources)), { recursive: true, mode: 0o700 });
  // This throws before the check of a newer version is replaced.
  readLastCheck(home, sources);
  writeDerived(fileOf(home, sources), checkFile, saved);
  return saved;
}
