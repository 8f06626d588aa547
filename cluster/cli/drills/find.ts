/** Resolves a drill argument, which is an id or a file. */
import type { EngineName } from '#api/engine/engines.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { commonEngine } from '#drills/engines.ts';
import { runnableDrill } from '#drills/service/briefing.ts';
import type { ListedDrill } from '#drills/service/catalogue.ts';
import { selectSurprise } from '#drills/service/select-surprise.ts';
import type { DrillProblem } from '#drills/validation/problem.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { drillCatalogue, drillHistory } from '../shared/instance-context.ts';
import { type CliFailure, exitCodes, printError, toCliFailure, usageFailure } from '../shared/outcome.ts';
import { cliMessage } from '../shared/wording.ts';

/** A name that contains a dot or a slash is a file. */
export function findDrill(name: string): Result<ListedDrill, CliFailure> {
  const catalogue = drillCatalogue();
  if (/[./\\]/.test(name)) {
    const opened = catalogue.open(name);
    return opened.ok ? opened : fail(invalidDrillFailure(opened.error));
  }
  const { drills, broken } = catalogue.read();
  // Report duplicate ids, or an edited copy of a drill would be silently shadowed by the original.
  for (const problem of broken) if (problem.path === 'id') printError(formatDrillProblem(problem));
  const listed = drills.find(({ drill }) => drill.id.toLowerCase() === name.toLowerCase());
  if (listed !== undefined) return ok(listed);
  const ids = drills.map(({ drill }) => drill.id);
  return fail({
    exit: exitCodes.refused,
    code: 'noDrill',
    what: `Unknown drill ${name}.`,
    meaning: `Available drills: ${ids.join(', ') || 'none'}.`,
    todo: cliMessage`See \`muster drill list\`, or specify a file.`,
    facts: { name },
  });
}

export function invalidDrillFailure(problems: readonly DrillProblem[]): CliFailure {
  return {
    exit: exitCodes.refused,
    code: 'noDrill',
    what: problems.map(formatDrillProblem).join('\n'),
    meaning: `Validation found ${problems.length} ${problems.length === 1 ? 'error' : 'errors'}.`,
    todo: cliMessage`Correct the lines above. See docs/guide/writing-drills.md or \`muster drill schema\` for the format.`,
    facts: { problems: problems.length },
  };
}

interface Selection {
  readonly surprise?: boolean;
  readonly level?: number;
  readonly final?: boolean;
  readonly unassisted?: boolean;
  readonly seed?: string;
  readonly engine?: EngineName;
}

/** The drills for `drill run`: the named ones, or one surprise drill. All run on one engine. */
export function selectDrills(
  names: readonly string[],
  { surprise = false, seed, ...options }: Selection,
): Result<readonly ListedDrill[], CliFailure> {
  if (surprise === names.length > 0)
    return fail(usageFailure('Specify either drills or --surprise.', cliMessage`See \`muster drill list\`.`));
  if (surprise) {
    const picked = selectSurprise(
      { ...options, seed: seed ?? null },
      { catalogue: drillCatalogue(), history: drillHistory() },
    );
    return picked.ok ? ok([picked.value]) : fail(toCliFailure(picked.error));
  }
  if (options.level !== undefined)
    return fail(usageFailure('--level applies only to --surprise.', 'Remove the option.'));
  if (options.final) return fail(usageFailure('--final applies only to --surprise.', 'Remove the option.'));
  const drills: ListedDrill[] = [];
  for (const name of names) {
    const drill = findDrill(name);
    if (!drill.ok) return drill;
    drills.push(drill.value);
  }
  const engine = options.engine ?? commonEngine(drills.map(({ drill }) => drill));
  const selected: ListedDrill[] = [];
  for (const { drill, origin } of drills) {
    const runnable = runnableDrill(drill, engine);
    if (!runnable.ok) return fail(toCliFailure(runnable.error));
    selected.push({ drill: runnable.value, origin });
  }
  return ok(selected);
}
