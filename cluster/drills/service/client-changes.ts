/** Finds in the ensemble's log the command with which a client removed or overwrote a znode. */

import type { LogEntryView, LogFilter } from '#api/history/log.ts';
import type { InvokeCommand } from '#app/execute.ts';
import { isWithin, parentPath, rootPath, stripSequenceNumber } from '#base/path.ts';
import type { ClientChange } from '#drills/scoring/run-record.ts';

const pagesMax = 50;
const entriesPerPage = 500;
const operations = ['delete', 'setData', 'setAcl'] as const;
/** The deletions of one session belong to one command if no longer pause separates them. */
const pauseMsMax = 3_000;

export interface ChangeSearch {
  /** The path of a sequential znode may lack its number, as in the workload's record. */
  readonly path: string;
  readonly sinceMs: number;
  readonly untilMs: number;
  /** Converts a wall time of the log to the clock of this search and of its result. */
  readonly toOwnTime: (wallMs: number) => number;
  /** Whether a session is not the player's. */
  readonly isOther?: (session: string) => boolean;
}

interface Request {
  readonly entry: LogEntryView;
  readonly atMs: number;
  readonly parts: readonly { readonly operation: string; readonly path: string }[];
}

/** The last such command in the period. Null if the log has none, or cannot be read. */
export async function findClientChange(
  send: InvokeCommand,
  search: ChangeSearch,
): Promise<ClientChange | null> {
  const { path } = search;
  const isNumbered = path.endsWith('-');
  const filter = isNumbered ? { path: parentPath(path), below: true } : { path };
  const requests = await readRequests(send, { ...filter, operations: [...operations] }, search);
  const partOf = ({ parts }: Request) =>
    parts.find((part) => part.path === path || stripSequenceNumber(part.path) === path);
  // The log lists only the first parts of a large `multi`.
  const found =
    requests.find(partOf) ?? requests.find(({ entry, parts }) => (entry.parts?.total ?? 0) > parts.length);
  if (found === undefined) return null;
  const part = partOf(found) ?? found.parts[0];
  const operation = operations.find((it) => it === part?.operation);
  if (part === undefined || operation === undefined) return null;
  const { session } = found.entry;
  const other = session !== null && search.isOther?.(session) && { otherSession: session };
  if (operation !== 'delete') return { path, operation, ...other, ...startOf(found) };
  const top = `/${path.split('/')[1]}`;
  const own = await readRequests(send, { path: top, below: true, session, operations: [operation] }, search);
  const command = commandAround(found, own);
  const deleted = command
    .flatMap(({ parts }) => parts)
    .flatMap((it) => (it.operation === operation && isWithin(it.path, top) ? it.path : []));
  const root = commonAncestor([...deleted, partOf(found)?.path ?? path]);
  const isBelow = !deleted.includes(root) && root !== path;
  const count = command.reduce((sum, { entry }) => sum + (entry.parts?.total ?? 1), 0);
  return {
    path: root,
    operation,
    count,
    ...other,
    ...(isBelow && { isBelow }),
    ...startOf(command.at(-1) ?? found),
  };
}

function startOf({ atMs, entry: { zxid } }: Request): Pick<ClientChange, 'atMs' | 'zxid'> {
  return { atMs, ...(zxid !== null && { zxid }) };
}

/** Both lists are newest first. */
function commandAround(found: Request, requests: readonly Request[]): readonly Request[] {
  const commands: Request[][] = [];
  for (const request of requests) {
    const last = commands.at(-1);
    if (last !== undefined && (last.at(-1)?.atMs ?? 0) - request.atMs <= pauseMsMax) last.push(request);
    else commands.push([request]);
  }
  return commands.find((it) => it.some(({ entry }) => entry.index === found.entry.index)) ?? [found];
}

function commonAncestor(paths: readonly string[]): string {
  let root = paths[0] ?? rootPath;
  for (const path of paths) while (!isWithin(path, root)) root = parentPath(root);
  return root;
}

/** The matching requests that took effect in the period, newest first. */
async function readRequests(
  send: InvokeCommand,
  wanted: Partial<LogFilter>,
  { sinceMs, untilMs, toOwnTime }: ChangeSearch,
): Promise<readonly Request[]> {
  const filter = {
    path: null,
    operations: [],
    below: false,
    session: null,
    term: null,
    refused: false,
    ...wanted,
  };
  const search = (from: number | null) =>
    send('log.search', {
      member: null,
      filter,
      from,
      direction: 'older',
      count: entriesPerPage,
      data: false,
    });
  const requests: Request[] = [];
  let from: number | null = null;
  for (let page = 0; page < pagesMax; page += 1) {
    const result: Awaited<ReturnType<typeof search>> = await search(from);
    // Without the log, the debrief says that the evidence names no step.
    if (!result.ok) break;
    for (const entry of result.value.entries) {
      const atMs = toOwnTime(entry.timeMs ?? 0);
      const hasEffect = entry.result?.kind !== 'refused' && entry.result?.kind !== 'void';
      const parts = entry.parts?.first ?? [{ operation: entry.operation, path: entry.path ?? rootPath }];
      if (atMs > sinceMs && atMs <= untilMs && hasEffect) requests.push({ entry, atMs, parts });
    }
    from = result.value.next;
    if (from === null) break;
  }
  return requests;
}
