/** Combines concurrent faults on one member. */
import type { DiskFaults } from '#api/faults/definition/member-faults.ts';
import {
  type ApplyFault,
  type ClientFaults,
  type ClockFault,
  type MemberFaults,
  noMemberFaults,
} from '#api/faults/definition/member-faults.ts';

/** Disk delays and clock offsets add up. Where values conflict, the more severe one wins. */
export function combineFaults(parts: readonly Partial<MemberFaults>[]): MemberFaults {
  return parts.reduce<MemberFaults>((before, part) => {
    const next = { ...noMemberFaults, ...part };
    return {
      links: [...before.links, ...next.links],
      clients: combineClients(before.clients, next.clients),
      sessions: [...before.sessions, ...next.sessions],
      applications: next.applications ?? before.applications,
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

function combineClients(first: ClientFaults, second: ClientFaults): ClientFaults {
  const isCut = first.delayMs === null || second.delayMs === null;
  return {
    share: Math.max(first.share, second.share),
    delayMs: isCut ? null : Math.max(first.delayMs ?? 0, second.delayMs ?? 0),
  };
}

function combineDisks(first: DiskFaults, second: DiskFaults): DiskFaults {
  const limits = [first.freeBytes, second.freeBytes].filter((bytes) => bytes !== null);
  return {
    freeBytes: limits.length === 0 ? null : Math.min(...limits),
    writes: first.writes === 'failing' ? 'failing' : second.writes,
    syncDelayMs: first.syncDelayMs + second.syncDelayMs,
    sync: first.sync === 'lying' ? 'lying' : second.sync,
  };
}

/** Drift accumulated before the later fault started is added to the offset. */
function combineClocks(first: ClockFault, second: ClockFault): ClockFault {
  const [earlier, later] = first.sinceMs <= second.sinceMs ? [first, second] : [second, first];
  const driftMs = (later.sinceMs - earlier.sinceMs) * (earlier.rate - 1);
  return {
    offsetMs: first.offsetMs + second.offsetMs + driftMs,
    rate: first.rate * second.rate,
    sinceMs: later.sinceMs,
  };
}

function combineApply(first: ApplyFault, second: ApplyFault): ApplyFault {
  if (first.kind === 'stalled' || second.kind === 'normal') return first;
  if (second.kind === 'stalled' || first.kind === 'normal') return second;
  const path = first.path === second.path ? first.path : '/';
  return { kind: 'skipping', writes: first.writes + second.writes, path };
}
