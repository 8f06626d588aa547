/** The files with which drills are handed out and results are collected, and their commands. */
import { z } from 'zod';
import { apiMessages } from '#i18n/messages/api.en.ts';
import { engineName } from '../engine/engine-schemas.ts';
import { absoluteFile } from '../recovery/backups.ts';
import { withMessage } from '../validation.ts';
import { drillLengthMax } from './drill-authoring.ts';
import { isPracticeRun, type PastRun, pastRun } from './drill-report.ts';

export const sharedFileBytesMax = 16 * 1024 * 1024;
export const playerRunsMax = 500;

export const playerName = z
  .string()
  .trim()
  .min(1)
  .max(100)
  .regex(/^[^\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]*$/u, withMessage(apiMessages.invalidPlayerName));

const identifier = z.string().regex(/^[\w-]{1,100}$/);

export const campaignFile = z.object({
  format: z.literal('muster-campaign'),
  version: z.literal(1),
  title: z.string().trim().min(1).max(100),
  engine: engineName,
  /** A custom drill has its `source`, and a built-in one only its id. */
  drills: z
    .array(z.object({ id: identifier, source: z.string().max(drillLengthMax).optional() }))
    .min(1)
    .max(100),
});
export type CampaignFile = z.infer<typeof campaignFile>;

export const playerResults = z.object({
  name: playerName,
  /** Newest first. */
  runs: z
    .array(
      pastRun.extend({
        run: identifier,
        drill: identifier,
        startedAtMs: z.number().min(0).max(8e15),
        total: z.number().min(0).max(100),
      }),
    )
    .max(playerRunsMax),
});
export type PlayerResults = z.infer<typeof playerResults>;

export const resultsFile = playerResults.extend({
  format: z.literal('muster-results'),
  version: z.literal(1),
});

const fileText = (content: object) => `${JSON.stringify(content, null, 1)}\n`;

export const campaignText = (campaign: Omit<CampaignFile, 'format' | 'version'>): string =>
  fileText({ format: 'muster-campaign', version: 1, ...campaign });

/** It has the summaries of the runs that a person has completed, and none of their reports. */
export const resultsText = (name: string, runs: readonly PastRun[]): string =>
  fileText({ format: 'muster-results', version: 1, name, runs: runs.filter(isPracticeRun) });

const imported = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('drills'),
    /** Null for a single drill. */
    campaign: z.string().nullable(),
    engine: engineName,
    /** In order. A drill whose id was taken by another one has a new id. */
    drills: z.array(z.string()),
  }),
  z.object({ kind: z.literal('results'), name: z.string(), runs: z.number() }),
]);
export type Imported = z.infer<typeof imported>;

export const drillSharingCommands = {
  'drill.import': {
    description: 'Imports a drill, a campaign or the results of a player. It replaces no drill.',
    access: 'write',
    drill: { isScored: false },
    timeoutMinutes: 5,
    input: z.object({ file: absoluteFile }),
    output: imported,
  },
  'drill.players': {
    description: 'Lists the names under which results were imported.',
    access: 'read',
    input: z.object({}),
    output: z.array(z.string()),
  },
  'drill.deletePlayer': {
    description: 'Deletes the imported results of a player.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({ name: playerName }),
    output: z.null(),
  },
} as const;
