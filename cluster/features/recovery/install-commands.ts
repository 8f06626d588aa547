/** Shell commands that replace a server's data. The arguments are already quoted. */
import { versionFolder } from '../../control/drivers/zookeeper-files/data-files.ts';

/** Renames `version-2` within each folder, so that it stays on its volume and needs no space. */
export const moveAsideCommand = (folders: readonly string[]): string =>
  [...new Set(folders)]
    .map((folder) => `${folder}/${versionFolder}`)
    .map((path) => `{ [ ! -e ${path} ] || mv ${path} ${path}.before-$(date +%Y%m%d-%H%M%S); }`)
    .join(' && ');

/** Gives files that root has written to the owner of `dataDir`. */
export const inheritOwnerCommand = (dataDir: string, path: string): string =>
  `{ [ "$(id -u)" != 0 ] || chown -R "$(stat -Lc %u:%g ${dataDir})" ${path}; }`;
