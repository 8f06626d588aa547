/** Finds data that survives a restart of its member, but not one of the host. */
import { existsSync, realpathSync, statfsSync, statSync } from 'node:fs';
import { isTemporaryPath } from '#base/temporary-path.ts';
import { isInFolder } from '#features/shared/tree-files/in-folder.ts';

/** `TMPFS_MAGIC` and `RAMFS_MAGIC` of Linux. */
const memoryFileSystems = [0x0102_1994, 0x8584_58f6];

/** Returns the real path of the first such folder. The ensemble's own folder is exempt, because Muster chose it. */
export function findVolatileFolder(folders: readonly string[], ensembleFolder: string): string | undefined {
  const [own, ownDevice] = [realpathSync(ensembleFolder), statSync(ensembleFolder).dev];
  return folders
    .filter((folder) => existsSync(folder))
    .map((folder) => realpathSync(folder))
    .filter((folder) => !isInFolder(folder, own) || statSync(folder).dev !== ownDevice)
    .find((folder) => isTemporaryPath(folder) || memoryFileSystems.includes(statfsSync(folder).type));
}
