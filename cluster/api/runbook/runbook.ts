/** The impacts of health findings and the names of the runbook pages (`muster runbook PAGE`). */
import { outageCauses, pageOfCause } from '../outage/outage-causes.ts';

/**
 * Most severe first. `service`: writes are unavailable. `members`: fault tolerance is reduced. `clients`:
 * only clients are affected. `nothing`: informational.
 */
export const impacts = ['service', 'members', 'clients', 'nothing'] as const;
export type Impact = (typeof impacts)[number];

/** The file names, without folder or extension, of the pages in each part of the table of contents. */
export const pagesByGroup = {
  quorum: ['no-quorum', 'no-leader', 'election-storm', 'lost-majority', 'cold-start'],
  members: [
    'member-down',
    'crash-loop',
    'silent-member',
    'stalled-member',
    'starved-member',
    'lagging-member',
    'rolling-restart',
    'membership',
    'unfinished-change',
    'removed-member',
    'lost-member',
  ],
  network: ['partition', 'broken-link', 'slow-link', 'wrong-clock'],
  storage: ['full-disk', 'slow-disk', 'failing-disk', 'corrupt-log', 'refused-directory', 'divergence'],
  clients: ['overload', 'expiring-sessions'],
  backups: ['no-backup', 'older-backup', 'deleted-data'],
  zookeeperGuides: [
    'zookeeper-routine',
    'zookeeper-rare-repairs',
    'zookeeper-compare-data',
    'zookeeper-epochs',
    'zookeeper-resync',
    'zookeeper-overload',
  ],
  zookeeperCauses: outageCauses.map(pageOfCause),
} as const;

export type PageGroup = keyof typeof pagesByGroup;
export type PageName = (typeof pagesByGroup)[PageGroup][number];

export const pageNames: readonly PageName[] = Object.values(pagesByGroup).flat();

export function isPageName(name: string): name is PageName {
  return pageNames.some((page) => page === name);
}
