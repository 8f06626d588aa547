/** Finds the instance whose process has opened a connection. Only Linux shows that, and not for a container. */

import { readdir, readFile, readlink } from 'node:fs/promises';

/** A process can end at any moment, and that of another user cannot be read. */
const orEmpty = (read: Promise<string>) => read.catch(() => '');
const namesIn = (folder: string) => readdir(folder).catch((): string[] => []);

/** Takes the client's address of the connection, and the folder of the round. */
export async function findInstance(address: string, folder: string): Promise<number | null> {
  const port = Number(address.split(':').at(-1)).toString(16).toUpperCase().padStart(4, '0');
  const tables = await Promise.all(
    ['tcp', 'tcp6'].map((it) => orEmpty(readFile(`/proc/net/${it}`, 'latin1'))),
  );
  const sockets = tables
    .flatMap((table) => table.split('\n'))
    .map((row) => row.trim().split(/\s+/))
    .flatMap(({ 1: local, 9: inode }) => (local?.endsWith(`:${port}`) ? `socket:[${inode}]` : []));
  const pids = sockets.length === 0 ? [] : (await namesIn('/proc')).filter((name) => /^\d+$/.test(name));
  const owners = await Promise.all(
    pids.map(async (pid) => {
      const variables = (await orEmpty(readFile(`/proc/${pid}/environ`, 'utf8'))).split('\0');
      if (!variables.some((it) => it.startsWith(`MUSTER_ROUND_DIR=${folder}/`))) return [];
      const descriptors = await namesIn(`/proc/${pid}/fd`);
      const files = await Promise.all(descriptors.map((it) => orEmpty(readlink(`/proc/${pid}/fd/${it}`))));
      if (!files.some((file) => sockets.includes(file))) return [];
      return variables.flatMap((it) => /^MUSTER_INSTANCE=(\d+)$/.exec(it)?.[1] ?? []).map(Number);
    }),
  );
  return owners.flat()[0] ?? null;
}
