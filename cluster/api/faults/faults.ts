/** Schemas for faults, their records and their repairs. */

import { z } from 'zod';
import { apiMessages } from '#i18n/messages/api.en.ts';
import { displayText } from '../display-text.ts';
import { member } from '../member-id.ts';
import { withMessage } from '../validation.ts';
import { faultSchemas } from './catalogue.ts';
import { component, faultTarget, fraction, milliseconds } from './definition/settings.ts';

/** A session id, an ephemeral znode or a lock. A decimal id has more digits than a member id. */
export const isClientTarget = (text: string): boolean => /^(?:0x[\da-f]{1,16}|\d{4,19}|\/.*)$/i.test(text);

export const fault = z.discriminatedUnion('kind', faultSchemas);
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
  component,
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
