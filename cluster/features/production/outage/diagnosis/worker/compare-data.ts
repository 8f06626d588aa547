/** Compares the transactions in the servers' data directories, with the code of `muster recover --from`. */

import type { ApiError } from '#api/errors.ts';
import { escapeControls } from '#base/command-text.ts';
import { ok, type Result } from '#base/result.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import type { Evidence } from '#features/production/outage/diagnosis/input/evidence.ts';
import { assembleEnsemble } from '#features/production/outage/diagnosis/servers/ensemble.ts';
import { hasUnsavedTree } from '#features/production/outage/diagnosis/servers/memory.ts';
import { dataOf, hasResponded, statusOf } from '#features/production/outage/diagnosis/servers/queries.ts';
import type { ServerData } from '#features/production/outage/diagnosis/servers/server-data.ts';
import type { DecisionOptions } from '#features/production/outage/diagnosis/situation/plan-context.ts';
import { importedIdOf } from '#features/production/outage/repair-plan/losses.ts';
import type { Discrepancy } from '#features/production/outage/repair-plan/situation.ts';
import {
  type Comparison,
  compareCopies,
  latestState,
  type Selection,
} from '#features/shared/copies/compare-copies.ts';
import { lastPartOf } from '#features/shared/copies/last-part.ts';
import { rebuildTree } from '#features/shared/copies/rebuild-tree.ts';
import { listVersionIn, serverLinesOf } from '#features/shared/copies/relate-histories.ts';
import { scanCopies } from '#features/shared/copies/scan-copies.ts';
import type { ProtocolFacts } from '#features/shared/copies/server-facts.ts';
import type { DisplayText } from '#i18n/message.ts';
import { concatText } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { CollectOptions } from '#zookeeper-files/input/collect-files.ts';
import { type Copy, listUnread } from '#zookeeper-files/input/group-copies.ts';
import { prefetch } from '#zookeeper-files/tree/file-checks.ts';
import { findBranches, fromViewOf, openInOldFiles } from './branches.ts';
import type { FoundCopy } from './data-folders.ts';
import { type CopyVerdict, describeData, plannedChecks } from './describe-data.ts';
import { differenceFinder, noDifference } from './differences.ts';
import type { EarlierEvidence } from './earlier-evidence.ts';
import { findDiscrepancies } from './find-discrepancies.ts';
import { findShortfall } from './find-shortfall.ts';
import { findProvenance, isStopped, type Provenance } from './foreign-inputs.ts';
import { checkedAgainstServers, divergentCopies } from './served-trees.ts';

interface Compared {
  readonly copies: ReadonlyMap<Copy, CopyVerdict>;
  readonly comparison: Comparison | null;
}

interface Options extends Pick<CollectOptions, 'onProgress'>, Pick<DecisionOptions, 'confirm' | 'without'> {
  readonly facts: ProtocolFacts;
  readonly isOneEnsemble: boolean;
}

const ownInputs: Provenance = { foreign: [], unproven: [] };

/** Adds the data and the damage of each server to the evidence, and what they lack of the earlier evidence. */
export async function compareData(
  current: readonly FoundCopy[],
  earlier: EarlierEvidence,
  evidence: Evidence,
  options: Options,
): Promise<Provenance> {
  const { onProgress, isOneEnsemble, facts, without = [] } = options;
  const withFiles = earlier.copies.filter(({ snapshots, logs }) => snapshots.length + logs.length > 0);
  const found = [...current, ...withFiles.map((copy) => ({ copy, files: new Map(), server: undefined }))];
  if (found.length === 0) return ownInputs;
  prefetch(current.flatMap(plannedChecks));
  const compared = await compare(found, evidence, {
    onProgress,
    only: earlier.exports.length === 0 ? [] : undefined,
  });
  const comparison = compared.ok ? compared.value.comparison : null;
  const provenance =
    comparison === null || isOneEnsemble
      ? ownInputs
      : await findProvenance({ current, earlier: withFiles, comparison }, facts, options);
  const foreignIds = provenance.foreignDisks?.ids ?? [];
  const isForeign = ({ server }: FoundCopy) => foreignIds.includes(server?.id ?? -1);
  // A running server with a later epoch would win the next election, whether or not the plan counts it.
  const isLeftOut = (it: FoundCopy) =>
    isForeign(it) && without.includes(it.server?.id ?? -1) && it.server && isStopped(it.server, evidence);
  if (current.some(isLeftOut))
    return compareData(
      current.filter((it) => !isLeftOut(it)),
      earlier,
      evidence,
      options,
    );
  const described = await describeAll(found, compared, evidence, onProgress);
  const foreignState = { kind: 'unknown', reasons: provenance.foreign } as const;
  for (const [one, { data, damage }] of described)
    if (one.server === undefined) evidence.earlierCopies.push(data);
    else evidence.documents.push(isForeign(one) ? { ...data, state: foreignState } : data, ...damage);
  if (!compared.ok || provenance.foreign.length > 0) return provenance;
  const dataOfCopy = new Map([...described].map(([{ copy }, { data }]) => [copy, data]));
  await relateCopies(comparison, dataOfCopy, { earlier, evidence }, options);
  return provenance;
}

async function describeAll(
  found: readonly FoundCopy[],
  compared: Result<Compared, ApiError>,
  evidence: Evidence,
  onProgress: Options['onProgress'],
) {
  const { comparison = null, copies } = compared.ok ? compared.value : {};
  const servers = found.flatMap(({ server }) => server ?? []);
  const serving = found.flatMap(({ server, copy }) => (server && hasResponded(server) ? copy : []));
  const divergent = comparison && (await divergentCopies(comparison, serving));
  const described = new Map<FoundCopy, Awaited<ReturnType<typeof describeData>>>();
  for (const one of found) {
    onProgress?.({ step: 'verifying', fraction: described.size / found.length });
    const { data, damage } = await describeData(one, copies?.get(one.copy), evidence);
    const history = lastPartOf(one.copy, comparison?.histories ?? [])?.history;
    const shortfall = one.server && findShortfall(data, one.server, { servers, history });
    const result: ServerData = compared.ok
      ? ((one.server &&
          checkedAgainstServers({ ...data, shortfall }, one.server, divergent?.get(one.copy))) ??
        data)
      : {
          ...data,
          state: { kind: 'unknown', reasons: [concatText`${compared.error.what} ${compared.error.todo}`] },
        };
    described.set(one, { data: result, damage });
  }
  return described;
}

interface Known {
  readonly earlier: EarlierEvidence;
  readonly evidence: Evidence;
}

/** The copy of the leader, or else of another server that serves the tree in its files. */
function findReference(described: ReadonlyMap<Copy, ServerData>, evidence: Evidence): Copy | undefined {
  const serving = assembleEnsemble(evidence).servers.filter(
    (it) => hasResponded(it) && dataOf(it) && !hasUnsavedTree(it),
  );
  const server = serving.find((it) => statusOf(it)?.mode === 'leader') ?? serving[0];
  return [...described].find(([, it]) => server && it === dataOf(server))?.[0];
}

/** Fills in what each copy lacks of the others, and what it has outside the history of the quorum. */
async function relateCopies(
  comparison: Comparison | null,
  described: ReadonlyMap<Copy, ServerData>,
  { earlier, evidence }: Known,
  { facts, confirm: confirmed = [] }: Options,
): Promise<void> {
  const hasEarlier = earlier.paths.length + earlier.exports.length > 0;
  const hasBranches = (comparison?.histories.length ?? 0) > 1;
  const reference = hasEarlier || hasBranches ? findReference(described, evidence) : undefined;
  const view = comparison && (await fromViewOf(reference, comparison));
  const branches = view && (await findBranches(view, { facts, confirmed, reference }));
  const missingFrom =
    comparison === null || branches === null
      ? () => noDifference
      : differenceFinder(
          comparison,
          facts,
          openInOldFiles(comparison, branches, { earlier, confirmed, reference }),
        );
  for (const [copy, data] of described) {
    data.branches.push(...(branches?.get(copy) ?? []));
    for (const [other, otherData] of described) data.lacks.set(otherData, missingFrom(copy, other));
  }
  if (!hasEarlier) return;
  const found = await compareWithEarlier({ view, reference, facts }, reference && described.get(reference), {
    earlier,
    evidence,
  });
  evidence.discrepancies.push(...found.filter(({ endId = '' }) => !confirmed.includes(importedIdOf(endId))));
}

async function compareWithEarlier(
  { view, reference, facts }: { view: Comparison | null; reference: Copy | undefined; facts: ProtocolFacts },
  served: ServerData | undefined,
  { earlier, evidence }: Known,
): Promise<readonly Discrepancy[]> {
  const unread = (what: DisplayText): Discrepancy => ({
    kind: 'unread',
    zxid: 0,
    what: messages.earlierUnread({ reason: what }),
  });
  const unreadFiles = earlier.copies.flatMap((other) =>
    listUnread([other]).map((what) => ({ ...unread(what), inputs: [other.name, ...other.folders] })),
  );
  const continuations = evidence.earlierCopies.flatMap((other): readonly Discrepancy[] => {
    const { isContinuation, writes: count = 0 } = served?.lacks.get(other) ?? {};
    const what = messages.transactionsMissing({ count, file: escapeControls(other.evidence.file) });
    return isContinuation && count > 0
      ? [{ kind: 'transactions', zxid: other.lastZxid, endId: other.endId, what }]
      : [];
  });
  if (view === null) return [...unreadFiles, ...continuations, unread(messages.nothingToCompare)];
  const found = await catchFileErrors(async () =>
    ok(await findDiscrepancies(view, earlier, reference, facts)),
  );
  return [...unreadFiles, ...continuations, ...(found.ok ? found.value : [unread(found.error.what)])];
}

async function compare(
  found: readonly FoundCopy[],
  evidence: Evidence,
  { onProgress, only }: Pick<CollectOptions, 'onProgress'> & Pick<Selection, 'only'>,
): Promise<Result<Compared, ApiError>> {
  const copies = found.map(({ copy }) => copy);
  const result = await catchFileErrors(async () =>
    ok(await compareCopies(await scanCopies(copies, { onProgress }), { ...latestState, only })),
  );
  if (!result.ok) {
    if (result.error.facts['reason'] === 'noData') return ok({ copies: new Map(), comparison: null });
    evidence.unrecognized.push({ file: copies[0]?.folders[0] ?? '', reason: result.error.what });
    return result;
  }
  const comparison = result.value;
  const { view, tree, scan, main, target } = comparison;
  const whole = {
    znodes: tree.imported.count,
    read: async () => (tree.imported.omitted.count === 0 ? tree : rebuildTree(scan, main, target)),
  };
  evidence.storedList = {
    lines: serverLinesOf(tree.imported.tree),
    version: listVersionIn(tree.imported.tree),
    snapshotZxid: tree.base?.zxid ?? 0,
  };
  const verdicts = view.copies.map((compared, index): [Copy, CopyVerdict] => {
    const copy = copies[index] as Copy;
    const relation = view.histories.find(({ id }) => id === compared.history)?.relation;
    const isIdle = comparison.histories.some(({ enteredBy }) => enteredBy?.includes(copy));
    const isRecoverable = tree.gaps.length === 0 && (relation === 'main' || relation === 'altered' || isIdle);
    const runs = scan.runs.filter((run) => run.copies.includes(copy));
    const hasDigests = runs.some((run) => run.lastDigest);
    const expected = compared.isNewest && tree.gaps.length === 0 ? whole : null;
    return [
      copy,
      { ...compared, isAltered: relation === 'altered', isRecoverable, hasDigests, expected, runs },
    ];
  });
  return ok({ copies: new Map(verdicts), comparison });
}
