/** The root causes that an operator can select in the diagnosis of a drill. */
import { z } from 'zod';
import type { EngineName } from '../engine/engines.ts';
import { byImplementation } from '../engine/engines.ts';

/** Root causes by layer. Every drill of an engine offers the same list, so that it does not reveal the answer. */
export const causesByLayer = {
  process: [
    'processTerminated',
    'processPaused',
    'starved',
    'outOfMemory',
    'plannedMaintenance',
    'failoverControllerDown',
  ],
  network: [
    'partition',
    'oneWayLink',
    'partialLinks',
    'slowLinks',
    'unreliableLinks',
    'clientLinks',
    'unresolvableHost',
  ],
  disk: [
    'diskFull',
    'diskFailing',
    'diskSlow',
    'permissionDenied',
    'corruptLog',
    'corruptSnapshot',
    'directoryLost',
    'filesDeleted',
    'writesLost',
    'inconsistentEpochs',
    'oldBackup',
    'staleQuorum',
  ],
  control: [
    'clockSkew',
    'misconfiguration',
    'wrongMembership',
    'removedMemberRunning',
    'zxidBehindClients',
    'splitBrain',
  ],
  store: [
    'applyStalled',
    'divergence',
    'overload',
    'tooManyConnections',
    'requestTooLarge',
    'deletedByClient',
  ],
} as const;
export const incidentCause = z.enum(Object.values(causesByLayer).flat());
export type IncidentCause = z.infer<typeof incidentCause>;

/** Takes a drill's answer. Planned work has no incident to declare and no root cause to find. */
export function isPlannedWork({ cause }: { readonly cause: IncidentCause }): boolean {
  return cause === 'plannedMaintenance';
}

/** For an answer, the other causes that describe the same incident and are accepted in every drill. */
export const equivalentCauses: Readonly<Partial<Record<IncidentCause, readonly IncidentCause[]>>> = {
  starved: ['outOfMemory'],
  outOfMemory: ['starved'],
  unresolvableHost: ['misconfiguration'],
  permissionDenied: ['diskFailing', 'misconfiguration'],
  directoryLost: ['filesDeleted'],
  writesLost: ['corruptLog'],
  wrongMembership: ['misconfiguration'],
  zxidBehindClients: ['oldBackup'],
};

/** For an answer, the causes in the list that it always produces. */
export const consequencesOf: Readonly<Partial<Record<IncidentCause, readonly IncidentCause[]>>> = {
  directoryLost: ['writesLost'],
  filesDeleted: ['writesLost'],
  oldBackup: ['divergence', 'writesLost'],
  staleQuorum: ['divergence', 'writesLost', 'zxidBehindClients'],
  splitBrain: ['divergence', 'staleQuorum', 'zxidBehindClients'],
  applyStalled: ['divergence'],
};

/** The causes that no fault of an engine produces. */
const absentCauses = byImplementation<readonly IncidentCause[]>({
  embedded: [
    'outOfMemory',
    'unresolvableHost',
    'permissionDenied',
    'inconsistentEpochs',
    'splitBrain',
    'staleQuorum',
  ],
  zookeeper: ['starved', 'diskFailing', 'diskSlow', 'clockSkew', 'removedMemberRunning', 'applyStalled'],
});

/** The causes to choose from. A custom drill may have any `answer`, so it is always among them. */
export function offeredCauses(
  engine: EngineName,
  { hasHdfs, answer }: { readonly hasHdfs: boolean; readonly answer: IncidentCause },
): IncidentCause[] {
  const absent = [...absentCauses[engine], ...(hasHdfs ? [] : ['failoverControllerDown'])];
  return incidentCause.options.filter((cause) => cause === answer || !absent.includes(cause));
}
