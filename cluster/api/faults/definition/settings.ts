/** The schemas that several kinds of fault share. */
import { z } from 'zod';
import { apiMessages } from '#i18n/messages/api.en.ts';
import { withMessage } from '../../validation.ts';

/** Limited to one week to stay within the range of timers. */
export const milliseconds = z.number().int().nonnegative().max(604_800_000);
export const fraction = z.number().min(0).max(1);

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

/** Code locations at which a crash can be injected. */
export const crashPoint = z.enum(['beforeSave', 'afterSave', 'beforeApply', 'afterApply', 'duringSnapshot']);
export type CrashPoint = z.infer<typeof crashPoint>;

export const peers = z
  .union([faultTarget, z.string().regex(/^\$[a-z][A-Za-z0-9]*$/, withMessage(apiMessages.invalidAlias))])
  .nullable()
  .default(null)
  .describe('Peers whose links to the targets are affected; null: all.');

/** The state in which to leave a member that was stopped for the injection. */
export const stateAfter = z
  .enum(['running', 'down'])
  .default('running')
  .describe('Whether the member is running or down afterwards.');

/** What an operator can repair without naming a fault. */
export const component = z.enum([
  'links',
  'clientLinks',
  'disk',
  'clock',
  'configuration',
  'load',
  'removedMembers',
]);
export type Component = z.infer<typeof component>;
