/**
 * The table of health findings: the impact, text, advice and actions of each kind. `muster status`
 * loads this module, so it imports only types from the schemas.
 */

import { durationText } from '#base/duration-text.ts';
import { majorityOf } from '#base/majority.ts';
import { type DisplayText, joinText, termText } from '#i18n/message.ts';
import { adviceMessages } from '#i18n/messages/advice.en.ts';
import { healthMessages } from '#i18n/messages/health.en.ts';
import type { EngineName } from '../engine/engines.ts';
import type { EnsembleView } from '../ensemble/ensemble.ts';
import { settingNames } from '../ensemble/setting-names.ts';
import type { ComponentRepair } from '../faults/faults.ts';
import { type Impact, impacts, type PageName } from '../runbook/runbook.ts';
import type { FindingAction, Remedy } from './actions.ts';
import type { Health, HealthReason } from './health.ts';
import { localPageOf } from './problems.ts';

type Kind = HealthReason['kind'];
type FindingOf<Name extends Kind> = Extract<HealthReason, { readonly kind: Name }>;

/** The state of the ensemble that the advice depends on. */
export interface RemedyContext extends Pick<EnsembleView, 'engine' | 'leader'> {
  readonly health: Pick<Health, 'level' | 'total' | 'reasons'>;
  readonly settings: Pick<EnsembleView['settings'], 'elections' | 'preVote'>;
  readonly members: readonly {
    readonly id: number;
    readonly process: { readonly kind: string };
    readonly versionFolders?: readonly string[] | undefined;
  }[];
}

interface Wording<Finding> {
  /** Lower case and without a final period, so that it can be used as a list item. */
  readonly text: (finding: Finding, engine: EngineName) => DisplayText;
  readonly remedy: (finding: Finding, ensemble: RemedyContext) => Remedy;
}

/** A field that is named after an engine replaces the text or the remedy on that engine. */
interface Row<Finding> extends Wording<Finding>, Partial<Record<EngineName, Partial<Wording<Finding>>>> {
  readonly impact: Impact;
  /** Another event reports the same fact, so the finding raises no alert. */
  readonly hasOwnEvent?: true;
}

const advise = (advice: DisplayText, ...actions: readonly FindingAction[]): Remedy => ({ advice, actions });

function repair(component: ComponentRepair['component'], member: number | null = null): FindingAction {
  return { kind: 'repair', component, member };
}

const positions: Readonly<Record<EngineName, (index: number) => DisplayText>> = {
  raft: (index) => healthMessages.index({ index }),
  paxos: (index) => healthMessages.slot({ index }),
  zookeeper: (index) => healthMessages.zxid({ index: `0x${index.toString(16)}` }),
};

const directoryMessages = {
  missing: healthMessages.directoryMissing,
  elsewhere: healthMessages.directoryMisplaced,
  damaged: healthMessages.directoryDamaged,
  foreign: healthMessages.directoryMismatch,
  outdated: healthMessages.directoryOutdated,
  givenUp: healthMessages.directoryFenced,
};

const linkRemedies = {
  remedy: () => advise(adviceMessages.repairLink, repair('links')),
  zookeeper: { remedy: () => advise(adviceMessages.checkServerLines, repair('links')) },
};

const replacementRemedies = {
  remedy: ({ member }: { readonly member: number }, ensemble: RemedyContext) =>
    advise(adviceMessages.replace, ...withQuorum(ensemble, { kind: 'replace', member })),
  zookeeper: { remedy: resynchronize },
};

/** In display order within each impact. */
const findings: { readonly [Name in Kind]: Row<FindingOf<Name>> } = {
  noQuorum: {
    impact: 'service',
    text: ({ working, needed, unresponsive }) =>
      unresponsive
        ? healthMessages.quorumUnknown({ unresponsive })
        : healthMessages.noQuorum({ working, needed }),
    remedy: ({ unresponsive }, ensemble) =>
      unresponsive
        ? advise(adviceMessages.checkLoad)
        : (remedyForVoterLoss(ensemble) ?? advise(adviceMessages.restoreQuorum)),
  },
  noLeader: {
    impact: 'service',
    text: () => healthMessages.noLeader,
    remedy(_, { settings, members }) {
      if (settings.elections !== 'manual') return advise(adviceMessages.awaitElection);
      const running = members.filter(({ process }) => process.kind === 'up');
      return {
        advice: adviceMessages.startElection,
        actions: running.map(({ id }) => ({ kind: 'campaign', member: id })),
      };
    },
    zookeeper: {
      remedy: () => advise(adviceMessages.readElectionLogs, { kind: 'viewProcessLogs', member: null }),
    },
  },
  electionStorm: {
    impact: 'members',
    text: ({ termsPerMinute }) => healthMessages.electionStorm({ perMinute: termsPerMinute }),
    remedy: (_, { settings }) =>
      settings.preVote === 'on'
        ? advise(adviceMessages.stopElectionStorm, repair('links'))
        : advise(adviceMessages.stopElectionStorm, { kind: 'enablePreVote' }, repair('links')),
    paxos: { text: ({ termsPerMinute }) => healthMessages.competingProposers({ perMinute: termsPerMinute }) },
    zookeeper: {
      remedy: () =>
        advise(adviceMessages.checkLimits, { kind: 'viewProcessLogs', member: null }, repair('links')),
    },
  },
  partitioned: {
    impact: 'members',
    text: ({ groups }) =>
      healthMessages.partitioned({ groups: groups.map((group) => group.join(',')).join(' | ') }),
    remedy: () => advise(adviceMessages.repairNetwork, repair('links')),
  },
  diverged: {
    impact: 'members',
    text({ member, index, majority }, engine) {
      const position = positions[engine](index);
      return majority.length === 0
        ? healthMessages.divergedWithoutMajority({ member, position })
        : healthMessages.diverged({ member, position, majority: joinText(majority, ', ') });
    },
    remedy({ member, index, majority }, ensemble) {
      const viewLog = { kind: 'viewLog', member, index } as const;
      return majority.length === 0
        ? advise(adviceMessages.compareWithThirdVoter, viewLog)
        : advise(adviceMessages.replace, ...withQuorum(ensemble, { kind: 'replace', member }), viewLog);
    },
    zookeeper: {
      remedy: (finding, ensemble) =>
        finding.majority.length === 0
          ? advise(adviceMessages.compareBeforeMovingData)
          : resynchronize(finding, ensemble),
    },
  },
  treesDiffer: {
    impact: 'members',
    text: ({ counts }) => healthMessages.treesDiffer({ counts: countsText(counts) }),
    remedy: () => advise(adviceMessages.compareTrees),
  },
  memberStandalone: {
    impact: 'members',
    text: ({ member }) => healthMessages.memberStandalone({ member }),
    remedy: () => advise(adviceMessages.rejoinEnsemble),
  },
  serverListDiffers: {
    impact: 'members',
    text: ({ member, listed, expected }) => healthMessages.serverListDiffers({ member, listed, expected }),
    remedy: () => advise(adviceMessages.checkServerLists),
  },
  clientsRefused: {
    impact: 'members',
    text: ({ member, problem }) => healthMessages.clientsRefused({ member, problem }),
    remedy: ({ member }) => advise(adviceMessages.checkClientSettings, { kind: 'viewProcessLogs', member }),
  },
  memberFenced: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member, reason }) => healthMessages.memberFenced({ member, reason }),
    ...replacementRemedies,
  },
  directoryRefused: {
    impact: 'members',
    text: ({ member, problem, configured }) =>
      configured === undefined
        ? directoryMessages[problem]({ member })
        : healthMessages.dataDirWrong({ member, folder: configured.folder }),
    remedy: (finding, ensemble) =>
      remedyWithoutReplacement(finding, ensemble) ??
      advise(
        adviceMessages.restoreOrReplace,
        ...withQuorum(ensemble, { kind: 'replace', member: finding.member }),
      ),
    zookeeper: {
      remedy: (finding, ensemble) =>
        remedyWithoutReplacement(finding, ensemble) ?? resynchronize(finding, ensemble),
    },
  },
  crashLoop: {
    impact: 'members',
    text: ({ member, crashes, withinMs }) =>
      healthMessages.crashLoop({ member, crashes, duration: durationText(withinMs) }),
    remedy: fixCrash,
  },
  memberDown: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member, state }) =>
      state === 'crashed'
        ? healthMessages.memberCrashed({ member })
        : healthMessages.memberDown({ member, state: termText(state) }),
    remedy: startMember,
    zookeeper: {
      remedy: (finding) => (finding.lastOutput === null ? startMember(finding) : fixCrash(finding)),
    },
  },
  memberPaused: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member }) => healthMessages.memberPaused({ member }),
    remedy: ({ member }) => advise(adviceMessages.resume, { kind: 'resume', member }),
  },
  memberUnresponsive: {
    impact: 'members',
    text: ({ member, silentMs, isLeader, wasLeader }) =>
      healthMessages[
        isLeader ? 'leaderUnresponsive' : wasLeader ? 'formerLeaderUnresponsive' : 'memberUnresponsive'
      ]({
        member,
        duration: durationText(silentMs),
      }),
    remedy: ({ member }) => advise(adviceMessages.restart, { kind: 'restart', member }),
  },
  memberNotServing: {
    impact: 'members',
    text: ({ member }) => healthMessages.memberNotServing({ member }),
    remedy: ({ member }) => advise(adviceMessages.checkJoin, { kind: 'viewProcessLogs', member }),
  },
  memberLost: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member }) => healthMessages.memberLost({ member }),
    ...replacementRemedies,
  },
  applyStalled: {
    impact: 'members',
    text: ({ member, applied, behind }, engine) =>
      healthMessages.applyStalled({ member, position: positions[engine](applied), behind }),
    remedy: ({ member }) =>
      advise(adviceMessages.restart, { kind: 'restart', member }, { kind: 'viewLog', member, index: null }),
  },
  diskError: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member, disk }) =>
      disk === 'full' ? healthMessages.diskFull({ member }) : healthMessages.diskFailing({ member }),
    remedy: ({ member, disk }, ensemble) =>
      disk === 'full'
        ? advise(adviceMessages.freeDiskSpace, repair('disk', member))
        : advise(
            adviceMessages.checkDisk,
            ...withQuorum(ensemble, { kind: 'replace', member }),
            repair('disk', member),
          ),
    zookeeper: {
      remedy: ({ member, disk }) =>
        advise(
          disk === 'full' ? adviceMessages.freeSpaceAndStart : adviceMessages.moveDataDir,
          repair('disk', member),
        ),
    },
  },
  slowDisk: {
    impact: 'members',
    text: ({ member, fsyncP99Ms: fsync, othersMs: others }) =>
      others === null
        ? healthMessages.slowDisk({ member, fsync })
        : healthMessages.slowDiskCompared({ member, fsync, others }),
    remedy: ({ member }, ensemble) =>
      advise(adviceMessages.checkSlowDisk, ...transferFrom(member, ensemble), repair('disk', member)),
    zookeeper: { remedy: ({ member }) => advise(adviceMessages.moveDataLogDir, repair('disk', member)) },
  },
  linkDown: {
    impact: 'members',
    text: ({ members, silentMs }) =>
      healthMessages.linkDown({ members: joinText(members, ' and '), duration: durationText(silentMs) }),
    ...linkRemedies,
  },
  linkCut: {
    impact: 'members',
    text: ({ from, to, silentMs }) => healthMessages.linkCut({ from, to, duration: durationText(silentMs) }),
    // Several cuts in the same direction at one member suggest an incorrect address.
    remedy({ from, to }, { health }) {
      const cuts = health.reasons.filter((reason) => reason.kind === 'linkCut');
      const repairsOf = (member: number) => [repair('configuration', member), repair('links', member)];
      if (cuts.filter((cut) => cut.to === to).length > 1)
        return advise(adviceMessages.checkListenAddress({ member: to }), ...repairsOf(to));
      if (cuts.filter((cut) => cut.from === from).length > 1)
        return advise(adviceMessages.checkPeerAddresses({ member: from }), ...repairsOf(from));
      return linkRemedies.remedy();
    },
    zookeeper: linkRemedies.zookeeper,
  },
  linkLossy: {
    impact: 'members',
    text: ({ members, losses }) => healthMessages.linkLossy({ members: joinText(members, ' and '), losses }),
    ...linkRemedies,
  },
  linkSlow: {
    impact: 'members',
    text: ({ members, roundTripMs, fastestMs }) =>
      healthMessages.linkSlow({
        members: joinText(members, ' and '),
        roundTrip: roundTripMs,
        fastest: fastestMs,
      }),
    ...linkRemedies,
  },
  starved: {
    impact: 'members',
    text: ({ member, loopLagMs, othersMs }) =>
      healthMessages.starved({ member, lag: loopLagMs, others: othersMs }),
    remedy: ({ member }, ensemble) =>
      advise(adviceMessages.checkResources, ...transferFrom(member, ensemble)),
    zookeeper: { remedy: () => advise(adviceMessages.checkHeap) },
  },
  memberLagging: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member, behind }) => healthMessages.memberLagging({ member, count: behind }),
    remedy: ({ member }) => advise(adviceMessages.awaitCatchUp, { kind: 'viewLog', member, index: null }),
    zookeeper: { text: ({ member, behind }) => healthMessages.transactionsBehind({ member, count: behind }) },
  },
  memberRepairing: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member }) => healthMessages.memberRepairing({ member }),
    remedy: () => advise(adviceMessages.awaitCatchUp),
  },
  clockSkew: {
    impact: 'members',
    text: ({ member, offsetMs }) =>
      offsetMs > 0
        ? healthMessages.clockAhead({ member, offset: durationText(offsetMs) })
        : healthMessages.clockBehind({ member, offset: durationText(-offsetMs) }),
    remedy: ({ member }) => advise(adviceMessages.correctClock, repair('clock', member)),
  },
  voterUnknown: {
    impact: 'members',
    text: ({ member, voters }) => healthMessages.voterUnknown({ member, voters }),
    remedy: ({ member }, ensemble) =>
      advise(adviceMessages.startOrRemove, ...withQuorum(ensemble, { kind: 'remove', member })),
    zookeeper: { remedy: () => advise(adviceMessages.checkServerLists) },
  },
  removedMemberRunning: {
    impact: 'members',
    text: ({ member, heardBy }) => healthMessages.removedMemberRunning({ member, peers: heardBy.join(', ') }),
    remedy: () =>
      advise(adviceMessages.stopRemovedMember, repair('removedMembers'), {
        kind: 'refreshClients',
      }),
  },
  changeUnfinished: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member, change }) => healthMessages.changeUnfinished({ member, change: termText(change) }),
    remedy: () => advise(adviceMessages.finishChange, { kind: 'finishChange' }),
  },
  replacementRunning: {
    impact: 'members',
    hasOwnEvent: true,
    text: ({ member }) => healthMessages.replacementRunning({ member }),
    remedy: () => advise(adviceMessages.awaitCatchUp),
  },
  overload: {
    impact: 'clients',
    text: ({ member, waiting, latencyP99Ms }) =>
      healthMessages.overload({ member, waiting, latency: latencyP99Ms }),
    remedy: () => advise(adviceMessages.reduceLoad, { kind: 'viewSessions' }, repair('load')),
  },
  sessionsExpiring: {
    impact: 'clients',
    text: ({ expired, withinMs, left }) =>
      healthMessages.sessionsExpiring({ expired, duration: durationText(withinMs), remaining: left }),
    remedy: () => advise(adviceMessages.checkClients, { kind: 'viewSessions' }, repair('clientLinks')),
  },
  znodesDeleted: {
    impact: 'clients',
    text: ({ before, left }) => healthMessages.massDeletion({ deleted: before - left, total: before }),
    remedy: () => advise(adviceMessages.restoreZnodes, { kind: 'restoreZnodes' }),
  },
  evenVoters: {
    impact: 'nothing',
    text: ({ voters }) => healthMessages.evenVoters({ voters, fewer: voters - 1 }),
    remedy: (_, ensemble) => advise(adviceMessages.addVoter, ...withQuorum(ensemble, { kind: 'addVoter' })),
    zookeeper: { remedy: () => advise(adviceMessages.checkServerLists) },
  },
  learnerNotPromoted: {
    impact: 'nothing',
    text: ({ member }) => healthMessages.learnerNotPromoted({ member }),
    remedy: ({ member }, ensemble) =>
      advise(adviceMessages.promote, ...withQuorum(ensemble, { kind: 'promote', member })),
    zookeeper: {
      text: ({ member }) => healthMessages.observer({ member }),
      remedy: ({ member }) => advise(adviceMessages.promoteObserver({ member })),
    },
  },
  restartPending: {
    impact: 'nothing',
    text: ({ member, settings }) =>
      healthMessages.restartPending({ member, settings: settingNames(settings) }),
    remedy: ({ member }) => advise(adviceMessages.rollingRestart, { kind: 'restart', member }),
  },
};

export function countsText(counts: FindingOf<'treesDiffer'>['counts']): DisplayText {
  return joinText(
    counts.map((count) => healthMessages.znodeCount(count)),
    ', ',
  );
}

function startMember({ member, state }: FindingOf<'memberDown'>): Remedy {
  return state === 'stopped' || state === 'crashed'
    ? advise(adviceMessages.start, { kind: 'start', member })
    : advise(adviceMessages.awaitProcess);
}

function fixCrash({ member }: { readonly member: number }): Remedy {
  return advise(adviceMessages.fixCrash, { kind: 'viewProcessLogs', member }, { kind: 'start', member });
}

function resynchronize({ member }: { readonly member: number }, ensemble: RemedyContext): Remedy {
  const folders = ensemble.members.find(({ id }) => id === member)?.versionFolders ?? ['data/version-2'];
  const advice = adviceMessages.resynchronize({
    folders: folders.map((folder) => `\`${folder}\``).join(', '),
  });
  return advise(advice, ...withQuorum(ensemble, { kind: 'resynchronize', member, folders }));
}

/** Null if replacing the member's data is the right fix. */
function remedyWithoutReplacement(
  finding: FindingOf<'directoryRefused'>,
  ensemble: RemedyContext,
): Remedy | null {
  const { configured } = finding;
  if (configured !== undefined)
    return advise(adviceMessages.correctDataDir({ file: configured.file, line: configured.line }), {
      kind: 'start',
      member: finding.member,
    });
  return isDirectoryMisconfigured(finding)
    ? advise(adviceMessages.checkConfiguration, repair('configuration', finding.member))
    : remedyForVoterLoss(ensemble);
}

/** Omits an action that needs a quorum while the ensemble has none. */
function withQuorum(ensemble: RemedyContext, action: FindingAction): readonly FindingAction[] {
  return isEnsembleServing(ensemble) ? [action] : [];
}

/** If the member is not the leader, a transfer could make it the leader. */
function transferFrom(member: number, { leader }: RemedyContext): readonly FindingAction[] {
  return member === leader ? [{ kind: 'transfer' }] : [];
}

const embeddedLossRemedies = {
  majority: advise(adviceMessages.recover, { kind: 'recover' }),
  all: advise(adviceMessages.rebuild, { kind: 'rebuild' }),
};

/** After the permanent loss of a majority of the voters, and of all of them. */
const lossRemedies: Readonly<Record<EngineName, typeof embeddedLossRemedies>> = {
  raft: embeddedLossRemedies,
  paxos: embeddedLossRemedies,
  zookeeper: {
    majority: advise(adviceMessages.copySurvivor),
    all: advise(adviceMessages.restoreBackup, { kind: 'restoreBackup' }),
  },
};

/** Null unless the voters that can restart are too few for a quorum. */
function remedyForVoterLoss({ health, engine }: RemedyContext): Remedy | null {
  const lost = health.reasons.flatMap((reason) =>
    (reason.kind === 'directoryRefused' && reason.configured === undefined) || reason.kind === 'voterUnknown'
      ? [reason.member]
      : [],
  );
  const remaining = health.total - new Set(lost).size;
  return remaining >= majorityOf(health.total)
    ? null
    : lossRemedies[engine][remaining === 0 ? 'all' : 'majority'];
}

function rowOf<Name extends Kind>(kind: Name): Row<FindingOf<Name>> {
  return findings[kind];
}

/** Lower case and without a final period, so that it can be used as a list item. */
export function findingText(finding: HealthReason, engine: EngineName): DisplayText {
  const row = rowOf(finding.kind);
  return (row[engine]?.text ?? row.text)(finding, engine);
}

export function remedyFor(finding: HealthReason, ensemble: RemedyContext): Remedy {
  const row = rowOf(finding.kind);
  return (row[ensemble.engine]?.remedy ?? row.remedy)(finding, ensemble);
}

/** Without an engine, it is the page that applies to every local ensemble. */
export function runbookPageOf(finding: HealthReason, engine?: EngineName): PageName {
  return finding.kind === 'diskError' && finding.disk === 'failing'
    ? 'failing-disk'
    : localPageOf(finding.kind, engine);
}

export function findingImpact({ kind }: Pick<HealthReason, 'kind'>): Impact {
  return findings[kind].impact;
}

/** True if the finding needs no event, usually because another event already reports it. */
export function isReportedElsewhere({ kind }: Pick<HealthReason, 'kind'>): boolean {
  const { impact, hasOwnEvent = false } = findings[kind];
  return hasOwnEvent || impact === 'nothing' || impact === 'service';
}

const order = Object.keys(findings);

/** Sorts the most severe finding first. */
export function compareBySeverity(a: HealthReason, b: HealthReason): number {
  const rank = (finding: HealthReason): number =>
    impacts.indexOf(findingImpact(finding)) * order.length + order.indexOf(finding.kind);
  return rank(a) - rank(b);
}

export function isEnsembleServing({ health }: { readonly health: Pick<Health, 'level'> }): boolean {
  return health.level === 'healthy' || health.level === 'degraded';
}

/** True if a majority is available but an election is pending or must be started manually. */
export function lacksLeader({ level, reasons }: Pick<Health, 'level' | 'reasons'>): boolean {
  return level === 'noQuorum' && reasons.some(({ kind }) => kind === 'noLeader');
}

/** True if the member id or path is wrong. The data may be intact, so replacement is not the fix. */
export function isDirectoryMisconfigured({
  problem,
}: Extract<HealthReason, { kind: 'directoryRefused' }>): boolean {
  return problem === 'foreign' || problem === 'elsewhere';
}

/** Returns the affected members; empty for an ensemble-wide finding. */
export function membersOf(reason: HealthReason): readonly number[] {
  if ('member' in reason) return [reason.member];
  if ('from' in reason) return [reason.from, reason.to];
  return 'members' in reason ? reason.members : [];
}

/** Identifies a finding independently of its measurements. */
export function reasonKey(reason: HealthReason): string {
  const groups = reason.kind === 'partitioned' ? reason.groups.map((group) => group.join(',')) : [];
  return [reason.kind, ...membersOf(reason), ...groups].join(' ');
}
