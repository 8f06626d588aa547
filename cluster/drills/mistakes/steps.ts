/** Compares the operator's steps with those of a solution by their effect, whatever tool was used. */
import type { OperatorAction } from '#api/drills/drills.ts';
import { fieldOf } from '../actions/action-context.ts';
import { databasePath } from '../actions/file-changes.ts';

export type SolutionStep = Pick<OperatorAction, 'command' | 'input' | 'members' | 'text'>;

export type Effect = 'start' | 'stop' | 'clear' | 'edit' | 'other';

export function effectOf({ command, input }: Pick<SolutionStep, 'command' | 'input'>): Effect {
  if (/^member\.(?:start|restart|resume)$/.test(command)) return 'start';
  if (command.startsWith('member.')) return 'stop';
  if (command === 'directory.modify')
    return ['delete', 'archive'].includes(String(fieldOf(input, 'operation'))) ? 'clear' : 'edit';
  if (command === 'serverFile.moveAside' && ['data', databasePath].includes(String(fieldOf(input, 'path'))))
    return 'clear';
  return /^(?:serverFile\.|shell\.(?:change|copyDatabase|deleteLogs))/.test(command) ? 'edit' : 'other';
}

function copiesFiles({ command, input }: OperatorAction): boolean {
  return (
    command === 'shell.copyDatabase' ||
    (command === 'serverFile.copyFrom' && fieldOf(input, 'path') === databasePath) ||
    (command === 'directory.modify' && fieldOf(input, 'operation') === 'copyFrom')
  );
}

/** Other data files take the place of a member's own: in one step, or after a clearing and before the next start. */
export function replacesFiles(action: OperatorAction, actions: readonly OperatorAction[]): boolean {
  if (copiesFiles(action)) return true;
  if (effectOf(action) !== 'clear' && action.command !== 'shell.changeDataFile') return false;
  const next = actions
    .slice(actions.indexOf(action) + 1)
    .filter(({ members, outcome }) => members[0] === action.members[0] && outcome === 'done')
    .find((later) => copiesFiles(later) || effectOf(later) === 'start');
  return next !== undefined && copiesFiles(next);
}

/** What a step acts on, apart from its member. Undefined matches anything. */
function subjectOf({ command, input }: SolutionStep): string | undefined {
  const effect = effectOf({ command, input });
  const path = fieldOf(input, 'path');
  if (effect === 'edit') {
    if (/makeWritable|changePermissions/.test(command)) return 'permissions';
    if (command === 'serverFile.set')
      return String(fieldOf(input, 'file') ?? 'conf/zoo.cfg').replace(/.*\//, '');
    // A solution learns the name of a log only while it runs.
    return typeof path === 'string' && /^(?:conf|data)\//.test(path)
      ? path.replace(/.*\//, '').replace(/^(?:log|snapshot)\..*/, 'data file')
      : 'data file';
  }
  if (effect !== 'other') return undefined;
  if (/znode/i.test(command)) return `${/delete/i.test(command) ? 'delete' : 'write'} ${path}`;
  const change = fieldOf(input, 'change') ?? fieldOf(input, 'action');
  return `${command} ${fieldOf(input, 'component') ?? fieldOf(change, 'kind') ?? ''}`;
}

export function isSameKind(a: SolutionStep, b: SolutionStep): boolean {
  return effectOf(a) === effectOf(b) && subjectOf(a) === subjectOf(b);
}

/** A repair of a component without a member covers every member. */
function isSameStep(wanted: SolutionStep, taken: SolutionStep): boolean {
  const isGeneral =
    effectOf(wanted) === 'other' && [wanted, taken].some(({ members }) => members.length === 0);
  return isSameKind(wanted, taken) && (isGeneral || wanted.members[0] === taken.members[0]);
}

/** Archiving and deleting a directory have the same effect on its member, but only the first can be undone. */
export function isSolutionStep(
  taken: OperatorAction,
  solutions: readonly (readonly SolutionStep[])[],
): boolean {
  const deletes = ({ input }: SolutionStep) => fieldOf(input, 'operation') === 'delete';
  return solutions.flat().some((wanted) => isSameStep(wanted, taken) && deletes(wanted) === deletes(taken));
}

export interface StepComparison {
  /** The steps of the solution, each with the operator's attempts at it. */
  readonly steps: readonly { readonly wanted: SolutionStep; readonly attempts: readonly OperatorAction[] }[];
  readonly missing: readonly SolutionStep[];
  /** The operator's actions that the solution does not have. */
  readonly extra: readonly OperatorAction[];
}

/** Compares with the solution that the operator came closest to. */
export function compareSteps(
  actions: readonly OperatorAction[],
  solutions: readonly (readonly SolutionStep[])[],
): StepComparison {
  const comparisons = solutions.map((solution): StepComparison => {
    const steps = solution.map((wanted) => ({
      wanted,
      attempts: actions.filter((taken) => isSameStep(wanted, taken)),
    }));
    // One edit in a shell can change several settings, but adding a member twice takes two steps.
    const needed = (at: number) => {
      const { wanted } = steps[at] ?? {};
      const isRepeatable = wanted?.command === 'change.start' && wanted.members.length === 0;
      return isRepeatable ? solution.slice(0, at + 1).filter((other) => isSameStep(wanted, other)).length : 1;
    };
    return {
      steps,
      missing: steps.filter(({ attempts }, at) => attempts.length < needed(at)).map(({ wanted }) => wanted),
      extra: actions.filter((taken) => !steps.some(({ attempts }) => attempts.includes(taken))),
    };
  });
  const distance = ({ missing, extra }: StepComparison) => missing.length + extra.length;
  return (
    comparisons.toSorted((a, b) => distance(a) - distance(b))[0] ?? { steps: [], missing: [], extra: actions }
  );
}
