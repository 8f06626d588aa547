/** Localized one-line summaries of timeline events. */
import type { TimelineEvent } from '../../../cluster/api/timeline.ts';
import type { LabelKey, Translate } from '../../i18n/translate.ts';
import { formatHealthReason } from '../frame/health-text.ts';
import { settingNames } from '../settings/setting-names.ts';
import { formatActiveProcess, formatProcessChange } from './application-text.ts';
import { formatAutopilotAction } from './autopilot-text.ts';
import { faultEventParams } from './fault-labels.ts';

/** Messages without parameters. */
const plainKeys = {
  ensembleStarted: 'event.ensembleStarted',
  ensembleStopped: 'event.ensembleStopped',
  faultsCleared: 'event.faultsCleared',
  healed: 'event.healed',
  znodeCreated: 'event.znodeCreated',
  znodeChanged: 'event.znodeChanged',
  znodeDeleted: 'event.znodeDeleted',
  workloadStopped: 'event.workloadStopped',
  workloadFailed: 'event.workloadFailed',
  backupGap: 'event.backupGap',
  backupFailed: 'event.backupFailed',
  restoreStopped: 'event.restoreStopped',
  defectFound: 'event.defectFound',
  zxidDecreased: 'event.zxidDecreased',
} as const satisfies Partial<Record<TimelineEvent['kind'], LabelKey>>;

function isPlain(kind: TimelineEvent['kind']): kind is keyof typeof plainKeys {
  return Object.hasOwn(plainKeys, kind);
}

/** Messages with no parameter other than the member. */
const memberKeys = {
  memberStarted: 'event.memberStarted',
  memberStopped: 'event.memberStopped',
  memberKilled: 'event.memberKilled',
  memberPaused: 'event.memberPaused',
  memberResumed: 'event.memberResumed',
  memberUnreachable: 'event.memberUnreachable',
  memberReachable: 'event.memberReachable',
  memberRestarted: 'event.memberRestarted',
  memberBecameLeader: 'event.memberBecameLeader',
  memberSteppedDown: 'event.memberSteppedDown',
  electionStarted: 'event.electionStarted',
  tailCut: 'event.tailCut',
  membershipChanged: 'event.membershipChanged',
  changeBegun: 'event.changeBegun',
  changeFinished: 'event.changeFinished',
  changeFailed: 'event.changeFailed',
  changeInterrupted: 'event.changeInterrupted',
  changeAbandoned: 'event.changeAbandoned',
  directoryChanged: 'event.directoryChanged',
  recoveryBegun: 'event.recoveryBegun',
  recoveryFinished: 'event.recoveryFinished',
  recoveryFailed: 'event.recoveryFailed',
  refoundingBegun: 'event.refoundingBegun',
  refoundingFinished: 'event.refoundingFinished',
  refoundingFailed: 'event.refoundingFailed',
  leadershipTransferred: 'event.leadershipTransferred',
  transferGivenUp: 'event.transferGivenUp',
  snapshotTaken: 'event.snapshotTaken',
  snapshotFailed: 'event.snapshotFailed',
  snapshotInstalled: 'event.snapshotInstalled',
  compacted: 'event.compacted',
  repairStarted: 'event.repairStarted',
  repaired: 'event.repaired',
  diskFull: 'event.diskFull',
  diskFailing: 'event.diskFailing',
  diskRecovered: 'event.diskRecovered',
  diverged: 'event.diverged',
  fenced: 'event.fenced',
} as const satisfies Partial<Record<TimelineEvent['kind'], string>>;

export function formatEventSummary(
  t: Translate,
  { kind, member: subject, facts, finding }: TimelineEvent,
): string {
  if (isPlain(kind)) return t(plainKeys[kind]);
  const member = subject ?? 0;
  switch (kind) {
    case 'memberCrashed':
      if (Object.keys(facts).length === 0) return t('event.memberDown', { member });
      return t(facts['pid'] === null ? 'event.memberNotStarted' : 'event.memberCrashed', { member });
    case 'leaderLost':
      return subject === null ? t('event.leaderLost') : t('event.leaderLostMember', { member });
    case 'leaderElected':
      return subject === null ? t('event.otherLeaderElected') : t('event.leaderElected', { member });
    case 'faultInjected':
      return t('event.faultInjected', faultEventParams(t, facts));
    case 'faultHealed':
      return t('event.faultHealed', faultEventParams(t, facts));
    case 'faultStuck':
      return t('event.faultStuck', faultEventParams(t, facts));
    case 'healthChanged':
      return healthChange(t, facts);
    case 'recoveryStep':
      return recoveryStep(t, { member, step: facts['step'] });
    case 'settingsChanged':
      return t('event.settingsChanged', { settings: settingNames(t, String(facts['settings'] ?? '')) });
    case 'workloadStarted':
      return t('event.workloadStarted', { profile: String(facts['profile'] ?? '') });
    case 'applicationActiveChanged':
      return formatActiveProcess(t, facts['application'], facts['process']);
    case 'applicationProcessChanged':
      return formatProcessChange(t, facts);
    case 'backupTaken':
      return t('event.backupTaken', { znodes: Number(facts['znodes'] ?? 0) });
    case 'treeDeleted':
      return t('event.treeDeleted', { path: String(facts['path'] ?? '/') });
    case 'treeRestored':
      return t('event.treeRestored', { path: String(facts['path'] ?? '/') });
    case 'troubleFound':
      return finding === undefined ? t('event.troubleFound') : formatHealthReason(t, finding);
    case 'autopilotNeedsPerson':
      return finding === undefined
        ? t('event.needsOperator')
        : t('event.needsOperatorFor', { reason: formatHealthReason(t, finding) });
    case 'autopilotActed':
      return formatAutopilotAction(t, facts['act'], subject);
    default:
      return t(memberKeys[kind], { member });
  }
}

const recoverySteps = new Map<unknown, 'event.recoveryStopped' | 'event.recoveryWritten'>([
  ['stopped', 'event.recoveryStopped'],
  ['written', 'event.recoveryWritten'],
]);

function recoveryStep(
  t: Translate,
  { member, step }: { readonly member: number; readonly step: unknown },
): string {
  return t(recoverySteps.get(step) ?? 'event.recoveryBegun', { member });
}

const levels = new Map<unknown, LabelKey>([
  ['healthy', 'level.healthy'],
  ['degraded', 'level.degraded'],
  ['noQuorum', 'level.noQuorum'],
  ['stopped', 'level.stopped'],
  ['noLeader', 'level.noLeader'],
  ['unverified', 'level.unverified'],
  ['unreachable', 'level.unreachable'],
]);

function healthChange(t: Translate, { level, working }: TimelineEvent['facts']): string {
  const label = working === null ? 'level.noLeader' : levels.get(level);
  return label === undefined ? t('event.healthChanged') : t('event.healthChangedTo', { level: t(label) });
}
