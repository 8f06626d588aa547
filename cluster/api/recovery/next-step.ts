/** The schema of the next step in the repair of a local ensemble, and the commands that read it and start again. */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { lostWrites } from './lost-writes.ts';

const nextStep = z.object({
  /** `inspect` and `wait` need no operator, and `obstacle` needs one outside Muster. The other kinds are actions. */
  kind: z.enum([
    'inspect',
    'wait',
    'obstacle',
    'resume',
    'repair',
    'correct',
    'start',
    'stop',
    'restart',
    'campaign',
    'replace',
    'resynchronize',
    'remove',
    'finishChange',
    'recover',
    'rebuild',
    'reset',
  ]),
  member: z.number().nullable(),
  title: displayText,
  why: displayText,
  /** What the step keeps and discards. Empty unless it can lose data, and then the operator must confirm it. */
  preview: z.array(displayText),
  /** The acknowledged writes that a forced recovery or a rebuild would lose. `recovery.next` lists the first 20. */
  lostWrites: lostWrites.optional(),
  /** The API commands that perform the step, in order, each with the equivalent arguments of `muster`. */
  calls: z.array(z.object({ name: z.string(), input: z.unknown(), command: z.string() })),
  /** When the event that a `wait` is for is due, such as the expiry of a session. */
  dueAtMs: z.number().optional(),
  /** Present while the autopilot is on. `atMs` is when it will take the step, or null if it will not. */
  autopilot: z.object({ atMs: z.number().nullable(), text: displayText }).optional(),
});
export type NextStep = z.infer<typeof nextStep>;

/** What the data directory of a member, or the newest backup, still holds. */
const remainingCopy = z.object({
  member: z.number().nullable(),
  backup: z.object({ name: z.string(), takenAtMs: z.number() }).nullable(),
  state: z.enum(['intact', 'damaged', 'missing']),
  /** The acknowledged writes that it lacks, or null if it has no readable tree. */
  lacks: lostWrites.pick({ count: true, doubt: true }).nullable(),
});
export type RemainingCopy = z.infer<typeof remainingCopy>;

const decision = z.object({
  copies: z.array(remainingCopy),
  /** The one that keeps the most comes first. */
  choices: z.array(nextStep),
});
export type Decision = z.infer<typeof decision>;

export const nextStepCommands = {
  'recovery.choices': {
    description:
      'Compares the ways to continue after a permanent quorum loss, or returns null if none is needed.',
    access: 'read',
    timeoutMinutes: 30,
    input: z.object({}),
    output: decision.nullable(),
  },
  'recovery.next': {
    description: 'Returns the next step of the repair, or null.',
    access: 'read',
    input: z.object({}),
    output: nextStep.nullable(),
  },
  'ensemble.reset': {
    description: 'Archives the local ensemble and creates a new one.',
    access: 'write',
    timeoutMinutes: 15,
    input: z.object({}),
    output: z.object({ archive: z.string() }),
  },
} as const;
