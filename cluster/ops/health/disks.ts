/**
 * Health rule for slow fsync, which heartbeats do not reveal (drill D08). A busy machine slows every disk, so
 * each member is compared with the fastest. Members often share a disk, so there is also an absolute limit.
 */
import type { HealthReason } from '../../api/health.ts';
import type { Judge } from './judge.ts';
import type { Reporting, Scene } from './scene.ts';

/** Default threshold. Ten times etcd's, which assumes a dedicated disk. */
const slowMs = 100;
/** Relative to the fastest other member. */
const slowFactor = 4;
/** Absolute limit. Applies once fsyncs have taken `sustainedMs` of the last ten seconds. */
const slowForAllMs = 1_000;
const slowForAllLastsMs = 4_000;
const lagFactor = 3;
/** Minimum sample count. Fewer samples suffice when each takes `longFsyncMs`. */
const fsyncsMin = 5;
const longFsyncMs = 1_000;
const longFsyncsMin = 2;

/** For each member with unpersisted entries, when its persisted index last advanced. */
type Waiting = ReadonlyMap<number, { readonly persisted: number; readonly sinceMs: number }>;

export const disks: Judge<Waiting> = {
  start: new Map(),
  remember: (before, { reporting, nowMs }) => {
    const writing = reporting.filter(({ report }) => report.last > report.persisted);
    return new Map(
      writing.map(({ id, report: { persisted } }) => {
        const known = before.get(id);
        return [id, known?.persisted === persisted ? known : { persisted, sinceMs: nowMs }];
      }),
    );
  },
  reasons: (scene, waiting) =>
    scene.reporting.flatMap((member) =>
      slowDisk(member, { scene, waitedMs: waitedMs(member, scene, waiting) }),
    ),
};

function slowDisk(
  member: Reporting,
  { scene, waitedMs }: { readonly scene: Scene; readonly waitedMs: number },
): readonly HealthReason[] {
  // A full or failing disk is reported as `diskTrouble`.
  if (member.report.disk.kind !== 'ok') return [];
  const doneMs = typical(member) ?? 0;
  const typicalMs = Math.max(doneMs, waitedMs);
  const others = scene.reporting
    .filter(({ id }) => id !== member.id)
    .flatMap((other) => typical(other) ?? []);
  const othersMs = others.length === 0 ? null : Math.min(...others);
  // Event loop lag inflates the measured fsync time.
  const lateMs = lagFactor * member.report.loopLagMs;
  const isLasting = Math.max(waitedMs, doneMs * member.report.fsyncs) >= slowForAllLastsMs;
  const usualMs = Math.min(
    Math.max(slowMs, slowFactor * (othersMs ?? 0)),
    isLasting ? slowForAllMs : Number.POSITIVE_INFINITY,
  );
  const limitMs = Math.max(scene.slowDiskMs ?? usualMs, lateMs);
  if (typicalMs <= limitMs) return [];
  const fsyncP99Ms = Math.round(Math.max(member.report.fsyncP99Ms ?? 0, waitedMs));
  return [{ kind: 'slowDisk', member: member.id, fsyncP99Ms, othersMs: fastestP99Ms(member, scene) }];
}

/** Among the other members. Null if they have too few samples. */
function fastestP99Ms({ id }: Reporting, { reporting }: Scene): number | null {
  const others = reporting.filter((other) => other.id !== id && typical(other) !== null);
  const known = others.flatMap(({ report }) => report.fsyncP99Ms ?? []);
  return known.length === 0 ? null : Math.round(Math.min(...known));
}

/** The median ignores isolated slow writes. Null if there are too few samples. */
function typical({ report: { fsyncTypicalMs, fsyncs } }: Reporting): number | null {
  if (fsyncTypicalMs === null) return null;
  const enough = fsyncs >= (fsyncTypicalMs >= longFsyncMs ? longFsyncsMin : fsyncsMin);
  return enough ? fsyncTypicalMs : null;
}

/** Age of the pending write. A hung disk produces no fsync samples. */
function waitedMs({ id, report }: Reporting, { nowMs }: Scene, waiting: Waiting): number {
  const known = waiting.get(id);
  const stands = known?.persisted === report.persisted && report.last > report.persisted;
  const sinceMs = stands ? nowMs - known.sinceMs : 0;
  return sinceMs >= longFsyncMs ? sinceMs : 0;
}
