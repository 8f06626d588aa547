/** What people are told to type exists: every command between backticks, with its flags and its arguments. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { repositoryRoot } from '../../build/make.js';
import { createProgram } from './program.ts';

const program = createProgram(async () => undefined);

/** What is wrong with a command line; null: nothing. */
function problemOf(line: string): string | null {
  let command: Command = program;
  const words = line.split(/\s+/).slice(1);
  while (command.commands.length > 0 && words.length > 0 && !words[0]?.startsWith('-')) {
    const name = words.shift() ?? '';
    const next = command.commands.find((one) => one.name() === name || one.aliases().includes(name));
    if (next === undefined) return `there is no ${name}`;
    command = next;
  }
  let given = 0;
  while (words.length > 0) {
    const word = words.shift() ?? '';
    if (!word.startsWith('--')) given += 1;
    else if (word !== '--help') {
      const option = command.options.find(({ long }) => long === word);
      if (option === undefined) return `there is no ${word}`;
      if (option.required) words.shift();
    }
  }
  const known = command.registeredArguments;
  const isVariadic = known.some(({ variadic }) => variadic);
  return given > known.length && !isVariadic ? `${given} arguments` : null;
}

function linesIn(file: string): readonly string[] {
  // Values that a program fills in.
  const text = readFileSync(file, 'utf8').replace(/\$\{[^{}]*\}/g, 'X');
  return [...text.matchAll(/`(muster\s[^`\\]+)/g)].map(([, line = '']) => line);
}

/** Where people are told what to do. */
const folders = ['runbook', 'api', 'supervisor', 'drill/catalogue'];

it('names no command that is not there', () => {
  const files = folders.flatMap((folder) => {
    const path = join(repositoryRoot, 'cluster', folder);
    return readdirSync(path, { recursive: true, encoding: 'utf8' }).map((file) => join(path, file));
  });
  const advising = files.filter((file) => /\.(md|ts|yaml)$/.test(file) && !file.endsWith('.test.ts'));
  const lines = [...new Set(advising.flatMap(linesIn))];
  expect(lines.length).toBeGreaterThan(100);
  const wrong = lines.map((line) => [line, problemOf(line)]).filter(([, problem]) => problem !== null);
  expect(wrong).toEqual([]);
});
