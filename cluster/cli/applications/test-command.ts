/** `test`: runs an application through a list of faults on temporary ensembles. */

import { type Command, InvalidArgumentError } from 'commander';
import { findingKinds } from '#api/faults/application-tests.ts';
import { findUnknownInstance } from '#features/practice/application-test/processes/placeholders.ts';
import { placeSeparator } from '#features/practice/application-test/rules/places.ts';
import {
  controlName,
  fixedRoundNames,
  roundNames,
} from '#features/practice/application-test/rules/rounds.ts';
import { type Acceptance, matchesPattern } from '#features/practice/application-test/rules/selection.ts';
import { withAuthenticationOptions } from '../ensemble/client-options.ts';
import { withEngineOptions } from '../ensemble/engine-options.ts';
import { integerParser, parseDuration, parseMilliseconds } from '../shared/option-values.ts';
import { muster } from '../shared/wording.ts';
import type { TestOptions } from './test-options.ts';

const instancesMax = 32;
const jobsMax = 16;
const repeatMax = 100;
const timeoutMs = { min: 1_000, max: 3_600_000 };
const sessionTimeoutMs = { min: 2_000, max: 600_000 };

const help = () => `
These placeholders are replaced in the arguments and in the shell commands. Each is also a variable, such as
MUSTER_CONNECT or MUSTER_ROUND_DIR. No shell reads the application's arguments.
  {connect}          the connection string
  {instance}         the number of the instance, from 1
  {dir}              an empty folder for this instance in this round
  {round-dir}        an empty folder that the instances share
  {port} to {port4}  free ports for this instance; {ports} lists the first port of every instance

The first round is the control, without a fault. The others are disconnect, leader, expire, cut, quorum, and a lost
reply for each kind of request and each place in the tree, such as lose-create-ephemeral and lose-getData@config. Each
has a fresh ensemble and fresh processes. A round passes if the application again holds and does what it did in the
control, and no more. In expire, the new session expires too.
The exit code is 0 only if every round passes or is skipped.

Examples:
  $ ${muster()} test -- python3 worker.py "{connect}"
  $ ${muster()} test --ready-line Started --jobs 4 --max-session-timeout 6s -- ./start.sh
  $ ${muster()} test --skip quorum --accept expire:/packages.json --junit rounds.xml -- ./start.sh`;

export function addTestCommand(program: Command): void {
  const command = program
    .command('test')
    .description('find the faults from which your application does not recover')
    .usage('[options] -- <command...>')
    .argument('<command...>', 'the program and its arguments, after --');
  withResultOptions(withRoundOptions(withApplicationOptions(command)));
  withAuthenticationOptions(withEngineOptions(command.optionsGroup('Ensemble:')))
    .option('--import <file>', 'start each round with the znodes of this export')
    .option(
      '--max-session-timeout <duration>',
      'grant no longer session timeout, which shortens the rounds (default: 40s)',
      parseSessionTimeout,
    );
  const given: (readonly string[])[] = [];
  for (const option of command.options)
    command.on(`option:${option.name()}`, (value) =>
      given.push([`${option.long}`, ...(option.required ? [value] : [])]),
    );
  command
    .addHelpText('after', help())
    .exitOverride((failure) => {
      // Commander has taken an option of the application for one of its own.
      if (failure.code === 'commander.unknownOption' && command.args[0]?.startsWith('-') === false)
        failure.message = `${failure.message.split('\n')[0]}. Put -- before ${command.args[0]}, so that the application gets its own options`;
      throw failure;
    })
    .action(async (words: readonly string[], options: TestOptions) => {
      const mistake = findMistake(words, options);
      if (mistake !== null) command.error(mistake);
      await (await import('./run-test.ts')).runTest({ command: words, given }, options);
    });
}

function withApplicationOptions(command: Command): Command {
  return command
    .optionsGroup('Application:')
    .option(
      '--instances <count>',
      'number of processes to run (default: 1)',
      integerParser({ min: 1, max: instancesMax }),
    )
    .option(
      '--setup <command>',
      'a shell command to run before each round; its sessions take no fault',
      parseCommand,
    )
    .option(
      '--ready-line <text>',
      'an instance has started once a line of its output contains this text',
      parseLine,
    )
    .option(
      '--ready-command <command>',
      'an instance has started once this shell command succeeds',
      parseCommand,
    )
    .option('--restart', 'restart a process that ends, as a service manager would')
    .option(
      '--invariant <command>',
      'a shell command that must succeed at all times after the start',
      parseCommand,
    )
    .option('--probe <command>', 'a shell command that must succeed at the end of each round', parseCommand)
    .option(
      '--timeout <duration>',
      'time to start (default: 30s, or 2min with a --ready option) and to recover (default: the requested plus the granted session timeout, at least 20s); without a --ready option, the control also lasts this long',
      parseTimeout,
    );
}

function withRoundOptions(command: Command): Command {
  return command
    .optionsGroup('Rounds:')
    .option('--only <rounds>', 'run only the control and these rounds, such as expire,cut', parseRounds)
    .option('--skip <rounds>', 'leave out these rounds, such as quorum or "lose-*"', parseRounds)
    .option(
      '--accept <round:path>',
      'accept a known finding, such as "*:/packages.json"; can be repeated',
      parseAcceptance,
    )
    .option(
      '--repeat <count>',
      'run each round this often (default: 1)',
      integerParser({ min: 1, max: repeatMax }),
    )
    .option(
      '--jobs <count>',
      'number of rounds to run side by side (default: 1)',
      integerParser({ min: 1, max: jobsMax }),
    );
}

function withResultOptions(command: Command): Command {
  return command
    .optionsGroup('Result:')
    .option('--junit <file>', 'save the result as JUnit XML')
    .option(
      '--name <name>',
      'the class name in that file (default: from the engine and the command)',
      parseLine,
    )
    .option('--report <file>', 'save the result as an HTML page, with the timeline of each failed round')
    .option('--output <folder>', 'save the whole output of each round in this folder')
    .option('--json', 'print the result as JSON');
}

function findMistake(words: readonly string[], options: TestOptions): string | null {
  const { setup, readyCommand, invariant, probe, instances = 1, skip = [] } = options;
  if (words[0] === '') return 'The name of the program is empty';
  if (skip.includes(controlName))
    return 'The control cannot be skipped, because every round is compared with it';
  const unknown = findUnknownInstance([...words, setup, readyCommand, invariant, probe].join(' '), instances);
  return unknown === undefined ? null : `${unknown} names an instance that does not exist. Check --instances`;
}

function checkRound(pattern: string): string {
  const [kind = '', place] = pattern.split(placeSeparator);
  const names = place === undefined ? roundNames : roundNames.slice(fixedRoundNames.length);
  if (place !== '' && names.some((name) => matchesPattern(kind, name))) return pattern;
  throw new InvalidArgumentError(
    `Expected ${fixedRoundNames.join(', ')}, or a lost reply from the table of a full run, such as lose-create-ephemeral.`,
  );
}

const parseRounds = (text: string, previous: readonly string[] = []): readonly string[] => [
  ...previous,
  ...text.split(',').map((name) => checkRound(name.trim())),
];

function parseAcceptance(text: string, previous: readonly Acceptance[] = []): readonly Acceptance[] {
  const [, round = '', target = ''] = /^([^:/]+):(.+)$/s.exec(text) ?? [];
  if (!target.startsWith('/') && !findingKinds.some((kind) => kind === target))
    throw new InvalidArgumentError(
      'Expected a round and a path, such as expire:/packages.json, or a round and a kind of finding, such as cut:exit.',
    );
  if (round === controlName) throw new InvalidArgumentError('A finding of the control cannot be accepted.');
  return [...previous, { round: checkRound(round), target: target.replace(/(?<=.)\/$/, '') }];
}

function parseCommand(text: string): string {
  if (text.trim() !== '') return text;
  throw new InvalidArgumentError('Expected a shell command.');
}

function parseLine(text: string): string {
  if (text.trim() !== '' && !text.includes('\n')) return text;
  throw new InvalidArgumentError('Expected a text of one line.');
}

function parseTimeout(text: string): number {
  const ms = parseDuration(text);
  if (ms >= timeoutMs.min && ms <= timeoutMs.max) return ms;
  throw new InvalidArgumentError('Expected a duration from 1s to 1h.');
}

function parseSessionTimeout(text: string): number {
  const ms = parseMilliseconds(text);
  if (ms >= sessionTimeoutMs.min && ms <= sessionTimeoutMs.max) return Math.round(ms);
  throw new InvalidArgumentError('Expected a duration from 2s to 10min.');
}
