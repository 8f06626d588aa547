/**
 * The rule by which proposals may be left out without a decision: a majority of the voters' logs lacks them, and nothing
 * suggests that those voters have lost them. It applies whether or not their server has rejoined, and whether or not
 * the next leader has logged a transaction.
 */
import { epochOf } from '#api/history/log-ranges.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import type { Proposals } from './commit-evidence.ts';
import type { Doubt } from './doubt.ts';
import { findSignOfLoss, hasLogged } from './lost-logs.ts';
import { isWrite } from './merge-logs.ts';
import { readRuns } from './read-runs.ts';
import type { Scan } from './scan-copies.ts';
import { factsAbout, type ProtocolFacts } from './server-facts.ts';

interface Voters {
  readonly scan: Scan;
  /** The copies that can show that their server lacks the proposals. */
  readonly witnesses: readonly Copy[];
  isMajority(copies: readonly Copy[]): boolean;
}

/** The value in Apache's sample configuration. It applies to files without a configuration. */
const usualLeaderTimeoutMs = 11_000;

/** Returns null if the proposals may be left out. */
export function findDoubt(proposals: Proposals, voters: Voters, facts: ProtocolFacts): Doubt | null {
  const { scan, witnesses, isMajority } = voters;
  const { id, from } = proposals;
  // A leader commits in the order of the zxids.
  if (facts.seen.some((zxid) => zxid >= from && epochOf(zxid) === epochOf(from))) return { kind: 'seen' };
  const holders = scan.copies.filter((copy) => hasLogged(copy, proposals));
  if (outlasts(proposals, leaderTimeoutMs(holders, scan, facts))) return { kind: 'outlasted' };
  const lacking = witnesses
    .filter((copy) => !holders.some((it) => it === copy || (it.myid !== null && it.myid === copy.myid)))
    .map((copy) => ({ copy, sign: findSignOfLoss({ scan, copy, proposals, facts }) }));
  // Of five servers, the old leader has them and another has a new disk. The other three are a majority without them.
  if (isMajority(lacking.flatMap(({ copy, sign }) => (sign === null ? copy : []))))
    return facts.doubted.includes(id) ? { kind: 'doubtedBefore' } : null;
  const kind = lacking.find(({ sign }) => sign !== null)?.sign;
  if (!kind) return { kind: 'noMajority' };
  return { kind, ids: [...new Set(lacking.flatMap(({ copy, sign }) => (sign === kind ? [copy.myid] : [])))] };
}

/** The leader is one of the holders. Without their settings, the strictest of the others applies. */
function leaderTimeoutMs(holders: readonly Copy[], { copies }: Scan, facts: ProtocolFacts): number {
  const timeoutsOf = (some: readonly Copy[]) =>
    some.flatMap((copy) => factsAbout(copy, facts)).flatMap((it) => it.leaderTimeoutMs ?? []);
  const [own, all] = [timeoutsOf(holders), timeoutsOf(copies)];
  if (own.length > 0) return Math.max(...own);
  return all.length > 0 ? Math.min(...all) : usualLeaderTimeoutMs;
}

/** Whether the leader kept proposing for longer than it could have without an acknowledgement of the first proposal. */
function outlasts(proposals: Proposals, timeoutMs: number): boolean {
  const { runs, successorMs } = proposals;
  let firstMs: number | undefined;
  let previousMs = Number.POSITIVE_INFINITY;
  for (const { scanner } of readRuns(runs, proposals)) {
    const { timeMs, opcode } = scanner;
    // A suspended leader logs its queued requests when it resumes. By then, the next leader has taken over.
    if (previousMs < successorMs && successorMs <= timeMs && timeMs - previousMs > timeoutMs / 2)
      return false;
    firstMs ??= timeMs;
    // Sessions end at about the time of the step-down, which a busy host delays.
    if (timeMs - firstMs > (isWrite(opcode) ? timeoutMs : 2 * timeoutMs)) return true;
    previousMs = timeMs;
  }
  return false;
}
