/**
 * Rebuilds the replicated state at a given point from members' snapshots and logs, using backups for entries
 * that were compacted.
 */

import { type DisplayText, joinText, uniqueTexts } from '../../../base/i18n/message.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { hex, type Zxid } from '../../../base/ids.ts';
import { rootPath } from '../../../base/path.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { createDisk } from '../../../node/disk.ts';
import { type Inspection, inspectWal } from '../../../wal/offline/inspect.ts';
import { type LogPoint, origin } from '../../../wal/point.ts';
import { foundedState, type StoreState } from '../../../zk/store-state.ts';
import { type EntrySource, type Moment, replayTo, termAt } from '../../recovery/worker/replay.ts';
import { loadSnapshot } from '../../recovery/worker/store-state.ts';
import { readBackupTitle } from '../file-format.ts';
import { type Archived, journalIn, pointOf, readArchive, waysFrom } from './archive.ts';
import { loadBackup } from './stored-tree.ts';
import { reading, UnusableFile } from './unusable-file.ts';

export interface Places {
  /** The cluster ID as stored in backup headers. */
  readonly cluster: string;
  /** Data directories in order of preference. Their members may be running. */
  readonly directories: readonly string[];
  /** Backup files, possibly including other ensembles. */
  readonly backups: readonly string[];
  /** The backup to replay from for a past target. Null selects one automatically. */
  readonly from: string | null;
}

export interface Found {
  readonly state: StoreState;
  /** Logs that hold the entries leading to this state. */
  readonly sources: readonly EntrySource[];
}

/** The bootstrap entry contains only the membership. */
const foundingIndex = 1;

type Inspected = ReturnType<typeof inspectWal>;

/** Throws `UnusableFile` if the backup in `from` is unsuitable. */
export async function stateAt(moment: Moment, places: Places): Promise<Result<Found, DisplayText>> {
  const { upTo } = moment;
  if (places.from !== null && upTo !== null) return stateAfter(places.from, { ...moment, upTo }, places);
  const problems = new Set<DisplayText>();
  const logs: Inspection[] = [];
  for (const inspection of soundLogs(places.directories, { settled: moment.settled, problems })) {
    const found = fromDirectory(inspection, moment);
    if (found.ok) return ok({ state: found.value, sources: [inspection] });
    problems.add(found.error);
    logs.push(inspection);
  }
  if (upTo !== null) {
    const { found: archived } = await readArchive(places.backups, places.cluster);
    const earlier = archived.filter(({ title }) => Number(title.zxid) <= upTo);
    const bases = [...earlier.toReversed(), null];
    const state = await fromBackups({ ...moment, upTo }, { bases, archived, logs, problems });
    if (state !== null) return ok({ state, sources: logs });
    problems.add(backupMessages.noCoveringBackup);
  }
  return fail(joinText(uniqueTexts(problems), '; '));
}

/** Uses only logs and backups of the ensemble that `file` belongs to. */
async function stateAfter(
  file: string,
  moment: LaterMoment,
  { cluster, directories, backups }: Places,
): Promise<Result<Found, DisplayText>> {
  const title = await reading(file, () => readBackupTitle(file));
  const { upTo } = moment;
  const point = pointOf(title);
  if (point === null || title.cluster === null) throw new UnusableFile(file, backupMessages.treeOnly);
  if (Number(title.zxid) > upTo)
    throw new UnusableFile(
      file,
      backupMessages.backupAfterTarget({ zxid: hex(Number(title.zxid)), target: hex(upTo) }),
    );
  const problems = new Set<DisplayText>();
  const isOurs = title.cluster === cluster;
  // The commit point applies only to this ensemble's log.
  const settled = isOurs ? moment.settled : null;
  const logs = isOurs ? [...soundLogs(directories, { settled, problems })] : [];
  const { found: archived } = await readArchive(backups, title.cluster);
  const bases = [{ file, title, point }];
  const state = await fromBackups({ upTo, settled }, { bases, archived, logs, problems });
  if (state !== null) return ok({ state, sources: logs });
  return fail(joinText([...uniqueTexts(problems), backupMessages.noChainFromBackup({ file })], '; '));
}

/** Yields logs that contain the commit point, and adds a problem for each other log. */
export function* soundLogs(
  directories: readonly string[],
  { settled, problems }: { readonly settled: LogPoint | null; readonly problems: Set<DisplayText> },
): Generator<Inspection, void> {
  for (const inspected of inspections(directories, settled)) {
    const flaw = inspected.ok ? flawOf(inspected.value, settled) : inspected.error.what;
    if (inspected.ok && flaw === null) yield inspected.value;
    else problems.add(backupMessages.directorySkipped({ problem: flaw }));
  }
}

/** Lazy, because each directory is read in full. Without a commit point, the most up-to-date log comes first. */
function* inspections(folders: readonly string[], settled: LogPoint | null): Generator<Inspected, void> {
  const inspect = (folder: string): Inspected => inspectWal(createDisk(folder));
  if (settled !== null) {
    for (const folder of folders) yield inspect(folder);
    return;
  }
  const last = (one: Inspected): LogPoint => (one.ok ? one.value.last : origin);
  yield* folders
    .map(inspect)
    .sort((one, other) => last(other).term - last(one).term || last(other).index - last(one).index);
}

/** A log without the commit point lacks committed entries and may hold uncommitted ones. */
function flawOf(inspection: Inspection, settled: LogPoint | null): DisplayText | null {
  if (settled === null || termAt(inspection, settled.index) === settled.term) return null;
  return backupMessages.commitPointMissing({ index: settled.index, term: settled.term });
}

function fromDirectory(inspection: Inspection, moment: Moment): Result<StoreState, DisplayText> {
  const { base, snapshots } = inspection;
  const start = snapshots
    .list()
    .find(
      ({ index, zxid }) =>
        index >= base.index &&
        (moment.settled === null || index <= moment.settled.index) &&
        (moment.upTo === null || zxid <= moment.upTo),
    );
  if (start === undefined && base.index !== 0)
    return fail(backupMessages.logCompacted({ index: base.index }));
  const loaded = start === undefined ? ok(foundedState()) : loadSnapshot(inspection, start);
  if (!loaded.ok) return loaded;
  const replayed = replayTo(loaded.value, [inspection], moment);
  return replayed.ok ? begun(loaded.value, moment) : replayed;
}

/**
 * Rejects a target before bootstrap completed. A rebuilt ensemble loads its tree in chunks, and clients never
 * saw the empty tree that precedes them.
 */
function begun(state: StoreState, { upTo }: Moment): Result<StoreState, DisplayText> {
  const { appliedIndex, staging, tree } = state;
  const isFounding = appliedIndex <= foundingIndex || staging.stage !== null;
  const isEmpty = (tree.get(rootPath)?.childNames().length ?? 0) <= 1;
  if (upTo === null || !isFounding || !isEmpty) return ok(state);
  return fail(backupMessages.targetBeforeBootstrap({ target: hex(upTo) }));
}

type LaterMoment = Moment & { readonly upTo: Zxid };

interface Means {
  /** Starting points in order of preference. Null is the start of the log. */
  readonly bases: readonly (Archived | null)[];
  readonly archived: readonly Archived[];
  readonly logs: readonly EntrySource[];
  readonly problems: Set<DisplayText>;
}

/** Returns null if the target is unreachable. Corrupt backups are added to `problems` and bypassed. */
async function fromBackups(
  moment: LaterMoment,
  { bases, archived, logs, problems }: Means,
): Promise<StoreState | null> {
  let usable = archived;
  for (const base of bases) {
    for (;;) {
      try {
        const state = await fromBase(base, moment, { archived: usable, logs, problems });
        if (state !== null) return state;
        break;
      } catch (failure) {
        if (!(failure instanceof UnusableFile)) throw failure;
        const { file, text } = failure;
        problems.add(backupMessages.fileSkipped({ file, problem: text }));
        usable = usable.filter((one) => one.file !== file);
        if (file === base?.file) break;
      }
    }
  }
  return null;
}

/** Returns null if no chain from `base` reaches the target. Throws `UnusableFile`. */
async function fromBase(
  base: Archived | null,
  moment: LaterMoment,
  { archived, logs, problems }: Omit<Means, 'bases'>,
): Promise<StoreState | null> {
  const { upTo } = moment;
  const isThere = base !== null && Number(base.title.zxid) === upTo;
  for (const by of isThere ? [[]] : waysFrom(base?.point ?? origin, { upTo, archived, logs })) {
    const state = base === null ? foundedState() : await stateIn(base);
    const replayed = await replayBy(by, { state, logs, moment });
    const reached = replayed.ok ? begun(state, moment) : replayed;
    if (reached.ok) return state;
    problems.add(reached.error);
  }
  return null;
}

async function stateIn({ file }: Archived): Promise<StoreState> {
  const { state } = await loadBackup(file);
  if (state === null) throw new UnusableFile(file, backupMessages.treeOnly);
  return state;
}

/** Loads one journal at a time to limit memory use. */
async function replayBy(
  by: readonly Archived[],
  {
    state,
    logs,
    moment,
  }: { readonly state: StoreState; readonly logs: readonly EntrySource[]; readonly moment: Moment },
): Promise<Result<null, DisplayText>> {
  for (const one of by) {
    const replayed = replayTo(state, [await journalIn(one)], moment);
    if (replayed.ok) return replayed;
  }
  return replayTo(state, logs, moment);
}
