/** Resolves a drill argument, which is an id or a file. */
import { fail, ok, type Result } from '../../base/result.ts';
import type { DrillProblem } from '../../drill/validation/problem.ts';
import { formatDrillProblem } from '../../drill/validation/problem.ts';
import type { ListedDrill } from '../../ops/drills/catalogue.ts';
import { drillCatalogue } from '../instance-context.ts';
import { type CliFailure, exitCodes, printError } from '../outcome.ts';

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
    todo: 'See `muster drill list`, or specify a file.',
    facts: { name },
  });
}

export function invalidDrillFailure(problems: readonly DrillProblem[]): CliFailure {
  return {
    exit: exitCodes.refused,
    code: 'noDrill',
    what: problems.map(formatDrillProblem).join('\n'),
    meaning: `Validation found ${problems.length} ${problems.length === 1 ? 'error' : 'errors'}.`,
    todo: 'Correct the lines above. See docs/writing-drills.md or `muster drill schema` for the format.',
    facts: { problems: problems.length },
  };
}
