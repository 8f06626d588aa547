/** Runs all workload checkers on the recorded history and the members' final state. */
import { lostWritesListedMax, type WorkloadVerdict, type WorkloadView } from '../../api/workload.ts';
import { assert } from '../../base/assert.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import { pairOperations } from '../history-operations.ts';
import { judgeHistory } from '../linearizability/judge.ts';
import { drawTimeline } from '../linearizability/picture/draw.ts';
import { transactionOrder } from '../transaction-order.ts';
import { type Cut, inferredCut, takesBack, withinEras } from './cuts.ts';
import { type Durability, type FoundZnode, judgeDurability, type Lost } from './durability.ts';
import { judgeEphemerals } from './ephemerals.ts';
import { judgeFences } from './fences.ts';
import type { WorkloadHistory } from './records.ts';
import { judgeSessions } from './sessions.ts';
import { judgeSums } from './sums.ts';
import { judgeWatches } from './watches.ts';
import { type Write, writesByPath } from './writes.ts';

/** The workload's znodes on one running member. */
export interface MemberTree {
  readonly member: string;
  readonly znodes: readonly FoundZnode[];
}

export interface WorkloadEvidence {
  readonly history: WorkloadHistory;
  readonly totals: WorkloadView['totals'];
  readonly trees: readonly MemberTree[];
  readonly unread: readonly DisplayText[];
  /** Number of writes acknowledged after the history reached its size limit. They cannot be verified. */
  readonly unrecorded: number;
  /** Rollbacks performed by recoveries and restores. */
  readonly forgotten: readonly Cut[];
  /** Rollbacks whose data loss is acceptable, whether or not they occurred. */
  readonly permitted: readonly Cut[];
}

const brokenListedMax = 100;

/** `budgetMs` limits the linearizability check. */
export function judgeWorkload(
  { history, totals, trees, unread, unrecorded, forgotten, permitted }: WorkloadEvidence,
  { monotonicMs, budgetMs }: { readonly monotonicMs: () => number; readonly budgetMs: number },
): WorkloadVerdict {
  const paired = pairOperations(history.events);
  assert(paired.ok, 'malformed workload history');
  const { operations } = paired.value;
  const differing = distinctTrees(trees);
  const found = differing.length === 0 ? [null] : differing.map(({ znodes }) => znodes);
  const durabilityWith = (cuts: readonly Cut[]): Durability => {
    const writes = writesByPath(operations, cuts);
    return together(found.map((znodes) => judgeDurability(writes, znodes)));
  };
  // A drill permits loss by zxid alone. The recovery to that zxid supplies the survivor's terms.
  const allowed = permitted.map((cut) => ({
    ...cut,
    termEnds: (forgotten.find(({ zxid }) => zxid === cut.zxid) ?? cut).termEnds ?? [],
  }));
  const mayBeLost = (write: Lost): boolean => allowed.some((cut) => takesBack(cut, write));
  // A power failure on disks that ignore fsync also causes a rollback, which is not reported.
  const cuts =
    forgotten.length > 0 || permitted.length === 0
      ? forgotten
      : inferredCut(durabilityWith([]).lost.filter(mayBeLost), operations);
  const durability = durabilityWith(cuts);
  const writes = writesByPath(operations, cuts);
  const broken = [
    ...(differing.length > 1 ? [differenceOf(differing)] : []),
    ...judgeSessions(history, writes),
    ...judgeWatches(history, writes),
    ...judgeEphemerals(
      history,
      trees.flatMap(({ znodes }) => znodes),
    ),
    ...judgeFences(history),
    ...judgeSums(history, found[0] ?? []),
  ];
  return {
    acknowledged: totals.acknowledged,
    unknown: totals.unknown,
    refused: totals.refused,
    failed: totals.failed,
    lost: durability.lost.slice(0, lostWritesListedMax).map(({ path, serial, zxid, acknowledgedAtMs }) => ({
      path, serial, zxid: String(zxid), acknowledgedAtMs,
    })),
    lostCount: durability.lost.length,
    lostByCut: durability.lost.filter(mayBeLost).length,
    lostSpanMs: lostSpanMs(durability.lost, [...writes.values()].flat()),
    unjudged: trees.length === 0 ? totals.acknowledged - durability.lost.length : unrecorded,
    resurrected: durability.resurrected,
    phantom: durability.phantom,
    duplicate: durability.duplicate,
    linearizability: linearizabilityOf(withinEras(history.events, cuts), { monotonicMs, budgetMs }),
    broken: broken.slice(0, brokenListedMax),
    read: trees.length,
    unread: [...unread],
  };
}

function linearizabilityOf(
  events: WorkloadHistory['events'],
  bounds: { readonly monotonicMs: () => number; readonly budgetMs: number },
): WorkloadVerdict['linearizability'] {
  const judged = judgeHistory(events, { model: 'znode', placeOf: transactionOrder(events), ...bounds });
  if (!judged.ok) return { verdict: 'unknown', summary: judged.error.message, counterExample: null };
  const { verdict, summary, failure } = judged.value;
  return { verdict, summary, counterExample: failure === null ? null : drawTimeline(failure) };
}

/** Time from the last surviving write to the last lost one. `lost` must be sorted by zxid. */
function lostSpanMs(lost: readonly Lost[], writes: readonly Write[]): number {
  const [first] = lost;
  if (first === undefined) return 0;
  const kept = writes.filter(({ outcome, zxid }) => outcome === 'ok' && zxid < first.zxid);
  const fromMs = latestOf(kept.map(({ returnedMs }) => returnedMs)) ?? first.acknowledgedAtMs;
  const toMs = latestOf(lost.map(({ acknowledgedAtMs }) => acknowledgedAtMs)) ?? fromMs;
  return Math.max(0, toMs - fromMs);
}

function latestOf(timesMs: readonly number[]): number | null {
  return timesMs.reduce<number | null>((latest, ms) => Math.max(latest ?? ms, ms), null);
}

function distinctTrees(trees: readonly MemberTree[]): readonly MemberTree[] {
  const known = new Map<string, MemberTree>();
  for (const tree of trees) {
    const text = linesOf(tree).join('\n');
    if (!known.has(text)) known.set(text, tree);
  }
  return [...known.values()];
}

const linesOf = ({ znodes }: MemberTree): readonly string[] =>
  znodes
    .filter(({ owner }) => owner === 0)
    .map(({ path, data }) => `${path} ${data}`)
    .sort();

function differenceOf([one, other]: readonly MemberTree[]): DisplayText {
  assert(one !== undefined && other !== undefined, 'expected two distinct trees');
  const [first, second] = [linesOf(one), linesOf(other)];
  const example =
    first.find((line) => !second.includes(line)) ?? second.find((line) => !first.includes(line));
  return checkMessages.membersDiffer({
    first: one.member,
    second: other.member,
    example: example?.slice(0, 200),
  });
}

/** Takes the worst case: a write that is missing on any member is lost. */
function together(judged: readonly Durability[]): Durability {
  const lost = new Map<string, Lost>();
  for (const write of judged.flatMap((one) => one.lost)) lost.set(write.serial, write);
  const most = (count: (one: Durability) => number) => Math.max(...judged.map(count));
  return {
    lost: [...lost.values()].sort((a, b) => a.zxid - b.zxid),
    resurrected: most((one) => one.resurrected),
    phantom: most((one) => one.phantom),
    duplicate: most((one) => one.duplicate),
  };
}
