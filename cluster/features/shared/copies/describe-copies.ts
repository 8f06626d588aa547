/** Describes each copy and each history in relation to the selected or recommended history. */

import type { IndexRange } from '#api/history/log.ts';
import { clipRanges, countIndexes, epochZxids, subtractRanges } from '#api/history/log-ranges.ts';
import type { ComparedCopy, ComparedHistory, ZxidRange } from '#api/outage/data-copies.ts';
import { majorityOf } from '#base/majority.ts';
import { copiesMessages as messages } from '#i18n/messages/copies.en.ts';
import { type Copy, listUnread, readNumberIn } from '#zookeeper-files/input/group-copies.ts';
import { epochDamage } from './epoch-damage.ts';
import { lastPartOf } from './last-part.ts';
import { allZxids, listTransactions } from './read-runs.ts';
import { branchOf, type RelatedHistory } from './relate-histories.ts';
import { type Base, coveredBy } from './replay-history.ts';
import type { Scan } from './scan-copies.ts';
import { historyLetter } from './select-state.ts';
import { copiesOf, type History, rangesOfRuns } from './trace-history.ts';

export interface ComparedScan {
  readonly scan: Scan;
  readonly histories: readonly RelatedHistory[];
  readonly main: RelatedHistory;
}

const damageListedMax = 100;

export const toZxidRange = ({ from, to }: IndexRange): ZxidRange => ({ from: String(from), to: String(to) });

export function describeHistories({ histories, main, scan }: ComparedScan): ComparedHistory[] {
  const rivals = histories.filter((other) => other !== main && other.isCandidate);
  return histories.map((history, index) => {
    const [branch] = (history === main ? rivals : [main])
      .map((other) => branchOf(history, other))
      .sort((a, b) => a.common - b.common);
    const holders = new Set(
      history.enteredBy ??
        (branch?.parts ?? [...history.parts]).filter(({ last }) => last > 0).flatMap(copiesOf),
    );
    const relation = history.relation ?? main.relation;
    // The reason describes the history with the lower zxid, whichever of the two is selected.
    const kind = history.relation === null && relation?.kind !== 'unknown' ? 'diverged' : relation?.kind;
    return {
      id: historyLetter(index),
      relation: history === main ? 'main' : (kind ?? 'unknown'),
      why: history.relation?.why ?? '',
      isCandidate: history.isCandidate,
      copies: scan.copies.filter((copy) => holders.has(copy)).map(({ name }) => name),
      commonZxid: String(branch?.common ?? history.head.last),
      lastZxid: String(history.head.last),
      lastTimeMs: history.head.lastTimeMs || null,
      transactions: countIndexes(branch?.ranges ?? []),
      writes: branch?.writes ?? 0,
      entries: listTransactions(branch?.runs ?? []),
    };
  });
}

/** `wrong` lists valid snapshots of an incorrect tree. */
export function describeCopy(
  copy: Copy,
  { scan, histories, main }: ComparedScan,
  wrong: readonly Base[],
): ComparedCopy {
  const first = histories.find(({ enteredBy }) => enteredBy?.includes(copy)) ?? main;
  const ordered = [first, ...histories.filter((other) => other !== first)];
  const own = lastPartOf(copy, ordered);
  const history = own?.history ?? main;
  const { gaps, usable } = findUsable(copy, scan, history, { last: own?.part.last ?? 0, wrong });
  const damage = damageOf(copy, scan, wrong, own?.part.last ?? 0);
  const runs = scan.runs.filter(({ copies }) => copies.includes(copy));
  const letterOf = (of: RelatedHistory) => historyLetter(histories.indexOf(of));
  const after = (zxid: number) => countIndexes(clipRanges(history.known, { ...allZxids, from: zxid + 1 }));
  const state = damage.length + gaps.length > 0 ? 'damaged' : own === null ? 'empty' : 'intact';
  const epoch = (value: Copy['currentEpoch']) => (typeof value === 'number' ? value : null);
  return {
    name: copy.name,
    folders: [...copy.folders],
    myid: copy.myid,
    currentEpoch: epoch(copy.currentEpoch),
    acceptedEpoch: epoch(copy.acceptedEpoch),
    state: copy.data.kind === 'unknown' ? 'unknown' : state,
    unread: listUnread([copy]),
    history: own && letterOf(history),
    lastZxid: own && String(own.part.last),
    lastTimeMs: own?.part.lastTimeMs || null,
    isNewest: own?.history === main && own.part.last === main.head.last,
    usableZxid: String(usable),
    lostTransactions: after(usable) + countElsewhere(history, histories),
    ranges: ordered.flatMap((of) =>
      rangesOfRuns(runs.filter((run) => ordered.find(({ parts }) => parts.has(run)) === of)).map((range) => ({
        ...toZxidRange(range),
        history: letterOf(of),
      })),
    ),
    gaps: gaps.map(toZxidRange),
    snapshots: copy.snapshots.map(({ file, path, zxid }) => {
      const valid = scan.snapshots.find((snapshot) => snapshot.path === path);
      return {
        file,
        zxid: String(valid?.zxid ?? zxid),
        isValid: valid !== undefined && !wrong.includes(valid),
      };
    }),
    damage,
  };
}

/**
 * Counts the transactions that only other histories have, each once. Writes that look uncommitted count too, because
 * a server that was restored from an old copy gives acknowledged writes that appearance.
 */
function countElsewhere(own: History, histories: readonly RelatedHistory[]): number {
  const counted = [own];
  let count = 0;
  for (const other of histories) {
    const hasWrites = other.relation?.kind !== 'altered' && branchOf(other, own).writes > 0;
    if (!other.isCandidate && !hasWrites) continue;
    count += Math.min(...counted.map((it) => countIndexes(branchOf(other, it).ranges)));
    counted.push(other);
  }
  return count;
}

function findUsable(
  copy: Copy,
  scan: Scan,
  history: History,
  { last, wrong }: { readonly last: number; readonly wrong: readonly Base[] },
): { readonly gaps: readonly IndexRange[]; readonly usable: number } {
  const base =
    history.snapshots.findLast((snapshot) => snapshot.copy === copy && !wrong.includes(snapshot)) ?? null;
  const from = coveredBy(base, history) + 1;
  const logged = rangesOfRuns(history.runs.filter(({ copies }) => copies.includes(copy)));
  const needed = clipRanges(history.known, { from, to: last });
  const gaps = subtractRanges(needed, logged).filter(
    (gap) => !(gap.from === needed[0]?.from && isDiscardedTail(gap, copy, scan, history)),
  );
  // ZooKeeper also stops at a record of which only the length is wrong, and skips the rest of that file.
  const stops = scan.logs
    .filter((log) => log.copy === copy && log.last >= from)
    .flatMap((log) =>
      log.damage
        .filter(({ afterZxid }) => afterZxid < log.last)
        .map(({ afterZxid }) => afterZxid || log.zxid - 1),
    );
  const to = Math.max(from - 1, Math.min(last, (gaps[0]?.from ?? last + 1) - 1, ...stops));
  return { gaps, usable: clipRanges(history.known, { from: 0, to }).at(-1)?.to ?? 0 };
}

/**
 * Whether `gap`, which follows the copy's snapshot, holds only proposals that no server needs. For example, the first
 * leader logs a `createSession` and crashes. Its followers have only `snapshot.100000000`, and go on with epoch 2.
 * No log shows where epoch 1 ended, and no tree shows whether that proposal was applied.
 */
function isDiscardedTail(gap: IndexRange, copy: Copy, scan: Scan, { runs }: History): boolean {
  const proposals = runs.filter(({ first, last }) => first >= gap.from && last <= gap.to);
  const next = runs.find(({ first }) => first > gap.to);
  const isLogged = subtractRanges([gap], rangesOfRuns(proposals)).length === 0;
  const beginsNextEpoch = next?.copies.includes(copy) === true && next.first % epochZxids === 1;
  const hasWrites = proposals.some(({ writes }) => writes > 0);
  const isOnMajority = proposals.some(({ copies }) => copies.length >= majorityOf(scan.copies.length));
  return isLogged && beginsNextEpoch && !hasWrites && !isOnMajority;
}

function damageOf(copy: Copy, scan: Scan, wrong: readonly Base[], lastZxid: number): ComparedCopy['damage'] {
  const snapshots = [
    ...scan.invalidSnapshots,
    ...wrong.flatMap((base) => (base === null ? [] : { ...base, problem: messages.wrongSnapshot })),
  ];
  return [
    ...epochDamage((file) => readNumberIn(copy.files, file), lastZxid).map((found) => ({
      ...found,
      zxid: null,
    })),
    ...snapshots
      .filter((snapshot) => snapshot.copy === copy)
      .map(({ file, zxid, problem }) => ({ file, offset: null, zxid: String(zxid), what: problem })),
    ...scan.logs
      .filter((log) => log.copy === copy)
      .flatMap(({ file, zxid, damage }) =>
        damage.map(({ offset, afterZxid, problem }) => ({
          file,
          offset,
          zxid: String(afterZxid === 0 ? zxid : afterZxid + 1),
          what: problem ?? (offset === 0 ? messages.emptyLog : messages.tornRecord),
        })),
      ),
  ].slice(0, damageListedMax);
}
