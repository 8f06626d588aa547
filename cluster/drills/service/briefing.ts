/** Builds the list summary and the briefing of a drill. */

import type { CommandInput } from '#api/commands.ts';
import { causeLabels } from '#api/drills/cause-labels.ts';
import type { DrillBriefing } from '#api/drills/drill-commands.ts';
import { countSafePasses, type PastRun } from '#api/drills/drill-report.ts';
import { type DrillSummary, type LocalText, textIn } from '#api/drills/drills.ts';
import { skillOf } from '#api/drills/skills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { ApiError } from '#api/errors.ts';
import { isApplication } from '#api/workload/applications.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Drill } from '#drills/drill-file.ts';
import { durationMs } from '#drills/duration.ts';
import { drillOnEngine } from '#drills/engines.ts';
import { practiceStatsOf } from '#drills/history/past-run.ts';
import { unavailableReason, withTypableSteps } from '#drills/platform.ts';
import { describeMethodStep } from '#drills/report/step-text.ts';
import { introduceRun } from '#drills/run/introduction.ts';
import { isSelfPaced, limitMsOf } from '#drills/run/plan.ts';
import { applyVariant, guidedIncident, guidedVersionsOf, nextGuidedSeed } from '#drills/variation.ts';
import { bilingual } from '#i18n/chinese.ts';
import { concatText } from '#i18n/message.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';
import { zookeeperDrillsErrors } from '#i18n/messages/zookeeper-drills.en.ts';
import type { ListedDrill } from './catalogue.ts';
import { refused } from './refused.ts';

interface SummaryOptions {
  readonly runs: readonly PastRun[];
  /** Undefined selects each drill's default engine. */
  readonly engine?: EngineName | undefined;
}

/** Omits the drills that do not run on the engine. */
export function summarizeDrills(drills: readonly ListedDrill[], options: SummaryOptions): DrillSummary[] {
  return drills
    .filter(({ drill }) => unsupportedEngineError(drill, options.engine) === null)
    .map((listed) => summarizeDrill(listed, options));
}

function summarizeDrill(
  { drill, origin }: ListedDrill,
  { runs, engine = drill.engines[0] }: SummaryOptions,
): DrillSummary {
  const ownRuns = runs.filter((run) => run.drill === drill.id && run.engine === engine);
  const statsIn = (unassisted: boolean) =>
    practiceStatsOf(ownRuns.filter((run) => run.unassisted === unassisted));
  const onEngine = drillOnEngine(drill, engine);
  const unavailable = unavailableReason(onEngine, process.platform);
  const guidedIncidents = guidedVersionsOf(onEngine).length;
  const wasPlayed = runs.some((run) => run.drill === drill.id && run.result !== 'aborted');
  return {
    id: drill.id,
    title: drill.title,
    ...(wasPlayed && drill.lesson !== undefined ? { lesson: drill.lesson } : {}),
    keywords: keywordsOf(onEngine),
    duration: { parMs: durationMs(onEngine.par.recover), limitMs: durationMs(onEngine.limit) },
    level: drill.level,
    mode: drill.mode,
    origin,
    sources: [...drill.sources],
    members: drill.ensemble.size,
    ...(guidedIncidents > 1 ? { guidedIncidents } : {}),
    skill: skillOf(onEngine.diagnosis.answer.cause),
    hasApplication: isApplication(drill.workload.profile),
    ...statsIn(false),
    unassisted: statsIn(true),
    engines: [...drill.engines],
    engine,
    ...(unavailable === null ? {} : { unavailable: bilingual(unavailable) }),
  };
}

/** A search also finds a drill by its cause and its lesson, which a list does not show. */
function keywordsOf({ keywords = '', lesson = '', diagnosis }: Drill): LocalText {
  const texts = [keywords, lesson, causeLabels[diagnosis.answer.cause]];
  const textsIn = (language: 'en' | 'zh') =>
    texts
      .map((text) => textIn(text, language))
      .join(' ')
      .trim();
  return { en: textsIn('en'), zh: textsIn('zh') };
}

export function buildDrillBriefing(
  listed: ListedDrill,
  { spoilers, unassisted = false, ...options }: SummaryOptions & Omit<CommandInput<'drill.show'>, 'drill'>,
): Result<DrillBriefing, ApiError> {
  const unsupported = unsupportedEngineError(listed.drill, options.engine);
  if (unsupported !== null) return fail(unsupported);
  const onEngine = drillOnEngine(listed.drill, options.engine);
  const drill = guidedIncident(
    onEngine,
    nextGuidedSeed(onEngine, countSafePasses(options.runs, onEngine.id)),
  );
  const { briefing, question, isPlannedWork } = introduceRun({ drill, unassisted });
  return ok({
    summary: summarizeDrill(listed, options),
    briefing,
    members: drill.ensemble.size,
    question,
    isPlannedWork,
    hints: drill.hints.length,
    isSelfPaced: isSelfPaced({ drill, unassisted }),
    limitMs: limitMsOf({ drill, unassisted }),
    wrongWays: drill.operators.wrong.map(({ name }) => name),
    acceptedWays: drill.operators.accepted.map(({ name }) => name),
    hasAutopilot: drill.autopilot !== undefined,
    ...(drill.application && { command: drill.application.command }),
    spoilers: spoilers
      ? {
          method: drill.method.map((step) => describeMethodStep(step, drill.engines[0])),
          answer: { members: drill.diagnosis.answer.members, cause: drill.diagnosis.answer.cause },
          accepted: drill.accepted,
          unsafe: drill.unsafe.map(({ why }): LocalText => why),
        }
      : null,
  });
}

/** The drill as it runs on the engine, or why it cannot run on that engine or this operating system. */
export function runnableDrill(listed: Drill, engine?: EngineName): Result<Drill, ApiError> {
  const unsupported = unsupportedEngineError(listed, engine);
  if (unsupported !== null) return fail(unsupported);
  const drill = drillOnEngine(listed, engine);
  const reason = unavailableReason(drill, process.platform);
  return reason === null
    ? ok(withTypableSteps(withRunnableVariants(drill), process.platform))
    : fail(refused(concatText`${drill.id}: ${reason}`, drillsMessages.listDrills));
}

function withRunnableVariants(drill: Drill): Drill {
  const { variation } = drill;
  if (variation === undefined) return drill;
  const variants = variation.variants.filter(
    (variant) => unavailableReason(applyVariant(drill, variant) ?? drill, process.platform) === null,
  );
  return { ...drill, variation: { ...variation, variants } };
}

export function unsupportedEngineError({ id, engines }: Drill, engine = engines[0]): ApiError | null {
  if (engines.includes(engine)) return null;
  return zookeeperDrillsErrors.unsupportedEngine({ id, engine, engines: engines.join(', ') }, {});
}
