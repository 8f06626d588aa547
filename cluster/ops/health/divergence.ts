/**
 * Health rule for divergence: different store digests at the same applied index. If a majority of voters
 * agrees, the others are reported; otherwise all sides are. A finding remains until the member matches the
 * majority again or is replaced by a new incarnation.
 */
import type { Judge } from './judge.ts';
import type { Reporting, Scene } from './scene.ts';

interface Difference {
  readonly incarnation: string;
  readonly index: number;
  readonly majority: readonly number[];
}
type Differences = ReadonlyMap<number, Difference>;

export const divergence: Judge<Differences> = {
  start: new Map(),
  remember: differencesAfter,
  reasons: (scene, before) => {
    const differences = differencesAfter(before, scene);
    return scene.reporting.flatMap(({ id, report }) => {
      const difference = differences.get(id);
      // A fenced member is already reported as `memberFenced`.
      if (difference === undefined || report.fenced !== null) return [];
      const { index, majority } = difference;
      return [{ kind: 'diverged', member: id, index, majority: [...majority] }];
    });
  },
};

function differencesAfter(before: Differences, scene: Scene): Differences {
  const differences = new Map(before);
  const known = new Map(scene.members.map(({ id, report }) => [id, report?.incarnation ?? null]));
  for (const [id, { incarnation }] of before) {
    const now = known.get(id);
    // A member that is down keeps its store; one that was replaced does not.
    if (now === undefined || (now !== null && now !== incarnation)) differences.delete(id);
  }
  for (const [index, digests] of [...digestsByIndex(scene.reporting)].sort(([a], [b]) => a - b)) {
    compare(differences, { index, sides: [...digests.values()], scene });
  }
  return differences;
}

function compare(
  differences: Map<number, Difference>,
  at: { readonly index: number; readonly sides: readonly (readonly Reporting[])[]; readonly scene: Scene },
): void {
  const { index, sides, scene } = at;
  const right = sides.find((side) => isMajority(side, scene)) ?? [];
  for (const { id } of right) if ((differences.get(id)?.index ?? index) <= index) differences.delete(id);
  // A member known to have diverged is not evidence against others.
  const witnesses = sides.map((side) => side.filter(({ id }) => !isWrong(differences.get(id))));
  if (witnesses.filter((side) => side.length > 0).length < 2) return;
  const majority = right.map(({ id }) => id).sort((a, b) => a - b);
  for (const { id, report } of witnesses.flat()) {
    // Keep the earliest index, unless this comparison identifies a majority.
    if (majority.includes(id) || (differences.has(id) && majority.length === 0)) continue;
    differences.set(id, { incarnation: report.incarnation, index, majority });
  }
}

function isWrong(difference: Difference | undefined): boolean {
  return difference !== undefined && difference.majority.length > 0;
}

function isMajority(side: readonly Reporting[], { voters }: Scene): boolean {
  return side.filter(({ id }) => voters.has(id)).length * 2 > voters.size;
}

/** Groups members by index and digest, using both their last checkpoint and their current state. */
function digestsByIndex(reporting: readonly Reporting[]): ReadonlyMap<number, Map<string, Reporting[]>> {
  const byIndex = new Map<number, Map<string, Reporting[]>>();
  for (const member of reporting) {
    const { applied, digest, checkpoint } = member.report;
    const points = new Map([[applied, digest]]);
    if (checkpoint !== null) points.set(checkpoint.index, checkpoint.digest);
    for (const [index, held] of points) {
      const digests = byIndex.get(index) ?? new Map<string, Reporting[]>();
      digests.set(held, [...(digests.get(held) ?? []), member]);
      byIndex.set(index, digests);
    }
  }
  return byIndex;
}
