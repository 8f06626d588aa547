/** The names that versions up to 0.10.0 used in both their stored files and their drill files. */
import type { Names, Rule } from './rename.ts';

export const faultKinds: Names = {
  cutOneWay: 'oneWayPartition',
  cutPartly: 'partialPartition',
  tearTail: 'tornWrite',
  lieAboutSync: 'ignoreFsync',
  misuseMembership: 'addInvalidMember',
  zombie: 'startRemovedMember',
  spoilApply: 'disruptApply',
};

export const policies: Names = {
  leaveSickDisk: 'drainSlowDisk',
  mendDiverged: 'replaceDiverged',
};

export const causes: Names = {
  processEnded: 'processTerminated',
  plannedWork: 'plannedMaintenance',
  damagedLog: 'corruptLog',
  damagedSnapshot: 'corruptSnapshot',
  clockWrong: 'clockSkew',
  wrongConfiguration: 'misconfiguration',
  removedMemberBack: 'removedMemberRunning',
};

export const unsafeActions: Names = {
  wipedWithoutArchive: 'deletedWithoutArchive',
  cutLogWithPeer: 'truncatedRecoverableLog',
  restoredWithoutBump: 'rebuiltWithoutNewEpoch',
};

export const findings: Names = {
  memberSilent: 'memberUnresponsive',
  linkDead: 'linkDown',
  diskTrouble: 'diskError',
  clockOff: 'clockSkew',
  removedKnocks: 'removedMemberRunning',
  znodesGone: 'znodesDeleted',
  learnerWaits: 'learnerNotPromoted',
};

export const events: Names = {
  faultStuck: 'healFailed',
  tailCut: 'logTruncated',
  changeBegun: 'changeStarted',
  recoveryBegun: 'recoveryStarted',
  refoundingBegun: 'rebuildStarted',
  refoundingFinished: 'rebuildFinished',
  refoundingFailed: 'rebuildFailed',
  transferGivenUp: 'transferAborted',
  troubleFound: 'alertRaised',
  defectFound: 'internalError',
  autopilotNeedsPerson: 'autopilotEscalated',
  alertResolved: 'drillAlertResolved',
};

export const drillModes: Names = { active: 'automatic', passive: 'manual' };
export const serverLists: Names = { members: 'dynamic', first: 'static' };
export const components: Names = { strays: 'removedMembers' };
export const faultFields: Names = { how: 'mode', leave: 'stateAfter', grows: 'rampUp' };

const commands: Names = {
  'change.begin': 'change.start',
  'change.abandon': 'change.abort',
  'site.repair': 'component.repair',
  'directory.act': 'directory.modify',
  'recovery.survey': 'recovery.inspect',
  'recovery.planRefounding': 'recovery.planRebuild',
  'recovery.refound': 'recovery.rebuild',
  'znode.past': 'znode.getAt',
  'tree.survey': 'tree.scan',
};

/** The fields of faults, and of the input of commands. */
export const commandFields: readonly Rule[] = [
  [['fault'], faultFields],
  [['deleteFiles'], { what: 'files' }],
  [['misconfigure'], { what: 'setting' }],
  [['change'], { place: 'endpoints' }],
  [['component.repair'], { what: 'component' }],
  [['directory.modify'], { act: 'operation' }],
  [['log.find'], { place: 'position' }],
  [['workload.stop'], { cuts: 'permittedLosses' }],
  [['unsafe'], { weight: 'penalty' }],
];

/** The values of faults, and of the input of commands. */
export const commandValues: readonly Rule[] = [
  [['command'], commands],
  [['fault.kind'], faultKinds],
  [['addInvalidMember.mode'], { twice: 'duplicate' }],
  [['component.repair.component'], components],
  [['workload.start.serverList'], serverLists],
  [['policy'], policies],
  [['cause'], causes],
];
