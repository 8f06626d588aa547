/** The formats of a drill file. Format 1 has no number, and accepts each name in two spellings. */

import * as old from './former-names.ts';
import { isMapping, type Mapping } from './mapping.ts';
import type { StoredKind } from './migrate.ts';
import { type Names, renamed, renamer } from './rename.ts';

const probes: Names = {
  reasons: 'findings',
  working: 'healthyVoters',
  tolerance: 'failureTolerance',
  change: 'membershipChange',
  settingsInForce: 'settingsApplied',
  works: 'memberHealthy',
  standing: 'membership',
  applies: 'applying',
};

/** The fields of a command's saved result, as in `$preview.survey.recommended`. */
const resultFields: Names = {
  ...old.faultFields,
  survey: 'scan',
  standing: 'membership',
  seatsGivenUp: 'removedIncarnations',
  words: 'lastOutput',
};

function savingSteps(value: unknown): readonly Mapping[] {
  if (isMapping(value) && typeof value['as'] === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(savingSteps) : [];
}

/** A saved result includes the step's fault. The new name of the field `what` depends on the kind of that fault. */
function fieldsSavedBy(step: Mapping): Names {
  const fault = isMapping(step['with']) ? step['with']['fault'] : undefined;
  const kind = isMapping(fault) ? renamed(old.faultKinds, String(fault['kind'])) : '';
  return { ...resultFields, ...old.commandFields.find(([owners]) => owners.includes(kind))?.[1] };
}

/** Only the variables that a step has saved have fields. */
function inSavedResults(file: unknown): (text: string) => string {
  const saved = new Map(savingSteps(file).map((step) => [step['as'], fieldsSavedBy(step)]));
  return (text) =>
    text.replace(/\$([a-z][A-Za-z0-9]*)((?:\.[A-Za-z0-9]+)+)/g, (variable, name: string, path: string) => {
      const fields = saved.get(name);
      return fields === undefined ? variable : `$${name}${path.replace(/\w+/g, (it) => renamed(fields, it))}`;
    });
}

const withPresentNames = (file: unknown) =>
  renamer({
    fields: [
      ...old.commandFields,
      [['root', 'variants'], { grounding: 'sources', cast: 'roles' }],
      [['safeguards'], { lostTails: 'truncatedLogs', givenUpSeats: 'removedMembers' }],
      [['diagnosis'], { alsoRight: 'alsoAccepted' }],
      [['expectedLoss'], { price: 'penalty' }],
      [['operators'], { spareChanges: 'extraActions' }],
      [['wrong'], { finds: 'expectedFindings' }],
      [['method', 'decoys'], { lasts: 'duration', chance: 'probability' }],
      [['preparation', 'reference', 'steps'], { atMost: 'timeout' }],
    ],
    values: [
      ...old.commandValues,
      [['probe'], probes],
      [['root.mode'], old.drillModes],
      [['root.refusedRepairs'], old.components],
      [['workload.serverList'], old.serverLists],
      [['faults.kind'], old.faultKinds],
      [['events.kind'], old.events],
      [['diagnosis.alsoAccepted'], old.causes],
      [['unsafe.action', 'wrong.expectedFindings'], old.unsafeActions],
      [['autopilot.policies'], old.policies],
      [['autopilot.outcome'], { solves: 'resolves', asks: 'escalates' }],
      [['autopilot.tolerance'], { quiet: 'idle', asks: 'escalated' }],
      [['findings.tolerance'], old.findings],
      [['membership.tolerance', 'process.tolerance'], { making: 'creating', gone: 'absent' }],
      [['subtree.tolerance'], { gone: 'deleted' }],
      [['serverList.tolerance'], { present: 'current' }],
    ],
    text: inSavedResults(file),
  })(file);

export const drillFileKind: StoredKind = { migrations: [withPresentNames] };
