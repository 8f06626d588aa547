/** Runs all workload checkers on the recorded history and the members' final state. */
import {
  lostWritesListedMax,
  type OtherWrite,
  type WorkloadVerdict,
  type WorkloadView,
} from '#api/workload/workload.ts';
import { assert } from '#base/assert.ts';
import type { DisplayText } from '#i18n/message.ts';
import { checkMessages } from '#i18n/messages/check.en.ts';
import { pairOperations } from '../history-operations.ts';
import { checkLinearizable } from '../linearizability/checker.ts';
import { drawTimeline } from '../linearizability/report/draw.ts';
import { transactionOrder } from '../transaction-order.ts';
import { checkBalances } from './balances.ts';
import { checkDurability, type Durability, type FinalZnode, type LostWrite } from './durability.ts';
import { checkEphemerals } from './ephemerals.ts';
import { checkFencingTokens } from './fencing-tokens.ts';
import type { WorkloadHistory } from './records.ts';
import { discardsWrite, inferRollback, type Rollback, truncateAtRollbacks } from './rollbacks.ts';
import { checkSessions } from './sessions.ts';
import { SharedZnodes } from './shared-znodes.ts';
import { checkWatches } from './watches.ts';
import { type Write, writesByPath } from './writes.ts';

/** The workload's znodes on one running member. */
export interface MemberTree {
  readonly member: string;
  readonly znodes: readonly FinalZnode[];
}

export interface WorkloadEvidence {
  readonly history: WorkloadHistory;
  readonly totals: WorkloadView['totals'];
  readonly trees: readonly MemberTree[];
  readonly unread: readonly DisplayText[];
  /** Number of writes acknowledged after the history reached its size limit. They cannot be verified. */
  readonly unrecorded: number;
  /** Rollbacks performed by recoveries and restores. */
  readonly forgotten: readonly Rollback[];
  /** Rollbacks whose data loss is acceptable, whether or not they occurred. */
  readonly permitted: readonly Rollback[];
  /** Writes by other clients. The checks skip the znodes that they modified. */
  readonly otherWrites?: readonly OtherWrite[];
}

const violationsListedMax = 100;

/** `budgetMs` limits the linearizability check. */
export function checkWorkload(
  evidence: WorkloadEvidence,
  { monotonicMs, budgetMs }: { readonly monotonicMs: () => number; readonly budgetMs: number },
): WorkloadVerdict {
  const { totals, unread, unrecorded, forgotten, permitted } = evidence;
  const { history, operations, trees, changedByOthers, skipped } = withoutSharedZnodes(evidence);
  const groups = groupEqualTrees(trees);
  const quorum = groups.find(({ members }) => members.length * 2 > trees.length);
  const found = groups.length === 0 ? [{ znodes: null, members: ['none'] }] : groups;
  const durabilityWith = (rollbacks: readonly Rollback[]): Durability => {
    const writes = writesByPath(operations, rollbacks);
    return mergeResults(
      found.map(({ znodes, members }) => ({ ...checkDurability(writes, znodes), copies: members.length })),
    );
  };
  // A drill permits loss by zxid alone. The recovery to that zxid supplies the survivor's terms.
  const allowed = permitted.map((rollback) => ({
    ...rollback,
    termEnds: (forgotten.find(({ zxid }) => zxid === rollback.zxid) ?? rollback).termEnds ?? [],
  }));
  const mayBeLost = (write: LostWrite): boolean => allowed.some((rollback) => discardsWrite(rollback, write));
  // A power failure on disks that ignore fsync also causes a rollback, which is not reported.
  const rollbacks =
    forgotten.length > 0 || permitted.length === 0
      ? forgotten
      : inferRollback(durabilityWith([]).lost.filter(mayBeLost), operations);
  const durability = durabilityWith(rollbacks);
  const writes = writesByPath(operations, rollbacks);
  const violations = [
    ...(groups.length > 1 ? [describeDivergence(groups)] : []),
    ...checkSessions(history, writes),
    ...checkWatches(history, writes),
    ...checkEphemerals(
      history,
      trees.flatMap(({ znodes }) => znodes),
    ),
    ...checkFencingTokens(history),
    ...checkBalances(history, groups[0]?.znodes ?? []),
  ];
  const diverged = quorum === undefined ? [] : groups.slice(1).flatMap(({ members }) => members);
  return {
    acknowledged: totals.acknowledged,
    unknown: totals.unknown,
    refused: totals.refused,
    failed: totals.failed,
    lost: durability.lost.slice(0, lostWritesListedMax).map(({ path, serial, zxid, acknowledgedAtMs }) => ({
      path,
      serial,
      zxid: String(zxid),
      acknowledgedAtMs,
    })),
    lostCount: durability.lost.length,
    lostByCut: durability.lost.filter(mayBeLost).length,
    lostSpanMs: lostSpanMs(durability.lost, [...writes.values()].flat()),
    unjudged: trees.length === 0 ? totals.acknowledged - durability.lost.length : unrecorded + skipped,
    ...(changedByOthers && { changedByOthers }),
    resurrected: durability.resurrected,
    phantom: durability.phantom,
    foreignZnodes: durability.foreignZnodes,
    duplicate: durability.duplicate,
    linearizability: linearizabilityOf(truncateAtRollbacks(history.events, rollbacks), {
      monotonicMs,
      budgetMs,
    }),
    broken: violations.slice(0, violationsListedMax),
    ...(diverged.length > 0 && { diverged: diverged.toSorted() }),
    read: trees.length,
    unread: [...unread],
  };
}

/** The operations keep their positions in the whole history, to which the notes refer. */
function withoutSharedZnodes({ history, trees, otherWrites = [] }: WorkloadEvidence) {
  const paired = pairOperations(history.events);
  assert(paired.ok, 'malformed workload history');
  const all = paired.value.operations;
  const shared = new SharedZnodes(otherWrites);
  const skipped = writesByPath(
    all.filter(({ key }) => shared.has(key)),
    [],
  );
  return {
    history: {
      events: history.events.filter(({ key }) => !shared.has(key)),
      notes: history.notes.filter((note) => !shared.affects(note)),
    },
    operations: all.filter(({ key }) => !shared.has(key)),
    trees: trees.map(({ member, znodes }) => ({
      member,
      znodes: znodes.filter(({ path }) => !shared.has(path)),
    })),
    changedByOthers: shared.summarize(all),
    skipped: [...skipped.values()].flat().filter(({ outcome }) => outcome === 'ok').length,
  };
}

function linearizabilityOf(
  events: WorkloadHistory['events'],
  limits: { readonly monotonicMs: () => number; readonly budgetMs: number },
): WorkloadVerdict['linearizability'] {
  const result = checkLinearizable(events, { model: 'znode', placeOf: transactionOrder(events), ...limits });
  if (!result.ok) return { verdict: 'unknown', summary: result.error.message, counterExample: null };
  const { verdict, summary, failure } = result.value;
  return { verdict, summary, counterExample: failure === null ? null : drawTimeline(failure) };
}

/** Time from the last surviving write to the last lost one. `lost` must be sorted by zxid. */
function lostSpanMs(lost: readonly LostWrite[], writes: readonly Write[]): number {
  const [first] = lost;
  if (first === undefined) return 0;
  const surviving = writes.filter(({ outcome, zxid }) => outcome === 'ok' && zxid < first.zxid);
  const fromMs = latestOf(surviving.map(({ returnedMs }) => returnedMs)) ?? first.acknowledgedAtMs;
  const toMs = latestOf(lost.map(({ acknowledgedAtMs }) => acknowledgedAtMs)) ?? fromMs;
  return Math.max(0, toMs - fromMs);
}

function latestOf(timesMs: readonly number[]): number | null {
  return timesMs.reduce<number | null>((latest, ms) => Math.max(latest ?? ms, ms), null);
}

interface EqualTrees extends MemberTree {
  readonly members: string[];
}

/** The largest group is first. */
function groupEqualTrees(trees: readonly MemberTree[]): readonly EqualTrees[] {
  const groups = new Map<string, EqualTrees>();
  for (const tree of trees) {
    const text = linesOf(tree).join('\n');
    const group = groups.get(text) ?? { ...tree, members: [] };
    group.members.push(tree.member);
    groups.set(text, group);
  }
  return [...groups.values()].sort((a, b) => b.members.length - a.members.length);
}

const linesOf = ({ znodes }: MemberTree): readonly string[] =>
  znodes
    .filter(({ owner }) => owner === 0)
    .map(({ path, data }) => `${path} ${data}`)
    .sort();

function describeDivergence([firstTree, secondTree]: readonly MemberTree[]): DisplayText {
  assert(firstTree !== undefined && secondTree !== undefined, 'expected two distinct trees');
  const first = linesOf(firstTree);
  const second = linesOf(secondTree);
  const example =
    first.find((line) => !second.includes(line)) ?? second.find((line) => !first.includes(line));
  return checkMessages.membersDiffer({
    first: firstTree.member,
    second: secondTree.member,
    example: example?.slice(0, 200),
  });
}

/**
 * A write is lost unless most of the members that were read have it. A minority that lacks it has diverged, which is a
 * violation of its own. The other counts take the worst member.
 */
function mergeResults(results: readonly (Durability & { readonly copies: number })[]): Durability {
  const total = results.reduce((sum, { copies }) => sum + copies, 0);
  const missing = new Map<string, { readonly write: LostWrite; readonly copies: number }>();
  for (const { lost, copies } of results)
    for (const write of lost)
      missing.set(write.serial, { write, copies: copies + (missing.get(write.serial)?.copies ?? 0) });
  const lost = [...missing.values()].flatMap(({ write, copies }) => (copies * 2 >= total ? write : []));
  const maxOf = (count: (result: Durability) => number) => Math.max(...results.map(count));
  return {
    lost: lost.sort((a, b) => a.zxid - b.zxid),
    resurrected: maxOf((result) => result.resurrected),
    phantom: maxOf((result) => result.phantom),
    foreignZnodes: maxOf((result) => result.foreignZnodes),
    duplicate: maxOf((result) => result.duplicate),
  };
}
