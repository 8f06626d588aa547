/** Four-letter words that only ask: a member answers them at its client port, without a quorum, too. */
import { z } from 'zod';
import { member } from './member-id.ts';

/** Those that change something have commands of their own. */
export const askingWords = [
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
export type AskingWord = (typeof askingWords)[number];

/** Characters of an answer that are handed on; `dump` and `wchp` can be far longer. */
export const wordAnswerMax = 512 * 1024;

export const wordCommands = {
  'words.read': {
    description: 'Sends a four-letter word to a member.',
    access: 'read',
    input: z.object({ member, word: z.enum(askingWords) }),
    output: z.object({
      /** As the member wrote it. */
      text: z.string(),
      /** There was more. */
      isCut: z.boolean(),
      tookMs: z.number(),
    }),
  },
} as const;
