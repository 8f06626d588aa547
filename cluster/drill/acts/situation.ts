/** The true state of each member, derived from the injected faults, which the operator cannot see. */
import type { Fault, FaultRecord } from '../../api/faults.ts';
import type { Drill } from '../drill-file.ts';
import { memberOf, reasonsAbout, votersOf, works } from '../members.ts';
import type { Names } from '../names.ts';
import type { Observation } from '../observation.ts';

export interface Situation {
  readonly drill: Drill;
  readonly cast: Names;
  /** Taken immediately before the command. */
  readonly observation: Observation;
}

/** Actions that remove or replace an entire data directory. */
const wholeDirectory: ReadonlySet<unknown> = new Set(['archive', 'delete', 'copyFrom']);
/** Actions that destroy data permanently. */
const destructive: ReadonlySet<unknown> = new Set([
  'delete',
  'deleteNewestLog',
  'truncateLog',
  'deleteSnapshots',
]);

/** Whether a voter's data directory is missing and the member has not been replaced. */
export function hasLostDirectory(observation: Observation, id: number): boolean {
  if (isNewIncarnation(observation, id)) return false;
  const last = actsOnFiles(observation, id).findLast((act) => wholeDirectory.has(act));
  // Archiving also moves the directory away.
  if (last !== undefined) return last !== 'copyFrom';
  return struck(observation, id, (fault) => fault.kind === 'deleteFiles' && fault.what === 'directory');
}

/** Whether a voter's data is intact, either in place or in the archive. */
export function hasGoodData(observation: Observation, id: number): boolean {
  if (isNewIncarnation(observation, id)) return true;
  const acts = actsOnFiles(observation, id);
  const archivedAt = acts.indexOf('archive');
  // Later actions do not affect the archived copy.
  const acted = archivedAt === -1 ? acts : acts.slice(0, archivedAt);
  return !struck(observation, id, spoils) && !acted.some((act) => destructive.has(act));
}

/** Whether a fault destroys data that the member cannot rebuild from its other files. */
function spoils(fault: Fault): boolean {
  switch (fault.kind) {
    case 'flipBits':
      // An older snapshot and the log can replace the newest snapshot.
      return fault.part !== 'newestSnapshot';
    case 'deleteFiles':
    case 'lieAboutSync':
      return true;
    default:
      // A stalled state machine loses no data; one that skips entries does.
      return skips(fault);
  }
}

export function hasDiverged(observation: Observation, id: number): boolean {
  if (isNewIncarnation(observation, id)) return false;
  return (
    reasonsAbout(observation.ensemble, id).some(({ kind }) => kind === 'diverged') ||
    struck(observation, id, skips)
  );
}

/**
 * Voters that have no process, or are unhealthy in both the current and the previous sample (which allows for
 * an election). A paused or partitioned voter gets no such grace period.
 */
export function votersDown(observation: Observation): readonly number[] {
  const { ensemble, looks } = observation;
  const earlier = looks.at(-1)?.ensemble ?? ensemble;
  const mayWork = (id: number) =>
    works(ensemble, id) || (works(earlier, id) && !struck(observation, id, silences));
  return votersOf(ensemble)
    .filter(({ id, process }) => process.kind !== 'up' || !mayWork(id))
    .map(({ id }) => id);
}

function silences({ kind }: Fault): boolean {
  return kind === 'pause' || kind === 'partition';
}

export function fieldOf(input: unknown, name: string): unknown {
  if (typeof input !== 'object' || input === null || !Object.hasOwn(input, name)) return undefined;
  return (input as Readonly<Record<string, unknown>>)[name];
}

function skips(fault: Fault): boolean {
  return fault.kind === 'spoilApply' && fault.how === 'skip';
}

/** The operator's actions on a member's data directory, oldest first. */
function actsOnFiles({ actions }: Observation, id: number): readonly unknown[] {
  return actions
    .filter(
      ({ command, outcome, members }) =>
        command === 'directory.act' && outcome === 'done' && members.includes(id),
    )
    .map(({ input }) => fieldOf(input, 'act'));
}

function isNewIncarnation({ ensemble, before }: Observation, id: number): boolean {
  const now = memberOf(ensemble, id)?.report?.incarnation;
  const then = before === null ? undefined : memberOf(before, id)?.report?.incarnation;
  return now !== undefined && then !== undefined && now !== then;
}

function struck({ faults }: Observation, id: number, matches: (fault: Fault) => boolean): boolean {
  const counts = ({ state, members, request }: FaultRecord) =>
    state !== 'healed' && members.includes(id) && matches(request.fault);
  return faults.some(counts);
}
