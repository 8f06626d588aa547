/** Finds what was known before a repair and is not in the tree that the servers' files now give. */
import type { IndexRange } from '#api/history/log.ts';
import { clipRanges, countIndexes, epochZxids, includesIndex } from '#api/history/log-ranges.ts';
import { escapeControls } from '#base/command-text.ts';
import { hex } from '#base/ids.ts';
import { ancestorsOf, rootPath } from '#base/path.ts';
import { withFileContext } from '#control/jobs/unusable-file.ts';
import { readRange } from '#engine/runtime/text-file.ts';
import { compareTrees, hasSameData, resolveInSubtree } from '#engine/store/merge/compare-trees.ts';
import { pathList } from '#features/production/outage/repair-plan/names.ts';
import type { Discrepancy } from '#features/production/outage/repair-plan/situation.ts';
import type { Comparison } from '#features/shared/copies/compare-copies.ts';
import { otherBranches } from '#features/shared/copies/export-branch.ts';
import { mustBeKept } from '#features/shared/copies/find-uncommitted.ts';
import { lastPartOf } from '#features/shared/copies/last-part.ts';
import { allZxids, readRuns } from '#features/shared/copies/read-runs.ts';
import { branchOf } from '#features/shared/copies/relate-histories.ts';
import { historyLetter } from '#features/shared/copies/select-state.ts';
import type { ProtocolFacts } from '#features/shared/copies/server-facts.ts';
import { copiesOf, type History, rangesOfRuns } from '#features/shared/copies/trace-history.ts';
import { readBundle } from '#features/shared/tree-files/worker/read-bundle.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { endOf, ephemeralsIn, isProvenBranch } from './branches.ts';
import type { EarlierEvidence } from './earlier-evidence.ts';

/** `comparison` has the tree of `reference`, the copy of a serving server, or else that which a recovery would give. */
export async function findDiscrepancies(
  comparison: Comparison,
  earlier: EarlierEvidence,
  reference: Copy | undefined,
  facts: ProtocolFacts,
): Promise<readonly Discrepancy[]> {
  const served = earlier.served
    .filter(
      ({ zxid }) =>
        zxid % epochZxids !== 0 && !comparison.histories.some(({ known }) => includesIndex(known, zxid)),
    )
    .map(
      ({ file, zxid }): Discrepancy => ({
        kind: 'served',
        zxid,
        what: messages.servedLost({ file: escapeControls(file), zxid: hex(zxid) }),
      }),
    );
  const branches = await compareBranches(comparison, earlier, facts);
  const found = [...(reference === undefined ? [] : branches.found), ...served];
  for (const file of earlier.exports)
    found.push(...(await withFileContext(file, () => compareExport(comparison, file, branches.paths))));
  return found;
}

/** The paths that clients have deleted after that zxid and that time. */
function deletedAfter({ runs }: History, zxid: number, timeMs: number): ReadonlySet<string> {
  const paths = new Set<string>();
  for (const { scanner } of readRuns(
    runs.filter(({ lastTimeMs }) => lastTimeMs > timeMs),
    { ...allZxids, from: zxid + 1 },
  )) {
    const { change } = scanner.txn();
    for (const part of change.kind === 'multi' ? change.parts : [change])
      if (part.kind === 'delete' && scanner.timeMs > timeMs) paths.add(part.path);
  }
  return paths;
}

/** An import gives the changes of another history new zxids, so they are compared znode by znode. */
async function compareBranches(comparison: Comparison, { copies }: EarlierEvidence, facts: ProtocolFacts) {
  const { histories, main, tree } = comparison;
  const knownUntilMs = Math.max(
    0,
    ...copies.map((copy) => lastPartOf(copy, histories)?.part.lastTimeMs ?? 0),
  );
  const found: Discrepancy[] = [];
  const compared = new Set<string>();
  for await (const { history: letter, last: zxid, paths } of otherBranches(comparison)) {
    const history = histories.find((_, index) => historyLetter(index) === letter);
    if (history === undefined || !mustBeKept(history, comparison, facts)) continue;
    if (!isProvenBranch(history, comparison)) continue;
    const { parts, common, runs } = branchOf(history, main);
    for (const path of Object.values(paths).flat()) compared.add(path);
    if (!parts.flatMap(copiesOf).some((copy) => copies.includes(copy))) continue;
    const deleted = deletedAfter(main, common, knownUntilMs);
    const isLater = (path: string) =>
      deleted.has(path) || (tree.imported.tree.get(path)?.mtimeMs ?? 0) > knownUntilMs;
    const lists = [
      ['znodes', messages.znodesMissing, [...paths.added.filter((path) => !isLater(path)), ...paths.changed]],
      ['znodes', messages.deletionsUndone, paths.deleted],
      ['conflicts', messages.conflictsKept, paths.changedInBoth.filter((path) => !isLater(path))],
      ['conflicts', messages.ephemeralsMissing, ephemeralsIn(runs, { ...allZxids, from: common + 1 })],
      ['superseded', messages.superseded, paths.changedInBoth.filter(isLater)],
    ] as const;
    for (const [kind, text, list] of lists)
      if (list.length > 0) found.push({ kind, zxid, endId: endOf(history), what: text(pathList(list)) });
  }
  return { found, paths: compared };
}

/** A znode may differ from the export if a later transaction has changed it. `reported` are those of other histories. */
async function compareExport(
  {
    main,
    histories,
    tree: {
      imported: { tree },
    },
  }: Comparison,
  file: string,
  reported: ReadonlySet<string>,
): Promise<readonly Discrepancy[]> {
  const { imported, path, unreadable = [] } = await readBundle(file);
  const zxid = Number(/"zxid":"(\d+)"/.exec(String(readRange(file, 0, 4_096)))?.[1] ?? 0);
  const isContinued = includesIndex(main.known, zxid);
  const origin = isContinued ? undefined : histories.find(({ known }) => includesIndex(known, zxid));
  const since = origin === undefined ? zxid : branchOf(origin, main).common;
  const deleted = deletedAfter(main, since, 0);
  const countLater = (ranges: readonly IndexRange[]) =>
    countIndexes(clipRanges(ranges, { ...allZxids, from: since + 1 }));
  const lacksLogs = countLater(rangesOfRuns(main.runs)) < countLater(main.known);
  // Without the logs of the later transactions, only the parent shows a deletion.
  const mayBeDeleted = (at: string) =>
    (isContinued || origin !== undefined) &&
    lacksLogs &&
    ancestorsOf(at).some((it) => (tree.get(it)?.pzxid ?? 0) > since);
  const missing: string[] = [];
  const exported = { tree: imported.tree, path: rootPath, hasSystemZnodes: path === rootPath };
  for (const { below, what, before: now, after } of compareTrees({ tree, path }, exported)) {
    const at = resolveInSubtree({ path }, below);
    if (after === undefined || what === 'skipped' || reported.has(at) || unreadable.includes(below)) continue;
    const isSame = now !== undefined && (now.dataLength + after.dataLength === 0 || hasSameData(now, after));
    if (now === undefined ? !deleted.has(at) && !mayBeDeleted(at) : !isSame && now.mzxid <= since)
      missing.push(at);
  }
  const what = messages.exportedMissing({ file: escapeControls(file), ...pathList(missing) });
  return missing.length === 0 ? [] : [{ kind: 'exported', zxid, what }];
}
