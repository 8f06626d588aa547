/** Replays the log from the earliest state that members' files and backups connect to the target. */

import { zxid } from '#base/ids.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { UnusableFile } from '#control/jobs/unusable-file.ts';
import { createInitialState, type StoreState } from '#engine/store/store-state.ts';
import type { Inspection } from '#engine/wal/offline/inspect.ts';
import { logOrigin } from '#engine/wal/point.ts';
import { errorText } from '#i18n/error.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { type ChainBackup, chainsFrom, listChainBackups, openJournal } from './backup-chain.ts';
import { type ReplayObserver, type ReplayTarget, replayTo } from './replay.ts';
import { type StateSources, usableLogs } from './state-at.ts';
import { loadSnapshot } from './store-state.ts';
import { loadBackup } from './stored-tree.ts';

/** Limits a replay to tens of seconds. */
const defaultEntriesMax = 2_000_000;
/** A zxid that no backup reaches, which forces every chain to end in a member's log. */
const unreachableZxid = zxid(Number.MAX_SAFE_INTEGER);

interface ReplayStart {
  readonly index: number;
  readonly state: () => Promise<Result<StoreState, DisplayText>>;
  /** Backups that connect this state to the members' logs. */
  readonly chain: readonly ChainBackup[];
}

/** `createObserver` is called for each attempt with its initial state. */
export async function replayFromEarliest(
  target: ReplayTarget,
  {
    directories,
    backups,
    cluster,
    entriesMax = defaultEntriesMax,
  }: Omit<StateSources, 'from'> & { readonly entriesMax?: number },
  createObserver: (state: StoreState) => ReplayObserver,
): Promise<Result<StoreState, DisplayText>> {
  const problems = new Set<DisplayText>();
  const logs: Inspection[] = [];
  for (const log of usableLogs(directories, { settled: target.settled, problems })) {
    logs.push(log);
    if (log.base.index === 0) break;
  }
  const { found: archived } = await listChainBackups(backups, cluster);
  const end = target.settled?.index ?? Math.max(0, ...logs.map(({ last }) => last.index));
  const all = [...findStarts(logs, archived)].sort((a, b) => a.index - b.index);
  const latest = all.findLast(({ index }) => index <= end)?.index ?? 0;
  const starts = all.filter(({ index }) => index >= Math.min(latest, end - entriesMax));
  for (const start of starts) {
    const replayed = await replay(start, { target, logs, createObserver });
    if (replayed.ok) return replayed;
    problems.add(replayed.error);
  }
  return fail(joinText(uniqueTexts(problems), '; ') || backupMessages.noCoveringFile);
}

function* findStarts(
  logs: readonly Inspection[],
  archived: readonly ChainBackup[],
): Generator<ReplayStart, void> {
  const initialState = async (): Promise<Result<StoreState, string>> => ok(createInitialState());
  const newest = zxid(Number(archived.at(-1)?.title.zxid ?? 0));
  const query = { upTo: logs.length === 0 ? newest : unreachableZxid, archived, logs };
  for (const chain of chainsFrom(logOrigin, query)) yield { index: 0, state: initialState, chain };
  for (const backup of archived) {
    const state = async (): Promise<Result<StoreState, DisplayText>> => {
      const loaded = await loadBackup(backup.file);
      return loaded.state === null
        ? fail(backupMessages.fileIsTreeOnly({ file: backup.file }))
        : ok(loaded.state);
    };
    for (const chain of chainsFrom(backup.point, query)) yield { index: backup.point.index, state, chain };
  }
  for (const log of logs) {
    for (const snapshot of log.snapshots.list()) {
      if (snapshot.index < log.base.index) continue;
      yield { index: snapshot.index, state: async () => loadSnapshot(log, snapshot), chain: [] };
    }
  }
}

async function replay(
  { state, chain }: ReplayStart,
  options: {
    readonly target: ReplayTarget;
    readonly logs: readonly Inspection[];
    readonly createObserver: (state: StoreState) => ReplayObserver;
  },
): Promise<Result<StoreState, DisplayText>> {
  try {
    const initial = await state();
    if (!initial.ok) return initial;
    const target = { ...options.target, observer: options.createObserver(initial.value) };
    for (const backup of chain) {
      const reached = replayTo(initial.value, [await openJournal(backup)], target);
      if (reached.ok) return initial;
    }
    const reached = replayTo(initial.value, options.logs, target);
    return reached.ok ? initial : reached;
  } catch (failure) {
    // Another chain may not need this file.
    if (failure instanceof UnusableFile)
      return fail(backupMessages.fileSkipped({ file: failure.file, problem: errorText(failure) }));
    throw failure;
  }
}
