/** Resolves `--survivor`, `--before` and `--up-to` to a history and a transaction. */
import { resolve } from 'node:path';
import { clipRanges, epochOf } from '#api/history/log-ranges.ts';
import type { CopiesSelection } from '#api/outage/data-copies.ts';
import { assert } from '#base/assert.ts';
import { hex } from '#base/ids.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { lastPartOf } from './last-part.ts';
import { readRuns } from './read-runs.ts';
import { usableBases } from './rebuild-tree.ts';
import { branchOf, type RelatedHistory } from './relate-histories.ts';
import { gapsAfter } from './replay-history.ts';
import type { Scan } from './scan-copies.ts';
import type { History } from './trace-history.ts';

export const historyLetter = (index: number): string => String.fromCharCode(65 + index);

/** The candidate that ZooKeeper loads from a single copy, or else the one with the most writes that the others lack. */
export function recommendedHistory(
  histories: readonly RelatedHistory[],
  { copies: [copy, other] }: Scan,
): RelatedHistory {
  const candidates = histories.filter(({ isCandidate }) => isCandidate);
  const lost = (kept: History) => candidates.reduce((sum, other) => sum + branchOf(other, kept).writes, 0);
  const ranked = candidates.toSorted((a, b) => lost(a) - lost(b));
  const best =
    (copy !== undefined && other === undefined ? lastPartOf(copy, ranked)?.history : undefined) ?? ranked[0];
  assert(best !== undefined, 'the first history is always a candidate');
  return best;
}

/** Throws `Refusal`. */
export function findSurvivor(
  survivor: string,
  { copies }: Scan,
  histories: readonly RelatedHistory[],
): { readonly history: RelatedHistory; readonly copy?: Copy } {
  const path = resolve(survivor)
    .replaceAll('\\', '/')
    .replace(/\/version-2$/, '');
  const [copy, ...others] =
    [
      copies.filter(({ name }) => name === survivor),
      copies.filter(({ myid }) => String(myid) === survivor),
      copies.filter(({ folders }) =>
        folders.some((folder) => `${folder}/`.replace(/:(?!\/)/, '/').startsWith(`${path}/`)),
      ),
      copies.filter(({ name }) => name.endsWith(`/${survivor}`)),
    ].find(({ length }) => length > 0) ?? [];
  const lettered = histories.find((_, index) => historyLetter(index) === survivor);
  if (copy === undefined && lettered !== undefined) return { history: lettered };
  // An incident has several copies of each server.
  if (copy === undefined || others.some(({ myid }) => myid === null || myid !== copy.myid))
    throw new Refusal(
      copiesErrors.unknownSurvivor({ survivor, names: copies.map(({ name }) => name).join(', ') }),
    );
  const candidates = histories.filter(({ isCandidate }) => isCandidate);
  const [history, ...equal] = new Set(
    candidates.length === 1
      ? candidates
      : [candidates, candidates.toReversed()].flatMap((list) =>
          [copy, ...others].map((it) => lastPartOf(it, list)?.history),
        ),
  );
  if (history === undefined || equal.length > 0)
    throw new Refusal(copiesErrors.undecidedSurvivor({ survivor }));
  return { history, copy };
}

/** Returns the last transaction to apply. Throws `Refusal` if the copies cannot give the state at the limit. */
export function findTarget(history: History, limit: CopiesSelection['limit']): number {
  const { last } = history.head;
  if (limit === null) return last;
  const { at, isInclusive } = limit;
  const exclusion = isInclusive ? 0 : 1;
  const to = at.kind === 'zxid' ? Number(at.zxid) - exclusion : lastZxidAt(history, at.timeMs - exclusion);
  if (to > last) throw new Refusal(copiesErrors.afterEnd({ last: hex(last) }));
  const target = clipRanges(history.known, { from: 0, to }).at(-1)?.to ?? 0;
  const [base = null] = usableBases(history, target);
  const earliest = history.snapshots.find((snapshot) => snapshot.last > target);
  const first = history.known[0]?.from ?? 0;
  const lacksStart =
    (base?.last ?? 0) === 0 && gapsAfter(base, history, Math.max(first, target))[0]?.from === first;
  if (lacksStart && earliest !== undefined)
    throw new Refusal(copiesErrors.beforeStart({ first: hex(earliest.last) }));
  if (at.kind === 'zxid' && epochOf(Number(at.zxid)) < epochOf(first))
    throw new Refusal(copiesErrors.beforeFirstEpoch({ zxid: hex(Number(at.zxid)), first: hex(first) }));
  return target;
}

/** A transaction of unknown time counts as earlier, so that it is reported as missing. */
function lastZxidAt({ runs, snapshots, head }: History, timeMs: number): number {
  const stamps = snapshots
    .flatMap((snapshot) => snapshot.stamps)
    .filter((stamp) => (stamp.timeMs ?? 0) > timeMs);
  const stamped = stamps.reduce((first, { zxid }) => Math.min(first, zxid), head.last + 1);
  for (const { scanner } of readRuns(runs.filter(({ lastTimeMs }) => lastTimeMs > timeMs)))
    if (scanner.timeMs > timeMs) return Math.min(stamped, scanner.zxid) - 1;
  return stamped - 1;
}
