/**
 * The decision tables of the comparison. A branch is what one history has and a later history lacks. The first row
 * whose facts all have the given values decides. `relate-histories.ts` computes the facts.
 */
import { assert } from '#base/assert.ts';

/** A fact can need a replay of all logs, so it is computed only when a row reaches it. */
export type Facts<Name extends string> = Readonly<Record<Name, () => boolean | Promise<boolean>>>;

export interface Rule<Name extends string, Verdict> {
  readonly when: Readonly<Partial<Record<Name, boolean>>>;
  readonly verdict: Verdict;
  readonly reason: string;
}

export async function applyRules<Name extends string, Row extends Rule<Name, string>>(
  rules: readonly Row[],
  facts: Facts<Name>,
): Promise<Row> {
  const [rule, ...rest] = rules;
  assert(rule !== undefined, 'the last row has no condition');
  for (const [name, value] of Object.entries(rule.when))
    if ((await facts[name as Name]()) !== value) return applyRules(rest, facts);
  return rule;
}

export type JoinFact =
  /** The later history has another transaction at one of the branch's zxids. */
  | 'reusesZxids'
  | 'isEmpty'
  /** The branch has the same requests as the later history, with other content. */
  | 'isAltered'
  /** A snapshot of the later history starts after the branch. */
  | 'isCovered'
  /** The log of some server continues with the next epoch where the branch begins. */
  | 'hasEpochEnd'
  /** With the branch, the timestamps of an epoch would decrease. */
  | 'isOutOfOrder'
  /** The later history can be replayed with and without the branch. The next five facts compare those replays. */
  | 'isReplayable'
  | 'digestMatchesWithout'
  | 'digestMatchesWith'
  | 'removesDefects'
  | 'addsDefects'
  | 'snapshotNeedsBranch'
  /** The tree at the end of the branch can be rebuilt without a gap. */
  | 'hasCompleteTree'
  | 'laterTreeLacksWrites'
  /** Every version and counter of the branch's tree can lead to the later tree. */
  | 'canPrecede';

/** Whether a branch is a part of the later history that the logs of that history lack. */
export const joinRules: readonly Rule<JoinFact, 'joined' | 'separate' | 'undecided'>[] = [
  {
    when: { reusesZxids: true },
    verdict: 'separate',
    reason: 'A history has one transaction for each zxid.',
  },
  { when: { isEmpty: true }, verdict: 'joined', reason: 'The branch has no transaction of its own.' },
  {
    when: { isReplayable: true, digestMatchesWithout: true },
    verdict: 'separate',
    reason: 'The digest shows that the leader did not apply the branch.',
  },
  {
    when: { isReplayable: true, isAltered: false, digestMatchesWith: false, isOutOfOrder: true },
    verdict: 'separate',
    reason: 'Only a digest distinguishes a clock adjustment from another history.',
  },
  {
    when: { isReplayable: true, removesDefects: true },
    verdict: 'joined',
    reason: 'Later transactions depend on the branch.',
  },
  {
    when: { isReplayable: true, addsDefects: true },
    verdict: 'separate',
    reason: 'Later transactions conflict with the branch.',
  },
  { when: { isAltered: true }, verdict: 'undecided', reason: 'Both forms of the record fit equally well.' },
  {
    when: { isReplayable: true, isCovered: false, digestMatchesWith: true },
    verdict: 'joined',
    reason: 'The digest confirms the tree with the branch.',
  },
  {
    when: { isReplayable: true, isCovered: true, snapshotNeedsBranch: true },
    verdict: 'joined',
    reason: 'Only the replay with the branch agrees with the later snapshot.',
  },
  { when: { isReplayable: true }, verdict: 'undecided', reason: 'Both replays fit equally well.' },
  {
    when: { hasEpochEnd: true },
    verdict: 'undecided',
    reason: 'A log omits the branch, and no replay can check that log.',
  },
  {
    when: { hasCompleteTree: false, isOutOfOrder: true },
    verdict: 'separate',
    reason: 'The timestamps of a log fragment contradict the later history.',
  },
  {
    when: { hasCompleteTree: false, laterTreeLacksWrites: true },
    verdict: 'separate',
    reason: 'The later tree lacks the writes of a log fragment.',
  },
  {
    when: { canPrecede: true },
    verdict: 'joined',
    reason: 'The branch is an earlier state of the later tree.',
  },
  {
    when: {},
    verdict: 'separate',
    reason: 'No transactions lead from the tree of the branch to the later tree.',
  },
];

export type RelationFact =
  | 'reusesZxids'
  /** No log shows where the histories part, and the later tree can include all that is known to be committed. */
  | 'mayPartLater'
  /** A snapshot or a later epoch includes transactions of the branch. */
  | 'wasApplied'
  /** A session was opened and then used in the branch, so its client had received a response. */
  | 'wasAnswered'
  | 'hasWrites'
  /** Every server with the branch loads a snapshot of the later history instead. */
  | 'isSuperseded'
  | 'isOnMajority'
  /** Its leader kept proposing for longer than it could have without a quorum. */
  | 'outlastsLeader'
  /** A majority entered the next epoch without the branch, and nothing suggests that it had lost a log. */
  | 'hasMajorityWithout'
  | 'isReadable';

/** Whether a separate branch was committed. Each reason is the key of the message that explains it. */
export const relationRules = [
  { when: { reusesZxids: true }, verdict: 'diverged', reason: 'reusedZxids' },
  { when: { mayPartLater: true }, verdict: 'unknown', reason: 'purgedLogs' },
  { when: { wasApplied: true }, verdict: 'diverged', reason: 'wasApplied' },
  { when: { wasAnswered: true }, verdict: 'diverged', reason: 'wasAnswered' },
  // A stale leader also sends snapshots, so superseded writes may have been acknowledged.
  { when: { isSuperseded: true, hasWrites: false }, verdict: 'unknown', reason: 'superseded' },
  { when: { isOnMajority: true }, verdict: 'diverged', reason: 'onMajority' },
  { when: { outlastsLeader: true }, verdict: 'unknown', reason: 'longTail' },
  { when: { hasMajorityWithout: false }, verdict: 'unknown', reason: 'noMajorityWithout' },
  { when: { isReadable: false }, verdict: 'unknown', reason: 'unreadableTail' },
  { when: {}, verdict: 'uncommitted', reason: 'uncommitted' },
] as const satisfies readonly Rule<RelationFact, string>[];
