/** Who is behind, and who does not move: "alive" is not "working", however few entries it is about. */
import { agreedUpTo } from '../../api/agreed-log.ts';
import type { HealthReason } from '../../api/health.ts';
import type { Judge } from './judge.ts';
import type { Reporting, Scene } from './scene.ts';

/** Entries behind the leader's commit from which a member lags: seconds of heavy writing. */
const laggingEntriesMin = 5_000;
/** A member that is behind gets this long to apply something. Catching up takes less between any two reports. */
const stuckAfterMs = 2_000;

/** Members that are behind, with where they stand and since when. */
type Standing = ReadonlyMap<number, { readonly applied: number; readonly sinceMs: number }>;

export const progress: Judge<Standing> = {
  start: new Map(),
  remember: (before, scene) => {
    const standing = new Map<number, { readonly applied: number; readonly sinceMs: number }>();
    for (const member of scene.reporting) {
      if (behind(member, scene) <= 0) continue;
      const { applied } = member.report;
      const known = before.get(member.id);
      standing.set(member.id, known?.applied === applied ? known : { applied, sinceMs: scene.nowMs });
    }
    return standing;
  },
  reasons: (scene, standing) =>
    scene.reporting.flatMap((member) => {
      const known = standing.get(member.id);
      const isStuck =
        known?.applied === member.report.applied &&
        scene.nowMs - known.sinceMs >= stuckAfterMs &&
        behind(member, scene) > 0;
      return reasonOf(member, { scene, isStuck });
    }),
};

function reasonOf(
  member: Reporting,
  { scene, isStuck }: { readonly scene: Scene; readonly isStuck: boolean },
): readonly HealthReason[] {
  const { applied } = member.report;
  const count = behind(member, scene);
  if (isStuck && notApplied(member) > 0)
    return [{ kind: 'applyStalled', member: member.id, applied, behind: count }];
  const lags = isStuck || missing(member, scene) >= laggingEntriesMin;
  return lags ? [{ kind: 'memberLagging', member: member.id, behind: count }] : [];
}

/** Entries that are committed and on its disk, and that its store lacks. */
function notApplied({ report }: Reporting): number {
  return Math.min(report.commit, report.persisted) - report.applied;
}

/** What a member misses by the leader's view of it or its own. */
function missing(member: Reporting, { leader, following }: Scene): number {
  const { id, report } = member;
  const own = report.commit - report.applied;
  if (leader === null || !following.some((member) => member.id === id)) return own;
  const { commit } = leader.report;
  return Math.max(commit - (agreedUpTo(member, leader.report) ?? commit), own);
}

/** As `missing`, and how far it is behind the leader's commit: that counts entries between two reports as well. */
function behind(member: Reporting, scene: Scene): number {
  const { leader, following } = scene;
  const isFollowing = leader !== null && following.some(({ id }) => id === member.id);
  const committed = isFollowing ? leader.report.commit - member.report.applied : 0;
  return Math.max(missing(member, scene), committed);
}
