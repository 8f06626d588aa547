/** Schemas and commands for campaigns: sequences of drills with a combined score. */
import { z } from 'zod';
import { engineName } from '../engine/engine-schemas.ts';

const drillId = z.string().max(100);

export const campaignView = z.object({
  id: z.string(),
  title: z.string(),
  begunAtMs: z.number(),
  engine: engineName,
  /** The weighted average, 0 to 100. Drills that were not attempted score 0. */
  total: z.number(),
  drills: z.array(
    z.object({
      drill: drillId,
      weight: z.number(),
      /** The latest run by a human operator since the campaign started. */
      run: z.string().nullable(),
      total: z.number().nullable(),
    }),
  ),
});
export type CampaignView = z.infer<typeof campaignView>;

export const campaignCommands = {
  'drill.campaigns': {
    description: 'Lists campaigns, newest first.',
    access: 'read',
    input: z.object({}),
    output: z.array(campaignView),
  },
  'drill.beginCampaign': {
    description: 'Creates a campaign. Harder drills weigh more in its score.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({
      title: z.string().trim().min(1).max(100),
      drills: z.array(drillId).min(1).max(100),
      /** Defaults to the first engine that runs all the drills. */
      engine: engineName.optional(),
    }),
    output: campaignView,
  },
  'drill.deleteCampaign': {
    description: 'Deletes a campaign and keeps its runs.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({ id: z.string().max(100) }),
    output: z.null(),
  },
} as const;
