/** The command that sends a four-letter word to a member's client port. It works without quorum. */
import { z } from 'zod';
import { member } from '../member-id.ts';

/** Words that modify state have dedicated commands. */
export const readOnlyWords = [
  'ruok',
  'srvr',
  'mntr',
  'stat',
  'cons',
  'conf',
  'envi',
  'isro',
  'lgif',
  'dump',
  'dirs',
  'wchs',
  'wchc',
  'wchp',
  'hash',
  'gtmk',
] as const;
export type ReadOnlyWord = (typeof readOnlyWords)[number];

/** Responses are truncated to this many characters; `dump` and `wchp` can be far longer. */
export const wordResponseMax = 512 * 1024;

export const wordCommands = {
  'words.read': {
    description: 'Sends a four-letter word to a member.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ member, word: z.enum(readOnlyWords) }),
    output: z.object({
      text: z.string(),
      /** The response was truncated. */
      isCut: z.boolean(),
      tookMs: z.number(),
    }),
  },
} as const;
