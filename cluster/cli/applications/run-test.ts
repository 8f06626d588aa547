/** Runs `muster test`, shows its progress, and prints and saves its result. */

import { accessSync, constants, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { defaultEngine } from '../../api/engine/engines.ts';
import { durationText } from '../../base/duration-text.ts';
import { CommandTest } from '../../features/practice/application-test/command-test.ts';
import { controlName } from '../../features/practice/application-test/rules/rounds.ts';
import { errorText } from '../../i18n/error.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printError,
  printLine,
  printResult,
  reportFailure,
  showStatus,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { interruptedCode, stopSignals } from '../shared/stop-signals.ts';
import { textWidth } from '../shared/wrap.ts';
import { junitXml } from './result-junit.ts';
import { resultPage } from './result-page.ts';
import { resultText } from './result-text.ts';
import { TemporaryEnsembles } from './temporary-ensembles.ts';
import { repeatCommand, type TestOptions } from './test-options.ts';
import { statusTexts, type TestResult } from './test-result.ts';

export async function runTest(command: readonly string[], options: TestOptions): Promise<void> {
  const format = formatOf(options);
  const mistake = checkFiles(options);
  if (mistake !== null) return reportFailure(mistake, format);
  const startedMs = performance.now();
  const controller = new AbortController();
  const signals = stopSignals();
  void signals.requested.then(() => controller.abort());
  const ensembles = new TemporaryEnsembles(options, controller.signal);
  const test = createTest(command, { options, ensembles, signal: controller.signal });
  const ran = await test.run().finally(() => ensembles.close().finally(signals.release));
  const error = ran.ok ? null : 'exit' in ran.error ? ran.error : toCliFailure(ran.error);
  const result: TestResult = {
    isPassed: test.rounds.every(({ status }) => status === 'passed'),
    command,
    engine: options.engine ?? defaultEngine,
    instances: options.instances ?? 1,
    sessionTimeoutMs: test.sessionTimeoutMs,
    durationMs: Math.round(performance.now() - startedMs),
    rounds: test.rounds.map((round) => ({ ...round, repeat: repeatCommand(round.name, command, options) })),
  };
  // The files are also written after an error, so that those of an earlier run are not taken for this one's.
  const failure = [
    error,
    save(options.junit, () => junitXml(result)),
    save(options.report, () => resultPage(result)),
  ].find((it) => it !== null);
  if (format === 'human' && (error === null || test.rounds.length > 1)) printLine(`\n${resultText(result)}`);
  if (failure !== undefined) return reportFailure(failure, format);
  if (format === 'json') printResult(format, { human: '', json: { ...result } });
  if (!result.isPassed) process.exitCode = controller.signal.aborted ? interruptedCode : exitCodes.refused;
}

function createTest(
  command: readonly string[],
  {
    options,
    ensembles,
    signal,
  }: { options: TestOptions; ensembles: TemporaryEnsembles; signal: AbortSignal },
): CommandTest<CliFailure> {
  let position = '';
  let isFollowed = options.only !== controlName;
  const test: CommandTest<CliFailure> = new CommandTest({
    command,
    signal,
    instances: options.instances ?? 1,
    restart: options.restart === true,
    probe: options.probe ?? null,
    timeoutMs: options.timeout ?? null,
    only: options.only ?? null,
    openEnsemble: () => ensembles.open({ isFollowed }),
    onStart({ name, title }, total) {
      const number = test.rounds.length + 1;
      position = total === null ? `[${number}]` : `[${number}/${total}]`;
      isFollowed &&= number !== total;
      const line = `${position} ${name}: ${title}…`;
      if (process.stderr.isTTY) showStatus(line.slice(0, textWidth() - 1));
      else if (total === null) printError(line);
    },
    onResult: ({ name, status, durationMs }) =>
      printError(`${position} ${name}: ${statusTexts[status]} (${durationText(durationMs)})`),
  });
  return test;
}

/** A test takes minutes, so a file that cannot be used is reported before it starts. */
function checkFiles({ junit, report, import: input }: TestOptions): CliFailure | null {
  const files = [junit, report, input].flatMap((file) => (file === undefined ? [] : resolve(file)));
  if (new Set(files).size < files.length)
    return usageFailure('--junit, --report and --import name the same file.', 'Give each its own file.');
  for (const file of [junit, report]) {
    if (file === undefined) continue;
    try {
      const stats = statSync(resolve(file), { throwIfNoEntry: false });
      if (stats?.isDirectory()) return writeFailure(file, 'it is a folder');
      accessSync(stats === undefined ? dirname(resolve(file)) : file, constants.W_OK);
    } catch (failure) {
      return writeFailure(file, errorText(failure));
    }
  }
  return null;
}

function save(file: string | undefined, render: () => string): CliFailure | null {
  if (file === undefined) return null;
  const content = render();
  try {
    writeFileSync(file, content);
    return null;
  } catch (failure) {
    return writeFailure(file, errorText(failure));
  }
}

function writeFailure(file: string, problem: unknown): CliFailure {
  return {
    exit: exitCodes.refused,
    code: 'operationFailed',
    what: `Cannot write ${file}: ${problem}.`,
    meaning: '',
    todo: 'Name a file in a folder that exists and is writable.',
    facts: { file },
  };
}
