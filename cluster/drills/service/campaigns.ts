/** Stores campaign definitions in a file. Their scores are computed from the run history. */

import { dirname } from 'node:path';
import { z } from 'zod';
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { CampaignView } from '#api/drills/drill-campaigns.ts';
import type { PastRun } from '#api/drills/drill-report.ts';
import { engineName } from '#api/engine/engine-schemas.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { commonEngine } from '#drills/engines.ts';
import { campaign, campaignScore } from '#drills/history/campaign.ts';
import { drillsErrors, drillsMessages } from '#i18n/messages/drills.en.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { campaignsKind } from '#migrations/home.ts';
import { unsupportedEngineError } from './briefing.ts';
import type { Catalogue } from './catalogue.ts';
import type { DrillHistory } from './history.ts';
import { refused } from './refused.ts';

const campaignsMax = 100;
const storedCampaign = campaign.extend({ id: z.string(), begunAtMs: z.number(), engine: engineName });
const storedFile = { ...campaignsKind, schema: z.object({ campaigns: z.array(storedCampaign) }) };
type StoredCampaign = z.infer<typeof storedCampaign>;

export class Campaigns {
  readonly #file: string;
  readonly #dependencies: { readonly catalogue: Catalogue; readonly history: DrillHistory };

  constructor(file: string, dependencies: { readonly catalogue: Catalogue; readonly history: DrillHistory }) {
    this.#file = file;
    this.#dependencies = dependencies;
  }

  async list(): Outcome<CommandOutput<'drill.campaigns'>> {
    const runs = this.#dependencies.history.runs();
    const read = this.#read();
    return read.ok ? ok(read.value.map((stored) => viewOf(stored, runs))) : read;
  }

  async begin({
    title,
    drills,
    engine: requestedEngine,
  }: CommandInput<'drill.beginCampaign'>): Outcome<CommandOutput<'drill.beginCampaign'>> {
    const listed = new Map(this.#dependencies.catalogue.read().drills.map(({ drill }) => [drill.id, drill]));
    const missing = drills.find((id) => !listed.has(id));
    if (missing !== undefined)
      return fail(refused(drillsMessages.unknownDrill({ id: missing }), drillsMessages.removeFromCampaign));
    const selected = drills.flatMap((id) => listed.get(id) ?? []);
    const engine = requestedEngine ?? commonEngine(selected);
    const [unsupported] = selected.flatMap((drill) => unsupportedEngineError(drill, engine) ?? []);
    if (unsupported !== undefined) return fail({ ...unsupported, todo: drillsMessages.removeFromCampaign });
    const others = this.#read();
    if (!others.ok) return others;
    if (others.value.length >= campaignsMax)
      return fail(drillsErrors.tooManyCampaigns({ limit: campaignsMax }, {}));
    const begunAtMs = Date.now();
    const stored: StoredCampaign = {
      id: begunAtMs.toString(36),
      begunAtMs,
      title,
      engine,
      // Weighted by difficulty, as in the CLI.
      drills: [...new Set(drills)].map((drill) => ({ drill, weight: listed.get(drill)?.level ?? 1 })),
    };
    this.#write([stored, ...others.value]);
    return ok(viewOf(stored, []));
  }

  async remove({ id }: CommandInput<'drill.deleteCampaign'>): Outcome<null> {
    const read = this.#read();
    if (!read.ok) return read;
    this.#write(read.value.filter((stored) => stored.id !== id));
    return ok(null);
  }

  /** Fails for an unreadable file, which the next change would otherwise overwrite. */
  #read(): Result<readonly StoredCampaign[], ApiError> {
    const read = readJson(this.#file, storedFile);
    return read.ok
      ? ok(read.value?.campaigns ?? [])
      : fail(refused(read.error.what, serverMessages.repairFileAdvice));
  }

  #write(campaigns: readonly StoredCampaign[]): void {
    makeFolder(dirname(this.#file));
    writeJson(this.#file, storedFile, { campaigns });
  }
}

function viewOf({ id, begunAtMs, ...stored }: StoredCampaign, runs: readonly PastRun[]): CampaignView {
  const engine = stored.engine;
  const eligibleRuns = runs.filter((run) => run.startedAtMs >= begunAtMs && run.engine === engine);
  const { total, rows } = campaignScore(stored, eligibleRuns, Date.now());
  const drills = rows.map(({ drill, weight, run, total: points }) => ({ drill, weight, run, total: points }));
  return { id, begunAtMs, engine, title: stored.title, total, drills };
}
