/** Stores campaign definitions in a file. Their scores are computed from the run history. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { z } from 'zod';
import type { CommandInput, CommandOutput } from '../../api/commands.ts';
import type { CampaignView } from '../../api/drill-campaigns.ts';
import type { PastRun } from '../../api/drill-report.ts';
import { drillsMessages } from '../../base/i18n/messages/drills.en.ts';
import { fail, ok } from '../../base/result.ts';
import { campaign, campaignScore } from '../../drill/history/campaign.ts';
import type { Outcome } from '../../server/ports.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';
import type { Catalogue } from './catalogue.ts';
import type { DrillHistory } from './history.ts';
import { refused } from './refused.ts';

const keptMax = 100;
const keptCampaign = campaign.extend({ id: z.string(), begunAtMs: z.number() });
type KeptCampaign = z.infer<typeof keptCampaign>;

export class Campaigns {
  readonly #file: string;
  readonly #parts: { readonly catalogue: Catalogue; readonly history: DrillHistory };

  constructor(file: string, parts: { readonly catalogue: Catalogue; readonly history: DrillHistory }) {
    this.#file = file;
    this.#parts = parts;
  }

  async list(): Outcome<CommandOutput<'drill.campaigns'>> {
    const runs = this.#parts.history.runs();
    return ok(this.#read().map((kept) => viewOf(kept, runs)));
  }

  async begin({
    title,
    drills,
  }: CommandInput<'drill.beginCampaign'>): Outcome<CommandOutput<'drill.beginCampaign'>> {
    const levels = new Map(this.#parts.catalogue.read().drills.map(({ drill }) => [drill.id, drill.level]));
    const missing = drills.find((id) => !levels.has(id));
    if (missing !== undefined)
      return fail(refused(drillsMessages.unknownDrill({ id: missing }), drillsMessages.removeFromCampaign));
    const others = this.#read();
    if (others.length >= keptMax)
      return fail(
        refused(drillsMessages.tooManyCampaigns({ limit: keptMax }), drillsMessages.deleteCampaign),
      );
    const begunAtMs = Date.now();
    const kept: KeptCampaign = {
      id: begunAtMs.toString(36),
      begunAtMs,
      title,
      // Weighted by difficulty, as in the CLI.
      drills: [...new Set(drills)].map((drill) => ({ drill, weight: levels.get(drill) ?? 1 })),
    };
    this.#write([kept, ...others]);
    return ok(viewOf(kept, []));
  }

  async remove({ id }: CommandInput<'drill.deleteCampaign'>): Outcome<null> {
    this.#write(this.#read().filter((kept) => kept.id !== id));
    return ok(null);
  }

  #read(): readonly KeptCampaign[] {
    if (!existsSync(this.#file)) return [];
    try {
      return z.array(keptCampaign).parse(JSON.parse(readFileSync(this.#file, 'utf8')));
    } catch {
      // The file is truncated or from another version. The runs are stored separately.
      return [];
    }
  }

  #write(all: readonly KeptCampaign[]): void {
    makeFolder(dirname(this.#file));
    const draft = `${this.#file}.draft`;
    writeFileSync(draft, JSON.stringify(all), { mode: 0o600 });
    renameSync(draft, this.#file);
  }
}

function viewOf({ id, begunAtMs, ...kept }: KeptCampaign, runs: readonly PastRun[]): CampaignView {
  const since = runs.filter(({ startedAtMs }) => startedAtMs >= begunAtMs);
  const { total, rows } = campaignScore(kept, since, Date.now());
  const drills = rows.map(({ drill, weight, run, total: points }) => ({ drill, weight, run, total: points }));
  return { id, begunAtMs, title: kept.title, total, drills };
}
