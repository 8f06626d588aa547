/** Chooses the runbook pages that a debrief recommends. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { type PageName, pageNames } from '#api/runbook/runbook.ts';

const runbookPages: Readonly<Partial<Record<IncidentCause, PageName>>> = {
  processTerminated: 'member-down',
  processPaused: 'silent-member',
  starved: 'starved-member',
  plannedMaintenance: 'rolling-restart',
  partition: 'partition',
  oneWayLink: 'broken-link',
  partialLinks: 'broken-link',
  slowLinks: 'slow-link',
  unreliableLinks: 'slow-link',
  clientLinks: 'expiring-sessions',
  diskFull: 'full-disk',
  diskFailing: 'failing-disk',
  diskSlow: 'slow-disk',
  corruptLog: 'refused-directory',
  writesLost: 'corrupt-log',
  directoryLost: 'lost-majority',
  clockSkew: 'wrong-clock',
  wrongMembership: 'membership',
  removedMemberRunning: 'removed-member',
  oldBackup: 'older-backup',
  applyStalled: 'stalled-member',
  divergence: 'divergence',
  overload: 'overload',
  deletedByClient: 'deleted-data',
};

/** On Apache ZooKeeper, these take the place of the general pages. The page on the failure itself is first. */
const zookeeperPages: Readonly<Partial<Record<IncidentCause, readonly PageName[]>>> = {
  outOfMemory: ['zookeeper-out-of-memory'],
  unresolvableHost: ['zookeeper-unresolvable-host'],
  diskFull: ['zookeeper-disk-full'],
  permissionDenied: ['zookeeper-permission-denied'],
  corruptLog: ['zookeeper-corrupt-log', 'zookeeper-resync'],
  corruptSnapshot: ['zookeeper-corrupt-snapshot', 'zookeeper-resync'],
  directoryLost: ['lost-majority', 'zookeeper-epochs'],
  inconsistentEpochs: ['zookeeper-inconsistent-epochs', 'zookeeper-epochs'],
  zxidBehindClients: ['zookeeper-zxid-behind-clients', 'zookeeper-epochs'],
  filesDeleted: ['zookeeper-deleted-files'],
  oldBackup: ['zookeeper-quorum-lacks-transactions'],
  splitBrain: ['zookeeper-split-brain'],
  staleQuorum: ['zookeeper-quorum-lacks-transactions'],
  tooManyConnections: ['zookeeper-too-many-connections'],
  requestTooLarge: ['zookeeper-request-too-large'],
};

/** The same for a misconfiguration, by the wrong setting. */
const settingPages = new Map<string | undefined, readonly PageName[]>([
  ['myid', ['zookeeper-duplicate-id']],
  ['server.N', ['zookeeper-server-lists-differ']],
  ['dataDir', ['zookeeper-invalid-configuration']],
  ['initLimit', ['zookeeper-sync-timeout']],
  ['maxClientCnxns', ['zookeeper-too-many-connections']],
  ['jute.maxbuffer', ['zookeeper-request-too-large']],
]);

/** Failures that share a cause. If the evidence has this log message, the page is replaced by a more exact one. */
const pagesByMessage = new Map<PageName, { readonly message: string; readonly page: PageName }>([
  [
    'zookeeper-server-lists-differ',
    { message: 'not in the peer list', page: 'zookeeper-id-not-in-peer-list' },
  ],
  ['zookeeper-corrupt-log', { message: 'EOFException', page: 'zookeeper-empty-transaction-log' }],
  ['zookeeper-corrupt-snapshot', { message: 'No snapshot found', page: 'zookeeper-missing-snapshot' }],
]);

function refinePage(page: PageName, { evidence }: DrillReport): PageName {
  const exact = pagesByMessage.get(page);
  return exact !== undefined && evidence.some(({ excerpt }) => excerpt?.includes(exact.message))
    ? exact.page
    : page;
}

/** The pages for the root cause, then those that the drill's notes refer to. Empty before the injection. */
export function runbookPagesFor(report: DrillReport): readonly PageName[] {
  if (report.injectedAtMs === null) return [];
  const { cause, members, setting } = report.answer;
  const notes = textIn(report.drill.zookeeper ?? '', 'en').replaceAll(/\s+/g, ' ');
  const isOneLost = cause === 'directoryLost' && members.length === 1;
  const general = isOneLost ? 'refused-directory' : runbookPages[cause];
  const specific: readonly PageName[] | undefined = isOneLost
    ? ['zookeeper-resync']
    : (zookeeperPages[cause] ?? settingPages.get(setting));
  const forCause = report.engine === 'zookeeper' && specific !== undefined ? specific : [general];
  const inNotes = pageNames.filter((page) => new RegExp(`\`muster (doctor|runbook) ${page}\``).test(notes));
  const refined = forCause.flatMap((page) => (page === undefined ? [] : refinePage(page, report)));
  return [...new Set([...refined, ...inNotes])];
}
