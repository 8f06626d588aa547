/** Saves a repaired failure as a drill, and plays its reference solution. */

import type { CommandInput } from '#api/commands.ts';
import { drillLengthMax } from '#api/drills/drill-authoring.ts';
import { type DrillReport, headlineOf } from '#api/drills/drill-report.ts';
import type { LocalText } from '#api/drills/drills.ts';
import type { DrillDraft, SavedDrill } from '#api/drills/saved-drills.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { isWithin } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { FailureSource } from '#control/console-server/ports.ts';
import { describeOperatorAction } from '#drills/actions/describe-action.ts';
import { listSubtrees, treeCharactersMax } from '#drills/capture/carried-tree.ts';
import { type DrillChoices, type WrittenDrill, writeDrill } from '#drills/capture/write-drill.ts';
import type { Drill } from '#drills/drill-file.ts';
import { rootOfExport } from '#drills/drill-tree.ts';
import { apiErrorText, localTextOn } from '#drills/localize.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { readDrill } from '#drills/validation/read-drill.ts';
import { joinText } from '#i18n/message.ts';
import { savedDrillErrors as errors } from '#i18n/messages/saved-drill.en.ts';
import type { CustomDrills } from './custom-drills.ts';
import { type ReadFailure, readFailure } from './read-failure.ts';

interface Options {
  readonly files: CustomDrills;
  /** Null while no other run would compete with the reference. */
  readonly busy: () => ApiError | null;
  readonly playReference: (drill: Drill) => Outcome<DrillReport>;
}

export class SavedDrills {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async draft({ failure }: CommandInput<'drill.draft'>, source: FailureSource): Outcome<DrillDraft> {
    const read = await readFailure(failure, source);
    if (!read.ok) return read;
    const { record, znodes, ensemble } = read.value;
    const built = build(read.value, {
      id: 'draft',
      title: 'draft',
      alert: 'draft',
      subtrees: [],
      withProtected: false,
    });
    if (!built.ok) return built;
    const { cause, method, repair, notCaptured } = built.value;
    return ok({
      cause,
      method: method.map((text) => localTextOn(record.engine, text)),
      repair: repair.flatMap(
        (step) => describeOperatorAction({ ...step, outcome: 'done', problem: null }, ensemble)?.text ?? [],
      ),
      notCaptured: [...notCaptured],
      subtrees: listSubtrees(znodes, record.harm),
    });
  }

  async save(input: CommandInput<'drill.saveFailure'>, source: FailureSource): Outcome<SavedDrill> {
    const { files, busy, playReference } = this.#options;
    const obstacle = busy();
    const read = obstacle === null ? await readFailure(input.failure, source) : fail(obstacle);
    if (!read.ok) return read;
    const subtrees = chooseSubtrees(read.value, input.subtrees);
    if (!subtrees.ok) return subtrees;
    const id = await files.freeId(idOf(input.title));
    const built = build(read.value, { ...input, id, subtrees: subtrees.value });
    if (!built.ok) return built;
    const { drill, text, notCaptured } = built.value;
    const file = `${id}.yaml`;
    const saved = await files.save({ file, text, replace: false });
    if (!saved.ok) return saved;
    const played = await playReference(drill);
    const report = played.ok ? played.value : null;
    const problems = played.ok
      ? problemsOf(played.value)
      : [localTextOn(drill.engines[0], apiErrorText(played.error))];
    return ok({
      id,
      file,
      isReady: report !== null && headlineOf(report) === 'passed',
      run: report?.run ?? null,
      score: report === null || report.result === 'aborted' ? null : report.score.total,
      problems,
      notCaptured: [...notCaptured],
      subtrees: drill.tree.map(rootOfExport),
    });
  }
}

function build(
  { record, znodes }: ReadFailure,
  choices: DrillChoices,
): Result<WrittenDrill & { readonly drill: Drill }, ApiError> {
  const written = writeDrill(record, znodes, choices);
  if (written.text === null) return fail(errors.noCause({ reasons: joinText(written.notCaptured, ' ') }));
  if (written.text.length > drillLengthMax)
    return fail(errors.subtreesTooLarge({ limit: treeCharactersMax }));
  const drill = readDrill(written.text, choices.id);
  return drill.ok
    ? ok({ ...written, drill: drill.value })
    : fail(errors.invalidDrill({ problem: drill.error.map(formatDrillProblem).join(' ') }));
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
  if (unknown !== undefined) return fail(errors.unknownSubtree({ path: unknown }));
  const harmed = record.harm.flatMap(({ root }) => (roots.some((it) => isWithin(root, it)) ? [] : root));
  return ok([...roots, ...harmed]);
}

/** A title without Latin letters or digits gives a general id. */
function idOf(title: string): string {
  const words = title
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? ['saved', 'drill'];
  return words.join('-').slice(0, 40).replace(/-$/, '');
}

function problemsOf({ problems, skippedPrecautions, endState }: DrillReport): LocalText[] {
  return [...problems, ...[...skippedPrecautions, ...(endState?.harm ?? [])].map(({ what }) => what)];
}
