/** Localized one-line summaries of timeline events. */
import type { TimelineEvent } from '../../../cluster/api/timeline.ts';
import type { LabelKey, Translate } from '../../i18n/translate.ts';
import { reasonSentence } from '../frame/health-words.ts';
import { settingNames } from '../settings/setting-names.ts';
import { actSentence } from './act-words.ts';
import { faultWords } from './fault-words.ts';

/** Messages without parameters. */
const plainSentences = {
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
} as const satisfies Partial<Record<TimelineEvent['kind'], LabelKey>>;

function isPlain(kind: TimelineEvent['kind']): kind is keyof typeof plainSentences {
  return Object.hasOwn(plainSentences, kind);
}

/** Messages with no parameter other than the member. */
const memberSentences = {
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

export function eventSentence(t: Translate, { kind, member: about, facts, finding }: TimelineEvent): string {
  if (isPlain(kind)) return t(plainSentences[kind]);
  const member = about ?? 0;
  switch (kind) {
    case 'memberStarted':
      return t('event.memberStarted', { member });
    case 'memberStopped':
      return t('event.memberStopped', { member });
    case 'memberKilled':
      return t('event.memberKilled', { member });
    case 'memberCrashed':
      return t(facts['pid'] === null ? 'event.memberNotStarted' : 'event.memberCrashed', { member });
    case 'memberPaused':
      return t('event.memberPaused', { member });
    case 'memberResumed':
      return t('event.memberResumed', { member });
    case 'memberBecameLeader':
      return t('event.memberBecameLeader', { member });
    case 'memberSteppedDown':
      return t('event.memberSteppedDown', { member });
    case 'electionStarted':
      return t('event.electionStarted', { member });
    case 'leaderLost':
      return about === null ? t('event.leaderLost') : t('event.leaderLostMember', { member });
    case 'leaderElected':
      return t('event.leaderElected', { member });
    case 'faultInjected':
      return t('event.faultInjected', faultWords(t, facts));
    case 'faultHealed':
      return t('event.faultHealed', faultWords(t, facts));
    case 'faultStuck':
      return t('event.faultStuck', faultWords(t, facts));
    case 'healthChanged':
      return healthChange(t, facts);
    case 'tailCut':
      return t('event.tailCut', { member });
    case 'recoveryStep':
      return recoveryStep(t, { member, step: facts['step'] });
    case 'settingsChanged':
      return t('event.settingsChanged', { settings: settingNames(t, String(facts['settings'] ?? '')) });
    case 'workloadStarted':
      return t('event.workloadStarted', { profile: String(facts['profile'] ?? '') });
    case 'backupTaken':
      return t('event.backupTaken', { znodes: Number(facts['znodes'] ?? 0) });
    case 'treeDeleted':
      return t('event.treeDeleted', { path: String(facts['path'] ?? '/') });
    case 'treeRestored':
      return t('event.treeRestored', { path: String(facts['path'] ?? '/') });
    case 'troubleFound':
      return finding === undefined ? t('event.troubleFound') : reasonSentence(t, finding);
    case 'autopilotNeedsPerson':
      return finding === undefined
        ? t('event.autopilotNeedsPerson')
        : t('event.autopilotNeedsPersonFor', { reason: reasonSentence(t, finding) });
    case 'autopilotActed':
      return actSentence(t, facts['act'], about);
    default:
      return t(memberSentences[kind], { member });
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
]);

function healthChange(t: Translate, { level, working }: TimelineEvent['facts']): string {
  const label = working === null ? 'level.noLeader' : levels.get(level);
  return label === undefined ? t('event.healthChanged') : t('event.healthChangedTo', { level: t(label) });
}
