/** Decides how the histories of the copies are related, by comparing their trees where the logs do not show it. */

import type { IndexRange } from '#api/history/log.ts';
import { clipRanges, countIndexes, epochOf } from '#api/history/log-ranges.ts';
import type { ComparedHistory } from '#api/outage/data-copies.ts';
import { assert } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import { configPath } from '#base/path.ts';
import { decodeUtf8 } from '#base/utf8.ts';
import type { Tree } from '#engine/store/tree.ts';
import type { DisplayText } from '#i18n/message.ts';
import { copiesMessages as messages } from '#i18n/messages/copies.en.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { canPrecede, firstUnapplied } from './can-precede.ts';
import { findDoubt } from './commit-doubt.ts';
import { findCommitted, type Proposals, proposalsFrom } from './commit-evidence.ts';
import {
  applyRules,
  type Facts,
  type JoinFact,
  joinRules,
  type RelationFact,
  relationRules,
} from './history-rules.ts';
import { findIdleHistory } from './idle-epoch.ts';
import type { Run } from './merge-logs.ts';
import { defectsOf, differingPaths, type RebuiltTree, rebuildTree, usableBases } from './rebuild-tree.ts';
import { gapsAfter, replayHistory } from './replay-history.ts';
import type { Scan } from './scan-copies.ts';
import { noFacts } from './server-facts.ts';
import {
  copiesOf,
  type History,
  isAltered,
  type Part,
  supersedingSnapshot,
  traceHistory,
  traceRemaining,
} from './trace-history.ts';

/** What one history has and another lacks. */
export interface Branch {
  /** The last transaction that they share. */
  readonly common: number;
  readonly parts: readonly Part[];
  readonly runs: readonly Run[];
  readonly ranges: readonly IndexRange[];
  /** Transactions that are only in a snapshot count as writes. */
  readonly writes: number;
  readonly isAltered: boolean;
}

export interface Relation {
  readonly kind: Exclude<ComparedHistory['relation'], 'main'>;
  readonly why: DisplayText;
}

export interface RelatedHistory extends History {
  /** The relation of this history to the closest one with a higher zxid, or null for the first history. */
  readonly relation: Relation | null;
  /** Whether discarding the history could lose an acknowledged write. */
  readonly isCandidate: boolean;
  /** Its last transactions, if they can be proposals. `commit-doubt.ts` decides whether they may be left out. */
  readonly proposals?: Proposals | null;
}

export function branchOf(history: History, other: History): Branch {
  const own = [...history.parts].filter((part) => !other.parts.has(part));
  const altered = history.runs.filter(
    (run) => !other.parts.has(run) && other.runs.some((twin) => isAltered(run, twin)),
  );
  const stamps = (of: History) => [
    ...of.snapshots.flatMap((snapshot) => snapshot.stamps),
    ...of.runs.map(({ last, lastTimeMs }) => ({ zxid: last, timeMs: lastTimeMs })),
  ];
  const times = new Map(
    stamps(other).flatMap(({ zxid, timeMs }) => (timeMs === null ? [] : [[zxid, timeMs] as const])),
  );
  const shared = [
    ...[...history.parts].filter((part) => other.parts.has(part)).map(({ last }) => last),
    ...stamps(history).flatMap(({ zxid, timeMs }) => (times.get(zxid) === timeMs ? zxid : [])),
  ];
  const last = shared.reduce((highest, zxid) => Math.max(highest, zxid), 0);
  const [first] = altered;
  if (first !== undefined && last >= history.head.last) {
    const ranges = altered.map((run) => ({ from: run.first, to: run.last }));
    return {
      common: first.first - 1,
      parts: altered,
      runs: altered,
      ranges,
      writes: countIndexes(ranges),
      isAltered: true,
    };
  }
  const parts = own.filter((part) => part.last > last || part === history.head);
  const runs = history.runs.filter((run) => run.last > last);
  const ranges = clipRanges(history.known, { from: last + 1, to: history.head.last });
  const others = runs.reduce((sum, run) => sum + run.last - run.first + 1 - run.writes, 0);
  return { common: last, parts, runs, ranges, writes: countIndexes(ranges) - others, isAltered: false };
}

/** Returns the histories, and the tree of the first one. */
export async function relateHistories(
  scan: Scan,
): Promise<{ readonly histories: readonly RelatedHistory[]; readonly first: RebuiltTree | null }> {
  const trees = new TreeCache(scan);
  const tried = new Set<Part>();
  const related: RelatedHistory[] = [];
  for (;;) {
    const history = traceRemaining(scan, related)[related.length];
    if (history === undefined)
      return { histories: withIdleHistory(related, scan), first: trees.peek(related[0]) };
    const [closest] = related
      .map((later, index) => ({ later, index, branch: branchOf(history, later) }))
      .sort((a, b) => b.branch.common - a.branch.common);
    if (closest === undefined) {
      related.push({
        ...(await resolveDamagedEnds(history, scan, trees)),
        relation: null,
        isCandidate: true,
      });
      continue;
    }
    const { later, index, branch } = closest;
    const confirmed = await joinCommittedPart(branch, later, scan, trees);
    if (confirmed !== null) {
      related[index] = { ...later, ...confirmed };
      continue;
    }
    const kept = [...later.adopted].filter((part) => !branch.runs.some(({ last }) => last === part.last));
    const isHeadAltered = branch.isAltered && later.head.last === history.head.last;
    const joined = isHeadAltered
      ? history
      : traceHistory(scan, { ...later, adopted: new Set([...kept, ...branch.parts]) });
    const { verdict } = await applyRules(
      joinRules,
      joinFacts({ history, later, joined, branch }, scan, trees),
    );
    if (verdict === 'joined' && !tried.has(history.head)) {
      tried.add(history.head);
      related[index] = { ...later, ...joined };
    } else if (branch.isAltered) {
      const isCandidate = verdict !== 'separate';
      const relation = isCandidate
        ? ({ kind: 'unknown', why: messages.alteredUnknown } as const)
        : ({ kind: 'altered', why: messages.altered } as const);
      related.push({
        ...(isCandidate && joined.parts.has(history.head) ? joined : history),
        relation,
        isCandidate,
      });
    } else {
      const { proposals, ...relation } = await classify(
        { history, later, branch },
        scan,
        await trees.get(later),
      );
      related.push({
        ...history,
        relation,
        proposals,
        isCandidate: relation.kind !== 'uncommitted' && (branch.writes > 0 || relation.kind === 'diverged'),
      });
    }
  }
}

/** The first history stays the candidate, because it has everything that the idle one has. */
function withIdleHistory(related: readonly RelatedHistory[], scan: Scan): readonly RelatedHistory[] {
  const [first, ...others] = related;
  const idle = first && findIdleHistory(first, related, scan);
  if (!idle) return related;
  const common = idle.head.last;
  // The voters are known only with the tree, so `commit-doubt.ts` counts the logs.
  const { applied, answered } = findCommitted(first, common, () => false);
  const proposals = applied + answered > 0 ? null : proposalsFrom(first, common + 1, idle);
  const relation = { kind: 'unknown', why: messages.idleEpoch } as const;
  return [{ ...first, proposals }, ...others, { ...idle, relation, isCandidate: false }];
}

/** Keeps only the latest tree, because a tree can be large. */
class TreeCache {
  readonly #scan: Scan;
  #latest: { readonly history: History; readonly tree: RebuiltTree } | null = null;

  constructor(scan: Scan) {
    this.#scan = scan;
  }

  /** Compares the parts, because adding a relation to a history creates a new object. */
  peek(history: History | undefined): RebuiltTree | null {
    return this.#latest !== null && this.#latest.history.parts === history?.parts ? this.#latest.tree : null;
  }

  async get(history: History): Promise<RebuiltTree> {
    const tree = this.peek(history) ?? (await rebuildTree(this.#scan, history, history.head.last));
    this.#latest = { history, tree };
    return tree;
  }
}

/**
 * A damaged record at the end of an epoch has two explanations: the log was truncated, or a stale server started the
 * next epoch there. The second is accepted only if the next epoch has fewer conflicts without the transactions that
 * the log lacks.
 */
async function resolveDamagedEnds(history: History, scan: Scan, trees: TreeCache): Promise<History> {
  const shorter = traceHistory(scan, { ...history, usesDamagedEnds: true });
  if (shorter.parts.size === history.parts.size) return history;
  const defects = defectsOf(await trees.get(history));
  return defects > 0 && defectsOf(await trees.get(shorter)) < defects ? shorter : history;
}

/** Whether `later` has another transaction at one of the zxids of a branch. */
function reusesZxids({ runs, parts }: Pick<Branch, 'runs' | 'parts'>, later: History): boolean {
  const times = new Map<number, number>(later.runs.map(({ last, lastTimeMs }) => [last, lastTimeMs]));
  for (const { zxid, timeMs } of later.snapshots.flatMap(({ stamps }) => stamps))
    if (timeMs !== null) times.set(zxid, timeMs);
  const stamps = [
    ...runs.map(({ last, lastTimeMs }) => ({ zxid: last, timeMs: lastTimeMs })),
    ...parts.flatMap((part) => (part.kind === 'snapshot' ? part.stamps : [])),
  ];
  return stamps.some(({ zxid, timeMs }) => timeMs !== null && (times.get(zxid) ?? timeMs) !== timeMs);
}

/** Returns true if joining the branch to `later` would make the timestamps decrease within an epoch. */
function isOutOfOrder({ runs, common }: Branch, later: History): boolean {
  const end = runs.at(-1);
  if (end === undefined) return false;
  return [
    ...later.runs.map(({ first, firstTimeMs }) => ({ zxid: first, timeMs: firstTimeMs })),
    ...later.snapshots.flatMap(({ stamps }) => stamps),
  ].some(
    ({ zxid, timeMs }) =>
      timeMs !== null &&
      zxid > common &&
      epochOf(zxid) === epochOf(end.last) &&
      (zxid - end.last) * (timeMs - end.lastTimeMs) < 0,
  );
}

/**
 * Joins the longest prefix of a branch that makes the digest of `later` match, or returns null. The rest of the branch
 * may be uncommitted or diverged. A prefix ends at the last transaction of a copy, or at the end of a gap in `later`.
 * Without digests, the prefix must resolve every version conflict of a history that has no gaps.
 */
async function joinCommittedPart(
  branch: Branch,
  later: History,
  scan: Scan,
  trees: TreeCache,
): Promise<History | null> {
  const ends = new Set(
    scan.copies.flatMap((copy) => branch.runs.findLast(({ copies }) => copies.includes(copy))?.last ?? []),
  );
  const resumed = later.runs.find(({ first }) => first > branch.common)?.first;
  const gapEnd = branch.runs.find(({ last }) => last + 1 === resumed);
  if (gapEnd !== undefined) ends.add(gapEnd.last);
  if (ends.size < 2 || branch.isAltered) return null;
  if (!hasVerifiableDefects(await trees.get(later))) return null;
  for (const end of [...ends].sort((a, b) => b - a)) {
    const parts = branch.parts.filter(({ last }) => last <= end);
    if (reusesZxids({ parts, runs: branch.runs.filter(({ last }) => last <= end) }, later)) continue;
    const joined = traceHistory(scan, { ...later, adopted: new Set([...later.adopted, ...parts]) });
    if (defectsOf(await trees.get(joined)) === 0) return joined;
  }
  return null;
}

/** Transactions of another history can fill a gap without version conflicts, so a gap requires a digest. */
function hasVerifiableDefects(tree: RebuiltTree): boolean {
  return tree.digest === 'differs' || (tree.gaps.length === 0 && defectsOf(tree) > 0);
}

function epochEndAt({ common }: Branch, later: History) {
  return [...later.epochEnds.values()].find(({ zxid, logs }) => zxid === common && logs.length > 0);
}

function once<Value>(compute: () => Value): () => Value {
  let value: Value | undefined;
  return () => (value ??= compute());
}

/** `joined` is `later` with the branch. */
function joinFacts(
  {
    history,
    later,
    joined,
    branch,
  }: Record<'history' | 'later' | 'joined', History> & { readonly branch: Branch },
  scan: Scan,
  trees: TreeCache,
): Facts<JoinFact> {
  const zxid = history.head.last;
  assert(
    branch.parts.every((part) => history.parts.has(part)),
    'a branch is a part of its history',
  );
  const isCovered = later.snapshots.some(({ start }) => start >= zxid);
  const hasEpochEnd = epochEndAt(branch, later) !== undefined;
  // A wrong value shows only until it is overwritten.
  const target = branch.isAltered ? zxid : later.head.last;
  const [base = null] = usableBases(joined, target, branch.common);
  const isReplayable =
    branch.isAltered || !isCovered || (hasEpochEnd && gapsAfter(base, joined, target).length === 0);
  const replay = (of: History) => {
    assert(isReplayable, 'only rows for a replayable branch compare replays');
    return replayHistory(scan, of, base, target);
  };
  const without = once(() => replay(later));
  const withBranch = once(() => replay(joined));
  const earlier = once(() => replayHistory(scan, history, usableBases(history, zxid)[0] ?? null, zxid));
  const laterTree = async () => (await trees.get(later)).imported.tree;
  return {
    reusesZxids: () => reusesZxids(branch, later),
    isEmpty: () => branch.ranges.length === 0,
    isAltered: () => branch.isAltered,
    isCovered: () => isCovered,
    hasEpochEnd: () => hasEpochEnd,
    isOutOfOrder: () => isOutOfOrder(branch, later),
    isReplayable: () => isReplayable,
    digestMatchesWithout: () =>
      without().then(({ digest, gaps }) => digest === 'matches' && gaps.length === 0),
    digestMatchesWith: async () => (await withBranch()).digest === 'matches',
    removesDefects: async () => defectsOf(await withBranch()) < defectsOf(await without()),
    addsDefects: async () => defectsOf(await withBranch()) > defectsOf(await without()),
    snapshotNeedsBranch: async () => {
      const newest = await replayHistory(scan, later, usableBases(later, target)[0] ?? null, target);
      return (
        differingPaths(await withBranch(), newest).length === 0 &&
        differingPaths(await without(), newest).length > 0
      );
    },
    hasCompleteTree: async () => (await earlier()).gaps.length === 0,
    laterTreeLacksWrites: async () => firstUnapplied(await laterTree(), branch.runs) !== null,
    canPrecede: async () => {
      const { imported, gaps } = await earlier();
      return canPrecede({ tree: imported.tree, zxid, isComplete: gaps.length === 0 }, await laterTree());
    },
  };
}

/**
 * After a purge, the last shared transaction is only the last one that a Stat still refers to. The histories may then
 * part much later. Returns the first transaction that the later tree is known to lack, if that follows `committed`.
 */
async function findLaterSplit(
  history: History,
  committed: number,
  scan: Scan,
  later: Tree,
): Promise<number | null> {
  const [base = null] = usableBases(history, committed);
  const { imported, gaps } = await replayHistory(scan, history, base, committed);
  return canPrecede({ tree: imported.tree, zxid: committed, isComplete: gaps.length === 0 }, later)
    ? (firstUnapplied(later, history.runs, committed + 1) ?? committed + 1)
    : null;
}

async function classify(
  { history, later, branch }: Record<'history' | 'later', History> & { readonly branch: Branch },
  scan: Scan,
  { imported: { tree } }: RebuiltTree,
): Promise<Relation & { readonly proposals: Proposals | null }> {
  const { parts, common } = branch;
  const { isMajority } = votersOf(scan, tree);
  const { applied, answered, onMajority } = findCommitted(history, common, isMajority);
  const committed = Math.max(common, applied, answered, onMajority);
  const isReplaced = common > 0 && epochOf(later.head.last) > epochOf(history.head.last);
  const isPurged =
    isReplaced &&
    ![...later.epochEnds.values()].some(({ zxid }) => zxid === common) &&
    later.snapshots.some(({ start }) => start > history.head.last);
  const split =
    isPurged && committed < history.head.last ? await findLaterSplit(history, committed, scan, tree) : null;
  const proposals = proposalsFrom(history, split ?? common + 1, later);
  // A server that truncated its log may have had these transactions, and acknowledged them.
  const without = epochEndAt(branch, later)?.logs.filter(({ hasPadding }) => hasPadding) ?? [];
  const witnesses = without.map(({ copy }) => copy);
  const doubt = proposals && findDoubt(proposals, { scan, witnesses, isMajority }, noFacts);
  const facts: Facts<RelationFact> = {
    reusesZxids: () => reusesZxids(branch, later),
    mayPartLater: () => split !== null,
    wasApplied: () => applied > 0 || parts.some(({ kind }) => kind === 'snapshot'),
    wasAnswered: () => answered > 0,
    hasWrites: () => branch.writes > 0,
    isSuperseded: () =>
      parts.every((part) =>
        copiesOf(part).every((copy) => supersedingSnapshot(copy, part, later.snapshots) !== undefined),
      ),
    isOnMajority: () => onMajority > 0,
    outlastsLeader: () => doubt?.kind === 'outlasted',
    hasMajorityWithout: () => isMajority(witnesses) && !doubt,
    isReadable: () => proposals !== null,
  };
  const { verdict: kind, reason } = await applyRules(relationRules, facts);
  if (reason === 'uncommitted') {
    const epoch = epochOf(later.known.find(({ from }) => from > common)?.from ?? 0);
    assert(epoch > epochOf(common), 'only the leader of a later epoch discards proposals');
    return { kind, why: messages.uncommitted({ epoch }), proposals };
  }
  return { kind, why: messages[reason], proposals: kind === 'unknown' && isReplaced ? proposals : null };
}

/** The lines `server.N=…` of `/zookeeper/config`, which exists since 3.5. */
export function serverLinesOf(tree: Tree): readonly string[] {
  return decodeUtf8(tree.get(configPath)?.data ?? null).match(/^server\.\d+=.*$/gm) ?? [];
}

/** The version of that list, which is 0 without dynamic reconfiguration. */
export function listVersionIn(tree: Tree): number {
  const version = /^version=([\da-f]+)$/m.exec(decodeUtf8(tree.get(configPath)?.data ?? null))?.[1];
  return Number.parseInt(version ?? '0', 16);
}

/** Two copies of one server count once. Without a configuration in the tree, every copy counts as a voter. */
export function votersOf({ copies }: Scan, tree: Tree): { isMajority(some: readonly Copy[]): boolean } {
  const lines = serverLinesOf(tree);
  const observers = lines.filter((line) => line.includes(':observer'));
  const isVoter = ({ kind, myid }: Copy) =>
    kind === 'directory' && !observers.some((line) => myid === null || line.startsWith(`server.${myid}=`));
  const count = (some: readonly Copy[]) =>
    new Set(some.filter(isVoter).map((copy) => copy.myid ?? copy)).size;
  const size = lines.length > 0 ? lines.length - observers.length : Math.max(3, count(copies));
  return { isMajority: (some) => count(some) >= majorityOf(size) };
}
