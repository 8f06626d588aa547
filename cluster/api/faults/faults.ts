/**
 * Schemas for the kinds of fault and their records. `cluster/engine/fault-injection/catalogue.ts` describes each
 * kind and the platforms that support it.
 */

import { z } from 'zod';
import { apiMessages } from '#i18n/messages/api.en.ts';
import { displayText } from '../display-text.ts';
import { member } from '../member-id.ts';
import { znodePath } from '../tree/znode.ts';
import { withMessage } from '../validation.ts';

/** Limited to one week to stay within the range of timers. */
const milliseconds = z.number().int().nonnegative().max(604_800_000);
const fraction = z.number().min(0).max(1);

/**
 * Member ids (`1,3`) or a selector. `follower` and `random` pick one member, `random:2` picks two, and
 * `minority` picks as many as can fail without losing quorum. Random choices use the request's seed.
 */
export const faultTarget = z
  .string()
  .regex(
    /^(?:leader|followers?|minority|majority|all|random(?::[1-7])?|[1-9][0-9]{0,2}(?:,[1-9][0-9]{0,2})*)$/,
    withMessage(apiMessages.invalidTarget),
  );
export type FaultTarget = z.infer<typeof faultTarget>;

/** A session id, an ephemeral znode or a lock. A decimal id has more digits than a member id. */
export const isClientTarget = (text: string): boolean => /^(?:0x[\da-f]{1,16}|\d{4,19}|\/.*)$/i.test(text);

/** Code locations at which a crash can be injected. */
export const crashPoint = z.enum(['beforeSave', 'afterSave', 'beforeApply', 'afterApply', 'duringSnapshot']);
export type CrashPoint = z.infer<typeof crashPoint>;

/** The members whose links to the targets are affected; null means all. */
const peers = z
  .union([faultTarget, z.string().regex(/^\$[a-z][A-Za-z0-9]*$/, withMessage(apiMessages.invalidAlias))])
  .nullable()
  .default(null);

/** The state in which to leave a member that was stopped for the injection. */
const stateAfter = z.enum(['running', 'down']).default('running');
/** Misbehaving clients that connect to the targets. */
export const loadFault = z.strictObject({
  kind: z.literal('load'),
  mode: z
    .enum(['retryStorm', 'watchStorm', 'deleteTree', 'largeZnodes', 'holdConnections', 'growTree', 'publish'])
    .default('retryStorm'),
  /** The subtree that the clients use; `deleteTree` deletes it. */
  path: z.string().startsWith('/').default('/muster-load'),
  clients: z.number().int().min(1).max(200).default(20),
  perSecond: z.number().int().min(1).max(100_000).default(2_000),
  /** Raises the rate until most responses are late, because capacity differs between machines. */
  rampUp: z.boolean().default(false),
  /** A feature flag znode. The load runs only while its data is `on`; otherwise `publish` writes 1 KB. */
  flag: z.string().startsWith('/').nullable().default(null),
  /** The data size that `largeZnodes`, `growTree` and `publish` write. Only `publish` may exceed 1 MB. */
  sizeBytes: z.number().int().min(1).max(2_000_000).default(921_600),
});
export type LoadFault = z.infer<typeof loadFault>;

export const fault = z.discriminatedUnion('kind', [
  /** SIGKILL, TerminateProcess. */
  z.strictObject({ kind: z.literal('kill') }),
  /** A clean shutdown. The member restarts after `restartAfterMs` or when healed. */
  z.strictObject({ kind: z.literal('stop'), restartAfterMs: milliseconds.nullable().default(null) }),
  /** SIGSTOP. */
  z.strictObject({ kind: z.literal('pause') }),
  /** Consumes CPU time and memory in the member's process. */
  z.strictObject({
    kind: z.literal('starve'),
    cpuShare: z.number().min(0).lt(1).default(0.8),
    memoryBytes: z.number().int().nonnegative().default(0),
  }),
  /** Crashes the process when it next reaches `point`. */
  z.strictObject({ kind: z.literal('crashAt'), point: crashPoint.default('afterSave') }),
  /** Partitions the targets from all other members. */
  z.strictObject({ kind: z.literal('partition') }),
  /** Drops frames sent to or from the targets. */
  z.strictObject({
    kind: z.literal('oneWayPartition'),
    direction: z.enum(['to', 'from']).default('to'),
    peers,
  }),
  /** Cuts only the links between the targets and `peers`. Null creates a ring of majorities. */
  z.strictObject({ kind: z.literal('partialPartition'), peers }),
  /** Delays frames. */
  z.strictObject({
    kind: z.literal('delayLinks'),
    delayMs: milliseconds.default(100),
    jitterMs: milliseconds.default(0),
    peers,
  }),
  /** Probabilities apply per frame. */
  z.strictObject({
    kind: z.literal('unreliableLinks'),
    loss: fraction.default(0.1),
    duplicate: fraction.default(0),
    reorder: fraction.default(0),
    peers,
  }),
  /** Limits the bandwidth. */
  z.strictObject({
    kind: z.literal('throttleLinks'),
    bytesPerSecond: z.number().int().positive().default(10_000),
    peers,
  }),
  /** `reset` repeatedly resets connections; `halfOpen` keeps them open but delivers nothing. */
  z.strictObject({
    kind: z.literal('breakConnections'),
    mode: z.enum(['reset', 'halfOpen']).default('reset'),
    everyMs: milliseconds.min(50).default(500),
    peers,
  }),
  /** Affects the links between the targets and a fraction of their clients. */
  z.strictObject({
    kind: z.literal('clientLinks'),
    mode: z.enum(['cut', 'delay']).default('delay'),
    delayMs: milliseconds.default(5_000),
    clients: fraction.default(0.5),
  }),
  /** Delays every durable write. */
  z.strictObject({ kind: z.literal('slowDisk'), delayMs: milliseconds.default(500) }),
  /** `full` runs out of space after `freeBytes`; `failing` returns I/O errors. */
  z.strictObject({
    kind: z.literal('writeErrors'),
    mode: z.enum(['full', 'failing']).default('full'),
    freeBytes: z.number().int().nonnegative().default(0),
  }),
  /** Simulates a write to the log that a power failure or a full disk has interrupted. */
  z.strictObject({
    kind: z.literal('tornWrite'),
    mode: z
      .enum(['lastRecord', 'logHeader'])
      .default('lastRecord')
      .describe('`lastRecord`: the last transaction is incomplete; `logHeader`: a new log lacks its header.'),
    stateAfter,
  }),
  /**
   * Flips bits in a file while the member is stopped. `currentEpoch` lowers that file below the epoch of the
   * last zxid, and `acceptedEpoch` lowers that file below `currentEpoch`. `recordLength` makes the length of one record
   * in a transaction log negative.
   */
  z.strictObject({
    kind: z.literal('flipBits'),
    part: z
      .enum([
        'log',
        'newestSnapshot',
        'hardState',
        'anywhere',
        'currentEpoch',
        'acceptedEpoch',
        'recordLength',
      ])
      .default('log'),
    bytes: z.number().int().min(1).max(1_000).default(1),
    stateAfter,
  }),
  /** fsync succeeds without persisting data. Power fails after `powerCutAfterMs`, unless null. */
  z.strictObject({
    kind: z.literal('ignoreFsync'),
    powerCutAfterMs: milliseconds.nullable().default(2_000),
    stateAfter,
  }),
  /** Deletes a stopped member's files, and keeps a copy for healing. `database` keeps `myid`. */
  z.strictObject({
    kind: z.literal('deleteFiles'),
    files: z.enum(['directory', 'snapshots', 'newestLog', 'database']).default('directory'),
    stateAfter,
  }),
  /** Shifts the wall clock by `offsetMs` and runs it at `rate`; 0 freezes it. */
  z.strictObject({
    kind: z.literal('skewClock'),
    offsetMs: z.number().int().default(3_600_000),
    rate: z.number().min(0).max(100).default(1),
  }),
  /** Restarts the member with an incorrect configuration. */
  z.strictObject({
    kind: z.literal('misconfigure'),
    setting: z
      .enum([
        'peerAddresses',
        'ownAddress',
        'memberId',
        'dataFolder',
        'serverList',
        'property',
        'systemProperty',
        'peerNames',
        'ownServerLine',
        'heapSize',
        'dataPermissions',
      ])
      .default('peerAddresses'),
    /** The key in `zoo.cfg` for `property`, or the Java property in `java.env` for `systemProperty`. */
    name: z
      .string()
      .regex(/^[A-Za-z][\w.]{0,99}$/)
      .nullable()
      .default(null),
    /**
     * The property's value, the id for `memberId` (null: that of another server), the ids for `serverList`
     * (null: only the server itself), the subdomain for `peerNames` (null: `staging`), or the MiB for `heapSize`
     * (null: 32). A shell reads `java.env`, so the characters are restricted.
     */
    value: z
      .union([z.string().regex(/^-?[\w.,]{1,100}$/), z.number().int(), z.boolean()])
      .nullable()
      .default(null),
  }),
  /** `unreachable` adds a voter at an unused address; `duplicate` adds an existing member again. */
  z.strictObject({
    kind: z.literal('addInvalidMember'),
    mode: z.enum(['unreachable', 'duplicate']).default('unreachable'),
  }),
  /** Starts a process on a removed member's data directory. The target is its former id. */
  z.strictObject({ kind: z.literal('startRemovedMember') }),
  /** `stall` stops applying entries until the process exits; `skip` drops the next znode writes. */
  z.strictObject({
    kind: z.literal('disruptApply'),
    mode: z.enum(['stall', 'skip']).default('stall'),
    entries: z.number().int().min(1).max(1_000).default(1),
    /** The subtree whose writes are skipped. */
    path: z.string().startsWith('/').default('/'),
  }),
  loadFault,
  /** Affects one client on every member. The target names the client. `path` restricts `loseReply` to a subtree. */
  z.strictObject({
    kind: z.literal('client'),
    mode: z.enum(['disconnect', 'cut', 'expire', 'loseReply']).default('disconnect'),
    path: znodePath.default('/'),
  }),
]);
export type Fault = z.infer<typeof fault>;
export type FaultKind = Fault['kind'];
export type FaultOf<Kind extends FaultKind> = Extract<Fault, { readonly kind: Kind }>;

export const faultRequest = z.object({
  fault,
  target: z
    .string()
    .refine(
      (text) => isClientTarget(text) || faultTarget.safeParse(text).success,
      withMessage(apiMessages.invalidTarget),
    ),
  /** The time until automatic healing; null requires manual healing. */
  durationMs: milliseconds.positive().nullable().default(null),
  /** Applies to each target independently. */
  probability: fraction.default(1),
  /** Null picks a random seed, which the record reports. */
  seed: z.string().max(100).nullable().default(null),
});
export type FaultRequest = z.infer<typeof faultRequest>;

/** An injected fault and its current state. */
export const faultRecord = z.object({
  /** `f1`, `f2` … within one run of the supervisor. */
  id: z.string(),
  request: faultRequest,
  members: z.array(member),
  /** The target of a `client` fault, with its decimal session id and the number of its ephemeral znodes. */
  client: z.object({ session: z.string(), name: displayText, ephemerals: z.number() }).optional(),
  /** `stuck` means that healing failed; every `heal` retries it. */
  state: z.enum(['active', 'healed', 'stuck']),
  injectedAtMs: z.number(),
  /** The time of automatic healing, if any. */
  endsAtMs: z.number().nullable(),
  healedAtMs: z.number().nullable(),
  /** The injection and healing steps taken, oldest first. */
  done: z.array(z.object({ atMs: z.number(), member: member.nullable(), what: displayText })),
  /** Descriptions of the healing steps. */
  undo: z.array(z.string()),
});
export type FaultRecord = z.infer<typeof faultRecord>;

/** A check that a fault is no longer in effect. */
export const healProbe = z.object({
  /** Such as `link 1 > 3` or `disk of member 2`. */
  what: displayText,
  ok: z.boolean(),
  found: displayText,
});
export type HealProbe = z.infer<typeof healProbe>;

/** The result of healing and of the checks that follow it. */
export const healReport = z.object({
  healed: z.array(z.string()),
  /** Faults that could not be healed. */
  stuck: z.array(z.object({ id: z.string(), reason: displayText })),
  probes: z.array(healProbe),
});
export type HealReport = z.infer<typeof healReport>;

export const loadClientPattern = /^(?:0x[\da-fA-F]{1,16}|\/.+)$/;

/**
 * Simulates an on-site repair, such as reconnecting a cable or freeing disk space. It heals any fault of that
 * category, so the operator need not know what was injected. `removedMembers` stops removed members.
 */
export const componentRepair = z.object({
  component: z.enum(['links', 'clientLinks', 'disk', 'clock', 'configuration', 'load', 'removedMembers']),
  /** Null repairs all members. */
  member: member.nullable().default(null),
  client: z
    .string()
    .max(4_096)
    .regex(loadClientPattern)
    .optional()
    .describe(
      'Restricts `load` to the application that has this session, such as `0x1a`, or writes this znode.',
    ),
});
export type ComponentRepair = z.infer<typeof componentRepair>;

/** A possibly unsafe manual change to a stopped member's files. Available only in drills. */
export const directoryAction = z.object({
  member,
  operation: z.enum(['archive', 'delete', 'copyFrom', 'deleteNewestLog', 'truncateLog', 'deleteSnapshots']),
  /** The source member for `copyFrom`. */
  from: member.nullable().default(null),
});
export type DirectoryAction = z.infer<typeof directoryAction>;

/** Safety mechanisms that only a drill can disable, in order to demonstrate their purpose. */
export const safeguards = z.object({
  /** `off`: a voter that lost its data directory creates an empty one and votes with the same identity. */
  emptyVoters: z.enum(['on', 'off']).default('on'),
  /** `off`: a member with mid-log corruption refuses to start instead of repairing from its peers. */
  logRepair: z.enum(['on', 'off']).default('on'),
  /** `off`: a log that lacks acknowledged entries is accepted. */
  truncatedLogs: z.enum(['on', 'off']).default('on'),
  /** `off`: a diverged member continues to serve clients. */
  divergence: z.enum(['on', 'off']).default('on'),
  /** `off`: a restored ensemble reuses the zxid epoch of its backup. */
  epochBump: z.enum(['on', 'off']).default('on'),
  /** `off`: a removed member is not notified of its removal. */
  removedMembers: z.enum(['on', 'off']).default('on'),
});
export type Safeguards = z.infer<typeof safeguards>;

export const allSafeguards: Safeguards = safeguards.parse({});
