/** Maps each health finding to its impact and its runbook page (`muster doctor PAGE`). */
import type { HealthReason } from './health.ts';

/**
 * Most severe first. `service`: writes are unavailable. `members`: fault tolerance is reduced. `clients`:
 * only clients are affected. `nothing`: informational.
 */
export const impacts = ['service', 'members', 'clients', 'nothing'] as const;
export type Impact = (typeof impacts)[number];

/** File names without folder or extension. */
export const pageNames = [
  'broken-link',
  'cold-start',
  'crash-loop',
  'damaged-log',
  'deleted-data',
  'divergence',
  'election-storm',
  'expiring-sessions',
  'failing-disk',
  'full-disk',
  'lagging-member',
  'lost-majority',
  'lost-member',
  'member-down',
  'membership',
  'no-backup',
  'no-leader',
  'no-quorum',
  'older-backup',
  'overload',
  'partition',
  'refused-directory',
  'removed-member',
  'rolling-restart',
  'silent-member',
  'slow-disk',
  'slow-link',
  'stalled-member',
  'starved-member',
  'unfinished-change',
  'wrong-clock',
] as const;
export type PageName = (typeof pageNames)[number];

type Kind = HealthReason['kind'];

/** In display order. */
const runbookEntries = {
  noQuorum: { impact: 'service', page: 'no-quorum' },
  noLeader: { impact: 'service', page: 'no-leader' },
  electionStorm: { impact: 'members', page: 'election-storm' },
  partitioned: { impact: 'members', page: 'partition' },
  diverged: { impact: 'members', page: 'divergence' },
  memberFenced: { impact: 'members', page: 'divergence' },
  directoryRefused: { impact: 'members', page: 'refused-directory' },
  crashLoop: { impact: 'members', page: 'crash-loop' },
  memberDown: { impact: 'members', page: 'member-down' },
  memberPaused: { impact: 'members', page: 'silent-member' },
  memberSilent: { impact: 'members', page: 'silent-member' },
  memberNotServing: { impact: 'members', page: 'lagging-member' },
  memberLost: { impact: 'members', page: 'lost-member' },
  applyStalled: { impact: 'members', page: 'stalled-member' },
  diskTrouble: { impact: 'members', page: 'full-disk' },
  slowDisk: { impact: 'members', page: 'slow-disk' },
  linkDead: { impact: 'members', page: 'broken-link' },
  linkCut: { impact: 'members', page: 'broken-link' },
  linkLossy: { impact: 'members', page: 'slow-link' },
  linkSlow: { impact: 'members', page: 'slow-link' },
  starved: { impact: 'members', page: 'starved-member' },
  memberLagging: { impact: 'members', page: 'lagging-member' },
  memberRepairing: { impact: 'members', page: 'damaged-log' },
  clockOff: { impact: 'members', page: 'wrong-clock' },
  voterUnknown: { impact: 'members', page: 'membership' },
  removedKnocks: { impact: 'members', page: 'removed-member' },
  changeUnfinished: { impact: 'members', page: 'unfinished-change' },
  overload: { impact: 'clients', page: 'overload' },
  sessionsExpiring: { impact: 'clients', page: 'expiring-sessions' },
  znodesGone: { impact: 'clients', page: 'deleted-data' },
  evenVoters: { impact: 'nothing', page: 'membership' },
  learnerWaits: { impact: 'nothing', page: 'membership' },
  restartPending: { impact: 'nothing', page: 'rolling-restart' },
} as const satisfies Record<Kind, { readonly impact: Impact; readonly page: PageName }>;

const order = Object.keys(runbookEntries);

export function findingImpact({ kind }: Pick<HealthReason, 'kind'>): Impact {
  return runbookEntries[kind].impact;
}

export function runbookPageOf(reason: HealthReason): PageName {
  if (reason.kind === 'diskTrouble' && reason.disk === 'failing') return 'failing-disk';
  return runbookEntries[reason.kind].page;
}

/** True if the finding needs no timeline event, usually because another event already reports it. */
export function isReportedElsewhere({ kind }: Pick<HealthReason, 'kind'>): boolean {
  return (
    findingImpact({ kind }) === 'nothing' ||
    findingImpact({ kind }) === 'service' ||
    kindsWithOwnEvent.has(kind)
  );
}

const kindsWithOwnEvent: ReadonlySet<Kind> = new Set<Kind>([
  'memberDown',
  'memberPaused',
  'memberLost',
  'memberLagging',
  'memberRepairing',
  'memberFenced',
  'diskTrouble',
  'changeUnfinished',
]);

/** Sorts the most severe finding first. */
export function compareBySeverity(a: HealthReason, b: HealthReason): number {
  const rank = (reason: HealthReason): number =>
    impacts.indexOf(findingImpact(reason)) * order.length + order.indexOf(reason.kind);
  return rank(a) - rank(b);
}
