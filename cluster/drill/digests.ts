/** Detects divergence by comparing the voters' store digests at the same log index. */
import type { EnsembleView } from '../api/ensemble.ts';

export interface Comparison {
  readonly found: 'equal' | 'different';
  readonly place: number;
  /** The ids and incarnations of the compared voters. */
  readonly seats: string;
}

/**
 * Returns the new comparison, or `last` if that covers a later index: under load, voters rarely report the
 * same index. Null until they have done so once.
 */
export function compareDigests(ensemble: EnsembleView, last: Comparison | null): Comparison | null {
  const seats = votingSeats(ensemble);
  const known = last?.seats === seats ? last : null;
  const now = comparedAt(ensemble);
  return now === null || (known !== null && known.place > now.place) ? known : { ...now, seats };
}

function votingSeats({ members }: EnsembleView): string {
  const voters = members.filter(({ standing }) => standing === 'voter');
  return voters.map(({ id, report }) => `${id}/${report?.incarnation ?? ''}`).join();
}

/** The highest index at which two digests differ, or else the highest that all reporting voters share. */
function comparedAt({ members }: EnsembleView): Pick<Comparison, 'found' | 'place'> | null {
  const places = members.flatMap(({ standing, report }) => {
    if (standing !== 'voter' || report === null) return [];
    const { applied, digest, checkpoint } = report;
    return [
      new Map([
        ...(checkpoint === null ? [] : [[checkpoint.index, checkpoint.digest] as const]),
        [applied, digest],
      ]),
    ];
  });
  const shared = [...new Set(places.flatMap((of) => [...of.keys()]))].sort((a, b) => b - a);
  const digestsAt = (place: number) => new Set(places.flatMap((of) => of.get(place) ?? []));
  const differing = shared.find((place) => digestsAt(place).size > 1);
  if (differing !== undefined) return { found: 'different', place: differing };
  const common = shared.find((place) => places.every((of) => of.has(place)));
  return common === undefined ? null : { found: 'equal', place: common };
}

export function lastIndex(ensemble: EnsembleView | null): number {
  return Math.max(0, ...(ensemble?.members ?? []).map(({ report }) => report?.last ?? 0));
}
