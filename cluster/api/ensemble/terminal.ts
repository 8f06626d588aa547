/**
 * Commands for the console's terminal. Every console can list the tokens of the others, so a token does not open a
 * shell: these commands also need the terminal key, which no command returns and no file stores.
 */

import { z } from 'zod';
import { member } from '../member-id.ts';

export const terminalInputMax = 16_384;

export const terminalKey = z.string().max(256);
const session = z.object({ key: terminalKey, member });
const dimension = z.number().int().min(1).max(1_000);
const size = { columns: dimension, rows: dimension };
/** Reading counts as a write too, so that a read-only console has no access to a shell. */
const restricted = { access: 'write', drill: { isScored: false } } as const;

export const terminalCommands = {
  'terminal.open': {
    description: 'Starts a shell for a member, unless one is running, and sets its size.',
    ...restricted,
    input: session.extend(size),
    output: z.object({ isNew: z.boolean() }),
  },
  'terminal.read': {
    description: 'Returns the output of a shell after a position. Waits a few seconds if there is none.',
    ...restricted,
    input: session.extend({ after: z.number().int().nonnegative() }),
    output: z.object({ text: z.string(), position: z.number(), hasExited: z.boolean() }),
  },
  'terminal.write': {
    description: 'Sends input to a shell.',
    ...restricted,
    input: session.extend({ text: z.string().max(terminalInputMax) }),
    output: z.null(),
  },
  'terminal.resize': {
    description: 'Sets the size of a shell’s terminal.',
    ...restricted,
    input: session.extend(size),
    output: z.null(),
  },
} as const;
