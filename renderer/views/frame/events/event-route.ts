/** Maps an event to the related screen. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { entryRoutes, type Route } from '#renderer/store/route.ts';

const screens: Partial<Record<EnsembleEvent['kind'], Route>> = {
  faultInjected: entryRoutes.faults,
  faultHealed: entryRoutes.faults,
  healFailed: entryRoutes.faults,
  faultsCleared: entryRoutes.faults,
  healed: entryRoutes.faults,
  settingsChanged: entryRoutes.settings,
  workloadStarted: entryRoutes.metrics,
  workloadStopped: entryRoutes.metrics,
  workloadFailed: entryRoutes.metrics,
  clientsFailing: entryRoutes.metrics,
  clientsRecovered: entryRoutes.metrics,
  sessionsExpired: entryRoutes.clients,
  clientSessionsExpired: entryRoutes.clients,
  backupTaken: entryRoutes.backups,
  backupGap: entryRoutes.backups,
  backupFailed: entryRoutes.backups,
  restoreStopped: entryRoutes.backups,
  directoryChanged: entryRoutes.recovery,
  recoveryStarted: entryRoutes.recovery,
  recoveryStep: entryRoutes.recovery,
  recoveryFinished: entryRoutes.recovery,
  recoveryFailed: entryRoutes.recovery,
  rebuildStarted: entryRoutes.recovery,
  rebuildFinished: entryRoutes.recovery,
  rebuildFailed: entryRoutes.recovery,
};

const restoreRoute: Route = { screen: 'backups', backup: null, restoring: { path: '/', before: null } };

/** Events whose `index` fact refers to a log entry. */
const logEvents: ReadonlySet<EnsembleEvent['kind']> = new Set([
  'snapshotTaken',
  'snapshotInstalled',
  'membershipChanged',
  'diverged',
  'fenced',
]);

export function eventRoute({ kind, member, facts, finding }: EnsembleEvent): Route {
  const { path, index } = facts;
  // Deleted znodes cannot be opened, so link to the restore view.
  if (kind === 'treeDeleted' || finding?.kind === 'znodesDeleted') return restoreRoute;
  if (typeof path === 'string' && path.startsWith('/')) return { screen: 'znodes', path };
  if (logEvents.has(kind) && typeof index === 'number' && index > 0) return { screen: 'log', index, member };
  if (kind === 'compacted' || kind === 'logTruncated') return { screen: 'log', index: null, member };
  if (kind === 'autopilotActed' && member === null)
    return { screen: 'settings', section: 'recovery', find: null };
  return screens[kind] ?? { screen: 'overview', member };
}
