/** Localized headlines for the health of an ensemble. */

import { lacksLeader } from '#api/findings/findings.ts';
import type { Health } from '#api/findings/health.ts';
import type { RemoteHealth } from '#api/remote/remote-status.ts';
import { unreachable } from '#base/assert.ts';
import { stopwatch } from '#renderer/format/time.ts';
import type { Translate } from '#renderer/i18n/translate.ts';

export function formatHealthSummary(t: Translate, health: Health, nowMs: number): string {
  const { level, working, total, tolerance, unresponsive } = health;
  if (unresponsive) return t('health.notResponding', { unresponsive, total });
  if (lacksLeader(health)) return t('health.noLeader', { span: stopwatch(nowMs - health.sinceMs) });
  switch (level) {
    case 'healthy':
      return t('health.healthy', { working, total, tolerance });
    case 'degraded':
      return tolerance === 0
        ? t('health.degradedFully', { working, total })
        : t('health.degraded', { working, total, tolerance });
    case 'noQuorum':
      return t('health.noQuorum', { working, total, span: stopwatch(nowMs - health.sinceMs) });
    case 'stopped':
      return t('health.stopped', { total });
    default:
      return unreachable(level);
  }
}

export function formatShortHealth(t: Translate, health: Health): string {
  const { level, working, total, unresponsive } = health;
  if (unresponsive) return t('health.notResponding', { unresponsive, total });
  if (lacksLeader(health)) return t('health.short.noLeader');
  if (level === 'stopped') return t('health.short.stopped');
  return t(shortKeys[level], { working, total });
}

const shortKeys = {
  healthy: 'health.short.healthy',
  degraded: 'health.short.degraded',
  noQuorum: 'health.short.noQuorum',
} as const satisfies Record<Exclude<Health['level'], 'stopped'>, string>;

/** The health of a ZooKeeper ensemble that Muster does not run. */
export function formatRemoteHealth(t: Translate, health: RemoteHealth): string {
  const { dataLoss, level, working, total } = health;
  if (dataLoss === undefined) return formatRemoteLevel(t, health);
  const loss = t(dataLoss.isRestore ? 'remote.dataRestored' : 'remote.dataWentBack');
  const isComplete = level === 'degraded' && working === total;
  return `${loss} · ${isComplete ? t('account.workingOf', { working, total }) : formatRemoteLevel(t, health)}`;
}

function formatRemoteLevel(t: Translate, health: RemoteHealth): string {
  const { level, working, total, tolerance, unresponsive } = health;
  if (unresponsive) return t('health.notResponding', { unresponsive, total });
  switch (level) {
    case 'healthy':
    case 'degraded':
      if (level === 'degraded' && tolerance === 0) return t('health.degradedFully', { working, total });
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
      return t(health.unknownReason === 'offline' ? 'remote.offline' : 'health.unknown');
  }
}
