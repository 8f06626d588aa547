/** `check`: checks a recorded history for linearizability. Needs no running instance. */

import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { getHeapStatistics } from 'node:v8';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { MalformedInput } from '#base/bytes.ts';
import { durationText } from '#base/duration-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { InputTooLarge } from '#base/text-format.ts';
import { isSameFile } from '#control/console-server/invocation.ts';
import { readTextFile } from '#engine/runtime/text-file.ts';
import { parseExactJson } from '#features/shared/checkers/exact-numbers.ts';
import type { HistoryEvent, Value } from '#features/shared/checkers/history.ts';
import { readHistory } from '#features/shared/checkers/history-read.ts';
import {
  budgetMsDefault,
  checkLinearizable,
  type LinearizabilityResult,
  type Verdict,
} from '#features/shared/checkers/linearizability/checker.ts';
import { drawFailure } from '#features/shared/checkers/linearizability/report/draw.ts';
import type { ModelName } from '#features/shared/checkers/models/model.ts';
import { modelsByName } from '#features/shared/checkers/models/registry.ts';
import { transactionOrder } from '#features/shared/checkers/transaction-order.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { integerParser, parseDuration } from '../shared/option-values.ts';
import {
  type CliFailure,
  checkExitCodes,
  type FormatOptions,
  formatOf,
  printLine,
  reportFailure,
} from '../shared/outcome.ts';
import { cliMessage, muster, shown } from '../shared/wording.ts';

/** Reading stopped at a limit of size, time or memory; the verdict is UNKNOWN. */
class LimitReached extends Error {}

const maxListedOperations = 12;

interface CheckOptions extends FormatOptions {
  readonly model: ModelName;
  readonly budget: number;
  readonly maxSize: number;
  readonly initial: Value;
  readonly html?: string;
}

const help = () => `
The file has one JSON event per line, in chronological order:
  {"process":0,"type":"invoke","f":"write","value":1,"key":"x"}
  {"process":0,"type":"ok","f":"write","value":1,"key":"x"}
"type" is invoke, ok (applied), fail (not applied) or info (unknown: may be applied at any later
time, or never). "key" is optional; each key is an independent object.
Also accepted: a JSON array, and Jepsen's history.edn and log, including independent keys
("value":[key,value]). docs/reference/histories.md defines the format and the models.

Models:
  register  read, write, cas [old,new]
  kv        get, put, append, delete, cas [old,new]
  znode     create, delete, setData, getData, exists, with versions and error codes

Exit codes:
  0  OK: linearizable
  1  ILLEGAL: not linearizable
  2  UNKNOWN: a time, size or memory limit was reached
  3  invalid file or command line

Examples:
  $ ${muster()} check history.jsonl --model register
  $ ${muster()} check history.edn --model register --json --html failure.html`;

export function addCheckCommand(program: Command): void {
  program
    .command('check')
    .description('check a recorded history for linearizability')
    .argument('<file>', 'history file, or - for standard input')
    .addOption(
      new Option('--model <model>', 'data model of the objects')
        .choices(Object.keys(modelsByName))
        .makeOptionMandatory(),
    )
    .option(
      '--budget <seconds>',
      'time limit for reading and checking, such as 30 or 2min',
      parseSeconds,
      budgetMsDefault / 1_000,
    )
    // 400 MiB is close to the longest string that Node can hold.
    .option(
      '--max-size <MiB>',
      'maximum history size; checking needs about 8 times as much memory',
      integerParser({ min: 1, max: 400 }),
      100,
    )
    .option('--initial <json>', 'initial value of every object', parseValue, null)
    .option('--html <file>', 'on ILLEGAL, write a diagram of the violation')
    .option('--json', 'print JSON')
    .addHelpText('after', help())
    .action((file: string, options: CheckOptions) => check(file, options));
}

function check(file: string, options: CheckOptions): void {
  const checked =
    options.html !== undefined && isSameFile(options.html, file)
      ? fail(fileFailure(`The diagram would replace the history ${file}.`))
      : checkFile(file, options);
  if (!checked.ok) {
    reportFailure(checked.error, formatOf(options));
    return;
  }
  const result = checked.value;
  if (options.html !== undefined && result.failure !== null) {
    const written = writeDiagram(options.html, drawFailure(result.failure, basename(file)));
    if (!written.ok) {
      reportFailure(written.error, formatOf(options));
      return;
    }
  }
  const html = result.failure === null ? null : (options.html ?? null);
  if (formatOf(options) === 'json') printLine(JSON.stringify(asJson(result, html)));
  else printLine(asText(result, html));
  process.exitCode = checkExitCodes[result.verdict];
}

function checkFile(file: string, options: CheckOptions): Result<LinearizabilityResult, CliFailure> {
  const { model, initial } = options;
  let startedMs = performance.now();
  try {
    const text = readText(file, options.maxSize * 2 ** 20);
    if (!text.ok) return text;
    // Waiting for a program that writes to standard input does not count.
    startedMs = performance.now();
    const events = readEvents(text.value, file, options);
    if (!events.ok) return events;
    const checked = checkLinearizable(events.value, {
      model,
      initial,
      startedMs,
      monotonicMs: () => performance.now(),
      budgetMs: options.budget * 1_000,
      ...(model === 'znode' ? { placeOf: transactionOrder(events.value) } : {}),
    });
    return checked.ok ? checked : fail(malformed(`${checked.error.place}: ${checked.error.message}`));
  } catch (failure) {
    if (!(failure instanceof LimitReached)) throw failure;
    const counts = { operations: 0, unknownOutcomes: 0, failed: 0, keys: 0, cost: 0 };
    const summary = `The history was not checked: ${failure.message}, or split it by key.`;
    const findings = { illegalKeys: [], undecidedKeys: [], failure: null };
    return ok({
      verdict: 'unknown',
      summary,
      model,
      ...counts,
      ...findings,
      tookMs: performance.now() - startedMs,
    });
  }
}

/** Preparing the search cannot be interrupted and costs about as much as reading, so reading gets only a share. */
function readEvents(
  text: string,
  file: string,
  { budget }: CheckOptions,
): Result<readonly HistoryEvent[], CliFailure> {
  const deadlineMs = performance.now() + (budget * 1_000) / 2;
  const checkLimits = (): void => {
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
    if (Math.max(used * 3, text.length * 8) > limit)
      throw new LimitReached('it does not fit in memory. Raise --max-old-space-size in NODE_OPTIONS');
    if (performance.now() > deadlineMs)
      throw new LimitReached(`it is too long for ${budget} s. Raise --budget`);
  };
  if (text.length > 2 ** 20) checkLimits();
  const read = readHistory(text, file === '-' ? 'standard input' : file, checkLimits);
  return read.ok ? ok(read.value.events) : fail(malformed(`${read.error.place}: ${read.error.message}`));
}

function readText(file: string, bytesMax: number): Result<string, CliFailure> {
  try {
    return ok(readTextFile(file === '-' ? 0 : file, bytesMax));
  } catch (failure) {
    if (failure instanceof InputTooLarge) throw new LimitReached(`${failure.message}. Raise --max-size`);
    const unread = fileFailure(cliMessage`${file} cannot be read: ${errorText(failure)}.`);
    return fail(
      failure instanceof MalformedInput
        ? { ...unread, todo: 'Correct the file, or use another copy.' }
        : unread,
    );
  }
}

function writeDiagram(file: string, html: string): Result<null, CliFailure> {
  try {
    writeFileSync(file, html);
    return ok(null);
  } catch (failure) {
    return fail(fileFailure(cliMessage`${file} cannot be written: ${errorText(failure)}.`));
  }
}

function malformed(what: string): CliFailure {
  return {
    exit: checkExitCodes.badInput,
    code: 'malformedHistory',
    what,
    meaning: 'The history is malformed and was not checked.',
    todo: cliMessage`Correct the line, or see \`muster check --help\` for the format.`,
    facts: {},
  };
}

function fileFailure(what: DisplayText): CliFailure {
  return {
    exit: checkExitCodes.badInput,
    code: 'file',
    what,
    meaning: '',
    todo: 'Check the path and its permissions.',
    facts: {},
  };
}

const verdictLabels: Readonly<Record<Verdict, string>> = { ok: 'OK', illegal: 'ILLEGAL', unknown: 'UNKNOWN' };

function asJson(result: LinearizabilityResult, html: string | null): Readonly<Record<string, unknown>> {
  const { verdict, failure, ...rest } = result;
  return { ok: verdict === 'ok', verdict: verdictLabels[verdict], ...rest, failure, html };
}

function asText(result: LinearizabilityResult, html: string | null): string {
  const { verdict, summary, failure, unknownOutcomes, failed, tookMs } = result;
  const lines = [`${verdictLabels[verdict]}: ${shown(summary)}`];
  // A history that was not read has no counts.
  if (result.operations + failed > 0)
    lines.push(
      `  ${unknownOutcomes} with unknown outcome; ${failed} failed and excluded; ${shown(durationText(tookMs))}.`,
    );
  if (failure !== null) {
    lines.push('', `Operations near the violation (${failure.window.length}):`);
    for (const operation of failure.window.slice(-maxListedOperations))
      lines.push(
        `  ${operation.isCulprit ? '→' : ' '} process ${operation.process}: ${operation.text}  (${operation.place})`,
      );
  }
  if (html !== null) lines.push('', `Diagram: ${html}`);
  return lines.join('\n');
}

function parseSeconds(text: string): number {
  const seconds = Number.isNaN(Number(text)) ? parseDuration(text) / 1_000 : Number(text);
  if (text.trim() !== '' && seconds > 0 && Number.isFinite(seconds)) return seconds;
  throw new InvalidArgumentError('Expected a positive number of seconds.');
}

function parseValue(text: string): Value {
  try {
    return parseExactJson(text);
  } catch {
    throw new InvalidArgumentError('Expected a JSON value such as 0 or "a".');
  }
}
