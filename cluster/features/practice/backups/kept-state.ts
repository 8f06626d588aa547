/** Describes the state in a file for the record of the acknowledged writes. */

import type { BackupTitle } from '#api/recovery/backups.ts';
import { MalformedInput } from '#base/bytes.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import { readBackupHeader } from '#features/shared/tree-files/backup-format.ts';
import type { KeptState } from '../client-history/histories.ts';
import { formatClusterId } from './backup-store.ts';

type Ensemble = Pick<EnsembleStore, 'record'>;

export function stateOfBackup(
  { cluster, zxid }: Pick<BackupTitle, 'cluster' | 'zxid'>,
  { record }: Ensemble,
): KeptState {
  return { zxid: Number(zxid), origin: { cluster, present: formatClusterId(record) } };
}

/** `zxid` is that of the file's tree, if a job has reported it. */
export async function stateOfFile(
  file: string,
  zxid: string | undefined,
  ensemble: Ensemble,
): Promise<KeptState> {
  const title = await readBackupHeader(file).catch((failure: unknown) => {
    if (!(failure instanceof MalformedInput || isSystemError(failure))) throw failure;
    // A snapshot or an export has no header, so its origin is unknown.
    return { cluster: null, zxid: zxid ?? 'Infinity' };
  });
  return stateOfBackup(title, ensemble);
}
