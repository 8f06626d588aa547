/** Finds the transactions that a copy has outside the history of the quorum, even in files that it no longer loads. */
import type { IndexRange } from '#api/history/log.ts';
import { clipRanges, countIndexes } from '#api/history/log-ranges.ts';
import { escapeControls } from '#base/command-text.ts';
import { zxid as toZxid } from '#base/ids.ts';
import { endIdOf, importedIdOf } from '#features/production/outage/repair-plan/losses.ts';
import type { CopyBranch } from '#features/production/outage/repair-plan/situation.ts';
import type { Comparison } from '#features/shared/copies/compare-copies.ts';
import { otherBranches } from '#features/shared/copies/export-branch.ts';
import { doubtAbout, mustBeKept } from '#features/shared/copies/find-uncommitted.ts';
import { lastPartOf } from '#features/shared/copies/last-part.ts';
import { changesZnodes, type Run } from '#features/shared/copies/merge-logs.ts';
import { readRuns } from '#features/shared/copies/read-runs.ts';
import { rebuildTree } from '#features/shared/copies/rebuild-tree.ts';
import { branchOf, type RelatedHistory } from '#features/shared/copies/relate-histories.ts';
import { historyLetter } from '#features/shared/copies/select-state.ts';
import type { ProtocolFacts } from '#features/shared/copies/server-facts.ts';
import { copiesOf } from '#features/shared/copies/trace-history.ts';
import { finishReplay } from '#zookeeper-files/format/txn-replay.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { partsOf, toListed } from '#zookeeper-files/log/record-view.ts';
import type { EarlierEvidence } from './earlier-evidence.ts';

const writesNamedMax = 10;

export const endOf = ({ head }: RelatedHistory): string => endIdOf(head.last, head.lastTimeMs);

const loadedBy = (copy: Copy, { histories, main }: Comparison) => lastPartOf(copy, [main, ...histories]);

/** The same comparison, with the history and the tree of this copy as the main ones. */
export async function fromViewOf(copy: Copy | undefined, comparison: Comparison): Promise<Comparison> {
  const { scan, main: recommended } = comparison;
  const main = (copy && loadedBy(copy, comparison)?.history) ?? recommended;
  if (main === recommended) return comparison;
  const target = main.head.last;
  const tree = await rebuildTree(scan, main, target);
  finishReplay(tree.imported, toZxid(target));
  return { ...comparison, main, tree, target };
}

/**
 * Whether the files show where a history that no copy loads has left `main`. Without a log, an old snapshot can seem
 * to have writes of its own only because later transactions have removed their traces.
 */
export function isProvenBranch(history: RelatedHistory, comparison: Comparison): boolean {
  const { main, scan } = comparison;
  const { runs, common, ranges } = branchOf(history, main);
  return (
    scan.copies.some((copy) => loadedBy(copy, comparison)?.history === history) ||
    runs.some(({ writes }) => writes > 0) ||
    (ranges.length > 0 && [...main.epochEnds.values()].some(({ zxid }) => zxid === common))
  );
}

/** The ephemeral znodes that these transactions leave behind. No import restores them. */
export function ephemeralsIn(runs: readonly Run[], range: IndexRange): readonly string[] {
  const owners = new Map<string, bigint>();
  const closed = new Set<bigint>();
  for (const { scanner } of readRuns(runs, range)) {
    const { change, session } = scanner.txn();
    if (change.kind === 'closeSession') closed.add(session);
    for (const part of partsOf(change))
      if (part.kind === 'delete') owners.delete(part.path);
      else if (part.kind === 'create' && part.owner === 'session') owners.set(part.path, session);
  }
  return [...owners].flatMap(([path, session]) => (closed.has(session) ? [] : path));
}

function firstWrites(runs: readonly Run[], range: IndexRange): readonly string[] {
  const writes: string[] = [];
  for (const { scanner } of readRuns(runs, range)) {
    if (!changesZnodes(scanner)) continue;
    if (writes.length === writesNamedMax) return [...writes, '…'];
    const { operation, path } = toListed(scanner.txn());
    if (path !== null) writes.push(escapeControls(`${operation} ${path}`));
  }
  return writes;
}

/** The histories whose changes to persistent znodes are not all in the tree of `view`. */
async function differingHistories(view: Comparison, kept: readonly RelatedHistory[]) {
  const letters: string[] = [];
  for await (const { history, paths } of kept.length > 0 ? otherBranches(view) : [])
    if (Object.values(paths).some(({ length }) => length > 0)) letters.push(history);
  return kept.filter((it) => letters.includes(historyLetter(view.histories.indexOf(it))));
}

interface Circumstances {
  readonly facts: ProtocolFacts;
  readonly confirmed: readonly string[];
  /** The copy of a serving server, whose history is then `main`. */
  readonly reference: Copy | undefined;
}

/** Without a serving server, it is open which history will be kept, so the result has only proposals. */
export async function findBranches(
  view: Comparison,
  { facts, confirmed, reference }: Circumstances,
): Promise<ReadonlyMap<Copy, readonly CopyBranch[]>> {
  const { histories, main, scan } = view;
  const own = histories.filter((it) => !it.enteredBy && it.relation?.kind !== 'altered');
  const kept = own.filter((it) => mustBeKept(it, view, facts));
  const proven = kept.filter((it) => reference !== undefined && it !== main && isProvenBranch(it, view));
  const differing = await differingHistories(view, proven);
  const served = (reference && loadedBy(reference, view)?.part.last) ?? 0;
  function startOf(history: RelatedHistory): number | undefined {
    if (!kept.includes(history) && history.proposals) return history.proposals.from;
    // The incident must record possibly committed proposals now, because the repair can remove the evidence.
    if (reference === undefined && history !== main && !history.isCandidate && history.proposals)
      return history.proposals.from;
    if (history === main) return reference && served + 1;
    return proven.includes(history) ? branchOf(history, main).common + 1 : undefined;
  }
  const found = new Map<Copy, CopyBranch[]>(scan.copies.map((copy) => [copy, []]));
  for (const history of own) {
    const start = startOf(history);
    if (start === undefined) continue;
    const [endId, doubt] = [endOf(history), kept.includes(history) ? doubtAbout(history, view, facts) : null];
    const isImported = confirmed.includes(importedIdOf(endId));
    for (const [copy, branches] of found) {
      const to = [...history.parts].reduce(
        (end, it) => (copiesOf(it).includes(copy) ? Math.max(end, it.last) : end),
        0,
      );
      const ranges = clipRanges(history.known, { from: start, to });
      const [{ from } = { from: 0 }] = ranges;
      if (from === 0) continue;
      branches.push({
        from,
        to,
        transactions: countIndexes(ranges),
        writes: firstWrites(history.runs, { from, to }),
        endId,
        serverId: copy.myid,
        doubt,
        proposalsId: history.proposals?.id,
        isContinuation: history === main && doubt !== null,
        isInOldFiles: loadedBy(copy, view)?.history !== history,
        lacksChanges:
          doubt === null ||
          (history !== main &&
            !isImported &&
            (differing.includes(history) || ephemeralsIn(history.runs, { from, to }).length > 0)),
      });
    }
  }
  return found;
}

/**
 * The histories that count as a difference between servers, although a server has them only in files that it no longer
 * loads. For example, server 3 has joined a stale leader by a snapshot, and only its old log has the lost writes.
 */
export function openInOldFiles(
  { histories, main }: Comparison,
  branches: ReadonlyMap<Copy, readonly CopyBranch[]>,
  { earlier, confirmed, reference }: Omit<Circumstances, 'facts'> & { readonly earlier: EarlierEvidence },
): readonly RelatedHistory[] {
  const undecided = histories.filter(
    (it) => ![endOf(it), importedIdOf(endOf(it))].some((id) => confirmed.includes(id)),
  );
  // An import needs a serving quorum. Without one, such histories are left to the verification.
  if (reference === undefined) return undecided.filter((it) => it === main);
  return undecided.filter((history) => {
    const held = [...branches].flatMap(([copy, own]) =>
      own.flatMap((it) =>
        it.endId === endOf(history) ? { ...it, isEarlier: earlier.copies.includes(copy) } : [],
      ),
    );
    // The verification compares the znodes of the earlier copies.
    const isVerified = held.some((it) => it.isEarlier && it.to === history.head.last);
    return !isVerified && held.some(({ lacksChanges }) => lacksChanges);
  });
}
