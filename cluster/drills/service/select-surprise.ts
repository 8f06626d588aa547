/** Selects a surprise drill among those that can run here on one engine. */

import { randomInt } from 'node:crypto';
import type { CommandInput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import { isApplication } from '#api/workload/applications.ts';
import type { Result } from '#base/result.ts';
import { fail, ok } from '#base/result.ts';
import { isFinalSurprise } from '#drills/course/tracks.ts';
import { pickSurprise, pinnedSeed, unpinnedSeed } from '#drills/history/surprise.ts';
import { drillsErrors } from '#i18n/messages/drills.en.ts';
import { runnableDrill } from './briefing.ts';
import type { Catalogue, ListedDrill } from './catalogue.ts';
import type { DrillHistory } from './history.ts';

/** Except for the final surprise, the engine defaults to Raft, which needs no Java. The returned drill has only that engine. */
export function selectSurprise(
  {
    level,
    seed,
    unassisted = false,
    final = false,
    engine = final ? 'zookeeper' : 'raft',
  }: Pick<CommandInput<'drill.start'>, 'level' | 'final' | 'seed' | 'unassisted' | 'engine'>,
  { catalogue, history }: { readonly catalogue: Catalogue; readonly history: DrillHistory },
): Result<ListedDrill, ApiError> {
  const runnables = catalogue.read().drills.flatMap(({ drill, origin }) => {
    // A Kafka or HDFS workload would reveal the drill, and so would the approval of a command.
    if (isApplication(drill.workload.profile) || drill.application !== undefined) return [];
    const runnable = runnableDrill(drill, engine);
    return runnable.ok && (level ?? drill.level) === drill.level ? [{ drill: runnable.value, origin }] : [];
  });
  if (seed !== null && unpinnedSeed(seed) !== seed) {
    const pinned = runnables.find(({ drill }) => pinnedSeed(unpinnedSeed(seed), drill.id) === seed);
    return pinned === undefined ? fail(drillsErrors.unknownSurprise({ seed, engine }, {})) : ok(pinned);
  }
  // The alert of a drill without a shared symptom identifies it. Users' own drills are offered regardless.
  const candidates = runnables.filter(
    ({ drill, origin }) =>
      (origin !== 'built-in' || drill.presentsAs.length > 0) && (!final || isFinalSurprise(drill.id)),
  );
  const picked = pickSurprise(
    candidates.map(({ drill }) => drill),
    {
      runs: history.runs().filter((run) => run.unassisted === unassisted && run.engine === engine),
      seed: seed ?? String(randomInt(2 ** 32)),
      nowMs: Date.now(),
    },
  );
  const listed = candidates.find(({ drill }) => drill === picked);
  return listed === undefined ? fail(drillsErrors.noSurpriseCandidate()) : ok(listed);
}
