/** Replays the log from the earliest state that members' files and backups connect to the target. */

import { errorText } from '../../../base/i18n/error.ts';
import { type DisplayText, joinText, uniqueTexts } from '../../../base/i18n/message.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { zxid } from '../../../base/ids.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { Inspection } from '../../../wal/offline/inspect.ts';
import { origin } from '../../../wal/point.ts';
import { foundedState, type StoreState } from '../../../zk/store-state.ts';
import { type Moment, replayTo, type Witness } from '../../recovery/worker/replay.ts';
import { loadSnapshot } from '../../recovery/worker/store-state.ts';
import { type Archived, journalIn, readArchive, waysFrom } from './archive.ts';
import { type Places, soundLogs } from './state-at.ts';
import { loadBackup } from './stored-tree.ts';
import { UnusableFile } from './unusable-file.ts';

/** Limits a replay to tens of seconds. */
const entriesMax = 2_000_000;
/** A zxid that no backup reaches, which forces every chain to end in a member's log. */
const endless = zxid(Number.MAX_SAFE_INTEGER);

interface Start {
  readonly index: number;
  readonly state: () => Promise<Result<StoreState, DisplayText>>;
  /** Backups that connect this state to the members' logs. */
  readonly by: readonly Archived[];
}

/** `createObserver` is called for each attempt with its initial state. */
export async function replayFromEarliest(
  moment: Moment,
  { directories, backups, cluster }: Omit<Places, 'from'>,
  watch: (state: StoreState) => Witness,
): Promise<Result<StoreState, DisplayText>> {
  const problems = new Set<DisplayText>();
  const logs: Inspection[] = [];
  for (const log of soundLogs(directories, { settled: moment.settled, problems })) {
    logs.push(log);
    if (log.base.index === 0) break;
  }
  const { found: archived } = await readArchive(backups, cluster);
  const end = moment.settled?.index ?? Math.max(0, ...logs.map(({ last }) => last.index));
  const starts = [...startsOf(logs, archived)]
    .filter(({ index }) => end - index <= entriesMax)
    .sort((one, other) => one.index - other.index);
  for (const start of starts) {
    const replayed = await replay(start, { moment, logs, watch });
    if (replayed.ok) return replayed;
    problems.add(replayed.error);
  }
  return fail(joinText(uniqueTexts(problems), '; ') || backupMessages.noCoveringFile);
}

function* startsOf(logs: readonly Inspection[], archived: readonly Archived[]): Generator<Start, void> {
  const founded = async (): Promise<Result<StoreState, string>> => ok(foundedState());
  const newest = zxid(Number(archived.at(-1)?.title.zxid ?? 0));
  const leads = { upTo: logs.length === 0 ? newest : endless, archived, logs };
  for (const by of waysFrom(origin, leads)) yield { index: 0, state: founded, by };
  for (const one of archived) {
    const state = async (): Promise<Result<StoreState, DisplayText>> => {
      const loaded = await loadBackup(one.file);
      return loaded.state === null
        ? fail(backupMessages.fileIsTreeOnly({ file: one.file }))
        : ok(loaded.state);
    };
    for (const by of waysFrom(one.point, leads)) yield { index: one.point.index, state, by };
  }
  for (const log of logs) {
    for (const snapshot of log.snapshots.list()) {
      if (snapshot.index < log.base.index) continue;
      yield { index: snapshot.index, state: async () => loadSnapshot(log, snapshot), by: [] };
    }
  }
}

async function replay(
  { state, by }: Start,
  options: {
    readonly moment: Moment;
    readonly logs: readonly Inspection[];
    readonly watch: (state: StoreState) => Witness;
  },
): Promise<Result<StoreState, DisplayText>> {
  try {
    const begun = await state();
    if (!begun.ok) return begun;
    const moment = { ...options.moment, witness: options.watch(begun.value) };
    for (const one of by) {
      const reached = replayTo(begun.value, [await journalIn(one)], moment);
      if (reached.ok) return begun;
    }
    const reached = replayTo(begun.value, options.logs, moment);
    return reached.ok ? begun : reached;
  } catch (failure) {
    // Another chain may not need this file.
    if (failure instanceof UnusableFile)
      return fail(backupMessages.fileSkipped({ file: failure.file, problem: errorText(failure) }));
    throw failure;
  }
}
