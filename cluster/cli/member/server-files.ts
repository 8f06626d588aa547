/** `server files|cat|set|write|copy|move-aside|move-back|shell`: works on the directory of a ZooKeeper server. */
import type { Command } from 'commander';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { ok } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { muster } from '../shared/wording.ts';
import { parseMember } from './members.ts';

interface SetOptions extends InstanceOptions {
  readonly jvm?: true;
}

export function addServerFileCommands(program: Command): void {
  const server = program.command('server').description('work on the files of an Apache ZooKeeper server');
  const add = (name: string, description: string, example: string) =>
    withInstanceOptions(server.command(name))
      .description(description)
      .argument('<member>', 'server id', parseMember)
      .addHelpText('after', `\nExample:\n  $ ${muster()} server ${name} ${example}`);
  add('shell', "print the command that opens a shell with ZooKeeper's tools", '2').action((member, options) =>
    run('serverFile.shell', { member }, { options, describe: ({ command }) => command }),
  );
  add('files', 'list the configuration, data and log files', '2').action((member, options) =>
    run('serverFile.list', { member }, { options, describe: listingText }),
  );
  add('cat', 'print a text file', '2 conf/zoo.cfg')
    .argument('<path>', "path within the server's directory")
    .action((member, path, options) =>
      run('serverFile.read', { member, path }, { options, describe: ({ text }) => text.trimEnd() }),
    );
  add('set', 'set a property in conf/zoo.cfg; it takes effect at the next start', '2 initLimit 40')
    .argument('<name>', 'property name')
    .argument('[value]', 'new value; omit it to remove the property')
    .option('--jvm', 'set a Java system property in conf/java.env, such as jute.maxbuffer')
    .action((member: number, name: string, ...[value = null, options]: [string | null, SetOptions]) => {
      const file = options.jvm ? 'java.env' : 'zoo.cfg';
      const describe = () => `Saved conf/${file}. Apply it with: ${muster()} restart ${member}`;
      return run('serverFile.set', { member, file, name, value }, { options, describe });
    });
  add('write', 'replace the content of myid or an epoch file', '2 data/myid 2')
    .argument('<path>', "path within the server's directory")
    .argument('<text>', 'new content')
    .action((member: number, path: string, ...[text, options]: [string, InstanceOptions]) =>
      run('serverFile.write', { member, path, text }, { options, describe: () => `Saved ${path}.` }),
    );
  add('copy', 'copy a file or folder to the aside folder, or from another server', '2 data')
    .argument('<path>', "path within the server's directory")
    .option('--from <member>', 'copy version-2 or one of its files from this server', parseMember)
    .action(
      (member: number, path: string, { from, ...options }: InstanceOptions & { readonly from?: number }) => {
        const output = { options, describe: (copy: { readonly path: string }) => `Copied to ${copy.path}.` };
        return from === undefined
          ? run('serverFile.copyAside', { member, path }, output)
          : run('serverFile.copyFrom', { member, path, from }, output);
      },
    );
  const describe = ({ path }: { readonly path: string }) => `Moved to ${path}.`;
  add('move-aside', 'move a file or folder of a stopped server to its aside folder', '2 data/version-2')
    .argument('<path>', "path within the server's directory")
    .action((member, path, options) => run('serverFile.moveAside', { member, path }, { options, describe }));
  add('move-back', 'undo move-aside', '2 aside/2026-01-31T120000000Z/data/version-2')
    .argument('<path>', 'path that move-aside printed')
    .action((member, path, options) => run('serverFile.moveBack', { member, path }, { options, describe }));
  add('make-writable', 'give the owner write permission for a file or folder', '2 data/version-2')
    .argument('<path>', "path within the server's directory")
    .action((member, path, options) =>
      run('serverFile.makeWritable', { member, path }, { options, describe: () => `${path} is writable.` }),
    );
}

function run<Name extends Extract<CommandName, `serverFile.${string}`>>(
  name: Name,
  input: CommandInput<Name>,
  { options, describe }: { readonly options: InstanceOptions; describe(output: CommandOutput<Name>): string },
): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const response = await send(name, input);
    if (!response.ok) return response;
    const output: object | null = response.value;
    printResult(formatOf(options), {
      human: describe(response.value),
      json: { ...output },
    });
    return ok(null);
  });
}

function listingText({
  directory,
  entries,
  isCut,
  pendingSettings = [],
}: CommandOutput<'serverFile.list'>): string {
  const rows = entries.map(({ path, kind, sizeBytes, modifiedAtMs, isReadOnly }) => [
    `${path}${kind === 'folder' ? '/' : ''}${isReadOnly === true ? ' (read-only)' : ''}`,
    kind === 'file' ? sizeText(sizeBytes) : '',
    new Date(modifiedAtMs).toLocaleString('sv-SE'),
  ]);
  const note = isCut ? [`Only the first ${entries.length} entries are shown.`] : [];
  if (pendingSettings.length > 0)
    note.push(
      '',
      `These changes to conf/zoo.cfg take effect at the next start: ${pendingSettings.join(', ')}`,
    );
  return [directory, '', table([['path', 'size', 'modified'], ...rows]), ...note].join('\n');
}
