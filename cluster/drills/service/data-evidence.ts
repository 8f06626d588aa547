/** After a loss, searches the ensemble's log for a request that caused it, and the operator's copies for the data. */
import { relative } from 'node:path';
import type { InvokeCommand } from '#app/execute.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { typicalLostWrite } from '#drills/mistakes/lost-writes.ts';
import type { ClientChange, RunRecord } from '#drills/scoring/run-record.ts';
import { type Sleeps, toRunTime } from '#drills/sleep.ts';
import { databaseFiles } from './database-files.ts';
import type { OperatorCopies } from './operator-copies.ts';

const pagesMax = 50;
const entriesPerPage = 100;
const operations = ['delete', 'setData', 'setAcl'] as const;

interface Sources {
  readonly send: InvokeCommand;
  readonly copies: OperatorCopies;
  readonly dataFolder: string;
  /** The log has wall times, from which the record's times exclude these periods. */
  readonly sleeps: Sleeps;
}

export async function collectDataEvidence(
  record: RunRecord,
  { send, copies, dataFolder, sleeps }: Sources,
): Promise<RunRecord['dataEvidence']> {
  const { verdict, recoverableZxid, endState, startedWallMs, injectedAtMs, endedAtMs, before } = record;
  const write = typicalLostWrite(verdict, recoverableZxid);
  const injectedWallMs = startedWallMs + (record.injectionEndMs ?? injectedAtMs ?? 0);
  const wanted = [
    ...(write === undefined
      ? []
      : [{ path: write.path, sinceMs: Math.max(write.acknowledgedAtMs, injectedWallMs) }]),
    ...(endState?.harm ?? []).flatMap(({ path }) =>
      path === undefined ? [] : { path, sinceMs: injectedWallMs },
    ),
  ];
  const clientChanges: ClientChange[] = [];
  for (const { path, sinceMs } of wanted) {
    // The workload deletes its own znodes after the run.
    const untilMs = path === write?.path ? startedWallMs + endedAtMs : record.endedWallMs;
    const change = await findChange({ send, sleeps }, path, { sinceMs, untilMs });
    if (change !== null) clientChanges.push({ ...change, atMs: change.atMs - startedWallMs });
  }
  const originals = (before?.members ?? []).flatMap(({ id }) => [
    ...databaseFiles(new ServerDirectory(dataFolder, id)).values(),
  ]);
  const file = write && copies.findValue(write.serial, originals);
  const folder = file?.replace(
    /(?:[/\\](?:data|datalog|version-2|log|snapshots))*[/\\](?:(?:log|snapshot)\.[^/\\]*|[^/\\]*\.(?:wal|snap))$/,
    '',
  );
  const inside = folder && relative(dataFolder, folder);
  return { clientChanges, copy: (inside?.startsWith('..') ? folder : inside) ?? null };
}

/** The last request that changed a znode in a period of wall time. */
async function findChange(
  { send, sleeps }: Pick<Sources, 'send' | 'sleeps'>,
  path: string,
  { sinceMs, untilMs }: { readonly sinceMs: number; readonly untilMs: number },
): Promise<ClientChange | null> {
  const filter = {
    path,
    operations: [...operations],
    below: false,
    session: null,
    term: null,
    refused: false,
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
  let from: number | null = null;
  for (let page = 0; page < pagesMax; page += 1) {
    const result: Awaited<ReturnType<typeof search>> = await search(from);
    // Without the log, the debrief says that the evidence names no step.
    if (!result.ok) return null;
    for (const { timeMs, operation: own, parts, result: applied } of result.value.entries) {
      const part = parts?.first.find((it) => it.path === path)?.operation;
      const operation = operations.find((it) => it === (part ?? own)) ?? 'delete';
      const atMs = toRunTime(timeMs ?? 0, sleeps);
      if (atMs > sinceMs && atMs <= untilMs && applied?.kind !== 'refused') return { path, operation, atMs };
    }
    from = result.value.next;
    if (from === null) break;
  }
  return null;
}
