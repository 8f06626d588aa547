/** The state of a shell at one point of a script. It is immutable, so both sides of a condition can continue from it. */
import type { Function as FunctionDefinition } from 'unbash';
import { dependingOn, either, literal, noOrigins, type Origins, union, type Value } from './values.ts';

export interface Shell {
  readonly variables: ReadonlyMap<string, Value>;
  readonly exported: ReadonlySet<string>;
  readonly functions: ReadonlyMap<
    string,
    { readonly body: FunctionDefinition['body']; readonly file: string }
  >;
  /** `$1` and the following. */
  readonly parameters: readonly Value[];
  /** The letters of `set`, and the names of `shopt`. */
  readonly options: ReadonlySet<string>;
  /** What the shell has printed within a command substitution. */
  readonly output: Value;
  /** The changes on which it depends that this point is reached. */
  readonly control: Origins;
}

/** The state after a command, for each exit status. Null if that status is impossible. */
export interface Ending {
  readonly succeeded: Shell | null;
  readonly failed: Shell | null;
}

export const unreachable: Ending = { succeeded: null, failed: null };

/** An undefined result is unknown. */
export const endWith = (shell: Shell | null, isSuccess?: boolean): Ending => ({
  succeeded: isSuccess === false ? null : shell,
  failed: isSuccess === true ? null : shell,
});

export const isFailure = ({ succeeded, failed }: Ending): boolean => succeeded === null && failed !== null;

export const mapEnding = ({ succeeded, failed }: Ending, change: (shell: Shell) => Shell): Ending =>
  succeeded === failed
    ? endWith(succeeded && change(succeeded))
    : { succeeded: succeeded && change(succeeded), failed: failed && change(failed) };

export const newShell = (environment: ReadonlyMap<string, Value>): Shell => ({
  variables: environment,
  exported: new Set(environment.keys()),
  functions: new Map(),
  parameters: [],
  options: new Set(),
  output: literal(''),
  control: noOrigins,
});

export const environmentOf = ({ variables, exported }: Shell): ReadonlyMap<string, Value> =>
  new Map([...variables].filter(([name]) => exported.has(name)));

export const withVariable = (shell: Shell, name: string, value: Value): Shell => ({
  ...shell,
  variables: new Map(shell.variables).set(name, dependingOn(value, shell.control)),
  exported: shell.options.has('a') ? new Set(shell.exported).add(name) : shell.exported,
});

const eitherOrEmpty = (left = literal(''), right = literal('')) =>
  left === right ? left : either(left, right);

function mergeTwo(left: Shell | null, right: Shell | null): Shell | null {
  if (left === null || right === null || left === right) return left ?? right;
  const names = new Set([...left.variables.keys(), ...right.variables.keys()]);
  return {
    variables: new Map(
      [...names].map((name) => [name, eitherOrEmpty(left.variables.get(name), right.variables.get(name))]),
    ),
    exported: new Set([...left.exported, ...right.exported]),
    functions: new Map([...left.functions, ...right.functions]),
    parameters: Array.from(
      { length: Math.max(left.parameters.length, right.parameters.length) },
      (_, index) => eitherOrEmpty(left.parameters[index], right.parameters[index]),
    ),
    options: new Set([...left.options, ...right.options]),
    output: eitherOrEmpty(left.output, right.output),
    control: union(left.control, right.control),
  };
}

/** A state that stands for any of these states. */
export const merge = (...shells: readonly (Shell | null)[]): Shell | null => shells.reduce(mergeTwo, null);

export const mergeEndings = (...endings: readonly Ending[]): Ending => ({
  succeeded: merge(...endings.map(({ succeeded }) => succeeded)),
  failed: merge(...endings.map(({ failed }) => failed)),
});

export const afterAny = ({ succeeded, failed }: Ending): Shell | null => merge(succeeded, failed);
