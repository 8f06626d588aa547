/** Localized text and routes for cluster health and its findings. */

import type { RemoteEnsembleView } from '../../../cluster/api/connections.ts';
import { type Health, type HealthReason, lacksLeader, membersOf } from '../../../cluster/api/health.ts';
import { unreachable } from '../../../cluster/base/assert.ts';
import { stopwatch } from '../../format/time.ts';
import type { Translate } from '../../i18n/translate.ts';
import { entryRoutes, type Route } from '../../store/route.ts';
import { settingNames } from '../settings/setting-names.ts';

export function formatHealthSummary(t: Translate, health: Health, nowMs: number): string {
  const { level, working, total, tolerance } = health;
  if (lacksLeader(health)) return t('health.noLeader', { span: stopwatch(nowMs - health.sinceMs) });
  switch (level) {
    case 'healthy':
      return t('health.healthy', { working, total, tolerance });
    case 'degraded':
      return t('health.degraded', { working, total, tolerance });
    case 'noQuorum':
      return t('health.noQuorum', { working, total, span: stopwatch(nowMs - health.sinceMs) });
    case 'stopped':
      return t('health.stopped', { total });
    default:
      return unreachable(level);
  }
}

export function formatShortHealth(t: Translate, health: Health): string {
  const { level, working, total } = health;
  if (lacksLeader(health)) return t('health.short.noLeader');
  if (level === 'stopped') return t('health.short.stopped');
  return t(shortKeys[level], { working, total });
}

const shortKeys = {
  healthy: 'health.short.healthy',
  degraded: 'health.short.degraded',
  noQuorum: 'health.short.noQuorum',
} as const satisfies Record<Exclude<Health['level'], 'stopped'>, string>;

type DownState = Extract<HealthReason, { kind: 'memberDown' }>['state'];
const downKeys = {
  stopped: 'health.reason.stopped',
  starting: 'health.reason.starting',
  stopping: 'health.reason.stopping',
  crashed: 'health.reason.crashed',
} as const satisfies Record<DownState, string>;

const diskKeys = {
  full: 'health.reason.diskFull',
  failing: 'health.reason.diskFailing',
} as const satisfies Record<Extract<HealthReason, { kind: 'diskTrouble' }>['disk'], string>;

const directoryKeys = {
  missing: 'health.reason.directoryMissing',
  elsewhere: 'health.reason.directoryElsewhere',
  damaged: 'health.reason.directoryDamaged',
  foreign: 'health.reason.directoryMismatch',
  outdated: 'health.reason.directoryOutdated',
  givenUp: 'health.reason.directoryFenced',
} as const satisfies Record<Extract<HealthReason, { kind: 'directoryRefused' }>['problem'], string>;

export function formatHealthReason(t: Translate, reason: HealthReason): string {
  switch (reason.kind) {
    case 'noQuorum':
      return t('health.reason.noQuorum', { working: reason.working, needed: reason.needed });
    case 'noLeader':
      return t('health.reason.noLeader');
    case 'electionStorm':
      return t('health.reason.electionStorm', { count: reason.termsPerMinute });
    case 'memberDown':
      return t(downKeys[reason.state], { member: reason.member });
    case 'crashLoop':
      return t('health.reason.crashLoop', { member: reason.member, count: reason.crashes });
    case 'directoryRefused':
      return t(directoryKeys[reason.problem], { member: reason.member });
    case 'memberPaused':
      return t('health.reason.memberPaused', { member: reason.member });
    case 'memberNotServing':
      return t('health.reason.memberNotServing', { member: reason.member });
    case 'memberSilent':
      return t('health.reason.memberSilent', { member: reason.member, span: stopwatch(reason.silentMs) });
    case 'memberLagging':
      return t('health.reason.memberLagging', { member: reason.member, count: reason.behind });
    case 'applyStalled':
      return t('health.reason.applyStalled', { member: reason.member, index: reason.applied });
    case 'starved':
      return t('health.reason.starved', { member: reason.member, lagMs: reason.loopLagMs });
    case 'linkCut':
      return t('health.reason.linkCut', { from: reason.from, to: reason.to });
    case 'linkDead':
      return t('health.reason.linkDead', { members: reason.members.join(' – ') });
    case 'linkLossy':
      return t('health.reason.linkLossy', { members: reason.members.join('–'), losses: reason.losses });
    case 'linkSlow':
      return t('health.reason.linkSlow', {
        members: reason.members.join(' – '),
        roundTripMs: reason.roundTripMs,
      });
    case 'partitioned':
      return t('health.reason.partitioned', {
        groups: reason.groups.map((group) => group.join(', ')).join(' | '),
      });
    case 'diverged':
      return t('health.reason.diverged', { member: reason.member, index: reason.index });
    case 'memberLost':
      return t('health.reason.memberLost', { member: reason.member });
    case 'memberRepairing':
      return t('health.reason.memberRepairing', { member: reason.member });
    case 'memberFenced':
      return t('health.reason.memberFenced', { member: reason.member });
    case 'diskTrouble':
      return t(diskKeys[reason.disk], { member: reason.member });
    case 'slowDisk':
      return t('health.reason.slowDisk', { member: reason.member, fsyncMs: reason.fsyncP99Ms });
    case 'clockOff':
      return t('health.reason.clockOff', {
        member: reason.member,
        seconds: Math.round(reason.offsetMs / 1_000),
      });
    case 'overload':
      return t('health.reason.overload', { member: reason.member, count: reason.waiting });
    case 'sessionsExpiring':
      return t('health.reason.sessionsExpiring', { count: reason.expired });
    case 'znodesGone':
      return t('health.reason.znodesGone', { count: reason.before - reason.left });
    case 'voterUnknown':
      return t('health.reason.voterUnknown', { member: reason.member });
    case 'removedKnocks':
      return t('health.reason.removedStillRunning', { member: reason.member });
    default:
      return formatAdvisory(t, reason);
  }
}

/** Describes findings about configuration or unfinished operator actions, which are not failures. */
function formatAdvisory(
  t: Translate,
  reason: Extract<
    HealthReason,
    { kind: 'evenVoters' | 'learnerWaits' | 'restartPending' | 'changeUnfinished' }
  >,
): string {
  switch (reason.kind) {
    case 'evenVoters':
      return t('health.reason.evenVoters', { voters: reason.voters });
    case 'learnerWaits':
      return t('health.reason.learnerWaits', { member: reason.member });
    case 'restartPending':
      return t('health.reason.restartPending', {
        member: reason.member,
        settings: settingNames(t, reason.settings.join(', ')),
      });
    case 'changeUnfinished':
      return t('health.reason.changeUnfinished', { member: reason.member });
    default:
      return unreachable(reason);
  }
}

export function reasonRoute(reason: HealthReason): Route {
  switch (reason.kind) {
    case 'memberLagging':
    case 'applyStalled':
      return { screen: 'log', index: null, member: reason.member };
    case 'diverged':
      return { screen: 'log', index: reason.index, member: reason.member };
    default: {
      const [member] = membersOf(reason);
      return member === undefined ? entryRoutes.overview : { screen: 'overview', member };
    }
  }
}

/** The health of a ZooKeeper ensemble that Muster does not run. */
export function formatRemoteHealth(t: Translate, { health, servers }: RemoteEnsembleView): string {
  const { level, working, total, tolerance } = health;
  switch (level) {
    case 'healthy':
    case 'degraded':
      return tolerance === null
        ? t(shortKeys[level], { working, total })
        : t(level === 'healthy' ? 'health.healthy' : 'health.degraded', { working, total, tolerance });
    case 'noQuorum':
      return t('health.short.noQuorum', { working, total });
    case 'noLeader':
      return t('health.short.noLeader');
    case 'unverified':
      return t('remote.unverified', { working, total });
    case 'unreachable':
      return t('remote.noneUp');
    default:
      return t(servers.some(({ atMs }) => atMs === null) ? 'remote.querying' : 'health.unknown');
  }
}
