/**
 * Disks on which writes take long to be durable. A busy machine makes all of them slow, so one counts as slow beside
 * the fastest; but members often share a disk, so beyond a second nothing excuses it. Heartbeats hide it: a slow
 * leader stays leader, and everybody waits (drill D08).
 */
import type { HealthReason } from '../../api/health.ts';
import type { Judge } from './judge.ts';
import type { Reporting, Scene } from './scene.ts';

/** Where nobody set a limit, in milliseconds: etcd warns from a tenth of it on, but its disk is its own. */
const slowMs = 100;
/** So many times slower than the fastest. */
const slowFactor = 4;
/** Slow whatever the others take, once the last ten seconds had so much of it. */
const slowForAllMs = 1_000;
const slowForAllLastsMs = 4_000;
const lagFactor = 3;
/** Group commits that must have been measured, and the few that do when each takes a second. */
const fsyncsMin = 5;
const longFsyncMs = 1_000;
const longFsyncsMin = 2;

/** Since when a member's disk has had the same write to do. */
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
  // A full or failing disk is another trouble.
  if (member.report.disk.kind !== 'ok') return [];
  const doneMs = typical(member) ?? 0;
  const typicalMs = Math.max(doneMs, waitedMs);
  const others = scene.reporting
    .filter(({ id }) => id !== member.id)
    .flatMap((other) => typical(other) ?? []);
  const othersMs = others.length === 0 ? null : Math.min(...others);
  // A process that is held up itself notices late that its disk is done.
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

/** Of the others; null: they wrote too little to say. */
function fastestP99Ms({ id }: Reporting, { reporting }: Scene): number | null {
  const others = reporting.filter((other) => other.id !== id && typical(other) !== null);
  const known = others.flatMap(({ report }) => report.fsyncP99Ms ?? []);
  return known.length === 0 ? null : Math.round(Math.min(...known));
}

/** Half of the last group commits took longer: one slow write is no slow disk. Null: too few to say. */
function typical({ report: { fsyncTypicalMs, fsyncs } }: Reporting): number | null {
  if (fsyncTypicalMs === null) return null;
  const enough = fsyncs >= (fsyncTypicalMs >= longFsyncMs ? longFsyncsMin : fsyncsMin);
  return enough ? fsyncTypicalMs : null;
}

/** A disk that does not come back at all measures nothing. */
function waitedMs({ id, report }: Reporting, { nowMs }: Scene, waiting: Waiting): number {
  const known = waiting.get(id);
  const stands = known?.persisted === report.persisted && report.last > report.persisted;
  const sinceMs = stands ? nowMs - known.sinceMs : 0;
  return sinceMs >= longFsyncMs ? sinceMs : 0;
}
