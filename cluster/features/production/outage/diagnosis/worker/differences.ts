/** Finds the transactions that each copy lacks of each other copy. */

import { clipRanges, countIndexes } from '#api/history/log-ranges.ts';
import type { Difference } from '#features/production/outage/repair-plan/situation.ts';
import type { Comparison } from '#features/shared/copies/compare-copies.ts';
import { mustBeKept } from '#features/shared/copies/find-uncommitted.ts';
import { lastIncluded } from '#features/shared/copies/idle-epoch.ts';
import { lastPartOf } from '#features/shared/copies/last-part.ts';
import { branchOf, type RelatedHistory } from '#features/shared/copies/relate-histories.ts';
import type { ProtocolFacts } from '#features/shared/copies/server-facts.ts';
import { copiesOf } from '#features/shared/copies/trace-history.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';

export const noDifference: Difference = {
  transactions: 0,
  writes: 0,
  isContinuation: true,
  isDiverged: false,
};

/** The transactions in files that a server no longer loads count only if they belong to one of `openInOldFiles`. */
export function differenceFinder(
  comparison: Comparison,
  facts: ProtocolFacts,
  openInOldFiles: readonly RelatedHistory[],
): (copy: Copy, other: Copy) => Difference {
  const { histories, scan } = comparison;
  const kept = histories.filter((it) => mustBeKept(it, comparison, facts));
  const main = kept.includes(comparison.main) ? comparison.main : (kept[0] ?? comparison.main);
  const ordered = [main, ...histories.filter((other) => other !== main)];
  const loaded = new Map(
    scan.copies.map((copy) => {
      const { history = main, part } = lastPartOf(copy, ordered) ?? {};
      return [copy, { history, last: part ? lastIncluded(copy, history, part.last) : 0 }];
    }),
  );
  const loadedBy = (copy: Copy) => loaded.get(copy) ?? { history: main, last: 0 };

  function missingIn(history: RelatedHistory, copy: Copy, other: Copy): Difference {
    const [{ history: own, last }, { history: theirs }] = [loadedBy(copy), loadedBy(other)];
    const common = history === own ? last : Math.min(last, branchOf(history, own).common);
    const held = [...history.parts].filter(
      (it) => copiesOf(it).includes(other) && (theirs.parts.has(it) || openInOldFiles.includes(history)),
    );
    const [latest] = held.sort((a, b) => b.last - a.last);
    const to = latest?.last ?? 0;
    const transactions = to > common ? countIndexes(clipRanges(history.known, { from: common + 1, to })) : 0;
    const others = history.runs
      .filter((run) => run.first > common && run.last <= to)
      .reduce((sum, run) => sum + run.last - run.first + 1 - run.writes, 0);
    const hasLeft = own.enteredBy?.includes(copy) === true && to > own.head.last;
    return {
      transactions,
      writes: transactions - others,
      isContinuation: common === last && !hasLeft,
      isDiverged: common < last && [own, history].some(({ relation }) => relation?.kind === 'diverged'),
      ...(latest !== undefined && !theirs.parts.has(latest) && { isInOldFiles: true }),
    };
  }

  return (copy, other) => {
    const [missing = noDifference] = kept
      .map((history) => missingIn(history, copy, other))
      .filter(({ transactions }) => transactions > 0)
      .sort((a, b) => Number(a.isContinuation) - Number(b.isContinuation) || b.writes - a.writes);
    const [own, { history, last: to }] = [loadedBy(copy), loadedBy(other)];
    const { from = Number.POSITIVE_INFINITY } = (!kept.includes(history) && history.proposals) || {};
    const hasThem = history === own.history && own.last >= to;
    return hasThem || to < from ? missing : { ...missing, proposals: { from, to } };
  };
}
