/** Health rule for members that lag behind the leader or have stopped applying entries. */
import { agreedUpTo } from '../../api/agreed-log.ts';
import type { HealthReason } from '../../api/health.ts';
import type { Judge } from './judge.ts';
import type { Reporting, Scene } from './scene.ts';

/** A few seconds of heavy writing. */
const laggingEntriesMin = 5_000;
/** A member that is behind by any amount must apply an entry within this time. */
const stuckAfterMs = 2_000;

/** For each member that is behind, its applied index and when that last advanced. */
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

function notApplied({ report }: Reporting): number {
  return Math.min(report.commit, report.persisted) - report.applied;
}

/** The larger of the replication lag seen by the leader and the member's own apply lag. */
function missing(member: Reporting, { leader, following }: Scene): number {
  const { id, report } = member;
  const own = report.commit - report.applied;
  if (leader === null || !following.some((member) => member.id === id)) return own;
  const { commit } = leader.report;
  return Math.max(commit - (agreedUpTo(member, leader.report) ?? commit), own);
}

/** Also compares with the leader's commit index, so it includes entries committed between the two reports. */
function behind(member: Reporting, scene: Scene): number {
  const { leader, following } = scene;
  const isFollowing = leader !== null && following.some(({ id }) => id === member.id);
  const committed = isFollowing ? leader.report.commit - member.report.applied : 0;
  return Math.max(missing(member, scene), committed);
}
