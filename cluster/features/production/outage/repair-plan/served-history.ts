/**
 * Decides whether the data files have the history that a connection has observed. Their last zxid cannot show that,
 * because servers that start from an old copy, or from none, reach a higher one.
 */
import { epochZxids, includesIndex } from '#api/history/log-ranges.ts';
import { parseDataFileName } from '#base/data-file-name.ts';
import type { ReachedZxid, ServedState } from './reached-zxid.ts';
import type { DataFiles, RepairSituation } from './situation.ts';

type Sign = Pick<ReachedZxid, 'zxid' | 'atMs'> & { readonly served: ServedState };

/** By how much a leader's clock may be set back within an epoch, and may be ahead of this computer's. */
const clockMs = { stepMax: 1_000, aheadMax: 5_000 };

const runWith = ({ runs = [] }: DataFiles, zxid: number) =>
  runs.find(({ first, last }) => first <= zxid && zxid <= last);

/** The logs go from an earlier transaction to the first of a later epoch, without a snapshot that could hold it. */
function skips(copy: DataFiles, zxid: number): boolean {
  const { runs = [], listing } = copy;
  const next = runs.find(({ last }) => last >= zxid);
  if (next === undefined || next.first <= zxid || next.first % epochZxids !== 1) return false;
  const snapshots = listing.names.flatMap((name) => {
    const file = parseDataFileName(name);
    return file?.kind === 'snapshot' ? file.zxid : [];
  });
  const hasEarlier = runs[0] !== next || snapshots.some((it) => it < zxid);
  return hasEarlier && !snapshots.some((it) => it >= zxid && it < next.first);
}

function isOtherHistory(copy: DataFiles, { zxid, served: { stamp } }: Sign): boolean {
  if (skips(copy, zxid)) return true;
  if (stamp === null) return false;
  const beganAtMs = runWith(copy, stamp.zxid)?.firstTimeMs ?? 0;
  return beganAtMs > stamp.timeMs + clockMs.stepMax || skips(copy, stamp.zxid);
}

function holds(copy: DataFiles, sign: Sign, { earlier }: RepairSituation): boolean {
  // A backup has no logs, so only its zxid can be compared.
  if (!copy.hasLogs) return earlier?.copies.includes(copy) === true && copy.lastZxid >= sign.zxid;
  const run = runWith(copy, sign.zxid);
  if (run === undefined || isOtherHistory(copy, sign)) return false;
  return !sign.served.isLost || run.firstTimeMs <= (sign.atMs ?? 0) + clockMs.aheadMax;
}

/**
 * A loss that the connection has found ends only with a copy that has the transaction. Otherwise the files must show
 * the loss, because old logs are purged. `endZxid` is the last transaction that they or a server's memory may have.
 */
export function lacksServedHistory(
  sign: Sign,
  { copies, endZxid }: { readonly copies: readonly DataFiles[]; readonly endZxid: number },
  situation: RepairSituation,
): boolean {
  if (includesIndex(situation.givenUp, sign.zxid) || copies.some((it) => holds(it, sign, situation)))
    return false;
  return sign.served.isLost || sign.zxid > endZxid || copies.some((it) => isOtherHistory(it, sign));
}
