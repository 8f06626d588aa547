/** `collect`: prints the script that gathers the evidence about one server. */
import { type Command, InvalidArgumentError } from 'commander';
import { type CollectSettings, collectScript } from '#features/production/outage/collection/script.ts';
import { type FormatOptions, formatOf, printResult } from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';

const help = () => `
The script only reads. It needs a POSIX shell, finds the server's files itself, and writes one archive to
standard output: logs, configuration without secrets, listings, free space, the time and the response to srvr.
It lists what it could not get, and exits with 1 if it finds no server or cannot read all requested data.

Examples:
  $ ${muster()} collect | ssh zk-1 sh > zk-1.tar.gz
  $ ${muster()} collect --with-data | kubectl exec -i zk-0 -- sh > zk-0.tar.gz
  $ ${muster()} collect --with-data | docker exec -i zoo1 sh > zoo1.tar.gz
  $ ${muster()} diagnose zk-*.tar.gz`;

function parsePath(text: string): string {
  if (/^\/\P{Cc}+$/u.test(text)) return text;
  throw new InvalidArgumentError('Expected an absolute path on the server.');
}

function parseName(text: string): string {
  if (/^\w[\w.-]{0,99}$/.test(text)) return text;
  throw new InvalidArgumentError('Expected up to 100 letters, digits, dots, hyphens or underscores.');
}

export function addCollectCommand(program: Command): void {
  program
    .command('collect')
    .description('print a script that collects the evidence from a server')
    .option('--with-data', 'include the snapshots and transaction logs, which hold all znodes')
    .option('--name <name>', 'the host, container or pod (default: its host name)', parseName)
    .option(
      '--config <file>',
      'its configuration, if that is not found or the host has several servers',
      parsePath,
    )
    .option('--data-dir <folder>', 'its dataDir, if the configuration does not show it', parsePath)
    .option('--data-log-dir <folder>', 'its dataLogDir, if the configuration does not show it', parsePath)
    .option('--json', 'print one JSON object instead of text')
    .addHelpText('after', help())
    .action((options: CollectSettings & FormatOptions) => {
      const script = collectScript(options);
      if (options.json) printResult(formatOf(options), { human: '', json: { script } });
      else process.stdout.write(script);
    });
}
