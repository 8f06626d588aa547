/** Detects divergence by comparing the voters' store digests at the same log index. */

import { unreportedFields } from '#api/engine/unreported-fields.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';

export interface DigestComparison {
  readonly result: 'equal' | 'different';
  readonly index: number;
  /** The ids and incarnations of the compared voters. */
  readonly identities: string;
}

export function reportsDigests({ engine }: EnsembleView): boolean {
  return !unreportedFields(engine).has('digest');
}

/**
 * Returns the new comparison, or `last` if that covers a later index: under load, voters rarely report the
 * same index. Null until they have done so once.
 */
export function compareDigests(
  ensemble: EnsembleView,
  last: DigestComparison | null,
): DigestComparison | null {
  if (!reportsDigests(ensemble)) return last;
  const identities = voterIdentities(ensemble);
  const previous = last?.identities === identities ? last : null;
  const current = compareAtCommonIndex(ensemble);
  return current === null || (previous !== null && previous.index > current.index)
    ? previous
    : { ...current, identities };
}

function voterIdentities({ members }: EnsembleView): string {
  const voters = members.filter(({ membership }) => membership === 'voter');
  return voters.map(({ id, report }) => `${id}/${report?.incarnation ?? ''}`).join();
}

/** The highest index at which two digests differ, or else the highest that all reporting voters share. */
function compareAtCommonIndex({ members }: EnsembleView): Pick<DigestComparison, 'result' | 'index'> | null {
  const digestsByVoter = members.flatMap(({ membership, report }) => {
    if (membership !== 'voter' || report === null) return [];
    const { applied, digest, checkpoint } = report;
    return [
      new Map([
        ...(checkpoint === null ? [] : [[checkpoint.index, checkpoint.digest] as const]),
        [applied, digest],
      ]),
    ];
  });
  const indexes = [...new Set(digestsByVoter.flatMap((digests) => [...digests.keys()]))].sort(
    (a, b) => b - a,
  );
  const digestsAt = (index: number) => new Set(digestsByVoter.flatMap((digests) => digests.get(index) ?? []));
  const differing = indexes.find((index) => digestsAt(index).size > 1);
  if (differing !== undefined) return { result: 'different', index: differing };
  const common = indexes.find((index) => digestsByVoter.every((digests) => digests.has(index)));
  return common === undefined ? null : { result: 'equal', index: common };
}

/** The digests by zxid in a response to ZooKeeper's `hash`. */
export function parseHashResponse(text: string): ReadonlyMap<number, string> {
  const lines = [...text.matchAll(/^([0-9a-f]+): (-?\d+)\s*$/gm)];
  return new Map(lines.map(([, zxid = '', digest = '']) => [Number.parseInt(zxid, 16), digest]));
}

/** Compares the digests at the highest zxid that all histories contain; null if there is none. */
export function compareDigestHistories(
  histories: readonly ReadonlyMap<number, string>[],
): DigestComparison | null {
  const common = [...(histories[0]?.keys() ?? [])].filter((zxid) =>
    histories.every((history) => history.has(zxid)),
  );
  if (common.length === 0) return null;
  const index = Math.max(...common);
  const digests = new Set(histories.map((history) => history.get(index)));
  return { result: digests.size === 1 ? 'equal' : 'different', index, identities: '' };
}

export function lastIndex(ensemble: EnsembleView | null): number {
  return Math.max(0, ...(ensemble?.members ?? []).map(({ report }) => report?.last ?? 0));
}
