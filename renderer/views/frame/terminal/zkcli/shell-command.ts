/** Types and helpers shared by shell commands. */
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Operations } from '#renderer/bridge/operations.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { Failure } from '#renderer/store/failure.ts';
import type { ShellArguments } from './parse-arguments.ts';

/** `refused` is a server error; `usage` and `mistake` are input errors. */
export type ShellFailure =
  | {
      readonly kind: 'refused';
      readonly failure: Failure;
      readonly path: string;
      readonly warnings?: readonly string[];
    }
  | { readonly kind: 'usage' }
  | { readonly kind: 'mistake'; readonly hint: LabelKey };

export type ShellResult = Result<readonly string[], ShellFailure>;
export type SendRequest = Operations['sendCommand'];

export interface ShellCommand {
  /** Usage line in zkCli.sh format. */
  readonly usage: string;
  readonly help: LabelKey;
  /** Accepted options in getopt syntax, such as `sv:`. */
  readonly options: string;
  readonly run: (args: ShellArguments, sendCommand: SendRequest) => Promise<ShellResult>;
}

export const usageError = fail({ kind: 'usage' } as const);

/** Wraps a command whose first operand is a znode path, validating the path first. */
export function withPath(
  run: (path: string, args: ShellArguments, sendCommand: SendRequest) => Promise<ShellResult>,
): ShellCommand['run'] {
  return async (args, sendCommand) => {
    const [path] = args.operands;
    if (path === undefined) return usageError;
    if (!path.startsWith('/')) return fail({ kind: 'mistake', hint: 'shell.pathNeeded' });
    return run(path.length > 1 ? path.replace(/\/$/, '') : path, args, sendCommand);
  };
}

export function toShellResult<Value>(
  path: string,
  outcome: Result<Value, Failure>,
  format: (value: Value) => readonly string[],
): ShellResult {
  return outcome.ok ? ok(format(outcome.value)) : fail({ kind: 'refused', failure: outcome.error, path });
}

export function warningLines(warnings: readonly TreeWarning[] = []): readonly string[] {
  return warnings.map(({ text }) => String(text));
}
