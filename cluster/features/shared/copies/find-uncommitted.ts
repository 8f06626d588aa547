/** Applies the rule of `commit-doubt.ts` to the histories of a comparison, with all that is known about the servers. */
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { findDoubt } from './commit-doubt.ts';
import type { Comparison } from './compare-copies.ts';
import type { Doubt } from './doubt.ts';
import { lastPartOf } from './last-part.ts';
import { hasLeftEpoch } from './lost-logs.ts';
import { type RelatedHistory, votersOf } from './relate-histories.ts';
import type { ProtocolFacts } from './server-facts.ts';

/**
 * Why the transactions that a history has of its own may have been acknowledged, or null if they may be left out.
 * `committed`: they are not proposals, or the files show that they were committed.
 */
export function doubtAbout(
  history: RelatedHistory,
  { scan, histories, tree }: Comparison,
  facts: ProtocolFacts,
): Doubt | { readonly kind: 'committed' } | null {
  const { proposals, isCandidate } = history;
  // A server that has entered a later epoch with these transactions has committed them.
  const isAdopted = (copy: Copy) =>
    hasLeftEpoch(copy, history.head.last) && lastPartOf(copy, histories)?.history === history;
  if (!proposals || (isCandidate && scan.copies.some(isAdopted))) return { kind: 'committed' };
  const witnesses = scan.copies.filter(({ data }) => data.kind !== 'unknown');
  return findDoubt(proposals, { scan, witnesses, ...votersOf(scan, tree.imported.tree) }, facts);
}

/** Whether only a person may give up the transactions that a history has of its own. */
export const mustBeKept = (history: RelatedHistory, comparison: Comparison, facts: ProtocolFacts): boolean =>
  (history.isCandidate || history.enteredBy !== undefined || history.relation?.kind === 'uncommitted') &&
  doubtAbout(history, comparison, facts) !== null;
