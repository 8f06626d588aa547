/** Several drills, one after the other, with one score: what a team wants to be able to do by the end of a quarter. */
import { z } from 'zod';

const drillId = z.string().max(100);

export const campaignView = z.object({
  id: z.string(),
  title: z.string(),
  begunAtMs: z.number(),
  /** Σ(weight × score) / Σ weight, 0 to 100. What nobody has tried counts 0. */
  total: z.number(),
  /** In the order of the campaign. */
  drills: z.array(
    z.object({
      drill: drillId,
      weight: z.number(),
      /** The newest run by a person since the campaign began; null: nobody has tried. */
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
    isScored: false,
    input: z.object({ title: z.string().trim().min(1).max(100), drills: z.array(drillId).min(1).max(100) }),
    output: campaignView,
  },
  'drill.deleteCampaign': {
    description: 'Deletes a campaign and keeps its runs.',
    access: 'write',
    isScored: false,
    input: z.object({ id: z.string().max(100) }),
    output: z.null(),
  },
} as const;
