import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { commandsText } from '#api/findings/actions.ts';
import { createProgram } from '../program.ts';
import { printResult, reportFailure, usageFailure } from './outcome.ts';
import { cliMessage, shown } from './wording.ts';
import { fitTerminal } from './wrap.ts';

const installed = 'node /x/muster.js';
const usersText = 'first, muster status, then `muster up`\n  muster stop 1';

beforeEach(() => {
  vi.stubEnv('MUSTER_COMMAND', installed);
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

function capture(stream: NodeJS.WriteStream): () => string {
  const write = vi.spyOn(stream, 'write').mockReturnValue(true);
  return () => write.mock.calls.map(([text]) => text).join('');
}

it("prints a user's text unchanged", () => {
  const output = capture(process.stdout);
  printResult('human', { human: usersText, json: {} });
  expect(output()).toBe(`${usersText}\n`);
});

it("gives a failure the installed command, but not its JSON or the user's text in it", () => {
  const [output, errors] = [capture(process.stdout), capture(process.stderr)];
  reportFailure(usageFailure(usersText, cliMessage`Run \`muster get ${usersText}\`.`), 'json');
  expect(errors()).toBe(`muster: ${usersText}\n  Run \`${installed} get ${usersText}\`.\n`);
  expect(JSON.parse(output()).error).toMatchObject({
    what: usersText,
    todo: `Run \`muster get ${usersText}\`.`,
  });
});

it("gives the installed command to a finding's advice", () => {
  expect(shown(commandsText(['start 2']))).toBe(`Command: \`${installed} start 2\`.`);
});

it.each([
  `Start it again with \`${installed} member replace 2\`, and wait.`,
  `To undo the write: ${installed} member replace 2`,
  `  run  ${installed} member replace 2`,
  `  ${installed} member replace 2`,
])('keeps the command of %j on one line', (line) => {
  expect(fitTerminal(line, { columns: 30 })).toContain(`${installed} member replace 2`);
});

const bareCommand = /(?<![\w./-])muster(?: [a-z-]| ?\$\{|', )/;

it('shows the installed command in all help', async () => {
  const lines: string[] = [];
  const commands = [await createProgram(async () => undefined)];
  for (const command of commands) {
    commands.push(...command.commands);
    command.configureOutput({ writeOut: (text) => lines.push(...text.split('\n')) }).outputHelp();
  }
  expect(lines).toContain(`    $ ${installed} drill run D01`);
  expect(lines.filter((line) => bareCommand.test(line))).toEqual([]);
});

it('finds no literal command in the source of the CLI outside cliMessage', () => {
  const folder = join(import.meta.dirname, '..');
  const literals = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !/\.test\.ts$|testing/.test(file))
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').split('\n'))
    .map((line) => line.replace(/^\s*(?:\/?\*|\/\/).*|cliMessage`(?:\\.|[^`\\])*`/g, '').trim())
    .filter((line) => bareCommand.test(line.replaceAll(String.raw`\n`, ' ')));
  // These are the titles of the files that `test` writes.
  expect(literals).toEqual([
    expect.stringContaining('<testsuite name="muster test"'),
    expect.stringContaining('title: `muster test: '),
  ]);
});
