/** Schemas and commands for rehearsing the repair of an outage on copies of its data directories. */

import { z } from 'zod';
import { copyLogin } from '../copy-login.ts';
import { displayText } from '../display-text.ts';
import { member } from '../member-id.ts';
import { listedTransactions } from './data-copies.ts';

export const rehearsalView = z.object({
  /** `copy` is null for a server whose files were not given. */
  servers: z.array(z.object({ member, copy: z.string().nullable(), originalId: z.number().nullable() })),
  /** What is not reproduced. */
  differences: z.array(displayText),
});
export type RehearsalView = z.infer<typeof rehearsalView>;

/** What a server has kept of one history of the original files. Only persistent znodes are compared. */
const keptHistory = z.object({
  history: z.string(),
  /** Logged writes whose result the server has, or that a later write replaced. */
  kept: z.number(),
  lost: z.number(),
  /** The first of the lost writes. */
  entries: listedTransactions,
  /** Znodes that are missing, differ or should have been deleted, and the first of their paths. */
  znodes: z.number(),
  paths: z.array(z.string()),
});
export type KeptHistory = z.infer<typeof keptHistory>;

export const rehearsalCheck = z.object({
  /** Every server with a copy serves, and none has lost anything. */
  isComplete: z.boolean(),
  /** What the best possible recovery achieves. */
  best: z.array(displayText),
  /** Servers with the same result are listed together. `histories` is empty if they could not be read. */
  results: z.array(
    z.object({ members: z.array(member), summary: z.array(displayText), histories: z.array(keptHistory) }),
  ),
});
export type RehearsalCheck = z.infer<typeof rehearsalCheck>;

export const rehearsalCommands = {
  'rehearsal.login': {
    description: 'Returns the login for the protected znodes of a copy, or null if the ensemble holds none.',
    access: 'read',
    input: z.object({}),
    output: copyLogin.nullable(),
  },
  'rehearsal.read': {
    description: 'Describes the outage that this ensemble reproduces, or returns null.',
    access: 'read',
    input: z.object({}),
    output: rehearsalView.nullable(),
  },
  'rehearsal.check': {
    description: 'Compares what each server serves with the best recovery of the original files.',
    access: 'read',
    timeoutMinutes: 30,
    input: z.object({}),
    output: rehearsalCheck,
  },
  'rehearsal.reset': {
    description: 'Stops the servers, and restores their original data and generated configuration.',
    access: 'write',
    timeoutMinutes: 30,
    input: z.object({ start: z.boolean() }),
    output: z.null(),
  },
  'rehearsal.end': {
    description: 'Stops the ensemble and deletes its copies of the files.',
    access: 'write',
    input: z.object({}),
    output: z.null(),
  },
} as const;
