/** Computes the effect of the active faults on each member. */
import type { Fault } from '#api/faults/faults.ts';
import { affectedLinks } from './affected-links.ts';
import { combineFaults } from './combine-faults.ts';
import { noDiskFaults } from './disk-faults.ts';
import { healthyLink, type LinkFault, type MemberFaults } from './member-faults.ts';

export interface ActiveFault {
  readonly fault: Fault;
  /** The affected members. */
  readonly members: readonly number[];
  /** The other ends of the affected links. Null means all members. */
  readonly peers: readonly number[] | null;
  /** The decimal id of the session that a `client` fault targets. */
  readonly session?: string | undefined;
  /** Wall-clock time of injection. */
  readonly sinceMs: number;
  /** Members on which the fault has been repaired. */
  readonly mended: readonly number[];
}

/** `all` lists every member of the ensemble. */
export function effectiveFaults(
  member: number,
  active: readonly ActiveFault[],
  all: readonly number[],
): MemberFaults {
  return combineFaults(
    active.map((fault) => ({ ...linkFaultsOn(member, fault, all), ...localFaultsOn(member, fault) })),
  );
}

/** Whether the fault still affects a member or link that has not been repaired. */
export function isInEffect(active: ActiveFault, all: readonly number[]): boolean {
  const { fault, members, mended } = active;
  if ('peers' in fault || fault.kind === 'partition') return unrepairedLinks(active, all).length > 0;
  return members.some((id) => !mended.includes(id));
}

function unrepairedLinks({ fault, members, peers, mended }: ActiveFault, all: readonly number[]) {
  return affectedLinks(fault, { all, members, peers }).filter(
    ({ from, to }) => !mended.includes(from) && !mended.includes(to),
  );
}

/** A cut applies at both ends of a link. Other effects apply only at the sender. */
function linkFaultsOn(member: number, active: ActiveFault, all: readonly number[]): Partial<MemberFaults> {
  const effect = linkEffect(active.fault);
  if (effect === null) return {};
  return {
    links: unrepairedLinks(active, all).flatMap(({ from, to }): LinkFault[] => {
      if (from === member) return [{ ...healthyLink, ...effect, peer: to, direction: 'to' }];
      if (to === member && effect.cut === true)
        return [{ ...healthyLink, cut: true, peer: from, direction: 'from' }];
      return [];
    }),
  };
}

function linkEffect(fault: Fault): Partial<LinkFault> | null {
  switch (fault.kind) {
    case 'partition':
    case 'oneWayPartition':
    case 'partialPartition':
      return { cut: true };
    case 'delayLinks':
      return { delayMs: fault.delayMs, jitterMs: fault.jitterMs };
    case 'unreliableLinks':
      return { loss: fault.loss, duplicate: fault.duplicate, reorder: fault.reorder };
    case 'throttleLinks':
      return { bytesPerSecond: fault.bytesPerSecond };
    case 'breakConnections':
      return fault.mode === 'halfOpen' ? { cut: true } : { resetEveryMs: fault.everyMs };
    default:
      return null;
  }
}

function localFaultsOn(
  member: number,
  { fault, members, mended, sinceMs, session }: ActiveFault,
): Partial<MemberFaults> {
  // The client must not reach a member that was added after the injection either.
  if (fault.kind === 'client' && session !== undefined && !mended.includes(member))
    return { sessions: [{ session, losesReplyIn: fault.mode === 'loseReply' ? fault.path : null }] };
  if (!members.includes(member) || mended.includes(member)) return {};
  switch (fault.kind) {
    case 'starve':
      return { starvation: { cpuShare: fault.cpuShare, memoryBytes: fault.memoryBytes } };
    case 'crashAt':
      return { crashAt: fault.point };
    case 'clientLinks':
      return { clients: { share: fault.clients, delayMs: fault.mode === 'cut' ? null : fault.delayMs } };
    case 'slowDisk':
      return { disk: { ...noDiskFaults, syncDelayMs: fault.delayMs } };
    case 'writeErrors':
      return {
        disk:
          fault.mode === 'full'
            ? { ...noDiskFaults, freeBytes: fault.freeBytes }
            : { ...noDiskFaults, writes: 'failing' },
      };
    case 'ignoreFsync':
      return { disk: { ...noDiskFaults, sync: 'lying' } };
    case 'skewClock':
      return { clock: { offsetMs: fault.offsetMs, rate: fault.rate, sinceMs } };
    case 'disruptApply':
      return {
        apply:
          fault.mode === 'stall'
            ? { kind: 'stalled' }
            : { kind: 'skipping', writes: fault.entries, path: fault.path },
      };
    default:
      return {};
  }
}
