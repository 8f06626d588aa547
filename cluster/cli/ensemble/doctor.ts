/** `doctor`, `diagnose` and `runbook`: the findings of a running ensemble, the cause in its logs, and the pages. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { deploymentNames, supervisorNames } from '#api/outage/repair-plan.ts';
import type { RemoteStatus } from '#api/remote/remote-status.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { unexplainedLines } from '#features/production/outage/diagnosis/report/labels.ts';
import { isHostSource } from '#features/production/outage/hosts/sources.ts';
import { reportAssistance } from '../shared/drill-assistance.ts';
import { type TargetOptions, withTarget, withTargetOptions } from '../shared/instance-connection.ts';
import { integerParser } from '../shared/option-values.ts';
import type { CliFailure } from '../shared/outcome.ts';
import {
  exitCodes,
  formatOf,
  printLine,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { cliMessage, muster } from '../shared/wording.ts';
import type { HostsDiagnosis, SourceOptions } from './diagnose-hosts.ts';
import type { PlanChoices, ReportOptions } from './doctor-evidence.ts';
import { printFindings, remoteFindings } from './doctor-findings.ts';
import { pagesForErrors, printRunbook, saveRoutineScript } from './runbook-pages.ts';

const help = () => `
Without servers, lists findings by severity; the exit code is 1 if there is a problem.
With servers, it reads their files, says whether each is safe to restart, and lists the risks. It changes no file
and runs no start script. After a change, it starts an empty trial server on the host for a few seconds, unless you
pass --no-trial. The exit code is 0 only if every server is safe to restart.

Examples:
  $ ${muster()} doctor
  $ ${muster()} doctor ssh://zk-1 ssh://zk-2 ssh://zk-3
  $ ${muster()} doctor --connection kafka`;

const diagnoseHelp = () => `
Reads the logs of servers and clients, the output of start scripts and four-letter words, configuration files,
listings and data directories. It needs no ensemble. The exit code is 1 if a cause is active, a collection
has failed or --verify fails. It is 2 if nothing in the input can be read.

A server is collected into a new folder evidence-N, and is not changed. Name it as
ssh://[USER@]HOST[:PORT][/CONFIG], local://[/CONFIG], docker://CONTAINER, k8s://NAMESPACE/POD or
k8s://NAMESPACE/statefulset/NAME. Without access from this computer, use \`${muster()} collect\`.

Examples:
  $ ${muster()} diagnose ssh://zk-1 ssh://zk-2 ssh://zk-3 --sudo
  $ ${muster()} diagnose zk-1/ zk-2/ support-bundle.tar.gz
  $ ${muster()} diagnose kafka/server.log --report outage.html
  $ kubectl logs zk-0 | ${muster()} diagnose -`;

const runbookHelp = () => `
A page gives the symptoms, causes, checks and recovery steps of one problem.

Examples:
  $ ${muster()} runbook
  $ ${muster()} runbook zookeeper-disk-full
  $ ${muster()} runbook zookeeper-routine --script zk-routine.sh
  $ ${muster()} runbook pages older than the last zxid`;

interface DoctorOptions extends TargetOptions, Pick<SourceOptions, 'sudo' | 'yes'> {
  readonly hosts?: true;
  readonly trial?: boolean;
}

interface DiagnoseOptions
  extends TargetOptions,
    ReportOptions,
    PlanChoices,
    Pick<SourceOptions, 'sudo' | 'yes'> {
  readonly all?: true;
}

const hostOptions = () => [
  new Option('--sudo', 'with ssh:// or local://: collect as root'),
  new Option('--yes', 'create a temporary container or pod to reach a volume without asking'),
];

const planOptions = () => [
  new Option('--all', 'show all evidence, and the commands of the plan'),
  ...hostOptions(),
  new Option('--deployment <name>', 'the distribution or image, instead of the recognized one').choices(
    deploymentNames,
  ),
  new Option('--supervisor <name>', 'what starts the servers, instead of the recognized one').choices(
    supervisorNames,
  ),
  new Option('--namespace <name>', 'the Kubernetes namespace, if the files do not show it').argParser(
    parseNamespace,
  ),
  new Option('--names <list>', 'the containers, pods or SSH hosts by id, such as 1=zk-a,2=zk-b').argParser(
    parseNames,
  ),
  new Option('--without <ids>', 'plan without these servers and their data, such as 2,3').argParser((text) =>
    text.split(',').map(integerParser({ min: 0 })),
  ),
  new Option('--survivor <history>', 'whose values to keep if the histories have diverged'),
  new Option('--stopped', 'all servers are stopped, and the paths have all their data files'),
  new Option('--verify <paths...>', 'earlier copies and exports, whose data every server must have'),
  new Option(
    '--confirm <id>',
    'accept the loss that a plan has listed under this id; can be repeated',
  ).argParser((id, earlier: readonly string[] = []) => [...earlier, id]),
  new Option('--given-up <zxids>', 'set by a plan: the transactions whose loss you have accepted').argParser(
    parseRanges,
  ),
  new Option('--previous <id>', 'set by a plan: its own id, so that a repetition is explained'),
];

function parseNamespace(text: string): string {
  if (!/^[a-z\d][a-z\d-]*$/.test(text))
    throw new InvalidArgumentError('Use lowercase letters, digits and hyphens.');
  return text;
}

function parseNames(text: string): Readonly<Record<number, string>> {
  const entries = text.split(',');
  if (!entries.every((entry) => /^\d+=\w[\w.@-]*$/.test(entry)))
    throw new InvalidArgumentError('Give a name for each server id, such as 1=zk-a,2=zk-b.');
  return Object.fromEntries(entries.map((entry) => entry.split('=')));
}

function parseRanges(text: string) {
  return text.split(',').map((range) => {
    const [, from, to = from] = /^(0x[\da-f]{1,14})(?:-(0x[\da-f]{1,14}))?$/.exec(range) ?? [];
    if (from === undefined)
      throw new InvalidArgumentError('Use zxids or ranges, such as 0x100000005-0x100000009.');
    return { from: Number(from), to: Number(to) };
  });
}

export function addDoctorCommands(program: Command): void {
  const doctor = withTargetOptions(program.command('doctor'))
    .description('list the problems of a running ensemble, or check it before a restart')
    .argument('[servers...]', 'servers to check before a restart, such as ssh://HOST')
    .option('--hosts', 'with --connection: check whether its saved hosts are safe to restart')
    .option('--no-trial', 'with servers: only read, and start no trial server')
    .addHelpText('after', help())
    .action(async (servers: readonly string[], options: DoctorOptions) => {
      if (servers.length === 0 && !options.hosts && !options.sudo && !options.yes)
        return printFindings(options);
      const printed = await checkServers(servers, options);
      if (!printed.ok) reportFailure(printed.error, formatOf(options));
    });
  for (const option of hostOptions()) doctor.addOption(option);
  const diagnose = program
    .command('diagnose')
    .description('name the cause of a ZooKeeper outage, and its fix')
    .argument('[paths...]', 'servers, files, folders or archives; - for standard input')
    .option(
      '--connection <name>',
      'also ask the servers of this connection; without paths, collect its hosts',
    )
    .option('--report <file>', 'also write a new .html or Markdown file, without secrets')
    .option('--replace-hosts', 'with --report: replace host names and addresses')
    .option('--json', 'print one JSON object instead of text')
    .addHelpText('after', diagnoseHelp())
    .action(runDiagnose);
  for (const option of planOptions()) diagnose.addOption(option);
  program
    .command('runbook')
    .description('list, search or show the runbook pages')
    .argument('[page]', 'page name, or "pages" to list them', 'pages')
    .argument('[words...]', 'after "pages": words or a log line to search for')
    .option('--script <file>', 'with zookeeper-routine: write its shell functions to a new file')
    .option('--json', 'print one JSON object instead of text')
    .addHelpText('after', runbookHelp())
    .action(
      (page: string, words: readonly string[], options: TargetOptions & { readonly script?: string }) =>
        options.script === undefined
          ? printRunbook(page, words, formatOf(options))
          : saveRoutineScript([page, ...words].join(' '), options.script, formatOf(options)),
    );
}

async function checkServers(
  named: readonly string[],
  options: DoctorOptions,
): Promise<Result<null, CliFailure>> {
  const other = named.find((name) => !isHostSource(name));
  if (other !== undefined)
    return fail(
      usageFailure(`"${other}" is not a server.`, cliMessage`Name each as in \`muster doctor ssh://zk-1\`.`),
    );
  if (named.length === 0 && !options.hosts)
    return fail(
      usageFailure(
        '--sudo and --yes need servers.',
        cliMessage`Name them, as in \`muster doctor ssh://zk-1\`.`,
      ),
    );
  if (named.length === 0 && options.connection === undefined)
    return fail(
      usageFailure(
        '--hosts needs --connection.',
        cliMessage`Add it, or name the servers, as in \`muster doctor ssh://zk-1\`.`,
      ),
    );
  await reportAssistance(named);
  const sources = named.length > 0 ? ok(named) : await savedHosts(options.connection);
  return sources.ok ? (await import('./doctor-hosts.ts')).printRestartCheck(sources.value, options) : sources;
}

async function runDiagnose(from: readonly string[], options: DiagnoseOptions): Promise<void> {
  const { connection, report, replaceHosts } = options;
  if (replaceHosts && report === undefined)
    return reportFailure(
      usageFailure('--replace-hosts needs --report.', 'Add the missing option.'),
      formatOf(options),
    );
  if (connection !== undefined && from.length > 0)
    return withTarget(options, async ({ send }) => {
      const status = await send('remote.read', {});
      return status.ok ? printDiagnosis(from, status.value, options) : status;
    });
  const paths = from.length > 0 ? ok(from) : await savedHosts(connection);
  const printed = paths.ok ? await printDiagnosis(paths.value, null, options) : paths;
  if (!printed.ok) reportFailure(printed.error, formatOf(options));
}

async function savedHosts(connection: string | undefined): Promise<Result<readonly string[], CliFailure>> {
  if (connection === undefined)
    return fail(
      usageFailure(
        'No server or file was named.',
        cliMessage`Name one, as in \`muster diagnose ssh://zk-1\`. To check a running ensemble, run \`muster doctor\`.`,
      ),
    );
  const stored = (await import('../shared/select-connection.ts')).connectionStore().all();
  if (!stored.ok) return fail(toCliFailure(stored.error));
  const { hosts = [] } = stored.value.find(({ name }) => name === connection) ?? {};
  const todo = cliMessage`Name servers or files, or save the hosts with \`muster connect NAME --hosts SOURCES --save-only\`.`;
  return hosts.length > 0 ? ok(hosts) : fail(usageFailure(`${connection} has no saved hosts.`, todo));
}

async function diagnoseInput(
  paths: readonly string[],
  remote: RemoteStatus | null,
  options: DiagnoseOptions,
): Promise<Result<HostsDiagnosis, CliFailure>> {
  const { prepareDiagnosis } = await import('./doctor-evidence.ts');
  const [sources, files] = [paths.filter(isHostSource), paths.filter((path) => !isHostSource(path))];
  if (sources.length === 0) {
    const diagnosis = await (await prepareDiagnosis({ files, remote, reach: null }, options))();
    return diagnosis.ok ? ok({ diagnosis: diagnosis.value }) : diagnosis;
  }
  if (files.includes('-'))
    return fail(usageFailure('Standard input cannot be combined with servers.', 'Save it in a file.'));
  const { diagnoseHosts } = await import('./diagnose-hosts.ts');
  return diagnoseHosts(sources, options, (reach) => prepareDiagnosis({ files, remote, reach }, options));
}

async function printDiagnosis(
  paths: readonly string[],
  remote: RemoteStatus | null,
  options: DiagnoseOptions,
): Promise<Result<null, CliFailure>> {
  const { saveReport } = await import('./doctor-evidence.ts');
  const { diagnosisText } = await import('./diagnosis-text.ts');
  await reportAssistance(paths);
  const result = await diagnoseInput(paths, remote, options);
  if (!result.ok) return result;
  const { diagnosis, collection } = result.value;
  const saved = await saveReport(diagnosis, options);
  if (!saved.ok) return saved;
  const suggestedPages = pagesForErrors(unexplainedLines(diagnosis));
  const {
    log: _log,
    hosts: _hosts,
    ...fields
  } = { ...diagnosis, suggestedPages, collection: collection?.json };
  const textOptions = {
    showsAll: options.all === true,
    suggestedPages,
    hasSources: collection !== undefined,
  };
  const notes = collection === undefined ? '' : `\n${collection.lines.join('\n')}`;
  // A printed collection command that cannot reach its server leaves an archive that cannot be read.
  const isIncomplete =
    collection?.isComplete === false ||
    (options.previous !== undefined &&
      fields.isVerified === null &&
      fields.unrecognized.some(({ file }) => file.endsWith('.tar.gz')));
  const live = remote === null ? null : remoteFindings(remote);
  if (formatOf(options) === 'human')
    printLine(`${diagnosisText(diagnosis, textOptions)}${notes}${live === null ? '' : '\n'}`);
  // `servers` keeps its meaning in `doctor --connection`.
  const json = live === null ? fields : { ...fields, loggedServers: fields.servers, ...live.json };
  printResult(formatOf(options), { human: live?.human ?? '', json });
  if (fields.verdict === 'active' || fields.isVerified === false || isIncomplete || live?.hasProblems)
    process.exitCode = exitCodes.refused;
  else if ([fields.inputs, fields.causes, fields.notes].every((it) => it.length === 0))
    process.exitCode = exitCodes.usage;
  return ok(null);
}
