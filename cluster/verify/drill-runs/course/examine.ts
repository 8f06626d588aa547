/** The first three steps of the course's routine, with the rules by which its lessons read their output. */
import { epochOf } from '../../../api/history/log-ranges.ts';
import type { Findings } from '../../../drills/course/routine.ts';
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
  /** The errors and the warnings in its log. */
  readonly errors: string;
  readonly startedAtMs: number;
  readonly myid: number;
  readonly listed: readonly string[];
  readonly currentEpoch: number;
}

export const logHeaderBytes = 16;

export const modeIn = (srvr: string): string | undefined =>
  /^Mode: (leader|follower|observer)/m.exec(srvr)?.[1];
export const zxidText = (zxid: number): string => `0x${zxid.toString(16)}`;

export async function examine(shell: ServerShell): Promise<Examined> {
  const srvr = await shell.type('srvr');
  return {
    shell,
    mode: modeIn(srvr),
    isAnswering: /^Mode|not currently serving/m.test(srvr),
    errors: `${await shell.type('errors')}\n${await shell.type('warnings')}`,
    startedAtMs: Date.parse((await shell.type('lastStart')).split(',')[0] ?? ''),
    myid: Number(await shell.type('myid')),
    listed: ((await shell.type('serverList')).match(/^server\.\d+/gm) ?? []).toSorted(),
    currentEpoch: await readEpoch(shell),
    ...(await readDisk(shell)),
  };
}

export async function readEpoch(shell: ServerShell): Promise<number> {
  return Number(/currentEpoch:(\d+)/.exec(await shell.type('epochs'))?.[1] ?? 0);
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

const worstFirst = ['different', 'missing', 'purged', 'unreadable', 'found'] as const;
const worstOf = (results: readonly Findings['search'][]) =>
  worstFirst.find((result) => results.includes(result)) ?? 'found';

/** Searches the logs of the reference server for everything that is on the disk of another. */
export async function searchFor(
  { lastLogged, lastZxid, isComplete }: Disk,
  { shell, logs }: Pick<Examined, 'shell' | 'logs'>,
): Promise<Findings['search']> {
  const search = async (zxid: number, identity?: string): Promise<Findings['search']> => {
    const [found] = transactionsIn(await shell.type('findTransaction', { ZXID: zxidText(zxid) }));
    if (found !== undefined) return (identity ?? found.identity) === found.identity ? 'found' : 'different';
    return logs.every(({ name }) => Number(name.replace('log.', '0x')) > zxid) ? 'purged' : 'missing';
  };
  // A zxid whose counter is 0 marks the start of an epoch, and names no transaction.
  const isSnapshotNewer = lastZxid !== lastLogged?.zxid && lastZxid % 2 ** 32 !== 0;
  return worstOf([
    isComplete ? 'found' : 'unreadable',
    ...(isSnapshotNewer ? [await search(lastZxid)] : []),
    ...(lastLogged === undefined ? [] : [await search(lastLogged.zxid, lastLogged.identity)]),
  ]);
}

export interface Situation {
  readonly servers: readonly Examined[];
  /** A leader, or else the server with the highest zxid. */
  readonly reference: Examined;
  /** The other servers without a mode, the newest first. */
  readonly failed: readonly Examined[];
  readonly findings: Findings;
}

export async function compareServers(servers: readonly Examined[]): Promise<Situation> {
  const leaders = servers.filter(({ mode }) => mode === 'leader');
  const newestFirst = servers.toSorted((a, b) => b.lastZxid - a.lastZxid);
  const [reference] = [...leaders, ...newestFirst];
  if (reference === undefined) throw new Error('The ensemble has no server.');
  const serving = servers.filter(({ mode }) => mode !== undefined);
  const failed = newestFirst.filter((server) => server !== reference && !serving.includes(server));
  const searches: Findings['search'][] = [];
  for (const server of failed) searches.push(await searchFor(server, reference));
  const seenEpochs = [...reference.errors.matchAll(/as it has seen zxid (\w+)/g)].map(([, zxid]) =>
    epochOf(Number(zxid)),
  );
  const findings: Findings = {
    leaders: (['none', 'one'] as const)[leaders.length] ?? 'several',
    areAllServing: serving.length === servers.length,
    isReferenceCorrupt: reference.errors.includes('CRC check failed'),
    refusesClients: failed.some(({ lastZxid }) => seenEpochs.includes(epochOf(lastZxid))),
    doListsAgree: servers.every(({ listed }) => String(listed) === String(reference.listed)),
    hasKeptRunning: failed.every(
      ({ lastLogged }) =>
        serving.filter(({ startedAtMs }) => startedAtMs < (lastLogged?.atMs ?? 0)).length * 2 >
        servers.length,
    ),
    search: worstOf(searches),
  };
  return { servers, reference, failed, findings };
}
