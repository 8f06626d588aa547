/** Checks that every `muster` command quoted in runbooks, drills and messages is valid. */
// @module-tag slow-file

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { engineNames } from '#api/engine/engines.ts';
import { adviceWithCommands } from '#api/findings/actions.ts';
import { remedyFor } from '#api/findings/findings.ts';
import { sampleFindings } from '#api/testing/sample-findings.ts';
import { emptyView } from '#app/testing/idle-ensemble.ts';
import { repositoryRoot } from '#build/make.js';
import { parseSource } from '#features/production/outage/hosts/sources.ts';
import { LocalizedMessage } from '#i18n/message.ts';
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

const folders = ['features/shared/runbook', 'api', 'control/supervisor', 'drills/catalogue', 'i18n/messages'];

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

/** The commands that show a message, by the first pattern that its key matches. */
const shownBy: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^plan\.unknownDeployment/, ['diagnose']],
  [
    /^incident|^runner\.|^hosts\.(?:protectedServer|possiblyProtected)|^remoteBackup\.otherHistory/,
    ['recover'],
  ],
  [/^(?:plan|collection|diagnosis|fix|start)\.|^hosts\.helperDeclined/, ['diagnose', 'recover']],
  [/^hosts\./, ['diagnose', 'recover', 'backup take']],
  [/^remoteBackup\./, ['backup take']],
];
const dockerOptions = ['--rm', '--ulimit'];

function messagesIn(value: unknown): readonly LocalizedMessage[] {
  if (value instanceof LocalizedMessage) return [value];
  if (typeof value === 'function') return messagesIn(value(new Proxy({}, { get: () => 'X' })));
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(messagesIn) : [];
}

const catalogues = readdirSync(join(repositoryRoot, 'cluster/i18n/messages')).flatMap(
  (file) => /^(?!terms\.)[\w-]+(?=\.en\.ts$)/.exec(file) ?? [],
);
const messages = messagesIn(
  await Promise.all(catalogues.map((area) => import(`../i18n/messages/${area}.en.ts`))),
);

it('suggests an option only for a command that accepts it', () => {
  const hasOption = ({ options, commands }: Command, option: string): boolean =>
    options.some(({ long }) => long === option) || commands.some((it) => hasOption(it, option));
  const suggestions = messages.flatMap(({ key, english }) => {
    const outsideCommands = english.replace(/`([^`]*)`/g, (_, code) => (code.startsWith('--') ? code : ''));
    return (outsideCommands.match(/--[a-z][a-z-]+/g) ?? []).map((option) => ({ key, english, option }));
  });
  expect(suggestions.length).toBeGreaterThan(30);
  const invalid = suggestions.filter(({ key, english, option }) => {
    const accepts = (line: string) => validateCommand(`${line.replace(/ --.*/, '')} ${option}`) === null;
    if (dockerOptions.includes(option) || commandsInText(english).some(accepts)) return false;
    const [, commands] = shownBy.find(([pattern]) => pattern.test(key)) ?? [];
    return !(commands?.every((name) => accepts(`muster ${name}`)) ?? hasOption(program, option));
  });
  expect(invalid).toEqual([]);
});

it('suggests only parameters that a source accepts', () => {
  const parameters = messages.flatMap(({ english }) => english.match(/(?<=`)\?\w+=[^`]+/g) ?? []);
  const isAccepted = (parameter: string) =>
    ['ssh://a', 'k8s://a/b'].some(
      (source) => parseSource(source + parameter.replace('PATH', '/a').replace('NAME', 'a')).ok,
    );
  expect(parameters.length).toBeGreaterThan(3);
  expect(parameters.filter((it) => !isAccepted(it))).toEqual([]);
});
