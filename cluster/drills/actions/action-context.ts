/** The true state of each member, derived from the injected faults, which the operator cannot see. */
import type { Fault, FaultRecord } from '#api/faults/faults.ts';
import type { Drill } from '../drill-file.ts';
import { findingsForMember, isInQuorum, memberOf, quorumOf, votersOf } from '../members.ts';
import type { Observation } from '../observation.ts';
import type { Variables } from '../variables.ts';

export interface ActionContext {
  readonly drill: Drill;
  readonly roles: Variables;
  /** Taken immediately before the command. */
  readonly observation: Observation;
  /** The action was detected afterwards, so `observation` is slightly older than what the operator saw. */
  readonly isInShell?: boolean;
}

/** Actions that remove or replace an entire data directory. */
const directoryReplacements: ReadonlySet<unknown> = new Set(['archive', 'delete', 'copyFrom']);
/** Actions that destroy data permanently. */
const destructiveActions: ReadonlySet<unknown> = new Set([
  'delete',
  'deleteNewestLog',
  'truncateLog',
  'deleteSnapshots',
]);

/** Whether a voter's data directory is missing and the member has not been replaced. */
export function hasLostDirectory(observation: Observation, id: number): boolean {
  if (isNewIncarnation(observation, id)) return false;
  const last = directoryActions(observation, id).findLast((action) => directoryReplacements.has(action));
  // Archiving also moves the directory away.
  if (last !== undefined) return last !== 'copyFrom';
  return hasActiveFault(
    observation,
    id,
    (fault) => fault.kind === 'deleteFiles' && fault.files === 'directory',
  );
}

/**
 * Whether starting an empty ZooKeeper server lets empty servers elect a leader while every server with data is
 * down. Otherwise, starting an empty server is the documented way to rebuild it.
 */
export function completesEmptyQuorum({ ensemble, emptyServers = [] }: Observation, started: number): boolean {
  const voters = votersOf(ensemble);
  const running = voters.filter(({ id, process }) => id === started || 'pid' in process);
  const isEmpty = ({ id }: { readonly id: number }) => emptyServers.includes(id);
  return running.length >= quorumOf(ensemble) && running.every(isEmpty) && !voters.every(isEmpty);
}

export function isPaused(observation: Observation, id: number): boolean {
  return hasActiveFault(observation, id, ({ kind }) => kind === 'pause');
}

export function hasLostDatabase(observation: Observation, id: number): boolean {
  return hasActiveFault(
    observation,
    id,
    (fault) => fault.kind === 'deleteFiles' && fault.files === 'database',
  );
}

/** Whether a voter's data is intact, either in place or in the archive. */
export function hasIntactData(observation: Observation, id: number): boolean {
  if (isNewIncarnation(observation, id)) return true;
  const actions = directoryActions(observation, id);
  const archivedAt = actions.indexOf('archive');
  // Later actions do not affect the archived copy.
  const beforeArchive = archivedAt === -1 ? actions : actions.slice(0, archivedAt);
  return (
    !hasActiveFault(observation, id, destroysData) &&
    !beforeArchive.some((action) => destructiveActions.has(action))
  );
}

/** Whether a fault destroys data that the member cannot rebuild from its other files. */
function destroysData(fault: Fault): boolean {
  switch (fault.kind) {
    case 'flipBits':
      // An older snapshot and the log can replace the newest snapshot.
      return fault.part !== 'newestSnapshot';
    case 'deleteFiles':
    case 'ignoreFsync':
      return true;
    default:
      // A stalled state machine loses no data; one that skips entries does.
      return skipsEntries(fault);
  }
}

export function hasDiverged(observation: Observation, id: number): boolean {
  if (isNewIncarnation(observation, id)) return false;
  return (
    findingsForMember(observation.ensemble, id).some(({ kind }) => kind === 'diverged') ||
    hasActiveFault(observation, id, skipsEntries)
  );
}

/** The operator can see a server rejoin before the next poll does. */
const rejoinMarginMs = 3_000;

/**
 * Voters that have no process, or are outside the quorum in both the current and the previous sample (which
 * allows for an election). A paused or partitioned voter gets no such grace period.
 */
export function votersDown({ observation, isInShell = false }: ActionContext): readonly number[] {
  const { ensemble, samples, actions, nowMs } = observation;
  const earlier = samples.at(-1)?.ensemble ?? ensemble;
  const hasJustStarted = (id: number) =>
    actions.some(
      ({ command, members, atMs }) =>
        command === 'member.start' && members.includes(id) && nowMs - atMs < rejoinMarginMs,
    );
  // A server that is overloaded or at its connection limit can replicate without answering the monitor.
  const isSilent = (id: number) =>
    findingsForMember(ensemble, id).some(({ kind }) => kind === 'memberUnresponsive');
  const mayBeHealthy = (id: number) =>
    isInQuorum(ensemble, id) ||
    ((isInQuorum(earlier, id) || isSilent(id) || (isInShell && hasJustStarted(id))) &&
      !hasActiveFault(observation, id, makesUnresponsive));
  return votersOf(ensemble)
    .filter(({ id, process }) => process.kind !== 'up' || !mayBeHealthy(id))
    .map(({ id }) => id);
}

function makesUnresponsive({ kind }: Fault): boolean {
  return kind === 'pause' || kind === 'partition';
}

export function fieldOf(input: unknown, name: string): unknown {
  if (typeof input !== 'object' || input === null || !Object.hasOwn(input, name)) return undefined;
  return (input as Readonly<Record<string, unknown>>)[name];
}

function skipsEntries(fault: Fault): boolean {
  return fault.kind === 'disruptApply' && fault.mode === 'skip';
}

/** The operator's actions on a member's data directory, oldest first. */
function directoryActions({ actions }: Observation, id: number): readonly unknown[] {
  return actions
    .filter(
      ({ command, outcome, members }) =>
        command === 'directory.modify' && outcome === 'done' && members.includes(id),
    )
    .map(({ input }) => fieldOf(input, 'operation'));
}

function isNewIncarnation({ ensemble, before }: Observation, id: number): boolean {
  const current = memberOf(ensemble, id)?.report?.incarnation;
  const previous = before === null ? undefined : memberOf(before, id)?.report?.incarnation;
  return current !== undefined && previous !== undefined && current !== previous;
}

function hasActiveFault({ faults }: Observation, id: number, matches: (fault: Fault) => boolean): boolean {
  const isMatch = ({ state, members, request }: FaultRecord) =>
    state !== 'healed' && members.includes(id) && matches(request.fault);
  return faults.some(isMatch);
}
