/** Why an operation has not succeeded. */
import type { ApiError } from '../../../api/errors.ts';
import { concatText, type DisplayText } from '../../../i18n/message.ts';
import type { CommandResult } from '../hosts/host.ts';
import { problemOf } from '../hosts/program-runner.ts';
import { refusedExitCode } from '../repair-plan/steps/shell-script.ts';

export interface Problem {
  /** `refused`: a check is false. A person can remove an `obstacle`, and must make a `manual` change. */
  readonly kind: 'refused' | 'failed' | 'obstacle' | 'manual';
  readonly text: DisplayText;
  /** The output of the command that has failed. */
  readonly output?: string;
}

/** Null means success. */
export type Attempt = Promise<Problem | null>;

export const refused = (text: DisplayText): Problem => ({ kind: 'refused', text });
export const failed = (text: DisplayText): Problem => ({ kind: 'failed', text });
export const errorProblem = ({ what, todo }: ApiError): Problem => failed(concatText`${what} ${todo}`);

/** `request` is what a person can do if the command has run and failed. */
export function commandProblem(result: CommandResult, request?: DisplayText): Problem | null {
  const { exitCode, output } = result;
  if (exitCode === 0) return null;
  if (request !== undefined && (exitCode === 1 || exitCode === 2))
    return {
      kind: 'obstacle',
      text: output.trim() === '' ? request : concatText`${request} ${problemOf(result)}`,
    };
  return exitCode === refusedExitCode ? refused(problemOf(result)) : { ...failed(problemOf(result)), output };
}
