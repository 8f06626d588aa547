/**
 * What can be wrong with an ensemble, by name: where it is, and the numbers that show it. Found by probes alone,
 * never from what was injected. The console translates the names; what suffers, and the page that explains each,
 * is in `runbook.ts`.
 */
import { z } from 'zod';
import { displayText } from './display-text.ts';

const member = z.number();

/** A client of a member that asks for much. */
export const busyClient = z.object({
  /** Address and port. */
  client: z.string(),
  /** Hexadecimal; 0x0: none yet. */
  session: z.string(),
  perSecond: z.number(),
});
export type BusyClient = z.infer<typeof busyClient>;

export const healthReason = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('noQuorum'), working: z.number(), needed: z.number() }),
  z.object({ kind: z.literal('noLeader') }),
  /** Terms come and go, and nobody leads for long. */
  z.object({ kind: z.literal('electionStorm'), termsPerMinute: z.number(), term: z.number() }),

  z.object({
    kind: z.literal('memberDown'),
    member,
    state: z.enum(['stopped', 'starting', 'stopping', 'crashed']),
    /** What it said before it ended; null: nothing. */
    words: displayText.nullable(),
  }),
  /** It ended again and again. */
  z.object({
    kind: z.literal('crashLoop'),
    member,
    crashes: z.number(),
    withinMs: z.number(),
    words: displayText.nullable(),
  }),
  /**
   * Its data directory is not there, or is not taken: the member may not start on it. `elsewhere`: it was told to
   * look in another place than where its directory is.
   */
  z.object({
    kind: z.literal('directoryRefused'),
    member,
    problem: z.enum(['missing', 'elsewhere', 'damaged', 'foreign', 'outdated', 'givenUp']),
    words: displayText.nullable(),
  }),
  z.object({ kind: z.literal('memberPaused'), member }),
  z.object({ kind: z.literal('memberSilent'), member, silentMs: z.number() }),
  /** Its process hardly gets to run, and the others' do. */
  z.object({ kind: z.literal('starved'), member, loopLagMs: z.number(), othersMs: z.number() }),
  z.object({ kind: z.literal('memberLagging'), member, behind: z.number() }),
  /** It answers and takes entries in, and its store stands still. */
  z.object({ kind: z.literal('applyStalled'), member, applied: z.number(), behind: z.number() }),

  /** `to` does not hear `from`; the way back works. */
  z.object({ kind: z.literal('linkCut'), from: member, to: member, silentMs: z.number() }),
  /** Neither of the two hears the other. */
  z.object({ kind: z.literal('linkDead'), members: z.array(member), silentMs: z.number() }),
  z.object({
    kind: z.literal('linkSlow'),
    members: z.array(member),
    roundTripMs: z.number(),
    /** The fastest link's. */
    fastestMs: z.number(),
  }),
  /** Echoes are lost and later ones come back: so many times within ten seconds. */
  z.object({ kind: z.literal('linkLossy'), members: z.array(member), losses: z.number() }),
  /** Who still hears whom. */
  z.object({ kind: z.literal('partitioned'), groups: z.array(z.array(member)) }),

  z.object({ kind: z.literal('diskTrouble'), member, disk: z.enum(['full', 'failing']) }),
  /** Writes take long to be durable, and not on every disk. */
  z.object({
    kind: z.literal('slowDisk'),
    member,
    fsyncP99Ms: z.number(),
    /** The fastest of the others; null: nobody else wrote. */
    othersMs: z.number().nullable(),
  }),
  /** `majority` agree on something else; empty: nobody can tell who is right. */
  z.object({ kind: z.literal('diverged'), member, index: z.number(), majority: z.array(member) }),
  z.object({ kind: z.literal('memberRepairing'), member }),
  z.object({ kind: z.literal('memberFenced'), member, reason: displayText }),
  /** Given up by a forced recovery, and not replaced yet. */
  z.object({ kind: z.literal('memberLost'), member }),
  /** Ahead of the true time, or, below 0, behind it. */
  z.object({ kind: z.literal('clockOff'), member, offsetMs: z.number() }),

  /** It counts for every majority, and nobody runs it. */
  z.object({ kind: z.literal('voterUnknown'), member, voters: z.number() }),
  /** Somebody runs a directory that was given up; those who are asked by it say so. */
  z.object({ kind: z.literal('removedKnocks'), member, heardBy: z.array(member) }),
  /** A change of members stopped half-way and waits for the operator. */
  z.object({ kind: z.literal('changeUnfinished'), change: z.string(), member }),

  /** More is asked of a member than it can answer in time. */
  z.object({
    kind: z.literal('overload'),
    member,
    waiting: z.number(),
    latencyP99Ms: z.number(),
    perSecond: z.number(),
    /** Those who ask most, first the busiest. */
    clients: z.array(busyClient),
  }),
  z.object({
    kind: z.literal('sessionsExpiring'),
    expired: z.number(),
    withinMs: z.number(),
    left: z.number(),
  }),

  /** Much of what belongs to no session was deleted within seconds. */
  z.object({ kind: z.literal('znodesGone'), before: z.number(), left: z.number() }),

  /** With one voter less, as many could fail. */
  z.object({ kind: z.literal('evenVoters'), voters: z.number() }),
  /** It has been a learner for a while, and nobody promotes it. */
  z.object({ kind: z.literal('learnerWaits'), member }),
  /** Settings that hold from its next start on. */
  z.object({ kind: z.literal('restartPending'), member, settings: z.array(z.string()) }),
]);
export type HealthReason = z.infer<typeof healthReason>;

/** Since when it has been so, as far as anybody saw (wall milliseconds). */
export const finding = z.intersection(healthReason, z.object({ sinceMs: z.number() }));
export type Finding = z.infer<typeof finding>;

export const health = z.object({
  level: z.enum(['healthy', 'degraded', 'noQuorum', 'stopped']),
  /** Voters that work: reporting, knowing the leader, keeping up. Without a quorum: that could work together. */
  working: z.number(),
  /** Voters. */
  total: z.number(),
  /** How many more can be lost before writes stop; 0 means none. */
  tolerance: z.number(),
  /** Since when the level is what it is (wall milliseconds). */
  sinceMs: z.number(),
  /** Worst first. A level of `healthy` can have some: about clients, or worth knowing and no trouble. */
  reasons: z.array(finding),
});
export type Health = z.infer<typeof health>;

/** A majority is there, and nobody leads it: an election is open, or has to be called by hand. */
export function lacksLeader({ level, reasons }: Pick<Health, 'level' | 'reasons'>): boolean {
  return level === 'noQuorum' && reasons.some(({ kind }) => kind === 'noLeader');
}

/** The directory may be good: its member or its place was mixed up, and a replacement would only hide that. */
export function isMixedUp({ problem }: Extract<HealthReason, { kind: 'directoryRefused' }>): boolean {
  return problem === 'foreign' || problem === 'elsewhere';
}

/** The members it lies with; none: with nobody in particular. */
export function membersOf(reason: HealthReason): readonly number[] {
  if ('member' in reason) return [reason.member];
  if ('from' in reason) return [reason.from, reason.to];
  return 'members' in reason ? reason.members : [];
}

/** Tells one trouble from another, and stays the same while its numbers change. */
export function reasonKey(reason: HealthReason): string {
  const groups = reason.kind === 'partitioned' ? reason.groups.map((group) => group.join(',')) : [];
  return [reason.kind, ...membersOf(reason), ...groups].join(' ');
}
