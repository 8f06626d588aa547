/**
 * A number that keeps growing in the control, such as that of the watches of a cache, cannot be compared with a round.
 * So the round is compared with its own state before the fault. A client that has emptied its cache lacks the same
 * watches as one that serves stale entries, and only a demand for those entries shows the difference.
 */

import type { TestFinding } from '#api/faults/application-tests.ts';
import type { DisplayText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import { shortList } from '../../client-history/session-text.ts';
import { watchKinds } from '../../client-history/watch-kinds.ts';
import { shortPath } from './evidence.ts';
import type { Expectation } from './expectation.ts';
import { append, similarKeys } from './keys.ts';
import { type Period, pathsOf, splitByAcceptance } from './period.ts';
import type { RunRecord } from './run-record.ts';
import { isHeld, type Use } from './uses.ts';

export function findDroppedEntries(
  expectation: Expectation,
  run: RunRecord,
  period: Period,
): { readonly findings: readonly TestFinding[]; readonly notes: readonly DisplayText[] } {
  const groups = [...entriesBeforeFault(expectation, run).values()].map((entries) => {
    const dropped = entries.filter(({ isDropped }) => isDropped);
    const isNeeded = ({ kind, path }: Use) =>
      watchKinds.some((watch) => watch === kind && expectation.needsWatch(watch, path));
    // A client that has set one of the watches again has not kept its entries from before the fault.
    return { dropped, isDoubt: dropped.length === entries.length && dropped.some(isNeeded) };
  });
  const described = (entries: readonly Use[]) => {
    const paths = pathsOf(entries);
    return { count: paths.length, paths: shortList(paths.map(shortPath)) };
  };
  const [doubts, others] = [true, false].map((isDoubt) =>
    groups.flatMap((it) => (it.isDoubt === isDoubt ? it.dropped : [])),
  );
  return {
    findings: splitByAcceptance(doubts ?? [], period).map((group) => ({
      kind: 'idleWatch',
      text: messages.droppedWatches(described(group)),
      advice: messages.droppedWatchesAdvice,
      paths: pathsOf(group),
    })),
    notes: others?.length ? [messages.droppedEntries(described(others))] : [],
  };
}

/** The watches and ephemeral znodes of the growing keys, by those keys. One that fewer sessions hold now is dropped. */
function entriesBeforeFault({ growing, known }: Expectation, { uses, samples, state }: RunRecord) {
  const entries = new Map<string, (Use & { readonly isDropped: boolean })[]>();
  if (growing.size === 0) return entries;
  const faultsAtMs = [state.lostReply?.atMs ?? state.faultAtMs, state.secondFaultAtMs];
  const sampledAtMs = faultsAtMs.flatMap(
    (ms) => samples.findLast(({ atMs }) => atMs < (ms ?? 0))?.atMs ?? [],
  );
  const shared = new Set([...growing].flatMap((key) => similarKeys(key)));
  const isGrowing = (key: string) =>
    growing.has(key) || (!known.has(key) && similarKeys(key).some((it) => shared.has(it)));
  const byPath = new Map<string, Use[]>();
  for (const use of uses.values()) if (isHeld(use)) append(byPath, `${use.kind} ${use.path}`, use);
  for (const holders of byPath.values()) {
    const heldAt = (atMs: number) => holders.filter((it) => it.firstMs <= atMs && it.lastMs >= atMs).length;
    const [use, before] = [holders[0], Math.max(0, ...sampledAtMs.map(heldAt))];
    if (use !== undefined && before > 0 && isGrowing(use.key))
      append(entries, use.key, { ...use, isDropped: heldAt(samples.at(-1)?.atMs ?? 0) < before });
  }
  return entries;
}
