/** The table of events: the text and the classification of each kind. */

import { type DisplayText, isDisplayText, termText } from '#i18n/message.ts';
import { eventsMessages as messages } from '#i18n/messages/events.en.ts';
import type { EngineName } from '../engine/engines.ts';
import { changedSettingsText } from '../ensemble/setting-names.ts';
import { findingText } from '../findings/findings.ts';
import type { HealthReason } from '../findings/health.ts';

type Facts = Readonly<Record<string, DisplayText | number | boolean | null>>;

interface EventContent {
  readonly member: number | null;
  readonly facts: Facts;
  readonly finding?: HealthReason | undefined;
}

interface Row {
  /** Lower case, like the text of a finding. */
  readonly text: (event: EventContent, engine: EngineName) => DisplayText;
  /** A member process reports the event to the supervisor. */
  readonly source?: 'member';
  /** An unassisted drill shows the event unchanged, because monitoring would record it or the operator caused it. */
  readonly isPublic?: true;
  /** The event annotates charts and recordings: it starts or ends a member's downtime, or marks an instant. */
  readonly chart?: 'memberDown' | 'memberUp' | 'instant' | 'other';
  /** Drill reports list the event. */
  readonly isInReport?: true;
  /** Another event reports the same change, so the output of a drill omits this one. */
  readonly isRedundant?: true;
}

type MemberMessage = (parameters: { readonly member: number | null }) => DisplayText;

function ofMember(message: MemberMessage): Row['text'] {
  return ({ member }) => message({ member });
}

const electionMessages: Readonly<Record<EngineName, MemberMessage>> = {
  raft: messages.electionStarted,
  paxos: messages.phaseOneStarted,
  zookeeper: messages.lookingForLeader,
};

const recoverySteps = new Map<unknown, MemberMessage>([
  ['stopped', messages.recoveryStopped],
  ['written', messages.recoveryWritten],
]);

const autopilotActions = new Map<unknown, MemberMessage>([
  ['start', messages.autopilotStart],
  ['resume', messages.autopilotResume],
  ['restart', messages.autopilotRestart],
  ['transfer', messages.autopilotTransfer],
  ['replace', messages.autopilotReplace],
  ['continue', messages.autopilotContinue],
  ['readOnly', () => messages.autopilotReadOnly],
  ['sendClientsAway', messages.autopilotDrainClients],
  ['letClientsBack', messages.autopilotAllowClients],
  ['scheduleBackups', () => messages.autopilotScheduleBackups],
  ['takeBackup', () => messages.autopilotTakeBackup],
  ['verifyBackup', () => messages.autopilotVerifyBackup],
]);

const events = {
  ensembleStarted: { text: () => messages.ensembleStarted, isPublic: true, chart: 'other' },
  ensembleStopped: { text: () => messages.ensembleStopped, isPublic: true },
  ensembleReset: { text: () => messages.ensembleReset, chart: 'instant' },
  memberStarted: { text: ofMember(messages.memberStarted), isPublic: true, chart: 'memberUp' },
  memberStopped: { text: ofMember(messages.memberStopped), chart: 'memberDown' },
  memberKilled: { text: ofMember(messages.memberKilled), chart: 'memberDown' },
  memberCrashed: { text: crashText, chart: 'memberDown', isInReport: true },
  memberPaused: { text: ofMember(messages.memberPaused), isPublic: true, chart: 'memberDown' },
  memberResumed: { text: ofMember(messages.memberResumed), chart: 'memberUp' },
  memberUnreachable: { text: ofMember(messages.memberUnreachable), chart: 'memberDown' },
  memberReachable: { text: ofMember(messages.memberReachable), chart: 'memberUp' },
  memberRestarted: { text: ofMember(messages.memberRestarted), chart: 'instant' },
  zxidDecreased: { text: () => messages.zxidDecreased, chart: 'instant' },
  memberBecameLeader: {
    text: ofMember(messages.memberBecameLeader),
    source: 'member',
    isPublic: true,
    isRedundant: true,
  },
  memberSteppedDown: { text: ofMember(messages.memberSteppedDown), source: 'member', isPublic: true },
  electionStarted: {
    text: ({ member }, engine) => electionMessages[engine]({ member }),
    source: 'member',
    isPublic: true,
  },
  leaderLost: {
    text: ({ member }) => (member === null ? messages.leaderLost : messages.leaderLostMember({ member })),
    isPublic: true,
    chart: 'other',
    isInReport: true,
  },
  leaderElected: {
    text: ({ member }) =>
      member === null ? messages.otherLeaderElected : messages.leaderElected({ member }),
    isPublic: true,
    chart: 'instant',
    isInReport: true,
  },
  /** The same leader reports again in the same term, so there was no election. */
  leaderResumed: { text: ofMember(messages.leaderResumed), isPublic: true, chart: 'other', isInReport: true },
  healed: { text: () => messages.healed, chart: 'other' },
  faultInjected: { text: ({ facts }) => messages.faultInjected(faultParameters(facts)), chart: 'other' },
  faultHealed: { text: ({ facts }) => messages.faultHealed(faultParameters(facts)), chart: 'other' },
  healFailed: { text: ({ facts }) => messages.healFailed(faultParameters(facts)) },
  faultsCleared: { text: () => messages.faultsCleared, chart: 'other' },
  healthChanged: { text: healthText, isPublic: true },
  znodeCreated: { text: () => messages.znodeCreated, isPublic: true },
  znodeChanged: { text: () => messages.znodeChanged, isPublic: true },
  znodeDeleted: { text: () => messages.znodeDeleted, isPublic: true },
  logTruncated: { text: ofMember(messages.tornWriteTruncated), source: 'member' },
  membershipChanged: {
    text: ofMember(messages.membershipChanged),
    source: 'member',
    isPublic: true,
    isRedundant: true,
  },
  changeStarted: {
    text: ofMember(messages.changeStarted),
    isPublic: true,
    chart: 'instant',
  },
  changeFinished: {
    text: ofMember(messages.changeFinished),
    isPublic: true,
    chart: 'instant',
    isInReport: true,
  },
  changeFailed: { text: ofMember(messages.changeFailed), isPublic: true, isInReport: true },
  changeInterrupted: { text: ofMember(messages.changeInterrupted), isPublic: true },
  changeAbandoned: { text: ofMember(messages.changeAborted), isPublic: true },
  directoryChanged: { text: ofMember(messages.directoryChanged), isPublic: true },
  recoveryStarted: {
    text: ofMember(messages.recoveryStarted),
    isPublic: true,
    chart: 'instant',
  },
  recoveryStep: {
    text: ({ member, facts }) => (recoverySteps.get(facts['step']) ?? messages.recoveryStarted)({ member }),
    isPublic: true,
  },
  recoveryFinished: { text: ofMember(messages.recoveryFinished), isPublic: true, chart: 'instant' },
  recoveryFailed: { text: ofMember(messages.recoveryFailed), isPublic: true },
  rebuildStarted: { text: () => messages.rebuildStarted, isPublic: true },
  rebuildFinished: { text: () => messages.rebuildFinished, isPublic: true },
  rebuildFailed: { text: () => messages.rebuildFailed, isPublic: true },
  leadershipTransferred: {
    text: ofMember(messages.leadershipTransferred),
    source: 'member',
    isPublic: true,
    chart: 'instant',
  },
  transferAborted: {
    text: ofMember(messages.transferAborted),
    source: 'member',
    isPublic: true,
  },
  snapshotTaken: { text: ofMember(messages.snapshotTaken), source: 'member' },
  snapshotFailed: { text: ofMember(messages.snapshotFailed), source: 'member' },
  snapshotInstalled: { text: ofMember(messages.snapshotInstalled), source: 'member', isInReport: true },
  compacted: { text: ofMember(messages.compacted), source: 'member' },
  repairStarted: { text: ofMember(messages.repairStarted), source: 'member' },
  repaired: { text: ofMember(messages.repaired), source: 'member', isInReport: true },
  diskFull: { text: ofMember(messages.diskFull), source: 'member' },
  diskFailing: { text: ofMember(messages.diskFailing), source: 'member' },
  diskRecovered: { text: ofMember(messages.diskRecovered), source: 'member' },
  diverged: { text: ofMember(messages.diverged), source: 'member', isInReport: true },
  settingsChanged: {
    text: ({ facts }) =>
      messages.settingsChanged({ settings: changedSettingsText(String(facts['settings'] ?? '')) }),
    isPublic: true,
    chart: 'instant',
  },
  backupTaken: {
    text: ({ facts }) => messages.backupTaken({ znodes: Number(facts['znodes'] ?? 0) }),
    isPublic: true,
  },
  backupGap: { text: () => messages.backupGap },
  historyNotRetained: { text: () => messages.historyNotRetained },
  backupFailed: { text: () => messages.backupFailed },
  treeRestored: {
    text: ({ facts }) => messages.treeRestored({ path: String(facts['path'] ?? '/') }),
    isPublic: true,
    chart: 'instant',
  },
  treeDeleted: {
    text: ({ facts }) => messages.treeDeleted({ path: String(facts['path'] ?? '/') }),
    isPublic: true,
  },
  restoreStopped: { text: () => messages.restoreStopped, isPublic: true },
  fenced: { text: ofMember(messages.fenced), source: 'member', isInReport: true },
  drillStarted: { text: () => messages.drillStarted, isPublic: true, isRedundant: true },
  workloadStarted: {
    text: ({ facts }) => messages.workloadStarted({ profile: String(facts['profile'] ?? '') }),
    isPublic: true,
    chart: 'instant',
  },
  workloadStopped: { text: () => messages.workloadStopped, isPublic: true, chart: 'instant' },
  workloadFailed: { text: () => messages.workloadFailed },
  clientsFailing: { text: () => messages.clientsFailing, isPublic: true },
  clientsRecovered: { text: () => messages.clientsRecovered, isPublic: true },
  clientSessionsExpired: {
    text: ({ facts }) => messages.clientSessionsExpired({ count: Number(facts['sessions'] ?? 0) }),
    isPublic: true,
  },
  sessionsExpired: {
    text: ({ facts: { sessions, client } }) =>
      messages.sessionsExpired({ count: Number(sessions ?? 0), client: isDisplayText(client) ? client : '' }),
  },
  drillAlertRaised: { text: () => messages.alertRaised, isPublic: true, isRedundant: true },
  drillAlertResolved: { text: () => messages.drillAlertResolved, isPublic: true, isRedundant: true },
  applicationProcessChanged: {
    text: ({ facts }) =>
      messages.applicationProcess({
        process: String(facts['process']),
        state: termText(String(facts['state'])),
      }),
  },
  applicationActiveChanged: {
    text: ({ facts }) => activeProcessText(facts['application'], facts['process']),
  },
  alertRaised: {
    text: ({ finding }, engine) =>
      finding === undefined ? messages.alertRaised : findingText(finding, engine),
  },
  internalError: { text: () => messages.internalError, isPublic: true },
  autopilotActed: { text: ({ member, facts }) => autopilotActionText(facts['act'], member) },
  autopilotEscalated: {
    text: ({ finding }, engine) =>
      finding === undefined
        ? messages.needsOperator
        : messages.needsOperatorFor({ reason: findingText(finding, engine) }),
  },
} satisfies Record<string, Row>;

/** An unassisted drill removes the facts, and with them the cause. */
function crashText({ member, facts }: EventContent): DisplayText {
  if (Object.keys(facts).length === 0) return messages.memberDown({ member });
  return facts['pid'] === null ? messages.memberNotStarted({ member }) : messages.memberCrashed({ member });
}

/** The `struck` fact lists the affected members. */
function faultParameters({ fault, struck }: Facts) {
  return { fault: termText(String(fault)), members: String(struck) };
}

function healthText({ facts: { level, working, unresponsive } }: EventContent): DisplayText {
  if (typeof level !== 'string') return messages.healthChanged;
  if (unresponsive) return messages.healthChangedTo({ level: termText('notResponding') });
  return messages.healthChangedTo({ level: termText(working === null ? 'noLeader' : level) });
}

export function autopilotActionText(action: unknown, member: number | null): DisplayText {
  return (autopilotActions.get(action) ?? messages.autopilotActed)({ member });
}

/** Names the Kafka controller or the active NameNode. */
export function activeProcessText(application: unknown, active: unknown): DisplayText {
  const process = typeof active === 'string' ? active : messages.noActiveProcess;
  return application === 'kafka'
    ? messages.kafkaController({ process })
    : messages.activeNameNode({ process });
}

type EventKind = keyof typeof events;
type MemberEventKind = {
  [Kind in EventKind]: (typeof events)[Kind] extends { readonly source: 'member' } ? Kind : never;
}[EventKind];

export const eventKinds = Object.keys(events) as readonly EventKind[];

export const memberEventKinds = eventKinds.filter(
  (kind): kind is MemberEventKind => classifyEvent({ kind }).source === 'member',
);

export function classifyEvent({ kind }: { readonly kind: EventKind }): Row {
  return events[kind];
}

export function isChartAnnotation(event: { readonly kind: EventKind }): boolean {
  return classifyEvent(event).chart !== undefined;
}

export function eventText(
  event: EventContent & { readonly kind: EventKind },
  engine: EngineName,
): DisplayText {
  const { text }: Row = events[event.kind];
  return text(event, engine);
}
