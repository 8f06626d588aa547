/** Plays a reference solution with its copies and moves made in a shell, and before the diagnosis that would excuse them. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { headlineOf } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import { ok } from '#base/result.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { fieldOf } from '#drills/actions/action-context.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { executeInDrill } from '#drills/service/execute-in-drill.ts';
import { carefulScoreMin } from '../check-debrief.ts';
import { declareAtAlert, finishRun, followScript, type PlayedRun, pollMs } from '../manual-run.ts';
import { copyStyles, runInShell } from './shell-actions.ts';

const recoveryMsMax = 60_000;

export function usesCommand({ operators }: Drill, name: string): boolean {
  return operators.reference.some((step) => 'command' in step && step.command === name);
}

export async function playCopyingRun(started: StartedDrillRun, seed: string): Promise<PlayedRun> {
  const { run, instance } = started;
  const { dataFolder } = instance.supervisor;
  const random = createSeededRandom(seed).fork(`copies of ${run.drill.id}`);
  const style = random.pick(copyStyles);
  const [isInside, isSeen] = [random.chance(0.3), random.chance(0.5)];
  const outside = mkdtempSync(join(tmpdir(), 'muster-copies-'));
  const notes: string[] = [];
  const places = new Set<string>();
  async function execute(step: { readonly command: string; readonly input: unknown }) {
    if (!/^serverFile\.(?:copy|move)Aside$/.test(step.command))
      return executeInDrill(step, instance.services);
    const member = Number(fieldOf(step.input, 'member'));
    const place = isInside
      ? join(dataFolder, 'members', String(member), 'saved')
      : join(outside, String(member));
    mkdirSync(place, { recursive: true });
    places.add(place);
    const typed = step.command.includes('copy')
      ? style.copy(place)
      : style.remove(String(fieldOf(step.input, 'path')), place);
    // Muster sees only what is typed in its own terminal.
    if (isSeen) run.recordTyped(member, typed);
    notes.push(
      `${isSeen ? 'typed' : 'unseen'}: ${typed}${(await runInShell(dataFolder, member, typed)) ? '' : ' (failed)'}`,
    );
    await sleep(3 * pollMs);
    return ok(null);
  }
  try {
    await declareAtAlert(run);
    const steps = run.drill.operators.reference.filter((step) => !('diagnose' in step));
    await followScript(started, steps, { variables: new Map(run.variables), execute });
    await sleep(3 * pollMs);
    if (run.view().missingCopies?.length)
      notes.push(`asked; found: ${[...places].map((place) => run.locateCopy(place).ok)}`);
    const report = await finishRun(started, recoveryMsMax);
    notes.push(...(report.skippedPrecautions ?? []).map(({ what }) => `debrief: ${textIn(what, 'en')}`));
    const removes = usesCommand(run.drill, 'serverFile.moveAside');
    const savesLastCopy = run.drill.precautions.some(({ kind }) => kind === 'saveLastCopy');
    const isCareless = (removes && !style.keeps.removed) || (savesLastCopy && !style.keeps.copied);
    const hasPassed = headlineOf(report) === 'passed';
    if (isCareless) return { notes, deviations: hasPassed ? ['A run without a complete copy passed.'] : [] };
    const isAccused = style.keeps.copied && !(hasPassed && report.score.total >= carefulScoreMin);
    const isMoveAccused =
      removes && report.actions.some(({ lacksCopy, command }) => lacksCopy && command === 'directory.modify');
    return {
      notes,
      deviations: isAccused || isMoveAccused ? ['A run with a complete copy was accused.'] : [],
    };
  } finally {
    rmSync(outside, { recursive: true });
  }
}
