/** The first three steps of the course's routine, with the rules by which its lessons read their output. */
import type { ServerShell } from './server-shell.ts';

export interface Transaction {
  readonly zxid: number;
  readonly atMs: number;
  /** The session, the cxid and the zxid. A zxid alone can occur in two histories. */
  readonly identity: string;
  readonly operation: string;
}

export interface Disk {
  readonly logs: readonly { readonly name: string; readonly bytes: number }[];
  readonly lastLogged: Transaction | undefined;
  /** The highest zxid in a log or in the name of a snapshot; 0 for an empty server. */
  readonly lastZxid: number;
  /** False if the tool failed within a log. `lastZxid` is then only a lower bound. */
  readonly isComplete: boolean;
}

export interface Examined extends Disk {
  readonly shell: ServerShell;
  readonly mode: string | undefined;
  readonly isAnswering: boolean;
  readonly errors: string;
}

export const logHeaderBytes = 16;

export const modeIn = (srvr: string): string | undefined => /^Mode: (\w+)/m.exec(srvr)?.[1];
export const zxidText = (zxid: number): string => `0x${zxid.toString(16)}`;

export async function examine(shell: ServerShell): Promise<Examined> {
  const srvr = await shell.type('srvr');
  const errors = await shell.type('errors');
  const isAnswering = /^Mode|not currently serving/m.test(srvr);
  return { shell, mode: modeIn(srvr), isAnswering, errors, ...(await readDisk(shell)) };
}

export async function readDisk(shell: ServerShell): Promise<Disk> {
  const listing = await shell.type('dataFiles');
  const logs = [...listing.matchAll(/(\d+) +\w+ +\d+ +[\d:]+ (log\.\w+)$/gm)].map(([, bytes, name = '']) => ({
    name,
    bytes: Number(bytes),
  }));
  const snapshots = [...listing.matchAll(/ snapshot\.(\w+)/g)].map(([, zxid]) => Number(`0x${zxid}`));
  const ends = logs.length === 0 ? '' : await shell.type('lastTransactions');
  const [lastLogged] = transactionsIn(ends).sort((a, b) => b.zxid - a.zxid);
  return {
    logs,
    lastLogged,
    lastZxid: Math.max(lastLogged?.zxid ?? 0, ...snapshots),
    isComplete:
      (ends.match(/^EOF reached/gm) ?? []).length ===
      logs.filter(({ bytes }) => bytes >= logHeaderBytes).length,
  };
}

export function transactionsIn(output: string): Transaction[] {
  const lines = output.matchAll(/^(\d.*?) \S+ (session \w+ cxid \w+ zxid (\w+)) (.*)/gm);
  return [...lines].map(([, time = '', identity = '', zxid, operation = '']) => ({
    zxid: Number(zxid),
    // Newer releases of Java print a narrow space before AM and PM.
    atMs: Date.parse(time.replace(/[^\w/:]/g, ' ')),
    identity,
    operation,
  }));
}

/** Whether the logs of a server show that it has everything that is on the disk of another. */
export async function hasHistoryOf(shell: ServerShell, { lastLogged, lastZxid }: Disk): Promise<boolean> {
  const find = async (zxid: number) =>
    transactionsIn(await shell.type('findTransaction', { ZXID: zxidText(zxid) }));
  // A zxid whose counter is 0 marks the start of an epoch, and names no transaction.
  const isSnapshotNewer = lastZxid !== lastLogged?.zxid && lastZxid % 2 ** 32 !== 0;
  if (isSnapshotNewer && (await find(lastZxid)).length === 0) return false;
  return (
    lastLogged === undefined ||
    (await find(lastLogged.zxid)).some(({ identity }) => identity === lastLogged.identity)
  );
}

/** A server that has run since before this time cannot have been emptied or restored after it. */
export async function hasRunSince(shell: ServerShell, atMs: number): Promise<boolean> {
  const [time = ''] = (await shell.type('lastStart')).split(',');
  return Date.parse(time) < atMs;
}
