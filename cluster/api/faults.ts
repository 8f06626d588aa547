/**
 * What can be broken on purpose, and the record of what was: the fault primitives F01 to
 * F25, one kind each, in their order. What every kind means, and which systems can do it, is in
 * `cluster/fault/catalogue.ts`.
 */
import { z } from 'zod';
import { apiMessages } from '../base/i18n/messages/api.en.ts';
import { displayText } from './display-text.ts';
import { member } from './member-id.ts';

/** A week: timers know no longer times. */
const milliseconds = z.number().int().nonnegative().max(604_800_000);
/** A chance or a part of a whole, 0 to 1. */
const share = z.number().min(0).max(1);

/**
 * Whom a fault strikes: members by number (`1,3`), `leader`, `follower` (one), `followers`, `minority` (as many
 * as may be lost), `majority`, `all`, `random` (one) or `random:2`. What is not certain is drawn from the seed.
 */
export const faultTarget = z
  .string()
  .regex(
    /^(?:leader|followers?|minority|majority|all|random(?::[1-7])?|[1-9][0-9]{0,2}(?:,[1-9][0-9]{0,2})*)$/,
    apiMessages.notTargetMembers.english,
  );
export type FaultTarget = z.infer<typeof faultTarget>;

/** Places in a member's code at which its process can be made to end. */
export const crashPoint = z.enum(['beforeSave', 'afterSave', 'beforeApply', 'afterApply', 'duringSnapshot']);
export type CrashPoint = z.infer<typeof crashPoint>;

/** Whose links to the targets are concerned; null: everybody's. */
const peers = z
  .union([faultTarget, z.string().regex(/^\$[a-z][A-Za-z0-9]*$/, apiMessages.notNameCast.english)])
  .nullable()
  .default(null);

/** What becomes of a member that had to be down for a moment: is it started again? */
const leave = z.enum(['running', 'down']).default('running');
/** F25. Clients that do harm through the front door, at the targets. */
export const loadFault = z.object({
  kind: z.literal('load'),
  how: z.enum(['retryStorm', 'watchStorm', 'deleteTree', 'largeZnodes']).default('retryStorm'),
  /** What they work on; `deleteTree` deletes it. */
  path: z.string().startsWith('/').default('/muster-load'),
  clients: z.number().int().min(1).max(200).default(20),
  perSecond: z.number().int().min(1).max(100_000).default(2_000),
  /** More and more is asked until most answers are late: what is too much differs from machine to machine. */
  grows: z.boolean().default(false),
  /** A znode, such as the flag of a new feature: the load goes on only while its value is `on`. */
  flag: z.string().startsWith('/').nullable().default(null),
});
export type LoadFault = z.infer<typeof loadFault>;

export const fault = z.discriminatedUnion('kind', [
  /** F01. SIGKILL, TerminateProcess. */
  z.object({ kind: z.literal('kill') }),
  /** F02. Ends in good order; started again after so long, or when it is healed. */
  z.object({ kind: z.literal('stop'), restartAfterMs: milliseconds.nullable().default(null) }),
  /** F03. SIGSTOP. */
  z.object({ kind: z.literal('pause') }),
  /** F04. A part of the processor's time, and memory, are taken from the member. */
  z.object({
    kind: z.literal('starve'),
    cpuShare: z.number().min(0).lt(1).default(0.8),
    memoryBytes: z.number().int().nonnegative().default(0),
  }),
  /** F05. The process ends the next time it gets there. */
  z.object({ kind: z.literal('crashAt'), point: crashPoint.default('afterSave') }),
  /** F06. The targets hear each other and nobody else. */
  z.object({ kind: z.literal('partition') }),
  /** F07. `to`: what is sent to the targets is lost; `from`: what they send. */
  z.object({ kind: z.literal('cutOneWay'), direction: z.enum(['to', 'from']).default('to'), peers }),
  /** F08. Between the targets and `peers` nothing passes, with everybody else all does; null: a ring of majorities. */
  z.object({ kind: z.literal('cutPartly'), peers }),
  /** F09. */
  z.object({
    kind: z.literal('delayLinks'),
    delayMs: milliseconds.default(100),
    jitterMs: milliseconds.default(0),
    peers,
  }),
  /** F10. Chances for each frame. */
  z.object({
    kind: z.literal('unreliableLinks'),
    loss: share.default(0.1),
    duplicate: share.default(0),
    reorder: share.default(0),
    peers,
  }),
  /** F11. */
  z.object({
    kind: z.literal('throttleLinks'),
    bytesPerSecond: z.number().int().positive().default(10_000),
    peers,
  }),
  /** F12. `reset`: connections break again and again; `halfOpen`: they stay, and nothing comes any more. */
  z.object({
    kind: z.literal('breakConnections'),
    how: z.enum(['reset', 'halfOpen']).default('reset'),
    everyMs: milliseconds.min(50).default(500),
    peers,
  }),
  /** F13. Between the targets and a part of their clients. */
  z.object({
    kind: z.literal('clientLinks'),
    how: z.enum(['cut', 'delay']).default('delay'),
    delayMs: milliseconds.default(5_000),
    clients: share.default(0.5),
  }),
  /** F14. Added to every write that must be durable. */
  z.object({ kind: z.literal('slowDisk'), delayMs: milliseconds.default(500) }),
  /** F15. `full`: no space left after `freeBytes` more; `failing`: input/output errors. */
  z.object({
    kind: z.literal('writeErrors'),
    how: z.enum(['full', 'failing']).default('full'),
    freeBytes: z.number().int().nonnegative().default(0),
  }),
  /** F16. The power fails while the last record of the log is written: it is cut short. */
  z.object({ kind: z.literal('tearTail'), leave }),
  /** F17. Bits change in a file of the stopped member. */
  z.object({
    kind: z.literal('flipBits'),
    part: z.enum(['log', 'newestSnapshot', 'hardState', 'anywhere']).default('log'),
    bytes: z.number().int().min(1).max(1_000).default(1),
    leave,
  }),
  /** F18. The disk says that writes are durable which are not; after so long the power fails. Null: it does not. */
  z.object({
    kind: z.literal('lieAboutSync'),
    powerCutAfterMs: milliseconds.nullable().default(2_000),
    leave,
  }),
  /** F19. Of a stopped member; what is deleted is kept aside, so that it can be undone. */
  z.object({
    kind: z.literal('deleteFiles'),
    what: z.enum(['directory', 'snapshots', 'newestLog']).default('directory'),
    leave,
  }),
  /** F20. The wall clock jumps by `offsetMs` and then goes `rate` times as fast; 0 stands still. */
  z.object({
    kind: z.literal('skewClock'),
    offsetMs: z.number().int().default(3_600_000),
    rate: z.number().min(0).max(100).default(1),
  }),
  /** F21. The member is restarted with something wrong in what it is told. */
  z.object({
    kind: z.literal('misconfigure'),
    what: z.enum(['peerAddresses', 'ownAddress', 'memberId', 'dataFolder']).default('peerAddresses'),
  }),
  /** F22. `unreachable`: one more voter, at an address where nobody is; `twice`: a member is added that is there already. */
  z.object({
    kind: z.literal('misuseMembership'),
    how: z.enum(['unreachable', 'twice']).default('unreachable'),
  }),
  /** F23. A process is started on a directory that was given up. The target is the number it had. */
  z.object({ kind: z.literal('zombie') }),
  /** F24. `stall`: nothing is applied any more, until the process ends; `skip`: the next writes of znodes are left out. */
  z.object({
    kind: z.literal('spoilApply'),
    how: z.enum(['stall', 'skip']).default('stall'),
    entries: z.number().int().min(1).max(1_000).default(1),
    /** Of which znode, with all below it, writes are left out. */
    path: z.string().startsWith('/').default('/'),
  }),
  loadFault,
]);
export type Fault = z.infer<typeof fault>;
export type FaultKind = Fault['kind'];

export const faultRequest = z.object({
  fault,
  target: faultTarget,
  /** Heals itself after so long; null: when somebody heals it. */
  durationMs: milliseconds.positive().nullable().default(null),
  /** Chance that each target is struck. */
  probability: share.default(1),
  /** Null: one is drawn, and told in the record. */
  seed: z.string().max(100).nullable().default(null),
});
export type FaultRequest = z.infer<typeof faultRequest>;

/** A fault as it was really injected, and what became of it. */
export const faultRecord = z.object({
  /** `f1`, `f2` … within one run of the supervisor. */
  id: z.string(),
  request: faultRequest,
  /** Who was struck. */
  members: z.array(member),
  /** `stuck`: healing it failed, and is tried again with every `heal`. */
  state: z.enum(['active', 'healed', 'stuck']),
  injectedAtMs: z.number(),
  /** When it will heal itself; null: it will not. */
  endsAtMs: z.number().nullable(),
  healedAtMs: z.number().nullable(),
  /** What was done and undone, one line each, oldest first. */
  done: z.array(z.object({ atMs: z.number(), member: member.nullable(), what: displayText })),
  /** What healing it does, or did. */
  undo: z.array(z.string()),
});
export type FaultRecord = z.infer<typeof faultRecord>;

/** One look at whether something injected is still felt. */
export const healProbe = z.object({
  /** Such as `link 1 > 3` or `disk of member 2`. */
  what: displayText,
  ok: z.boolean(),
  found: displayText,
});
export type HealProbe = z.infer<typeof healProbe>;

/** What the kill switch did, and the proof that nothing is left. */
export const healReport = z.object({
  /** Faults that were active before. */
  healed: z.array(z.string()),
  /** Faults that resist, each with the reason. */
  stuck: z.array(z.object({ id: z.string(), reason: displayText })),
  probes: z.array(healProbe),
});
export type HealReport = z.infer<typeof healReport>;

/**
 * What somebody on site does about broken infrastructure, without knowing what was injected: replugs a cable,
 * makes room on a disk, sets a clock, switches off a machine that has no place any more. It mends what is broken of that kind there, or finds nothing wrong.
 */
export const siteRepair = z.object({
  what: z.enum(['links', 'clientLinks', 'disk', 'clock', 'configuration', 'load', 'strays']),
  /** Null: everywhere. */
  member: member.nullable().default(null),
});
export type SiteRepair = z.infer<typeof siteRepair>;

/**
 * What an operator with a shell on the machine could do to a member's files, wise or not. Only in the ensemble
 * of a drill. The member must not run.
 */
export const directoryAct = z.object({
  member,
  act: z.enum(['archive', 'delete', 'copyFrom', 'deleteNewestLog', 'truncateLog', 'deleteSnapshots']),
  /** With `copyFrom`: whose directory. */
  from: member.nullable().default(null),
});
export type DirectoryAct = z.infer<typeof directoryAct>;

/**
 * Guards of the product that a drill can take away, to show what they are for. They exist in the ensemble of a
 * drill alone: nobody else can turn them off.
 */
export const safeguards = z.object({
  /** `off`: a voter whose directory is gone makes an empty one under the same identity, and votes. */
  emptyVoters: z.enum(['on', 'off']).default('on'),
  /** `off`: damage before the end of the log makes a member refuse to start, instead of repairing it from its peers. */
  logRepair: z.enum(['on', 'off']).default('on'),
  /** `off`: a log that is shorter than what its member promised is taken as it is. */
  lostTails: z.enum(['on', 'off']).default('on'),
  /** `off`: a member whose store differs from the majority's goes on serving. */
  divergence: z.enum(['on', 'off']).default('on'),
  /** `off`: a restored ensemble goes back to the zxids of its backup. */
  epochBump: z.enum(['on', 'off']).default('on'),
  /** `off`: a directory that was given up is not told so. */
  givenUpSeats: z.enum(['on', 'off']).default('on'),
});
export type Safeguards = z.infer<typeof safeguards>;

export const allSafeguards: Safeguards = safeguards.parse({});
