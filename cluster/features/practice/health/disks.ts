/**
 * Health rule for slow fsync, which heartbeats do not reveal (drill D08). A busy machine slows every disk, so
 * each member is compared with the fastest. Members often share a disk, so there is also an absolute limit.
 */
import type { HealthReason } from '#api/findings/health.ts';
import type { HealthContext, ReportingMember } from './context.ts';
import type { HealthRule } from './rule.ts';

/** Default threshold. Ten times etcd's, which assumes a dedicated disk. */
const slowMs = 100;
/** Relative to the fastest other member. */
const slowFactor = 4;
/** Absolute limit. Applies once fsyncs have taken `sustainedMs` of the last ten seconds. */
const absoluteLimitMs = 1_000;
const sustainedMs = 4_000;
const lagFactor = 3;
/** Minimum sample count. Fewer samples suffice when each takes `longFsyncMs`. */
const fsyncsMin = 5;
const longFsyncMs = 1_000;
const longFsyncsMin = 2;

/** For each member with unpersisted entries, when its persisted index last advanced. */
type PendingWrites = ReadonlyMap<number, { readonly persisted: number; readonly sinceMs: number }>;

export const slowDiskRule: HealthRule<PendingWrites> = {
  initialState: new Map(),
  nextState: (before, { reporting, nowMs }) => {
    const writing = reporting.filter(({ report }) => report.last > report.persisted);
    return new Map(
      writing.map(({ id, report: { persisted } }) => {
        const previous = before.get(id);
        return [id, previous?.persisted === persisted ? previous : { persisted, sinceMs: nowMs }];
      }),
    );
  },
  reasons: (context, pending) =>
    context.reporting.flatMap((member) =>
      slowDisk(member, { context, waitedMs: waitedMs(member, context, pending) }),
    ),
};

function slowDisk(
  member: ReportingMember,
  { context, waitedMs }: { readonly context: HealthContext; readonly waitedMs: number },
): readonly HealthReason[] {
  // A full or failing disk is reported as `diskError`.
  if (member.report.disk.kind !== 'ok') return [];
  const medianMs = medianFsyncMs(member) ?? 0;
  const typicalMs = Math.max(medianMs, waitedMs);
  const others = context.reporting
    .filter(({ id }) => id !== member.id)
    .flatMap((other) => medianFsyncMs(other) ?? []);
  const othersMs = others.length === 0 ? null : Math.min(...others);
  // Event loop lag inflates the measured fsync time.
  const lagLimitMs = lagFactor * member.report.loopLagMs;
  const isSustained = Math.max(waitedMs, medianMs * member.report.fsyncs) >= sustainedMs;
  const defaultLimitMs = Math.min(
    Math.max(slowMs, slowFactor * (othersMs ?? 0)),
    isSustained ? absoluteLimitMs : Number.POSITIVE_INFINITY,
  );
  const limitMs = Math.max(context.slowDiskMs ?? defaultLimitMs, lagLimitMs);
  if (typicalMs <= limitMs) return [];
  const fsyncP99Ms = Math.round(Math.max(member.report.fsyncP99Ms ?? 0, waitedMs));
  return [{ kind: 'slowDisk', member: member.id, fsyncP99Ms, othersMs: fastestP99Ms(member, context) }];
}

/** Among the other members. Null if they have too few samples. */
function fastestP99Ms({ id }: ReportingMember, { reporting }: HealthContext): number | null {
  const others = reporting.filter((other) => other.id !== id && medianFsyncMs(other) !== null);
  const latencies = others.flatMap(({ report }) => report.fsyncP99Ms ?? []);
  return latencies.length === 0 ? null : Math.round(Math.min(...latencies));
}

/** The median ignores isolated slow writes. Null if there are too few samples. */
function medianFsyncMs({ report: { fsyncTypicalMs, fsyncs } }: ReportingMember): number | null {
  if (fsyncTypicalMs === null) return null;
  const enough = fsyncs >= (fsyncTypicalMs >= longFsyncMs ? longFsyncsMin : fsyncsMin);
  return enough ? fsyncTypicalMs : null;
}

/** Age of the pending write. A hung disk produces no fsync samples. */
function waitedMs({ id, report }: ReportingMember, { nowMs }: HealthContext, pending: PendingWrites): number {
  const previous = pending.get(id);
  const isStalled = previous?.persisted === report.persisted && report.last > report.persisted;
  const sinceMs = isStalled ? nowMs - previous.sinceMs : 0;
  return sinceMs >= longFsyncMs ? sinceMs : 0;
}
