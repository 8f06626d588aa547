/** Jobs for choosing a restore point: list past changes to a subtree and compare two versions of a znode. */
import type { ApiError } from '../../../api/errors.ts';
import {
  type PastActs as ActsView,
  type PastZnode,
  pastActsMax,
  pastValueBytesMax,
} from '../../../api/moments.ts';
import { type DisplayText, joinText, uniqueTexts } from '../../../base/i18n/message.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { type Zxid, zxid } from '../../../base/ids.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { Inspection } from '../../../wal/offline/inspect.ts';
import { foundedState, type StoreState } from '../../../zk/store-state.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { replayTo } from '../../recovery/worker/replay.ts';
import { loadSnapshot } from '../../recovery/worker/store-state.ts';
import type { OwnMoment } from '../jobs.ts';
import { type Archived, journalIn, readArchive } from './archive.ts';
import { momentOf, notFound } from './moments.ts';
import { type OpenTree, openSource } from './open-source.ts';
import { PastActs, type Watched } from './past-acts.ts';
import { placeIn } from './place-in.ts';
import { soundLogs } from './state-at.ts';
import { loadBackup } from './stored-tree.ts';
import { answering } from './unusable-file.ts';

export function actsJob({ live, before, ...watched }: JobInput<'listActs'>): JobOutcome<'listActs'> {
  return answering(() =>
    before === null
      ? actsInLogs(live, watched)
      : actsInBackups({ live, before: zxid(Number(before)) }, watched),
  );
}

/** Replays from the oldest snapshot that a usable log continues. */
async function actsInLogs(live: OwnMoment, watched: Watched): Promise<Result<ActsView, ApiError>> {
  const moment = momentOf(live);
  const problems = new Set<DisplayText>();
  for (const log of soundLogs(live.directories, { settled: moment.settled, problems })) {
    const begun = oldestState(log, moment.settled?.index ?? log.last.index);
    if (!begun.ok) {
      problems.add(begun.error);
      continue;
    }
    const state = begun.value;
    const since = state.zxid;
    const witness = new PastActs(watched, () => state.tree);
    const replayed = replayTo(state, [log], { ...moment, upTo: null, witness });
    if (replayed.ok) return ok(viewOf(witness, since));
    problems.add(replayed.error);
  }
  return fail(notFound(joinText(uniqueTexts(problems), '; ')));
}

function oldestState(log: Inspection, settled: number): Result<StoreState, DisplayText> {
  const usable = log.snapshots.list().filter(({ index }) => index >= log.base.index && index <= settled);
  if (log.base.index === 0) return ok(foundedState());
  const oldest = usable.at(-1);
  return oldest === undefined
    ? fail(backupMessages.logCompacted({ index: log.base.index }))
    : loadSnapshot(log, oldest);
}

/** Replays the entries of the backup that contains the last transaction before `before`. */
async function actsInBackups(
  { live, before }: { readonly live: OwnMoment; readonly before: Zxid },
  watched: Watched,
): Promise<Result<ActsView, ApiError>> {
  const { found } = await readArchive(live.backups, live.cluster);
  for (const next of found.filter(({ title }) => Number(title.zxid) >= before - 1)) {
    const state = await stateBefore(next, found);
    if (state === null || state.zxid >= before - 1) continue;
    const since = state.zxid;
    const witness = new PastActs(watched, () => state.tree);
    const upTo = zxid(Math.min(before - 1, Number(next.title.zxid)));
    const replayed = replayTo(state, [await journalIn(next)], { settled: null, upTo, witness });
    if (replayed.ok) return ok(viewOf(witness, since));
  }
  return ok({ acts: [], more: false, since: null });
}

/** Returns null if the preceding backup is missing. */
async function stateBefore(
  { title: { follows } }: Archived,
  found: readonly Archived[],
): Promise<StoreState | null> {
  if (follows === null) return null;
  if (follows.index === 0) return foundedState();
  const earlier = found.find(({ point }) => point.index === follows.index && point.term === follows.term);
  return earlier === undefined ? null : (await loadBackup(earlier.file)).state;
}

function viewOf({ acts, more }: PastActs, since: Zxid): ActsView {
  return {
    acts: acts.slice(-pastActsMax).reverse(),
    more: more || acts.length > pastActsMax,
    since: String(since),
  };
}

export function znodeJob({ from, to, path }: JobInput<'readZnode'>): JobOutcome<'readZnode'> {
  return answering(async () => {
    const before = await openSource(from);
    if (!before.ok) return before;
    const one = znodeIn(before.value, path);
    if (!one.ok) return one;
    const after = await openSource(to);
    if (!after.ok) return after;
    const other = znodeIn(after.value, path);
    return other.ok ? ok({ from: one.value, to: other.value }) : other;
  });
}

function znodeIn(opened: OpenTree, path: string): Result<PastZnode | null, ApiError> {
  const place = placeIn(opened, path);
  if (!place.ok) return place;
  const znode = opened.tree.get(place.value);
  if (znode === undefined) return ok(null);
  const { data, dataLength, version, mtimeMs, acl } = znode;
  const bytes = data ?? new Uint8Array(0);
  const isLong = dataLength > pastValueBytesMax;
  return ok({
    data: isLong ? null : { base64: Buffer.from(bytes).toString('base64'), length: bytes.length },
    dataLength,
    version,
    modifiedAtMs: mtimeMs,
    acl: acl.acl.map(({ permissions, scheme, id }) => ({ permissions, scheme, id })),
  });
}
