/** A drill as the command line names it: by its id, or by its file. */
import { fail, ok, type Result } from '../../base/result.ts';
import type { DrillProblem } from '../../drill/read/problem.ts';
import { problemText } from '../../drill/read/problem.ts';
import type { ListedDrill } from '../../ops/drills/catalogue.ts';
import { drillCatalogue } from '../instance-context.ts';
import { type CliFailure, exitCodes, printError } from '../outcome.ts';

/** What has a dot or a slash is a file. */
export function findDrill(name: string): Result<ListedDrill, CliFailure> {
  const catalogue = drillCatalogue();
  if (/[./\\]/.test(name)) {
    const named = catalogue.open(name);
    return named.ok ? named : fail(brokenFiles(named.error));
  }
  const { drills, broken } = catalogue.read();
  // Whoever copied a drill and changed the copy would get the other one without a word.
  for (const problem of broken) if (problem.path === 'id') printError(problemText(problem));
  const listed = drills.find(({ drill }) => drill.id.toLowerCase() === name.toLowerCase());
  if (listed !== undefined) return ok(listed);
  const known = drills.map(({ drill }) => drill.id);
  return fail({
    exit: exitCodes.refused,
    code: 'noDrill',
    what: `There is no drill ${name}.`,
    meaning: `Those that there are: ${known.join(', ') || 'none'}.`,
    todo: 'See `muster drill list`, or name a file.',
    facts: { name },
  });
}

/** A drill file that is none, with everything that is wrong with it. */
export function brokenFiles(problems: readonly DrillProblem[]): CliFailure {
  return {
    exit: exitCodes.refused,
    code: 'noDrill',
    what: problems.map(problemText).join('\n'),
    meaning: `${problems.length === 1 ? 'One thing is' : `${problems.length} things are`} wrong, so this is no drill yet; nothing was started.`,
    todo: 'Correct the lines above. `muster drill schema` helps editors, cluster/drill/README.md says what there is.',
    facts: { problems: problems.length },
  };
}
