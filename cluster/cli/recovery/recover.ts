/** `recover`: repairs real servers, combines copies of their files, or recovers a local ensemble that has lost its majority. */

import { type Command, Option } from 'commander';
import { type EngineTerms, engineTerms } from '#api/engine/engine-terms.ts';
import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import type { Decision } from '#api/recovery/next-step.ts';
import type {
  RecoveryOutcome,
  RecoveryPreview,
  RecoveryRefusal,
  RecoveryScan,
} from '#api/recovery/recovery.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { killOrphanJobs } from '#control/jobs/job-runner.ts';
import { deleteBootRecord } from '#control/supervisor/boot-record.ts';
import { memberFolders, saveRecord } from '#control/supervisor/data-folder.ts';
import { afterForcedRecovery } from '#features/practice/recovery/after-recovery.ts';
import { scanFolder } from '#features/practice/recovery/worker/folder-scan.ts';
import { recoverFolder } from '#features/practice/recovery/worker/force.ts';
import { previewRecovery } from '#features/practice/recovery/worker/preview.ts';
import { scanServers } from '#features/practice/recovery/worker/scan-servers.ts';
import { recoveryErrors } from '#i18n/messages/recovery.en.ts';
import { stepJson } from '../ensemble/next-step.ts';
import { parseMember } from '../member/members.ts';
import { reportAssistance } from '../shared/drill-assistance.ts';
import { requireOption, withPointInTimeOptions } from '../shared/file-options.ts';
import { type InstanceClient, withInstance } from '../shared/instance-client.ts';
import {
  type FolderOptions,
  lockOffline,
  type OfflineFolder,
  unavailableFailure,
  withFolderOptions,
} from '../shared/offline-folder.ts';
import { collect, integerParser } from '../shared/option-values.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printResult,
  reportFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { serverScanText } from '../shared/server-files-text.ts';
import { cliMessage, muster, shown } from '../shared/wording.ts';
import { type CopiesOptions, recoverCopies } from './recover-copies.ts';
import type { HostsOptions } from './recover-hosts.ts';
import { printServerRecovery, recoverStoppedServers, type ServerOutcome } from './recover-servers.ts';
import { choiceLines, nextCommands, planText, recoveredText, scanText } from './recover-text.ts';
import { parseServerList } from './server-list-option.ts';

interface RecoverOptions extends FolderOptions {
  readonly survivor?: number;
  readonly dryRun?: boolean;
  readonly confirm?: string;
}

const notForSample = 'connection allowWrites sudo without verify new from survivor confirm'.split(' ');

function withCopiesOptions(command: Command): Command {
  const fromHelp = "copies of ZooKeeper's data directories: folders, archives or backups";
  return command
    .addOption(new Option('--from <paths...>', fromHelp).conflicts('data'))
    .option('--logs <path>', 'with --from: a dataLogDir outside those paths; can be repeated', collect)
    .option('--out <folder>', 'with --from: write the recovered version-2 into this new folder')
    .option(
      '--server-list <file|lines>',
      'with --from: the zoo.cfg or the server lines of the receiving servers',
      parseServerList,
    )
    .option('--close-sessions', 'with --from: leave out the sessions and their ephemeral znodes')
    .option('--export <file>', 'with --from: export the znodes that only a discarded history has');
}

export function addRecoverCommand(program: Command): void {
  const command = withFolderOptions(program.command('recover'))
    .description('repair your servers, combine copies of their files, or recover the local ensemble')
    .argument('[servers...]', 'ssh://HOST, docker://CONTAINER or k8s://NAMESPACE/POD')
    .option('--connection <name>', 'use the hosts, credentials and write protection of a saved connection')
    .option('--allow-writes <name>', 'change a protected connection; repeat its name')
    .option('--yes', 'with servers: run each phase without asking; never accepts a loss')
    .option('--sudo', 'with servers: use sudo on the hosts')
    .option('--without <ids>', 'with servers: give up these servers and their data, such as 2,3', (text) =>
      text.split(',').map(integerParser({ min: 0 })),
    )
    .option('--verify <paths...>', 'with servers: backups or earlier copies whose data must be kept too')
    .option('--ignore-backups', 'with servers: plan without the backups that Muster has taken of them')
    .option('--new', 'with servers: start a new incident instead of continuing the unfinished one')
    .addOption(
      new Option('--sample', 'repair a generated outage on temporary local servers').conflicts(notForSample),
    );
  withPointInTimeOptions(withCopiesOptions(command))
    .option('--survivor <member>', 'member to recover from; otherwise, the copy or history to keep')
    .option('--confirm <plan>', 'apply the plan with this id')
    .option('--dry-run', 'only preview, even with --confirm')
    .addHelpText('after', help())
    .action(async (servers: readonly string[], options: CopiesOptions & FolderOptions & HostsOptions) => {
      requireOption(command, 'from', [
        'logs',
        'out',
        'serverList',
        'closeSessions',
        'export',
        'upTo',
        'before',
      ]);
      if (options.sample)
        return servers.length === 0 && options.data === undefined
          ? (await import('./recover-sample.ts')).recoverSample(options)
          : reportFailure(
              usageFailure('--sample uses its own servers.', 'Omit the servers and --data.'),
              formatOf(options),
            );
      if (servers.length > 0 || options.connection !== undefined) {
        if (options.from !== undefined || options.data !== undefined)
          return reportFailure(
            usageFailure(
              'Servers cannot be combined with --from or --data.',
              'Add copies of their data with --verify.',
            ),
            formatOf(options),
          );
        await reportAssistance(servers);
        return (await import('./recover-hosts.ts')).recoverHosts(servers, options);
      }
      requireOption(
        command,
        'connection',
        ['allowWrites', 'yes', 'sudo', 'without', 'verify', 'ignoreBackups', 'new'],
        ' without servers',
      );
      const { survivor, ...rest } = options;
      if (options.from === undefined)
        return recover(survivor === undefined ? rest : { ...rest, survivor: parseMember(survivor) });
      requireOption(command, 'out', ['confirm']);
      return recoverCopies(options);
    });
}

const help = () => `
With servers, collects their files, shows the cause and a plan, asks before each phase, and verifies
the result. After an interruption, the same command continues.

With --from, compares the copies and combines them. It needs no instance or Java and does not change
them. The exit code is 0 only if no transaction known from the input is missing; otherwise --out
writes only with --confirm.

With neither, uses the running instance, or the data folder if none is running. It inspects the data
directories, and with --survivor shows what would be kept and lost. The plan id becomes invalid if
the state changes. A data directory is archived before it is modified.

Examples:
  $ ${muster()} recover --sample
  $ ${muster()} recover ssh://zk-1 ssh://zk-2 ssh://zk-3
  $ ${muster()} recover --from zk1.tar.gz zk2.tar.gz zk3.tar.gz --out recovered
  $ ${muster()} recover
  $ ${muster()} recover --survivor 1
  $ ${muster()} recover --survivor 1 --confirm 3f9c0a12b7de`;

/** Recovery runs through the instance if there is one, otherwise directly on the data folder. */
interface RecoveryBackend {
  readonly isUp: boolean;
  engine(): Promise<Result<EngineName, CliFailure>>;
  /** These two are for the ZooKeeper engine. A null `plan` only previews. */
  recoverServers(survivor: number, plan: string | null): Promise<Result<ServerOutcome, CliFailure>>;
  /** Null if none is needed, or Muster is not running. */
  decision(): Promise<Result<Decision | null, CliFailure>>;
  scan(): Promise<Result<RecoveryScan, CliFailure>>;
  preview(survivor: number | null): Promise<Result<RecoveryPreview, CliFailure>>;
  run(plan: string): Promise<Result<RecoveryOutcome, CliFailure>>;
  elections(): Promise<'automatic' | 'manual'>;
}

async function recover(options: RecoverOptions): Promise<void> {
  if (options.confirm !== undefined && options.survivor === undefined) {
    reportFailure(noSurvivor, formatOf(options));
    return;
  }
  await withInstance(options, (client) => recoverWith(onlineBackend(client), options), {
    fallback: async () => {
      const folder = lockOffline(options);
      if (!folder.ok) return folder;
      try {
        const stopped = await killOrphanJobs(folder.value.path);
        if (!stopped.ok) return fail({ exit: exitCodes.refused, ...stopped.error });
        // Without --data, the suggested `muster up` would start the default engine.
        const { path, record } = folder.value;
        const isDefault = record.engine === defaultEngine;
        return await recoverWith(
          offlineBackend(folder.value),
          isDefault ? options : { ...options, data: path },
        );
      } finally {
        folder.value.release();
      }
    },
  });
}

function onlineBackend({ send }: InstanceClient): RecoveryBackend {
  return {
    isUp: true,
    engine: async () => {
      const view = await send('ensemble.read', {});
      return view.ok ? ok(view.value.engine) : view;
    },
    recoverServers: (survivor, plan) =>
      plan === null
        ? send('recovery.planServers', { survivor })
        : send('recovery.runServers', { survivor, plan }),
    decision: () => send('recovery.choices', {}),
    scan: () => send('recovery.inspect', {}),
    preview: (survivor) => send('recovery.plan', { survivor }),
    run: (plan) => send('recovery.run', { plan }),
    elections: async () => {
      const view = await send('ensemble.read', {});
      return view.ok ? view.value.settings.elections : 'automatic';
    },
  };
}

function offlineBackend(folder: OfflineFolder): RecoveryBackend {
  const { path, record } = folder;
  return {
    isUp: false,
    engine: async () => ok(record.engine),
    recoverServers: (survivor, plan) => recoverStoppedServers(folder, { survivor, plan }),
    decision: async () => ok(null),
    scan: async () => ok(await scanServers(path, record)),
    preview: async (survivor) =>
      ok(previewRecovery(survivor, scanFolder(path, { record, isSupervised: false }))),
    run: async (plan) => {
      const nowMs = Date.now();
      const outcome = await recoverFolder(path, { plan, record, nowMs });
      if (!outcome.ok) return fail(failureOf(outcome.error));
      // The plan accepted this directory even if it is an older copy, so reset the recorded boot count.
      deleteBootRecord(memberFolders(path, outcome.value.survivor).bootFile);
      const saved = saveRecord(path, afterForcedRecovery(record, { outcome: outcome.value, nowMs }));
      return saved.ok ? outcome : fail({ exit: exitCodes.refused, ...saved.error });
    },
    elections: async () => record.settings.elections,
  };
}

async function recoverWith(
  backend: RecoveryBackend,
  options: RecoverOptions,
): Promise<Result<null, CliFailure>> {
  const engine = await backend.engine();
  if (!engine.ok) return engine;
  const unavailable = unavailableFailure(engine.value, 'forcedRecovery');
  const { survivor } = options;
  const { isUp } = backend;
  if (unavailable !== null && survivor !== undefined) {
    const confirmed = options.dryRun ? null : (options.confirm ?? null);
    const done = await backend.recoverServers(survivor, confirmed);
    if (!done.ok) return done;
    printServerRecovery(done.value, {
      ...options,
      survivor,
      isUp,
      dryRun: confirmed === null,
      dataOption: dataOption(options),
    });
    return ok(null);
  }
  if (unavailable !== null) {
    const scan = await backend.scan();
    if (!scan.ok) return scan;
    const { lines, json } = await readChoices(backend, options);
    const todo = scan.value.majority === null && json.choices.length === 0 ? shown(unavailable.todo) : null;
    printResult(formatOf(options), {
      human: [serverScanText(scan.value, todo), ...(lines.length === 0 ? [] : ['', ...lines])].join('\n'),
      json: { dryRun: true, ...scan.value, plan: null, refusals: [], ...json },
    });
    return ok(null);
  }
  const previewed = await backend.preview(options.survivor ?? null);
  if (!previewed.ok) return previewed;
  if (options.confirm === undefined || options.dryRun === true) {
    const choices = survivor === undefined ? await readChoices(backend, options) : null;
    printPreview(previewed.value, options, { terms: engineTerms[engine.value], choices });
    return ok(null);
  }
  const { plan, refusals } = previewed.value;
  if (plan === null)
    return fail(failureOf(refusals[0] ?? recoveryErrors.planOutdated({ id: options.confirm })));
  if (plan.id !== options.confirm)
    return fail(failureOf(recoveryErrors.planOutdated({ id: options.confirm })));
  const outcome = await backend.run(plan.id);
  if (!outcome.ok) return outcome;
  const elections = await backend.elections();
  const next = nextCommands(outcome.value, { dataOption: dataOption(options), elections, isUp });
  const human = recoveredText(outcome.value, { next, isUp });
  printResult(formatOf(options), { human, json: { recovered: outcome.value, next } });
  return ok(null);
}

/** The directories are listed even if the choices cannot be compared, so a failure becomes a line of the text. */
async function readChoices(backend: RecoveryBackend, options: RecoverOptions) {
  const read = await backend.decision();
  if (!read.ok)
    return {
      lines: [`Warning: ${shown(read.error.what)}`],
      json: { choices: [], choicesError: read.error.what },
    };
  const choices = read.value?.choices ?? [];
  const lines =
    choices.length === 0 ? [] : [...choiceLines(choices, dataOption(options)), 'Nothing was changed.'];
  return { lines, json: { choices: choices.map(stepJson) } };
}

function printPreview(
  preview: RecoveryPreview,
  options: RecoverOptions,
  {
    terms,
    choices,
  }: { readonly terms: EngineTerms; readonly choices: Awaited<ReturnType<typeof readChoices>> | null },
): void {
  const { scan, plan, refusals } = preview;
  const textOptions = { survivor: options.survivor ?? null, dataOption: dataOption(options), terms };
  const next = choices?.json.choices.length ? [] : planText(preview, textOptions);
  printResult(formatOf(options), {
    human: [...scanText(scan, terms), ...(choices?.lines ?? []), ...next].join('\n'),
    json: { dryRun: true, ...scan, plan, refusals, ...choices?.json },
  });
  if (refusals.length > 0) process.exitCode = exitCodes.refused;
}

/** Repeats --data in the suggested commands. */
function dataOption({ data }: RecoverOptions): string {
  return data === undefined ? '' : ` --data ${quoteArgument(data)}`;
}

const noSurvivor = usageFailure(
  '--confirm requires --survivor.',
  cliMessage`Run \`muster recover --survivor N --confirm PLAN\`.`,
);

function failureOf({ code, what, meaning, todo }: RecoveryRefusal): CliFailure {
  return { exit: exitCodes.refused, code, what, meaning, todo, facts: {} };
}
