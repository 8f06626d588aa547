/** Combines concurrent faults on one member. */
import type { DiskFaults } from './disk-faults.ts';
import {
  type ApplyFault,
  type ClientFaults,
  type ClockFault,
  type MemberFaults,
  noMemberFaults,
} from './member-faults.ts';

/** Disk delays and clock offsets add up. Where values conflict, the more severe one wins. */
export function combineFaults(parts: readonly Partial<MemberFaults>[]): MemberFaults {
  return parts.reduce<MemberFaults>((before, part) => {
    const next = { ...noMemberFaults, ...part };
    return {
      links: [...before.links, ...next.links],
      clients: combineClients(before.clients, next.clients),
      disk: combineDisks(before.disk, next.disk),
      clock: combineClocks(before.clock, next.clock),
      apply: combineApply(before.apply, next.apply),
      crashAt: next.crashAt ?? before.crashAt,
      starvation: {
        cpuShare: Math.max(before.starvation.cpuShare, next.starvation.cpuShare),
        memoryBytes: before.starvation.memoryBytes + next.starvation.memoryBytes,
      },
    };
  }, noMemberFaults);
}

function combineClients(one: ClientFaults, other: ClientFaults): ClientFaults {
  const isCut = one.delayMs === null || other.delayMs === null;
  return {
    share: Math.max(one.share, other.share),
    delayMs: isCut ? null : Math.max(one.delayMs ?? 0, other.delayMs ?? 0),
  };
}

function combineDisks(one: DiskFaults, other: DiskFaults): DiskFaults {
  const limits = [one.freeBytes, other.freeBytes].filter((bytes) => bytes !== null);
  return {
    freeBytes: limits.length === 0 ? null : Math.min(...limits),
    writes: one.writes === 'failing' ? 'failing' : other.writes,
    syncDelayMs: one.syncDelayMs + other.syncDelayMs,
    sync: one.sync === 'lying' ? 'lying' : other.sync,
  };
}

/** Drift accumulated before the later fault started is added to the offset. */
function combineClocks(one: ClockFault, other: ClockFault): ClockFault {
  const [earlier, later] = one.sinceMs <= other.sinceMs ? [one, other] : [other, one];
  const gainedMs = (later.sinceMs - earlier.sinceMs) * (earlier.rate - 1);
  return {
    offsetMs: one.offsetMs + other.offsetMs + gainedMs,
    rate: one.rate * other.rate,
    sinceMs: later.sinceMs,
  };
}

function combineApply(one: ApplyFault, other: ApplyFault): ApplyFault {
  if (one.kind === 'stalled' || other.kind === 'sound') return one;
  if (other.kind === 'stalled' || one.kind === 'sound') return other;
  const path = one.path === other.path ? one.path : '/';
  return { kind: 'skipping', writes: one.writes + other.writes, path };
}
