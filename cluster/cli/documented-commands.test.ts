/** Checks that every `muster` command quoted in runbooks, drills and messages is valid. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { repositoryRoot } from '../../build/make.js';
import { engineNames } from '../api/engines.ts';
import { adviceWithCommands } from '../api/findings/actions.ts';
import { remedyFor } from '../api/findings/findings.ts';
import { sampleFindings } from '../api/testing/sample-findings.ts';
import { emptyView } from '../app/testing/idle-ensemble.ts';
import { createProgram } from './program.ts';

const program = await createProgram(async () => undefined);

/** Returns null for a valid command line. */
function validateCommand(line: string): string | null {
  let command: Command = program;
  const words = line
    .replace(/ \| .*/s, '')
    .split(/\s+/)
    .slice(1);
  while (command.commands.length > 0 && words.length > 0 && !words[0]?.startsWith('-')) {
    const name = words.shift() ?? '';
    const next = command.commands.find(
      (candidate) => candidate.name() === name || candidate.aliases().includes(name),
    );
    if (next === undefined) return `unknown command ${name}`;
    command = next;
  }
  let argumentCount = 0;
  while (words.length > 0) {
    const word = words.shift() ?? '';
    if (!word.startsWith('--')) argumentCount += 1;
    else if (word !== '--help') {
      const option = command.options.find(({ long, short }) => long === word || short === word);
      if (option === undefined) return `unknown option ${word}`;
      if (option.required) words.shift();
    }
  }
  const declared = command.registeredArguments;
  const isVariadic = declared.some(({ variadic }) => variadic);
  return argumentCount > declared.length && !isVariadic ? `${argumentCount} arguments` : null;
}

function commandsIn(file: string): readonly string[] {
  // Replace template placeholders.
  return commandsInText(readFileSync(file, 'utf8').replace(/\$?\{[^{}]*\}/g, 'X'));
}

function commandsInText(text: string): readonly string[] {
  return [...text.matchAll(/`(muster\s[^`\\]+)/g)].map(([, line = '']) => line);
}

const folders = ['features/runbook', 'api', 'control/supervisor', 'drills/catalogue', 'i18n/messages'];

it('mentions only existing commands and options', () => {
  const files = folders.flatMap((folder) => {
    const path = join(repositoryRoot, 'cluster', folder);
    return readdirSync(path, { recursive: true, encoding: 'utf8' }).map((file) => join(path, file));
  });
  const sourceFiles = files.filter((file) => /\.(md|ts|yaml)$/.test(file) && !file.endsWith('.test.ts'));
  const lines = [...new Set(sourceFiles.flatMap(commandsIn))].filter((line) => line !== 'muster X');
  expect(lines.length).toBeGreaterThan(100);
  const invalid = lines
    .map((line) => [line, validateCommand(line)])
    .filter(([, problem]) => problem !== null);
  expect(invalid).toEqual([]);
});

it('shows the actions of every finding as existing commands', () => {
  const advice = engineNames.flatMap((engine) =>
    sampleFindings.map((finding) => {
      const remedy = remedyFor(finding, { ...emptyView, engine });
      return String(adviceWithCommands(remedy));
    }),
  );
  const lines = [...new Set(advice.flatMap(commandsInText))];
  expect(lines.length).toBeGreaterThan(15);
  expect(lines.filter((line) => validateCommand(line) !== null)).toEqual([]);
});
