/** Output and exit codes shared by all commands. */

import type { ApiError } from '#api/errors.ts';
import { isLoginProblem } from '#api/remote/session-problem.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { escapeControls } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { shown } from './wording.ts';
import { fitTerminal } from './wrap.ts';

/** Documented in `muster --help`. */
export const exitCodes = {
  ok: 0,
  refused: 1,
  usage: 2,
  noInstance: 3,
  cannotServe: 4,
  alreadyRunning: 5,
} as const;
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** `muster check` has its own exit codes. */
export const checkExitCodes = { ok: 0, illegal: 1, unknown: 2, badInput: 3 } as const;

/**
 * `what` is the error, `meaning` its consequence (may be empty) and `todo` the next step. All but `exit` is
 * JSON output.
 */
export interface CliFailure {
  readonly exit: ExitCode;
  readonly code: string;
  readonly what: DisplayText;
  readonly meaning: DisplayText;
  readonly todo: DisplayText;
  readonly facts: Readonly<Record<string, DisplayText | number | boolean | null>>;
}

export type Format = 'human' | 'json';

export interface FormatOptions {
  readonly json?: boolean;
}

export function formatOf(options: FormatOptions): Format {
  return options.json === true ? 'json' : 'human';
}

interface StaleSource {
  readonly connection: string;
  readonly server: string;
  readonly reason: 'readOnly';
}

/** Like the exit code, this belongs to the process. */
const staleSources: StaleSource[] = [];

/** Warns on standard error that the command has read data that may be old, and adds `stale` to its JSON. */
export function markStale(source: StaleSource): void {
  if (
    staleSources.some(
      ({ connection, server }) => connection === source.connection && server === source.server,
    )
  )
    return;
  staleSources.push(source);
  printError(
    `Warning: ${source.server} has no quorum and is in read-only mode. Its data may be out of date.`,
  );
}

const treeWarnings: TreeWarning[] = [];

/** A drill's prompt runs several commands in one process. */
export function clearWarnings(): void {
  staleSources.length = 0;
  treeWarnings.length = 0;
}

/** Warns that the command has read files that lack transactions, adds `warnings` to its JSON and sets the exit code. */
export function markIncomplete(warnings: readonly TreeWarning[]): void {
  for (const warning of warnings) {
    if (treeWarnings.some(({ text }) => shown(text) === shown(warning.text))) continue;
    treeWarnings.push(warning);
    printError(fitTerminal(`Warning: ${shown(warning.text)}`, process.stderr));
    process.exitCode = exitCodes.refused;
  }
}

let shownStatus: string | null = null;

/** Overwrites the current line of a terminal. Null or any other output clears it. */
export function showStatus(text: string | null): void {
  if (process.stderr.isTTY && text !== shownStatus) process.stderr.write(`\r\u001b[K${text ?? ''}`);
  shownStatus = text;
}

function printJson(fields: object): void {
  const stale = staleSources.length > 0 && { stale: staleSources };
  printLine(
    JSON.stringify({ ...fields, ...stale, ...(treeWarnings.length > 0 && { warnings: treeWarnings }) }),
  );
}

/** Prints `human` wrapped to the terminal, or `{"ok":true,…}` on one line. */
export function printResult(
  format: Format,
  result: {
    readonly human: string;
    readonly json: Readonly<Record<string, unknown>>;
  },
): void {
  if (format === 'json') printJson({ ok: true, ...result.json });
  else if (result.human !== '') printLine(fitTerminal(result.human, process.stdout));
}

/** Prints a failure to standard error, and as JSON to standard output if requested. Sets the exit code. */
export function reportFailure(failure: CliFailure, format: Format): void {
  const { exit, ...error } = failure;
  if (format === 'json') printJson({ ok: false, error });
  const text = `muster: ${failureLines(error).join('\n')}`;
  printError(fitTerminal(text, process.stderr));
  process.exitCode = exit;
}

/** Kept in JSON output; in text it would only repeat the first line. */
const usageMeaning = 'The command line is invalid.';

export function failureLines({
  what,
  meaning,
  todo,
}: Pick<CliFailure, 'what' | 'meaning' | 'todo'>): readonly string[] {
  const details = [meaning, todo].map(shown).filter((line) => line !== '' && line !== usageMeaning);
  return [shown(what), ...details.map((line) => `  ${line}`)];
}

let printedAtMs = 0;

/** The time since the last line of output, or since the start. */
export const silenceMs = (): number => performance.now() - printedAtMs;

export function printLine(line: string): void {
  showStatus(null);
  printedAtMs = performance.now();
  process.stdout.write(`${escapeControls(line)}\n`);
}

export function printError(line: string): void {
  showStatus(null);
  printedAtMs = performance.now();
  process.stderr.write(`${escapeControls(line)}\n`);
}

/** A usage error that Commander cannot detect. */
export function usageFailure(what: DisplayText, todo: DisplayText): CliFailure {
  return { exit: exitCodes.usage, code: 'usage', what, meaning: usageMeaning, todo, facts: {} };
}

export function toCliFailure(error: ApiError): CliFailure {
  return { exit: exitCodeOf(error), ...error };
}

/** A server that refuses this user is available. */
const lacksCredential = (reason: unknown): boolean =>
  isLoginProblem(reason) || reason === 'authenticationRequired' || reason === 'noCertificate';

function exitCodeOf({ code, facts }: ApiError): ExitCode {
  switch (code) {
    case 'unreachable':
      return lacksCredential(facts['reason']) ? exitCodes.refused : exitCodes.cannotServe;
    case 'noQuorum':
    case 'deadline':
    case 'outcomeUnknown':
      return exitCodes.cannotServe;
    case 'invalidInput':
    case 'badArguments':
      return exitCodes.usage;
    case 'notAuthenticated':
    case 'closing':
      return exitCodes.noInstance;
    default:
      return exitCodes.refused;
  }
}
