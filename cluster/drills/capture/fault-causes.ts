/** The root cause that an operator would name for an injected fault. */
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import type { Fault, FaultKind } from '#api/faults/faults.ts';

const causes: Readonly<Record<FaultKind, IncidentCause>> = {
  kill: 'processTerminated',
  stop: 'processTerminated',
  crashAt: 'processTerminated',
  pause: 'processPaused',
  starve: 'starved',
  partition: 'partition',
  oneWayPartition: 'oneWayLink',
  partialPartition: 'partialLinks',
  delayLinks: 'slowLinks',
  throttleLinks: 'slowLinks',
  unreliableLinks: 'unreliableLinks',
  breakConnections: 'unreliableLinks',
  clientLinks: 'clientLinks',
  client: 'clientLinks',
  slowDisk: 'diskSlow',
  writeErrors: 'diskFull',
  tornWrite: 'corruptLog',
  flipBits: 'corruptLog',
  ignoreFsync: 'writesLost',
  deleteFiles: 'filesDeleted',
  skewClock: 'clockSkew',
  misconfigure: 'misconfiguration',
  addInvalidMember: 'wrongMembership',
  startRemovedMember: 'removedMemberRunning',
  disruptApply: 'applyStalled',
  load: 'overload',
};

const loadCauses: Readonly<Record<string, IncidentCause>> = {
  deleteTree: 'deletedByClient',
  holdConnections: 'tooManyConnections',
  publish: 'requestTooLarge',
};

export function causeOf(fault: Fault): IncidentCause {
  if (fault.kind === 'load') return loadCauses[fault.mode] ?? causes.load;
  if (fault.kind === 'writeErrors' && fault.mode === 'failing') return 'diskFailing';
  if (fault.kind === 'disruptApply' && fault.mode === 'skip') return 'divergence';
  if (fault.kind === 'deleteFiles' && ['directory', 'database'].includes(fault.files)) return 'directoryLost';
  if (fault.kind === 'flipBits' && fault.part === 'newestSnapshot') return 'corruptSnapshot';
  if (fault.kind === 'flipBits' && fault.part.endsWith('Epoch')) return 'inconsistentEpochs';
  return causes[fault.kind];
}

/** A failure that includes one of these is named after it. A process that has ended is the least likely root cause. */
export function rankOf(cause: IncidentCause): number {
  if (cause === 'directoryLost' || cause === 'deletedByClient') return 0;
  return cause === 'processTerminated' ? 2 : 1;
}
