/**
 * The ensemble's replicated state as it was at one moment: from the snapshots and logs of its members, and,
 * where they have forgotten, from backups and the entries in them.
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
  /** The ensemble's id, as backups of it tell. */
  readonly cluster: string;
  /** Data directories of members, the best one first. They may be at work. */
  readonly directories: readonly string[];
  /** Backups, of other ensembles too. */
  readonly backups: readonly string[];
  /** The backup to go on from to an earlier moment than the present; null: whatever leads there. */
  readonly from: string | null;
}

export interface Found {
  readonly state: StoreState;
  /** What holds the entries before it. */
  readonly sources: readonly EntrySource[];
}

/** Says who belongs to the ensemble, and nothing else. */
const foundingIndex = 1;

type Inspected = ReturnType<typeof inspectWal>;

/** The failure says what is in the way. Throws `UnusableFile` when it is the backup to go on from. */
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
    problems.add(backupMessages.noBackupLeads);
  }
  return fail(joinText(uniqueTexts(problems), '; '));
}

/** From one backup on, by what belongs to the same ensemble. */
async function stateAfter(
  file: string,
  moment: LaterMoment,
  { cluster, directories, backups }: Places,
): Promise<Result<Found, DisplayText>> {
  const title = await reading(file, () => readBackupTitle(file));
  const { upTo } = moment;
  const point = pointOf(title);
  if (point === null || title.cluster === null) throw new UnusableFile(file, backupMessages.holdsTreeWithout);
  if (Number(title.zxid) > upTo)
    throw new UnusableFile(
      file,
      backupMessages.takenAtAfter({ hex: hex(Number(title.zxid)), upTo: hex(upTo) }),
    );
  const problems = new Set<DisplayText>();
  const isOurs = title.cluster === cluster;
  // What is settled is a place in this ensemble's log.
  const settled = isOurs ? moment.settled : null;
  const logs = isOurs ? [...soundLogs(directories, { settled, problems })] : [];
  const { found: archived } = await readArchive(backups, title.cluster);
  const bases = [{ file, title, point }];
  const state = await fromBackups({ upTo, settled }, { bases, archived, logs, problems });
  if (state !== null) return ok({ state, sources: logs });
  return fail(joinText([...problems, backupMessages.nothingLeadsThere({ file })], '; '));
}

/** Logs that have the settled entry. The others go to `problems`. */
export function* soundLogs(
  directories: readonly string[],
  { settled, problems }: { readonly settled: LogPoint | null; readonly problems: Set<DisplayText> },
): Generator<Inspection, void> {
  for (const inspected of inspections(directories, settled)) {
    const flaw = inspected.ok ? flawOf(inspected.value, settled) : inspected.error.what;
    if (inspected.ok && flaw === null) yield inspected.value;
    else problems.add(backupMessages.directoryNoUse({ flaw }));
  }
}

/** One after the other, since each is read whole; where nobody knows what is settled, the furthest log first. */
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

/** A directory that does not have the settled entry may hold what was never committed, and lacks what was. */
function flawOf(inspection: Inspection, settled: LogPoint | null): DisplayText | null {
  if (settled === null || termAt(inspection, settled.index) === settled.term) return null;
  return backupMessages.logDoesNot({ index: settled.index, term: settled.term });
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
    return fail(backupMessages.goesBackEntry({ index: base.index }));
  const loaded = start === undefined ? ok(foundedState()) : loadSnapshot(inspection, start);
  if (!loaded.ok) return loaded;
  const replayed = replayTo(loaded.value, [inspection], moment);
  return replayed.ok ? begun(loaded.value, moment) : replayed;
}

/**
 * Before an ensemble's first transaction there was no empty tree: if it was founded anew, there was another ensemble.
 * Its tree comes in pieces.
 */
function begun(state: StoreState, { upTo }: Moment): Result<StoreState, DisplayText> {
  const { appliedIndex, staging, tree } = state;
  const isFounding = appliedIndex <= foundingIndex || staging.stage !== null;
  const isEmpty = (tree.get(rootPath)?.childNames().length ?? 0) <= 1;
  if (upTo === null || !isFounding || !isEmpty) return ok(state);
  return fail(backupMessages.thisEnsembleFounded({ upTo: hex(upTo) }));
}

type LaterMoment = Moment & { readonly upTo: Zxid };

interface Means {
  /** Where to begin, the best one first; null: at the beginning of the log. */
  readonly bases: readonly (Archived | null)[];
  readonly archived: readonly Archived[];
  readonly logs: readonly EntrySource[];
  readonly problems: Set<DisplayText>;
}

/** Null: none of them leads there. A file that is damaged is noted, and another way taken. */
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
        const { file, message } = failure;
        problems.add(backupMessages.cannotUsed({ file, message }));
        usable = usable.filter((one) => one.file !== file);
        if (file === base?.file) break;
      }
    }
  }
  return null;
}

/** Null: no way leads there from it. Throws `UnusableFile`. */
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
  if (state === null) throw new UnusableFile(file, backupMessages.holdsNothingBut2);
  return state;
}

/** The entries in a backup may be many: one after the other. */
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
