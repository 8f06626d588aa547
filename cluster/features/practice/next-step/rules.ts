/**
 * The table that chooses the next step in the repair of a local ensemble. The first row that applies gives the step.
 * The order goes from the environment to the processes to the data, so that each row can rely on those above it, and
 * a step that can lose data comes only when no other is left.
 */

import type { EnsembleChange } from '#api/ensemble/changes.ts';
import { findingImpact, findingText, isEnsembleServing } from '#api/findings/findings.ts';
import type { Finding } from '#api/findings/health.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { majorityOf } from '#base/majority.ts';
import { asSentence, type DisplayText, joinText } from '#i18n/message.ts';
import { nextStepMessages as messages } from '#i18n/messages/next-step.en.ts';
import type { Component, Directory, EnsembleSituation, Inspection, MemberFacts } from './situation.ts';
import * as steps from './steps.ts';

/** An election or a synchronization that makes no progress for this long does not finish by itself. */
export const patienceMs = 25_000;
/** Most outages end with an election within this time, and need no inspection. */
const electionMs = 2_000;
/** The longest period over which a finding is measured, with a margin. */
const measurementMs = 75_000;
/** A member that is stuck after this many starts is not restarted again. */
const startsMax = 2;

type Rule = (situation: EnsembleSituation) => readonly NextStep[];
type Inspected = EnsembleSituation & { readonly inspection: Inspection };

/** The rows that need no knowledge of the data directories. */
const environmentRules: Readonly<Record<string, Rule>> = {
  operationRunning: ({ isBusy }) => (isBusy ? [steps.wait(messages.waitForOperation)] : []),
  suspended: resumeSuspended,
  faultyComponent: ({ components }) => combineLinks(components).map(steps.repair),
  fullVolume: ({ fullVolume: folder }) =>
    folder === null ? [] : [steps.obstacle(messages.freeSpace, messages.freeSpaceWhy({ folder }))],
  wrongServerSetting: ({ ensemble, members }) =>
    members.flatMap((member) =>
      ensemble.engine === 'zookeeper' && !member.correction?.hasOwnHistory ? correctionStep(member, []) : [],
    ),
};

/** The rows that start or change a member, which is safe only if its data directory is known. */
const dataRules: Readonly<Record<string, (situation: Inspected) => readonly NextStep[]>> = {
  wrongSetting: (situation) => situation.members.flatMap((member) => correct(member, situation)),
  leaderLacksData: stopServersWithoutData,
  down: (situation) => situation.members.flatMap((member) => start(member, situation)),
  faultyProcess: (situation) =>
    situation.members
      .filter((member) => member.needsRestart && canRestart(member, situation))
      .map(({ id }) => steps.operate('restart', id, messages.restartWhy)),
  processChanging: ({ members }) =>
    members
      .filter(({ view }) => view.process.kind === 'starting' || view.process.kind === 'stopping')
      .map(({ id }) => steps.wait(messages.waitForProcess({ member: id }))),
  noQuorumLeft: (situation) =>
    isEnsembleServing(situation.ensemble) || mayRegainQuorum(situation) || !situation.inspection.lastResort
      ? []
      : [situation.inspection.lastResort],
  manualElection: elect,
  changeIncomplete: ({ ensemble }) => {
    const { change } = ensemble;
    if (change?.state === 'running') return [steps.wait(messages.waitForChange({ member: change.member }))];
    return change !== null && isUnfinished(change) && isEnsembleServing(ensemble)
      ? [steps.finishChange(change.member)]
      : [];
  },
  unusableData: (situation) =>
    situation.members.flatMap((member) => {
      const problem = dataProblem(member, situation);
      return problem === null ? [] : replaceData(member, { situation, problem });
    }),
  unknownVoter: ({ ensemble }) =>
    ensemble.health.reasons.flatMap((finding) =>
      finding.kind === 'voterUnknown' && ensemble.engine !== 'zookeeper' && isEnsembleServing(ensemble)
        ? steps.changeMembership('remove', finding.member, messages.removeWhy)
        : [],
    ),
  stuck: restartStuck,
};

/** Without another step, these rows say what is still in progress. Each ends after a limited time. */
const waitingRules: Readonly<Record<string, Rule>> = {
  election: ({ ensemble, quietMs }) =>
    !isEnsembleServing(ensemble) && quietMs < patienceMs ? [steps.wait(messages.waitForElection)] : [],
  catchingUp: (situation) =>
    situation.members
      .filter((member) => situation.ensemble.health.level === 'degraded' && !member.isWorking)
      .filter((member) => member.state === 'running' && !isStuck(member, situation))
      .map(({ id }) => steps.wait(messages.waitForMember({ member: id }))),
  measurements: ({ ensemble, quietMs }) =>
    ensemble.health.level === 'degraded' && quietMs < measurementMs
      ? [steps.wait(messages.waitForMeasurements)]
      : [],
};

/** The steps that apply now, the next one first. Empty if nothing needs a repair. */
export function applicableSteps(situation: EnsembleSituation): readonly NextStep[] {
  const first = Object.values(environmentRules).flatMap((rule) => rule(situation));
  if (first.length > 0) return first;
  const prompt = promptSteps(situation);
  if (prompt.length > 0) return prompt;
  const inspection = needsInspection(situation) ? situation.inspect() : undefined;
  if (inspection === null) return [steps.inspect];
  if (inspection !== undefined && 'kind' in inspection) return [inspection];
  const found = Object.values(dataRules).flatMap((rule) =>
    inspection ? rule({ ...situation, inspection }) : [],
  );
  if (found.length > 0) return found;
  const waits = Object.values(waitingRules).flatMap((rule) => rule(situation));
  const { ensemble, members } = situation;
  const isWhole = ensemble.health.level === 'healthy' || members.every(({ isWorking }) => isWorking);
  return waits.length > 0 || isWhole
    ? waits
    : [inspection?.lastResort ?? steps.obstacle(messages.readLogs, messages.readLogsWhy)];
}

/**
 * The steps for the members, even if a component or a setting must be repaired first. The autopilot takes these,
 * because it cannot repair a component, and one slow disk must not keep it from starting another member.
 */
export function memberSteps(situation: EnsembleSituation): readonly NextStep[] {
  if (situation.isBusy) return [steps.wait(messages.waitForOperation)];
  const resumes = resumeSuspended(situation);
  const prompt = promptSteps(situation);
  if (prompt.length > 0) return [...resumes, ...prompt];
  if (!needsInspection(situation)) return resumes;
  const inspection = situation.inspect() ?? steps.inspect;
  if ('kind' in inspection) return [...resumes, inspection];
  return [...resumes, ...Object.values(dataRules).flatMap((rule) => rule({ ...situation, inspection }))];
}

/**
 * An embedded member refuses an unusable directory itself, so its start need not wait for an inspection while the
 * others serve. A ZooKeeper server would start on incomplete data.
 */
function promptSteps({ ensemble, members }: EnsembleSituation): readonly NextStep[] {
  if (ensemble.engine === 'zookeeper' || !isEnsembleServing(ensemble) || isUnfinished(ensemble.change))
    return [];
  const plain = members.filter(
    ({ view, findings, correction, starts }) =>
      view.membership === 'voter' &&
      !view.report?.fenced &&
      correction === null &&
      starts < startsMax &&
      findings.every(({ kind }) => kind === 'memberDown'),
  );
  return [
    ...plain
      .filter(({ state, isUntouched }) => state === 'down' && isUntouched)
      .map(({ id }) => steps.operate('start', id, messages.startUncheckedWhy)),
    ...plain
      .filter(({ view }) => view.process.kind === 'starting')
      .map(({ id }) => steps.wait(messages.waitForProcess({ member: id }))),
  ];
}

function resumeSuspended({ members }: EnsembleSituation): readonly NextStep[] {
  return members
    .filter(({ state }) => state === 'suspended')
    .map(({ id }) => steps.operate('resume', id, messages.resumeWhy));
}

function isUnfinished(change: EnsembleChange | null): boolean {
  return change?.state === 'failed' || change?.state === 'interrupted';
}

/** A partition can consist of several cuts, which are repaired in one step. */
function combineLinks(components: readonly Component[]): readonly Component[] {
  const links = components.filter(({ component }) => component === 'links');
  const members = [...new Set(links.flatMap((link) => link.members))].sort((a, b) => a - b);
  return components.flatMap((it) => (it === links[0] ? { ...it, members } : links.includes(it) ? [] : it));
}

/** Reading every data directory is expensive, so it is done only if a row of `dataRules` could apply. */
function needsInspection(situation: EnsembleSituation): boolean {
  const { ensemble, members, quietMs } = situation;
  const mayAnyLead = members.some(({ view }) => view.report?.repairing !== true);
  const isElectionOverdue = quietMs >= electionMs || !mayAnyLead || ensemble.settings.elections === 'manual';
  return (
    (!isEnsembleServing(ensemble) && isElectionOverdue) ||
    isUnfinished(ensemble.change) ||
    ensemble.health.reasons.some(({ kind }) => dataFindings.has(kind)) ||
    members.some(
      (member) =>
        member.state !== 'running' ||
        member.needsRestart ||
        member.correction !== null ||
        isStuck(member, situation),
    )
  );
}

const dataFindings: ReadonlySet<Finding['kind']> = new Set([
  'directoryRefused',
  'memberFenced',
  'memberNotServing',
  'diverged',
  'treesDiffer',
  'diskError',
  'voterUnknown',
]);

const unknownDirectory: Directory = { state: 'unusable', problem: null, position: [0, 0], folders: [] };

function directoryOf({ id }: MemberFacts, { inspection }: Inspected): Directory {
  return inspection.directories.get(id) ?? unknownDirectory;
}

function isUsable(member: MemberFacts, situation: Inspected): boolean {
  return directoryOf(member, situation).state === 'usable';
}

function isStuck(
  { state, isWorking, stalledMs }: MemberFacts,
  { quietMs }: Pick<EnsembleSituation, 'quietMs'>,
): boolean {
  return state === 'running' && !isWorking && Math.min(stalledMs, quietMs) >= patienceMs;
}

/** A running member whose directory was deleted can still vote, and may hold the only copy of some writes. */
function mayRegainQuorum(situation: Inspected): boolean {
  const { inspection, members, ensemble, quietMs } = situation;
  const voters = members.filter(({ view }) => view.membership === 'voter');
  const inMemory = voters.filter(
    ({ state, findings }) => state === 'running' && findings.some(({ kind }) => kind === 'directoryRefused'),
  );
  const available = voters.filter((member) => inMemory.includes(member) || isUsable(member, situation));
  const isWorthTrying = quietMs < patienceMs || available.some(({ state }) => state === 'down');
  return (
    inspection.hasQuorum ||
    (inMemory.length > 0 && isWorthTrying && available.length >= majorityOf(ensemble.health.total))
  );
}

/** An embedded member is started by its correction, so one without usable data is replaced instead. */
function correct(member: MemberFacts, situation: Inspected): readonly NextStep[] {
  if (situation.ensemble.engine !== 'zookeeper')
    return isUsable(member, situation) ? correctionStep(member, []) : [];
  // Only a server with a history of its own is left.
  const hasOtherCopy = situation.members.some(
    (other) => other !== member && ['usable', 'outdated'].includes(directoryOf(other, situation).state),
  );
  return correctionStep(member, hasOtherCopy ? directoryOf(member, situation).folders : []);
}

/** Also moves the `discarded` folders aside. */
function correctionStep(
  { id, correction, state }: MemberFacts,
  discarded: readonly string[],
): readonly NextStep[] {
  if (correction === null || (state !== 'running' && state !== 'down')) return [];
  return [
    steps.step('correct', {
      member: id,
      title: messages.correct({ member: id }),
      why: messages.correctWhy({ settings: correction.settings }),
      calls: [...correction.calls, ...steps.moveAsideCalls(id, discarded)],
      preview: discarded.length === 0 ? [] : [messages.ownHistoryPreview({ member: id })],
    }),
  ];
}

/** A majority of ZooKeeper servers that have lost their data elects a leader, which the intact server cannot join. */
function stopServersWithoutData(situation: Inspected): readonly NextStep[] {
  const { ensemble, members } = situation;
  const leader = members.find(({ id }) => id === ensemble.leader);
  if (leader === undefined || directoryOf(leader, situation).state !== 'outdated') return [];
  const zxid = Number(leader.view.report?.zxid ?? 0);
  const holder = members.find(
    (member) =>
      !member.isWorking &&
      directoryOf(member, situation).state !== 'unusable' &&
      directoryOf(member, situation).position[0] > zxid,
  );
  if (holder === undefined) return [];
  const serving = members.filter(({ state, view }) => state === 'running' && view.report?.serving === true);
  return [
    steps.step('stop', {
      title: messages.stop({ who: steps.nameMembers(serving.map(({ id }) => id)) }),
      why: messages.stopWhy({ member: holder.id }),
      calls: steps.stopCalls(serving),
    }),
  ];
}

/** Without a leader, a server with incomplete data could help to elect one that lacks acknowledged writes. */
export function mayStartOn(
  { state }: Directory,
  { isServing, hasQuorum }: { readonly isServing: boolean; readonly hasQuorum: boolean },
): boolean {
  return isServing ? state !== 'unusable' : state === 'usable' && hasQuorum;
}

function start(member: MemberFacts, situation: Inspected): readonly NextStep[] {
  const { id, state, correction } = member;
  if (state !== 'down' || correction !== null || dataProblem(member, situation) !== null) return [];
  const isServing = isEnsembleServing(situation.ensemble);
  if (!mayStartOn(directoryOf(member, situation), { isServing, hasQuorum: mayRegainQuorum(situation) }))
    return [];
  if (!isUsable(member, situation)) return [steps.operate('start', id, messages.startBehindWhy)];
  return [steps.operate('start', id, isServing ? messages.startWhy : messages.startForQuorumWhy)];
}

function canRestart(member: MemberFacts, situation: Inspected): boolean {
  return member.state === 'running' && member.correction === null && isUsable(member, situation);
}

/** Only a member with the most recent log can win. */
function elect(situation: Inspected): readonly NextStep[] {
  const { ensemble, members } = situation;
  if (ensemble.settings.elections !== 'manual' || ensemble.leader !== null) return [];
  const running = members.filter(({ state, view }) => state === 'running' && view.membership === 'voter');
  if (running.length < majorityOf(ensemble.health.total) || running.some(({ view }) => view.report === null))
    return [];
  const position = (member: MemberFacts) => directoryOf(member, situation).position;
  const [best] = running
    .filter(({ view: { report } }) => !report?.repairing && !report?.fenced && report?.disk.kind === 'ok')
    .toSorted((a, b) => position(b)[0] - position(a)[0] || position(b)[1] - position(a)[1]);
  return best === undefined ? [] : [steps.campaign(best.id)];
}

/** Why the member needs new data, or null. A working member is left alone, even if its files are damaged. */
function dataProblem(member: MemberFacts, situation: Inspected): DisplayText | null {
  const { state, findings, needsRestart, starts } = member;
  if (state === 'changing') return null;
  const { ensemble } = situation;
  const finding = [...findings, ...ensemble.health.reasons.filter(({ kind }) => kind === 'treesDiffer')].find(
    (candidate) => showsWrongData(candidate, member),
  );
  if (finding !== undefined) return asSentence(findingText(finding, ensemble.engine));
  const directory = directoryOf(member, situation);
  const mustStart = state === 'down' || needsRestart || member.correction !== null;
  if (directory.state === 'unusable' && (mustStart || isStuck(member, situation)))
    return directory.problem ?? messages.directoryUnusable({ member: member.id });
  const isBeyondRestart = starts >= startsMax || !isUsable(member, situation);
  return isStuck(member, situation) && isBeyondRestart && isEnsembleServing(ensemble)
    ? messages.cannotJoin({ member: member.id })
    : null;
}

function showsWrongData(finding: Finding, { id, state }: MemberFacts): boolean {
  switch (finding.kind) {
    case 'memberLost':
    case 'memberFenced':
      return true;
    case 'diverged':
      return finding.majority.length > 0;
    case 'directoryRefused':
      return state === 'running';
    case 'treesDiffer': {
      const own = finding.counts.find(({ member }) => member === id)?.znodes;
      const others = finding.counts.filter(({ znodes }) => znodes !== own);
      const agree = others.every(({ znodes }) => znodes === others[0]?.znodes);
      return own !== undefined && agree && others.length >= majorityOf(finding.counts.length);
    }
    default:
      return false;
  }
}

/** The other members must keep a quorum, because the member receives its new data from them. */
function replaceData(
  member: MemberFacts,
  { situation, problem }: { readonly situation: Inspected; readonly problem: DisplayText },
): readonly NextStep[] {
  const { id, mayLeave } = member;
  if (!isEnsembleServing(situation.ensemble) || !mayLeave) return [];
  const why = (effect: DisplayText) => joinText([problem, effect], ' ');
  if (situation.ensemble.engine !== 'zookeeper')
    return [steps.changeMembership('replace', id, why(messages.replaceWhy))];
  const calls = [
    ...steps.stopCalls([member]),
    ...steps.moveAsideCalls(id, directoryOf(member, situation).folders),
  ];
  const title = messages.resynchronize({ member: id });
  return [steps.step('resynchronize', { member: id, title, why: why(messages.resynchronizeWhy), calls })];
}

/** Members that disagree without a majority replay their logs at a restart, which shows which one was wrong. */
function restartStuck(situation: Inspected): readonly NextStep[] {
  const isUndecided = ({ findings }: MemberFacts) =>
    situation.quietMs >= patienceMs &&
    findings.some(({ kind }) => kind === 'diverged' || kind === 'diskError');
  const hasOwnProblem = ({ findings }: MemberFacts) =>
    Number(findings.some((finding) => findingImpact(finding) === 'members'));
  return situation.members
    .filter((member) => isStuck(member, situation) || isUndecided(member))
    .filter((member) => member.starts < startsMax && canRestart(member, situation))
    .toSorted((a, b) => hasOwnProblem(b) - hasOwnProblem(a) || a.starts - b.starts)
    .map(({ id }) => steps.operate('restart', id, messages.restartStuckWhy({ seconds: patienceMs / 1_000 })));
}
