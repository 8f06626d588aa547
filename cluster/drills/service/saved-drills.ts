/** Saves a repaired failure as a drill, and judges the run of its reference solution. */

import type { CommandInput } from '#api/commands.ts';
import { drillLengthMax } from '#api/drills/drill-authoring.ts';
import { type DrillReport, headlineOf } from '#api/drills/drill-report.ts';
import type { LocalText } from '#api/drills/drills.ts';
import type { DrillDraft, DrillTest, SavedDrill } from '#api/drills/saved-drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { isWithin, rootPath } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { FailureSource } from '#control/console-server/ports.ts';
import { describeOperatorAction } from '#drills/actions/describe-action.ts';
import { listSubtrees, treeCharactersMax } from '#drills/capture/carried-tree.ts';
import { type DrillChoices, type WrittenDrill, writeDrill } from '#drills/capture/write-drill.ts';
import type { Drill } from '#drills/drill-file.ts';
import { rootOfExport } from '#drills/drill-tree.ts';
import { localTextOn } from '#drills/localize.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { readDrill } from '#drills/validation/read-drill.ts';
import { joinText } from '#i18n/message.ts';
import { savedDrillMessages as messages, savedDrillErrors } from '#i18n/messages/saved-drill.en.ts';
import type { CustomDrills } from './custom-drills.ts';
import { type ReadFailure, readFailure } from './read-failure.ts';

const idLengthMax = 24;

export class SavedDrills {
  readonly #files: CustomDrills;

  constructor(files: CustomDrills) {
    this.#files = files;
  }

  async draft({ failure }: CommandInput<'drill.draft'>, source: FailureSource): Outcome<DrillDraft> {
    const read = await readFailure(failure, source);
    if (!read.ok) return read;
    const { record, znodes, ensemble } = read.value;
    const built = build(read.value, {
      id: 'draft',
      title: 'draft',
      alert: 'draft',
      subtrees: record.harm.map(({ root }) => root),
      withProtected: false,
    });
    if (!built.ok) return built;
    const { cause, method, repair, notCaptured } = built.value;
    return ok({
      cause,
      method: method.map((text) => localTextOn(record.engine, text)),
      repair: repair.flatMap((step) => describeStep(step, ensemble) ?? []),
      notCaptured: [...notCaptured],
      subtrees: listSubtrees(znodes, record.harm),
    });
  }

  async save(input: CommandInput<'drill.saveFailure'>, source: FailureSource): Outcome<SavedDrill> {
    const files = this.#files;
    const read = await readFailure(input.failure, source);
    if (!read.ok) return read;
    const subtrees = chooseSubtrees(read.value, input.subtrees);
    if (!subtrees.ok) return subtrees;
    const id = await files.freeId(idOf(input.title));
    const built = build(read.value, { ...input, id, subtrees: subtrees.value });
    if (!built.ok) return built;
    const { drill, text, notCaptured } = built.value;
    const file = `${id}.yaml`;
    const saved = await files.save({ file, text, replace: false });
    return saved.ok
      ? ok({ id, file, notCaptured: [...notCaptured], subtrees: drill.tree.map(rootOfExport) })
      : saved;
  }
}

function build(
  { record, znodes }: ReadFailure,
  choices: DrillChoices,
): Result<WrittenDrill & { readonly drill: Drill }, ApiError> {
  const written = writeDrill(record, znodes, choices);
  if (written.text === null)
    return fail(savedDrillErrors.noCause({ reasons: joinText(written.notCaptured, ' ') }));
  if (written.text.length > drillLengthMax)
    return fail(savedDrillErrors.subtreesTooLarge({ limit: treeCharactersMax }));
  const drill = readDrill(written.text, choices.id);
  return drill.ok
    ? ok({ ...written, drill: drill.value })
    : fail(savedDrillErrors.invalidDrill({ problem: drill.error.map(formatDrillProblem).join(' ') }));
}

/** A harmed subtree is always included, because the drill could not harm it otherwise. */
function chooseSubtrees(
  { record, znodes }: ReadFailure,
  chosen: readonly string[] | undefined,
): Result<readonly string[], ApiError> {
  const proposed = listSubtrees(znodes, record.harm).flatMap(({ path, isProposed }) =>
    isProposed ? path : [],
  );
  const roots = chosen ?? proposed;
  const unknown = roots.find((root) => !znodes.some(({ path }) => path === root));
  if (unknown !== undefined) return fail(savedDrillErrors.unknownSubtree({ path: unknown }));
  const harmed = record.harm.flatMap(({ root }) => (roots.some((it) => isWithin(root, it)) ? [] : root));
  return ok([...roots, ...harmed]);
}

/** The source of a restore is known only in a run. */
function describeStep(
  { command, input }: WrittenDrill['repair'][number],
  ensemble: EnsembleView,
): LocalText | undefined {
  const path = String(input['path'] ?? rootPath);
  if (command === 'backup.restore' || command === 'recovery.rebuild')
    return localTextOn(
      ensemble.engine,
      ('backup' in input ? messages.restoreFromBackup : messages.restoreToBefore)({ path }),
    );
  return describeOperatorAction({ command, input, outcome: 'done', problem: null }, ensemble)?.text;
}

/** The first words of the title, if it has Latin letters or digits. */
function idOf(title: string): string {
  const words = title
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? ['saved', 'drill'];
  return `${words.join('-')}-`.slice(0, idLengthMax + 1).replace(/-[^-]*$/, '');
}

export function judgeReference(report: DrillReport): DrillTest {
  const { run, result, score, problems, skippedPrecautions, endState, application } = report;
  const harm = [...skippedPrecautions, ...(endState?.harm ?? [])].map(({ what }) => what);
  return {
    isReady: headlineOf(report) === 'passed',
    run,
    score: result === 'aborted' ? null : score.total,
    problems: [...problems, ...harm, ...(application?.answer === 'yes' ? [] : (application?.reasons ?? []))],
  };
}
