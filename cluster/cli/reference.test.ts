// @module-tag slow-file
import type { Command, Option } from 'commander';
import { expect, it } from 'vitest';
import { defaultDataFolder, hostContext } from '#control/console-server/state-folder.ts';
import { capitalize } from '#i18n/template.ts';
import { helpWidthMax } from './help.ts';
import { createProgram } from './program.ts';

const isSetting = ({ helpGroupHeading = '' }: Option) => /\bsaved\b/.test(helpGroupHeading);

const allOptions = (command: Command): readonly Option[] => [
  ...command.options,
  ...command.commands.flatMap(allOptions),
];

/** Links to the top-level commands, in the groups of `muster --help`. */
function commandIndex(program: Command): string {
  const commands = program
    .createHelp()
    .visibleCommands(program)
    .filter((command) => command.name() !== 'help');
  const rows = [...new Set(commands.map((command) => command.helpGroup()))].map((group) => {
    const names = commands.filter((command) => command.helpGroup() === group).map((it) => it.name());
    return `| ${group.replace(/:$/, '')} | ${names.map((name) => `[${name}](#muster-${name})`).join(', ')} |`;
  });
  return `| Task | Commands |\n|---|---|\n${rows.join('\n')}\n`;
}

/** A section has the whole help of its command, because an option such as `--dry-run` differs between commands. */
function sections(command: Command, name: string): readonly string[] {
  const settings = name === 'muster up' ? command.options.filter(isSetting) : [];
  for (const option of settings) option.hideHelp();
  let help = '';
  command
    .helpOption(false)
    .configureHelp({
      ...command.configureHelp(),
      // The sections that follow a group describe its commands.
      visibleCommands: () => [],
      helpWidth: helpWidthMax,
      commandDescription: () => '',
    })
    .configureOutput({
      writeOut: (text) => {
        help += text;
      },
    })
    .outputHelp();
  const summary = [
    capitalize(command.description()).replace(/\.?$/, '.'),
    ...(settings.length === 0 ? [] : ['It also takes the options of [`muster settings`](#muster-settings).']),
  ];
  return [
    `## ${name}\n\n${summary.join(' ')}\n\n\`\`\`\n${help.trim()}\n\`\`\`\n`,
    ...command.commands.flatMap((child) => sections(child, `${name} ${child.name()}`)),
  ];
}

it('keeps docs/reference/cli.md in sync with the command help', async () => {
  const program = await createProgram(() =>
    Promise.reject(new Error('Printing help must not run a command')),
  );
  const heading =
    '# CLI reference\n\nThis page is generated from the help that each command prints with `-h` or `--help`. In a usage line, `<name>` is required, `[name]` is optional, and `...` stands for several values.\n';
  for (const option of allOptions(program))
    option.description = option.description.replace(
      defaultDataFolder(hostContext()),
      "data in Muster's home",
    );
  const parts = [heading, commandIndex(program), ...sections(program, 'muster')];
  await expect(parts.join('\n')).toMatchFileSnapshot('../../docs/reference/cli.md');
});
