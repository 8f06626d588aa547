/** The commands that list, read and delete the undo files of a remote ensemble. */
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { ConnectionView } from '../../../api/remote/connections.ts';
import { formatServer, parseConnectString } from '../../../base/connect-string.ts';
import { ok } from '../../../base/result.ts';
import type { Handlers } from '../../../control/console-server/handlers.ts';
import { catchFileErrors, withFileContext } from '../../../control/jobs/unusable-file.ts';
import { encodeBytes } from '../../znodes/client/znode-convert.ts';
import { UndoFolder } from '../../znodes/undo/files/undo-folder.ts';
import { findUndoFile } from '../../znodes/undo/plan-undo.ts';
import { readOldValues } from '../../znodes/undo/saved-write.ts';

/** The files belong to the servers and the chroot, not to the connection's name, which can be given to other servers. */
export function undoFolderOf(
  { servers, ssh, savesUndo }: ConnectionView,
  instancesFolder: string,
): UndoFolder {
  const parsed = parseConnectString(servers);
  const keys = parsed.ok
    ? parsed.value.servers.map((server) => formatServer(server) + parsed.value.chroot)
    : [servers];
  return new UndoFolder({
    path: join(dirname(instancesFolder), 'undo'),
    cluster: keys.map((key) => (ssh ? `${ssh} ${key}` : key)),
    isEnabled: savesUndo !== false,
  });
}

export function undoFileHandlers(folder: UndoFolder) {
  return {
    'undo.list': () => catchFileErrors(async () => ok(folder.list())),
    'undo.value': ({ id, path }) =>
      catchFileErrors(async () => {
        const found = await findUndoFile(folder, id);
        if (!found.ok) return found;
        const { file } = found.value;
        const values: (Uint8Array | null)[] = [];
        await withFileContext(file, () =>
          readOldValues(
            file,
            ({ path: saved, change, value }) =>
              saved === path && (change === 'deleted' || value !== undefined),
            (_path, data) => values.push(data),
          ),
        );
        const [data] = values;
        return ok(data === undefined ? null : encodeBytes(data ?? new Uint8Array()));
      }),
    'undo.forget': ({ id }) =>
      catchFileErrors(async () => {
        const found = await findUndoFile(folder, id);
        if (found.ok) await rm(found.value.file);
        return found.ok ? ok(null) : found;
      }),
  } satisfies Handlers;
}
