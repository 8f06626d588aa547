/** The driver for Muster's own member program. */
import { isDirectoryLost, lacksIdentityFile, memberFolders } from './data-folder.ts';
import type { EnsembleStore } from './ensemble-store.ts';
import type { MemberDriver, MemberLauncher } from './member-driver.ts';
import { startRefusal } from './start-refusal.ts';
import type { SupervisorOptions } from './supervisor-options.ts';

export function embeddedLauncher({
  spawn,
  memberModule,
}: Pick<SupervisorOptions, 'spawn' | 'memberModule'>): MemberLauncher {
  return {
    requestTimeoutMs: 2_000,
    launch: ({ id, folders }, listener) =>
      spawn.spawn(
        {
          modulePath: memberModule,
          args: [`--member=${id}`],
          outputFile: folders.outputFile,
          skipsExtraCertificates: true,
        },
        listener,
      ),
  };
}

export function embeddedDriver(
  options: Pick<SupervisorOptions, 'spawn' | 'memberModule' | 'drill'>,
  ensembleStore: EnsembleStore,
): MemberDriver {
  const { path } = ensembleStore;
  return {
    ...embeddedLauncher(options),
    version: null,
    foldersOf: (id) => memberFolders(path, id),
    startRefusal: (id, mayCreate) => startRefusal(ensembleStore, { id, mayCreate, drill: options.drill }),
    isDirectoryMissing: (id) => isDirectoryLost(path, id) || lacksIdentityFile(path, id),
  };
}
