/**
 * Schemas for health findings. Findings come from observation only, never from the list of injected faults.
 * `findings.ts` has the text, advice and runbook page of each kind.
 */
import { z } from 'zod';
import { displayText } from '../display-text.ts';

const member = z.number();

export const busyClient = z.object({
  /** Address and port. */
  client: z.string(),
  /** Hexadecimal; 0x0 before a session is established. */
  session: z.string(),
  perSecond: z.number(),
});
export type BusyClient = z.infer<typeof busyClient>;

/** The folder that `dataDir` names, and where it does so. */
const misplacedDirectory = z.object({ folder: z.string(), file: z.string(), line: z.number() });
export type MisplacedDirectory = z.infer<typeof misplacedDirectory>;

/** The voters whose answers are late. Present only if they could complete a quorum, which is then unknown. */
export const unresponsive = z.number().optional();

export const healthReason = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('noQuorum'), working: z.number(), needed: z.number(), unresponsive }),
  z.object({ kind: z.literal('noLeader') }),
  z.object({ kind: z.literal('electionStorm'), termsPerMinute: z.number(), term: z.number() }),

  z.object({
    kind: z.literal('memberDown'),
    member,
    state: z.enum(['stopped', 'starting', 'stopping', 'crashed']),
    /** The member's last output: the fatal error that it reported, if any. */
    lastOutput: displayText.nullable(),
  }),
  z.object({
    kind: z.literal('crashLoop'),
    member,
    crashes: z.number(),
    withinMs: z.number(),
    lastOutput: displayText.nullable(),
  }),
  /**
   * The member cannot start on its data directory. `elsewhere`: the configured path is wrong. `foreign`: the
   * directory has another identity. `givenUp`: its incarnation was removed.
   */
  z.object({
    kind: z.literal('directoryRefused'),
    member,
    problem: z.enum(['missing', 'elsewhere', 'damaged', 'foreign', 'outdated', 'givenUp']),
    configured: misplacedDirectory.optional(),
    lastOutput: displayText.nullable(),
  }),
  z.object({ kind: z.literal('memberPaused'), member }),
  z.object({
    kind: z.literal('memberUnresponsive'),
    member,
    silentMs: z.number(),
    /** True if the unresponsive member is the leader and other members still follow it. */
    isLeader: z.boolean().optional(),
    /** True if it was the leader at its last report and has lost its followers since. */
    wasLeader: z.boolean().optional(),
  }),
  /** A ZooKeeper server is running, but has not joined the current leader. */
  z.object({ kind: z.literal('memberNotServing'), member }),
  /** A ZooKeeper server runs outside the ensemble and accepts writes on its own. */
  z.object({ kind: z.literal('memberStandalone'), member }),
  /** A ZooKeeper server answers four-letter words, but no session can be opened on it. */
  z.object({ kind: z.literal('clientsRefused'), member, problem: displayText }),
  /** A ZooKeeper server started with other voters than most servers did. Both are lists of ids. */
  z.object({ kind: z.literal('serverListDiffers'), member, listed: z.string(), expected: z.string() }),
  /** The member's event loop lags far more than those of its peers. */
  z.object({ kind: z.literal('starved'), member, loopLagMs: z.number(), othersMs: z.number() }),
  z.object({ kind: z.literal('memberLagging'), member, behind: z.number() }),
  /** The member responds and appends entries but does not apply them. */
  z.object({ kind: z.literal('applyStalled'), member, applied: z.number(), behind: z.number() }),

  /** A one-way failure: `to` receives nothing from `from`. */
  z.object({ kind: z.literal('linkCut'), from: member, to: member, silentMs: z.number() }),
  /** A failure in both directions. */
  z.object({ kind: z.literal('linkDown'), members: z.array(member), silentMs: z.number() }),
  z.object({
    kind: z.literal('linkSlow'),
    members: z.array(member),
    roundTripMs: z.number(),
    /** The round-trip time of the fastest link. */
    fastestMs: z.number(),
  }),
  /** `losses` counts intermittent echo losses in the last ten seconds. */
  z.object({ kind: z.literal('linkLossy'), members: z.array(member), losses: z.number() }),
  /** Each group contains members that can reach each other. */
  z.object({ kind: z.literal('partitioned'), groups: z.array(z.array(member)) }),

  z.object({ kind: z.literal('diskError'), member, disk: z.enum(['full', 'failing']) }),
  z.object({
    kind: z.literal('slowDisk'),
    member,
    fsyncP99Ms: z.number(),
    /** The fastest peer's fsync time; null if no peer wrote. */
    othersMs: z.number().nullable(),
  }),
  /** `majority` lists the members that agree on another digest; empty if there is no majority. */
  z.object({ kind: z.literal('diverged'), member, index: z.number(), majority: z.array(member) }),
  /** ZooKeeper servers have different numbers of znodes after the same transactions. */
  z.object({ kind: z.literal('treesDiffer'), counts: z.array(z.object({ member, znodes: z.number() })) }),
  z.object({ kind: z.literal('memberRepairing'), member }),
  z.object({ kind: z.literal('memberFenced'), member, reason: displayText }),
  /** Removed by a forced recovery and not yet replaced. */
  z.object({ kind: z.literal('memberLost'), member }),
  /** `offsetMs` is positive if the member's clock is ahead. */
  z.object({ kind: z.literal('clockSkew'), member, offsetMs: z.number() }),

  /** A configured voter that has no process but still counts toward the quorum size. */
  z.object({ kind: z.literal('voterUnknown'), member, voters: z.number() }),
  /** A removed member is still running and has contacted the members in `heardBy`. */
  z.object({ kind: z.literal('removedMemberRunning'), member, heardBy: z.array(member) }),
  /** An incomplete membership change is waiting for the operator. */
  z.object({ kind: z.literal('changeUnfinished'), change: z.string(), member }),

  z.object({
    kind: z.literal('overload'),
    member,
    waiting: z.number(),
    latencyP99Ms: z.number(),
    perSecond: z.number(),
    /** Busiest first. */
    clients: z.array(busyClient),
  }),
  z.object({
    kind: z.literal('sessionsExpiring'),
    expired: z.number(),
    withinMs: z.number(),
    left: z.number(),
  }),

  /** Many persistent znodes were deleted within seconds. */
  z.object({ kind: z.literal('znodesDeleted'), before: z.number(), left: z.number() }),

  /** An even number of voters tolerates no more failures than one voter fewer. */
  z.object({ kind: z.literal('evenVoters'), voters: z.number() }),
  /** A learner has not been promoted for some time. */
  z.object({ kind: z.literal('replacementRunning'), member }),
  z.object({ kind: z.literal('learnerNotPromoted'), member }),
  /** Changed settings take effect at the member's next start. */
  z.object({ kind: z.literal('restartPending'), member, settings: z.array(z.string()) }),
]);
export type HealthReason = z.infer<typeof healthReason>;

/** `sinceMs` is the wall-clock time of the first observation. */
export const finding = z.intersection(healthReason, z.object({ sinceMs: z.number() }));
export type Finding = z.infer<typeof finding>;

export const health = z.object({
  level: z.enum(['healthy', 'degraded', 'noQuorum', 'stopped']),
  /** Voters that report, know the leader and keep up. Without quorum, voters that can work together. */
  working: z.number(),
  unresponsive,
  /** The number of voters. */
  total: z.number(),
  /** How many more voters can fail before writes stop. */
  tolerance: z.number(),
  /** Wall-clock time of the last level change. */
  sinceMs: z.number(),
  /** Most severe first. A healthy ensemble can have client-side or informational findings. */
  reasons: z.array(finding),
});
export type Health = z.infer<typeof health>;
