/** Maps each health finding to its impact and its runbook page (`muster doctor PAGE`). */
import type { HealthReason } from './health.ts';

/**
 * Most severe first. `service`: writes are unavailable. `members`: fault tolerance is reduced. `clients`:
 * only clients are affected. `nothing`: informational.
 */
const suffering = ['service', 'members', 'clients', 'nothing'] as const;
type Suffering = (typeof suffering)[number];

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
const troubles = {
  noQuorum: { suffers: 'service', page: 'no-quorum' },
  noLeader: { suffers: 'service', page: 'no-leader' },
  electionStorm: { suffers: 'members', page: 'election-storm' },
  partitioned: { suffers: 'members', page: 'partition' },
  diverged: { suffers: 'members', page: 'divergence' },
  memberFenced: { suffers: 'members', page: 'divergence' },
  directoryRefused: { suffers: 'members', page: 'refused-directory' },
  crashLoop: { suffers: 'members', page: 'crash-loop' },
  memberDown: { suffers: 'members', page: 'member-down' },
  memberPaused: { suffers: 'members', page: 'silent-member' },
  memberSilent: { suffers: 'members', page: 'silent-member' },
  memberLost: { suffers: 'members', page: 'lost-member' },
  applyStalled: { suffers: 'members', page: 'stalled-member' },
  diskTrouble: { suffers: 'members', page: 'full-disk' },
  slowDisk: { suffers: 'members', page: 'slow-disk' },
  linkDead: { suffers: 'members', page: 'broken-link' },
  linkCut: { suffers: 'members', page: 'broken-link' },
  linkLossy: { suffers: 'members', page: 'slow-link' },
  linkSlow: { suffers: 'members', page: 'slow-link' },
  starved: { suffers: 'members', page: 'starved-member' },
  memberLagging: { suffers: 'members', page: 'lagging-member' },
  memberRepairing: { suffers: 'members', page: 'damaged-log' },
  clockOff: { suffers: 'members', page: 'wrong-clock' },
  voterUnknown: { suffers: 'members', page: 'membership' },
  removedKnocks: { suffers: 'members', page: 'removed-member' },
  changeUnfinished: { suffers: 'members', page: 'unfinished-change' },
  overload: { suffers: 'clients', page: 'overload' },
  sessionsExpiring: { suffers: 'clients', page: 'expiring-sessions' },
  znodesGone: { suffers: 'clients', page: 'deleted-data' },
  evenVoters: { suffers: 'nothing', page: 'membership' },
  learnerWaits: { suffers: 'nothing', page: 'membership' },
  restartPending: { suffers: 'nothing', page: 'rolling-restart' },
} as const satisfies Record<Kind, { readonly suffers: Suffering; readonly page: PageName }>;

const order = Object.keys(troubles);

export function suffersFrom({ kind }: Pick<HealthReason, 'kind'>): Suffering {
  return troubles[kind].suffers;
}

export function pageOf(reason: HealthReason): PageName {
  if (reason.kind === 'diskTrouble' && reason.disk === 'failing') return 'failing-disk';
  return troubles[reason.kind].page;
}

/** True if the finding needs no timeline event, usually because another event already reports it. */
export function isToldElsewhere({ kind }: Pick<HealthReason, 'kind'>): boolean {
  return suffersFrom({ kind }) === 'nothing' || suffersFrom({ kind }) === 'service' || told.has(kind);
}

const told: ReadonlySet<Kind> = new Set<Kind>([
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
export function byWeight(a: HealthReason, b: HealthReason): number {
  const weight = (reason: HealthReason): number =>
    suffering.indexOf(suffersFrom(reason)) * order.length + order.indexOf(reason.kind);
  return weight(a) - weight(b);
}
