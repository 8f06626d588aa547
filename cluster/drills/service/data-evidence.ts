/** After a loss, searches the ensemble's log for a request that caused it, and the operator's copies for the data. */
import { relative } from 'node:path';
import type { InvokeCommand } from '#app/execute.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { lostWritesByFolder, pathsFoundMissing, typicalLostWrite } from '#drills/mistakes/lost-writes.ts';
import type { ClientChange, RunRecord } from '#drills/scoring/run-record.ts';
import { type Sleeps, toRunTime } from '#drills/sleep.ts';
import { findClientChange } from './client-changes.ts';
import { databaseFiles } from './database-files.ts';
import type { OperatorCopies } from './operator-copies.ts';

interface Sources {
  readonly send: InvokeCommand;
  readonly copies: OperatorCopies;
  readonly dataFolder: string;
  readonly isOther: (session: string) => boolean;
  /** The log has wall times, from which the record's times exclude these periods. */
  readonly sleeps: Sleeps;
}

export async function collectDataEvidence(
  record: RunRecord,
  { send, copies, dataFolder, sleeps, isOther }: Sources,
): Promise<RunRecord['dataEvidence']> {
  const { verdict, recoverableZxid, endState, startedWallMs, injectedAtMs, endedAtMs, before } = record;
  const write = typicalLostWrite(verdict, recoverableZxid);
  const injectionEndMs = record.injectionEndMs ?? injectedAtMs ?? 0;
  const wanted = [
    // The workload deletes its own znodes after the run.
    ...lostWritesByFolder(verdict, recoverableZxid).map(({ path, acknowledgedAtMs }) => ({
      path,
      sinceMs: Math.max(acknowledgedAtMs - startedWallMs, injectionEndMs),
      untilMs: endedAtMs,
    })),
    ...pathsFoundMissing(verdict).map((path) => ({ path, sinceMs: injectionEndMs, untilMs: endedAtMs })),
    ...(endState?.harm ?? []).flatMap(({ path }) =>
      path === undefined
        ? []
        : { path, sinceMs: injectionEndMs, untilMs: record.endedWallMs - startedWallMs },
    ),
  ];
  const toOwnTime = (wallMs: number) => toRunTime(wallMs, sleeps) - startedWallMs;
  const clientChanges: ClientChange[] = [];
  for (const search of wanted) {
    const change = await findClientChange(send, { ...search, toOwnTime, isOther });
    const isKnown = clientChanges.some(({ path, atMs }) => path === change?.path && atMs === change.atMs);
    if (change !== null && !isKnown) clientChanges.push(change);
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
