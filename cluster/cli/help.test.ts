import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { helpWidthMax, wrapHelp } from './help.ts';
import { intendedCommand } from './intended-command.ts';
import { createProgram } from './program.ts';

const program = await createProgram(async () => undefined);

function helpLines(command: Command): readonly string[] {
  const parts: string[] = [];
  command.configureOutput({ writeOut: (text) => parts.push(wrapHelp(text)) }).outputHelp();
  return [...parts.join('').split('\n'), ...command.commands.flatMap(helpLines)];
}

it('fits the help of every command into 100 columns', () => {
  expect(helpLines(program).filter((line) => line.length > helpWidthMax)).toEqual([]);
});

it('lists every command under a heading', () => {
  expect(
    program
      .createHelp()
      .visibleCommands(program)
      .filter((command) => command.helpGroup() === '')
      .map((command) => command.name()),
  ).toEqual([]);
});

it.each([
  ['doctor docs', 'muster diagnose docs'],
  ['recover docs', 'muster recover --from docs'],
  ['recover links 2', 'muster fault repair links 2'],
  ['diagnose a:2181,b:2181', 'muster doctor --connection a:2181,b:2181'],
])('points from "%s" to "%s"', async (line, intended) => {
  expect(String((await intendedCommand(line.split(' ')))?.todo)).toContain(`\`${intended}\``);
});

it.each(['doctor', 'doctor ssh://a', 'diagnose docs', 'diagnose -', 'recover ssh://a'])(
  'runs "%s"',
  async (line) => {
    expect(await intendedCommand(line.split(' '))).toBeNull();
  },
);
