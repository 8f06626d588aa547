/** A URL or `-` in place of a file or folder would otherwise become the name of a local one. */
import { type Command, Option } from 'commander';
import { UsageError } from './shared/usage-error.ts';
import { cliMessage } from './shared/wording.ts';

const namesPath = /[<[](?:files?|folder)(?:\.{3})?[>\]]/;

/** These options take copies of a server's files. The `--from` of `doctor` also takes the servers themselves. */
const namesCopies = (command: Command, { flags }: Option) =>
  /^--(?:dir|logs|verify) /.test(flags) ||
  (flags.startsWith('--from <paths') && !['doctor', 'diagnose'].includes(command.name()));

const howToCopy = cliMessage`Copy the files of a server with \`muster collect --with-data | ssh HOST sh > zk.tar.gz\`, and name that archive`;

function checkCopies(command: Command): void {
  for (const option of command.options.filter((it) => namesCopies(command, it)))
    command.on(`option:${option.name()}`, (text: string) => {
      if (/^[a-z][\w+.-]+:\/\//i.test(text))
        throw new UsageError(cliMessage`${option.long} reads local files. ${howToCopy}.`);
    });
  const has = (name: string) => command.options.some(({ long }) => long === name);
  if (!has('--dir') || has('--connection')) return;
  command.addOption(new Option('--connection <name>').hideHelp()).on('option:connection', () => {
    throw new UsageError(
      cliMessage`ZooKeeper does not give this information to a client. ${howToCopy} with --dir.`,
    );
  });
}

/** `-` is allowed if the description of the option or argument says what it means. */
export function checkLocalPaths(command: Command): void {
  command.commands.forEach(checkLocalPaths);
  checkCopies(command);
  const check = (label: string, description: string, value: unknown): void => {
    for (const text of [value].flat().filter((it) => typeof it === 'string')) {
      // The rest of a URL may have a password.
      const [scheme] = /^[a-z][\w+.-]+:\/\//i.exec(text) ?? [];
      if (scheme !== undefined) command.error(`${label} must be a local path, not a URL (${scheme})`);
      if (text === '-' && !description.includes('- for standard'))
        command.error(`${label} cannot be -; write ./- for a file of that name`);
    }
  };
  for (const option of command.options.filter(({ flags }) => namesPath.test(flags)))
    command.on(`option:${option.name()}`, (text) => check(`${option.long}`, option.description, text));
  command.hook('preAction', (_, running) => {
    if (running !== command) return;
    for (const [index, argument] of command.registeredArguments.entries()) {
      const label = `<${argument.name()}>`;
      const texts = command.args.slice(index, argument.variadic ? undefined : index + 1);
      if (namesPath.test(label)) check(label, argument.description, texts);
    }
  });
}
