/** Translates changes to a ZooKeeper server's files into the console commands that have the same effect. */

import type { ExecutedCommand } from './describe-action.ts';

export interface ServerFiles {
  /** The text of the configuration files and epoch files that exist, by path in the server's directory. */
  readonly texts: ReadonlyMap<string, string>;
  /** The names of the snapshots and transaction logs. */
  readonly database: readonly string[];
  /** By name: a text that changes with the content of each of these files. Empty if the file was just removed. */
  readonly versions: ReadonlyMap<string, string>;
  /** Whether the data directory, the database and all its files that exist can be read and written. */
  readonly isAccessible: boolean;
}

interface FileChange {
  readonly member: number;
  readonly before: ServerFiles;
  readonly after: ServerFiles;
  /** The server has not run since `before`. A running server creates, purges and truncates its own files. */
  readonly isDown: boolean;
  /** Whether this snapshot or log has a copy. */
  readonly hasCopy: (name: string) => boolean;
}

type Command = Pick<ExecutedCommand, 'command' | 'input'>;

export const databasePath = 'data/version-2';

/** A server that starts without a database writes `snapshot.0`. */
export function hasData({ database }: ServerFiles): boolean {
  return database.some((name) => name !== 'snapshot.0');
}

export function commandsOfFileChange(change: FileChange): readonly Command[] {
  const { member, before, after, isDown } = change;
  // Files that cannot be read only appear to have changed. A file that a readable folder lacks has been removed.
  if (before.isAccessible !== after.isAccessible)
    return [
      { command: 'shell.changePermissions', input: { member } },
      ...(after.isAccessible ? removals(change) : []),
    ];
  const isNew = (name: string) => !before.database.includes(name);
  const isRewritten = (name: string) => ![before.versions.get(name), ''].includes(after.versions.get(name));
  // The files of another server often have the same names.
  const isCopied =
    isDown &&
    (after.database.some(isNew) || (after.database.length > 1 && after.database.every(isRewritten)));
  const edits = [...after.texts]
    .filter(([path, text]) => text !== before.texts.get(path))
    // ZooKeeper writes its epoch files without a line break, unlike editors and `echo`.
    .filter(
      ([path, text]) => !path.startsWith(databasePath) || (!isCopied && (isDown || text.endsWith('\n'))),
    )
    .map(([path, text]) => ({ command: 'serverFile.write', input: { member, path, text } }));
  const copies = isCopied ? [{ command: 'shell.copyDatabase', input: { member } }] : [];
  const isOverwritten = (name: string) =>
    hasData(before) && before.versions.has(name) && !change.hasCopy(name);
  const changed = [...(isDown ? after.versions : [])]
    .filter(([name]) => !isCopied || isOverwritten(name))
    .filter(([name, version]) => version !== '' && version !== before.versions.get(name))
    .map(([name]) => ({
      command: 'shell.changeDataFile',
      input: { member, path: `${databasePath}/${name}` },
    }));
  return [...removals(change), ...changed, ...copies, ...edits];
}

function removals({ member, before, after, isDown, hasCopy }: FileChange): readonly Command[] {
  const removed = before.database.filter((name) => !after.database.includes(name));
  const moveAside = (path: string) => ({ command: 'serverFile.moveAside', input: { member, path } });
  const remove = (operation: string) => ({ command: 'directory.modify', input: { member, operation } });
  if (removed.length === 0) return [];
  if (removed.length === before.database.length)
    return [hasData(before) && !removed.every(hasCopy) ? remove('delete') : moveAside(databasePath)];
  if (!isDown) return [];
  const acts = removed
    .filter((name) => !hasCopy(name))
    .map((name) => (name.startsWith('log.') ? 'deleteNewestLog' : 'deleteSnapshots'));
  return [
    ...removed.filter(hasCopy).map((name) => moveAside(`${databasePath}/${name}`)),
    ...[...new Set(acts)].map(remove),
  ];
}
