/** Compares the transactions in the servers' data directories, with the code of `muster recover --from`. */

import type { ApiError } from '#api/errors.ts';
import { escapeControls } from '#base/command-text.ts';
import { ok, type Result } from '#base/result.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import type { Evidence } from '#features/production/outage/diagnosis/input/evidence.ts';
import { assembleEnsemble } from '#features/production/outage/diagnosis/servers/ensemble.ts';
import { hasUnsavedTree } from '#features/production/outage/diagnosis/servers/memory.ts';
import { dataOf, hasResponded, statusOf } from '#features/production/outage/diagnosis/servers/queries.ts';
import { skipsFsync } from '#features/production/outage/diagnosis/servers/running-state.ts';
import type { ServerData } from '#features/production/outage/diagnosis/servers/server-data.ts';
import type { Difference, Discrepancy } from '#features/production/outage/repair-plan/situation.ts';
import {
  type Comparison,
  compareCopies,
  latestState,
  type Selection,
} from '#features/shared/copies/compare-copies.ts';
import type { ProtocolFacts } from '#features/shared/copies/find-uncommitted.ts';
import { rebuildTree } from '#features/shared/copies/rebuild-tree.ts';
import {
  listVersionIn,
  serverLinesOf,
  usualLeaderTimeoutMs,
} from '#features/shared/copies/relate-histories.ts';
import { scanCopies } from '#features/shared/copies/scan-copies.ts';
import { lastPartOf } from '#features/shared/copies/select-state.ts';
import type { DisplayText } from '#i18n/message.ts';
import { concatText } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { CollectOptions } from '#zookeeper-files/input/collect-files.ts';
import { type Copy, listUnread } from '#zookeeper-files/input/group-copies.ts';
import { prefetch } from '#zookeeper-files/tree/file-checks.ts';
import type { FoundCopy } from './data-folders.ts';
import { type CopyVerdict, describeData, plannedChecks } from './describe-data.ts';
import { differenceFinder, noDifference } from './differences.ts';
import type { EarlierEvidence } from './earlier-evidence.ts';
import { findDiscrepancies } from './find-discrepancies.ts';
import { findShortfall } from './find-shortfall.ts';
import { findProvenance, type Provenance } from './foreign-inputs.ts';
import { checkedAgainstServers, divergentCopies } from './served-trees.ts';
import { settledHistories } from './superseded-histories.ts';

interface Compared {
  readonly copies: ReadonlyMap<Copy, CopyVerdict>;
  readonly missingFrom: (copy: Copy, other: Copy) => Difference;
  readonly comparison: Comparison | null;
}

const defaultTickMs = 3_000;
const ownInputs: Provenance = { foreign: [], unproven: [] };

export function protocolFactsOf(current: readonly FoundCopy[], earlier: EarlierEvidence): ProtocolFacts {
  const servers = current.flatMap(({ server }) => server ?? []);
  const limits = servers.flatMap(({ settings }) => {
    const value = (name: string) => Number(settings.get(name)?.value);
    return (value('initLimit') + value('syncLimit')) * (value('tickTime') || defaultTickMs) || [];
  });
  return {
    served: [...earlier.served, ...servers.filter(hasResponded).map(statusOf)].flatMap(
      (it) => it?.zxid ?? [],
    ),
    leaderTimeoutMs: limits.length === 0 ? usualLeaderTimeoutMs : Math.max(...limits),
    unsyncedIds: servers.filter(skipsFsync).map(({ id }) => id),
  };
}

/** Adds the data and the damage of each server to the evidence, and what they lack of the earlier evidence. */
export async function compareData(
  current: readonly FoundCopy[],
  earlier: EarlierEvidence,
  evidence: Evidence,
  { onProgress, isOneEnsemble }: Pick<CollectOptions, 'onProgress'> & { readonly isOneEnsemble: boolean },
): Promise<Provenance> {
  const facts = protocolFactsOf(current, earlier);
  const withFiles = earlier.copies.filter(({ snapshots, logs }) => snapshots.length + logs.length > 0);
  const found = [...current, ...withFiles.map((copy) => ({ copy, files: new Map(), server: undefined }))];
  if (found.length === 0) return ownInputs;
  prefetch(current.flatMap(plannedChecks));
  const compared = await compare(found, evidence, facts, {
    onProgress,
    only: earlier.exports.length === 0 ? [] : undefined,
  });
  const servers = current.flatMap(({ server }) => server ?? []);
  const serving = current.flatMap(({ server, copy }) => (server && hasResponded(server) ? copy : []));
  const divergent =
    compared.ok && compared.value.comparison
      ? await divergentCopies(compared.value.comparison, serving)
      : null;
  const described = new Map<Copy, ServerData>();
  for (const one of found) {
    onProgress?.({ step: 'verifying', fraction: described.size / found.length });
    const { data, damage } = await describeData(
      one,
      compared.ok ? compared.value.copies.get(one.copy) : undefined,
      evidence,
    );
    const divergence = divergent?.get(one.copy);
    const history = lastPartOf(
      one.copy,
      (compared.ok && compared.value.comparison?.histories) || [],
    )?.history;
    const shortfall = one.server && findShortfall(data, one.server, { servers, history });
    const result: ServerData = compared.ok
      ? ((one.server && checkedAgainstServers({ ...data, shortfall }, one.server, divergence)) ?? data)
      : {
          ...data,
          state: { kind: 'unknown', reasons: [concatText`${compared.error.what} ${compared.error.todo}`] },
        };
    described.set(one.copy, result);
    if (one.server === undefined) evidence.earlierCopies.push(result);
    else evidence.documents.push(result, ...damage);
  }
  if (!compared.ok) return ownInputs;
  const { comparison, missingFrom } = compared.value;
  const provenance =
    comparison === null || isOneEnsemble
      ? ownInputs
      : await findProvenance(current, withFiles, comparison, (a, b) => missingFrom(a, b).transactions > 0);
  if (provenance.foreign.length > 0) return provenance;
  for (const [copy, data] of described)
    for (const [other, otherData] of described) data.lacks.set(otherData, missingFrom(copy, other));
  if (earlier.paths.length + earlier.exports.length > 0)
    await compareWithEarlier({ comparison, facts }, described, earlier, evidence);
  return provenance;
}

async function compareWithEarlier(
  { comparison, facts }: Pick<Compared, 'comparison'> & { readonly facts: ProtocolFacts },
  described: ReadonlyMap<Copy, ServerData>,
  earlier: EarlierEvidence,
  evidence: Evidence,
): Promise<void> {
  const unread = (what: DisplayText): Discrepancy => ({
    kind: 'unread',
    zxid: 0,
    what: messages.earlierUnread({ reason: what }),
  });
  const serving = assembleEnsemble(evidence).servers.filter(
    (it) => hasResponded(it) && dataOf(it) && !hasUnsavedTree(it),
  );
  const server = serving.find((it) => statusOf(it)?.mode === 'leader') ?? serving[0];
  const [copy, data] = [...described].find(([, it]) => server && it === dataOf(server)) ?? [];
  for (const other of earlier.copies)
    evidence.discrepancies.push(
      ...listUnread([other]).map((what) => ({ ...unread(what), inputs: [other.name, ...other.folders] })),
    );
  for (const other of evidence.earlierCopies) {
    const { isContinuation, writes: count = 0 } = data?.lacks.get(other) ?? {};
    const what = messages.transactionsMissing({ count, file: escapeControls(other.evidence.file) });
    if (isContinuation && count > 0)
      evidence.discrepancies.push({ kind: 'transactions', zxid: other.lastZxid, endId: other.endId, what });
  }
  if (comparison === null) {
    evidence.discrepancies.push(unread(messages.nothingToCompare));
    return;
  }
  const found = await catchFileErrors(async () =>
    ok(await findDiscrepancies(comparison, earlier, copy, facts)),
  );
  evidence.discrepancies.push(...(found.ok ? found.value : [unread(found.error.what)]));
}

async function compare(
  found: readonly FoundCopy[],
  evidence: Evidence,
  facts: ProtocolFacts,
  { onProgress, only }: Pick<CollectOptions, 'onProgress'> & Pick<Selection, 'only'>,
): Promise<Result<Compared, ApiError>> {
  const copies = found.map(({ copy }) => copy);
  const result = await catchFileErrors(async () =>
    ok(await compareCopies(await scanCopies(copies, { onProgress }), { ...latestState, only })),
  );
  if (!result.ok) {
    if (result.error.facts['reason'] === 'noData')
      return ok({ copies: new Map(), missingFrom: () => noDifference, comparison: null });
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
    const isRecoverable = tree.gaps.length === 0 && (relation === 'main' || relation === 'altered');
    const runs = scan.runs.filter((run) => run.copies.includes(copy));
    const hasDigests = runs.some((run) => run.lastDigest);
    const expected = compared.isNewest && tree.gaps.length === 0 ? whole : null;
    return [
      copy,
      { ...compared, isAltered: relation === 'altered', isRecoverable, hasDigests, expected, runs },
    ];
  });
  // With earlier evidence, the verification compares the znodes of the old files, which that evidence also has.
  const hasEarlier = found.some(({ server }) => server === undefined);
  const isServing = found.some(({ server }) => server !== undefined && hasResponded(server));
  const settled = await settledHistories(comparison, { canImport: isServing && !hasEarlier });
  return ok({
    copies: new Map(verdicts),
    missingFrom: differenceFinder(comparison, facts, settled),
    comparison,
  });
}
