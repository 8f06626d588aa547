/** Types and helpers shared by shell commands. */
import { fail, ok, type Result } from '../../../../cluster/base/result.ts';
import type { Operations } from '../../../bridge/operations.ts';
import type { LabelKey } from '../../../i18n/translate.ts';
import type { Failure } from '../../../store/failure.ts';
import type { ReadArguments } from './read-arguments.ts';

/** `refused` is a server error; `usage` and `mistake` are input errors. */
export type ShellFailure =
  | { readonly kind: 'refused'; readonly failure: Failure; readonly path: string }
  | { readonly kind: 'usage' }
  | { readonly kind: 'mistake'; readonly hint: LabelKey };

export type ShellAnswer = Result<readonly string[], ShellFailure>;
export type Ask = Operations['ask'];

export interface ShellCommand {
  /** Usage line in zkCli.sh format. */
  readonly usage: string;
  readonly help: LabelKey;
  /** Accepted options in getopt syntax, such as `sv:`. */
  readonly options: string;
  readonly run: (words: ReadArguments, ask: Ask) => Promise<ShellAnswer>;
}

export const usage = fail({ kind: 'usage' } as const);

/** Wraps a command whose first operand is a znode path, validating the path first. */
export function onPath(
  run: (path: string, words: ReadArguments, ask: Ask) => Promise<ShellAnswer>,
): ShellCommand['run'] {
  return async (words, ask) => {
    const [path] = words.operands;
    if (path === undefined) return usage;
    if (!path.startsWith('/')) return fail({ kind: 'mistake', hint: 'shell.pathNeeded' });
    return run(path.length > 1 ? path.replace(/\/$/, '') : path, words, ask);
  };
}

export function told<Value>(
  path: string,
  outcome: Result<Value, Failure>,
  lines: (value: Value) => readonly string[],
): ShellAnswer {
  return outcome.ok ? ok(lines(outcome.value)) : fail({ kind: 'refused', failure: outcome.error, path });
}
