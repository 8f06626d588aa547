/** `test`: runs an application through a list of faults on temporary ensembles. */

import { type Command, InvalidArgumentError } from 'commander';
import { fixedRoundNames, roundNames } from '../../features/practice/application-test/rules/rounds.ts';
import { withEngineOptions } from '../ensemble/engine-options.ts';
import { integerParser, parseDuration } from '../shared/option-values.ts';
import type { TestOptions } from './test-options.ts';

const instancesMax = 32;
const timeoutMs = { min: 1_000, max: 3_600_000 };

const help = `
{connect} in an argument, and the variable MUSTER_CONNECT, give the connection string. No shell reads the arguments.
MUSTER_INSTANCE is the number of the instance, from 1.

The first round is the control, without a fault. The others are disconnect, leader, expire, cut, quorum, and one lost
reply for each kind of request, such as lose-create-ephemeral. Each has a fresh ensemble and fresh processes. A round
passes if the application again holds and does what it did in the control. The exit code is 0 only if all rounds pass.

Examples:
  $ muster test -- python3 worker.py {connect}
  $ muster test --instances 2 --junit rounds.xml --report rounds.html -- java -jar service.jar
  $ muster test --only expire --restart -- ./service --zookeeper {connect}`;

export function addTestCommand(program: Command): void {
  const command = program
    .command('test')
    .description('find the faults from which your application does not recover')
    .usage('[options] -- <command...>')
    .argument('<command...>', 'the program and its arguments, after --')
    .option(
      '--instances <count>',
      'number of processes to run (default: 1)',
      integerParser({ min: 1, max: instancesMax }),
    )
    .option('--import <file>', 'start each round with the znodes of this export')
    .option('--only <round>', 'run only the control and this round', parseRound)
    .option('--restart', 'restart a process that ends, as a service manager would')
    .option('--probe <command>', 'a shell command that must succeed at the end of each round', parseProbe)
    .option(
      '--timeout <duration>',
      'time to connect (default: 30s) and to recover (default: two session timeouts, at least 20s)',
      parseTimeout,
    )
    .option('--junit <file>', 'save the result as JUnit XML')
    .option('--report <file>', 'save the result as an HTML page, with the timeline of each failed round')
    .option('--json', 'print the result as JSON');
  withEngineOptions(command)
    .addHelpText('after', help)
    .action(async (words: readonly string[], options: TestOptions) => {
      if (words[0] === '') command.error('The name of the program is empty');
      await (await import('./run-test.ts')).runTest(words, options);
    });
}

function parseRound(text: string): string {
  if (roundNames.includes(text)) return text;
  throw new InvalidArgumentError(
    `Expected ${fixedRoundNames.join(', ')}, or a lost reply from the table of a full run, such as lose-create-ephemeral.`,
  );
}

function parseProbe(text: string): string {
  if (text.trim() !== '') return text;
  throw new InvalidArgumentError('Expected a shell command.');
}

function parseTimeout(text: string): number {
  const ms = parseDuration(text);
  if (ms >= timeoutMs.min && ms <= timeoutMs.max) return ms;
  throw new InvalidArgumentError('Expected a duration from 1s to 1h.');
}
