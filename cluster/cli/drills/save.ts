/** `drill save`: turns a repaired failure of the local ensemble into a drill. */

import { type Command, Option } from 'commander';
import { causeLabels } from '#api/drills/cause-labels.ts';
import { type IncidentCause, incidentCause } from '#api/drills/incident-causes.ts';
import type { DrillDraft, DrillTest, SavedDrill } from '#api/drills/saved-drills.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { containFailures } from '../ensemble/contain-failures.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withPracticeOptions,
} from '../shared/instance-client.ts';
import { drillService, instanceContext } from '../shared/instance-context.ts';
import { collect, parsePositiveInteger } from '../shared/option-values.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printError,
  printResult,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { table } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';
import { findDrill } from './find.ts';
import { drillText } from './format.ts';

interface SaveOptions extends InstanceOptions {
  readonly failure?: number;
  readonly title?: string;
  readonly alert?: string;
  readonly cause?: IncidentCause;
  readonly subtree?: readonly string[];
  readonly tree: boolean;
  readonly withProtected?: true;
  readonly application?: string;
  readonly dryRun?: true;
  readonly zookeeperHome?: string;
}

export function addSaveCommand(drill: Command): void {
  withPracticeOptions(drill.command('save'))
    .description('save a repaired failure as a drill, and play its reference solution once')
    .option('--title <text>', 'the symptom, like the title of a ticket')
    .option('--alert <text>', 'what monitoring reports to the player')
    .option('--failure <id>', 'a failure from `explain --all` (default: the latest)', parsePositiveInteger)
    .addOption(
      new Option('--cause <name>', 'the diagnosis, if the proposed one is wrong').choices(
        incidentCause.options,
      ),
    )
    .option(
      '--subtree <path>',
      'carry this subtree; repeatable (default: those that --dry-run proposes)',
      collect,
    )
    .addOption(
      new Option('--no-tree', 'carry only the subtrees that the failure has changed').conflicts('subtree'),
    )
    .option(
      '--with-protected',
      'also carry the values that an ACL protects, and the ACLs with their password hashes',
    )
    .option(
      '--application <command>',
      'a shell command that starts your application, with {connect} for the servers',
    )
    .option('--zookeeper-home <folder>', 'the ZooKeeper installation for the test, as for `drill run`')
    .option('--dry-run', 'show the faults, the repair and the subtrees, and save nothing')
    .addHelpText(
      'after',
      `\nThe exit code is 1 unless the reference solution passes.\n\nExamples:\n  $ ${muster()} drill save --dry-run\n  $ ${muster()} drill save --title "Orders fail" --alert "Checkout returns errors"`,
    )
    .action((options: SaveOptions) => withInstance(options, (client) => save(client, options)));
}

async function save({ send }: InstanceClient, options: SaveOptions): Promise<Result<null, CliFailure>> {
  const { title, alert, cause, application, failure = null } = options;
  const format = formatOf(options);
  if (!options.dryRun && (title === undefined || alert === undefined))
    return fail(
      usageFailure(
        'A drill needs a title and an alert.',
        'Add --title and --alert, or preview it with --dry-run.',
      ),
    );
  const draft = await send('drill.draft', { failure });
  if (!draft.ok) return draft;
  const subtrees = options.tree ? options.subtree : [];
  const preview = draftText({ ...draft.value, cause: cause ?? draft.value.cause }, subtrees, options);
  if (options.dryRun || title === undefined || alert === undefined) {
    printResult(format, { human: preview, json: { ...draft.value } });
    return ok(null);
  }
  if (format === 'human') printError(`${preview}\n\nPlaying the reference solution on a temporary ensemble…`);
  const choices = {
    cause,
    application,
    subtrees: subtrees && [...subtrees],
    withProtected: options.withProtected === true,
  };
  const saved = await send('drill.saveFailure', { failure, title, alert, ...choices });
  if (!saved.ok) return saved;
  const tested = await playReference(saved.value.id, options);
  if (!tested.ok)
    return fail({ ...tested.error, meaning: `The drill ${saved.value.id} is saved, but was not tested.` });
  const result = { ...saved.value, ...tested.value };
  if (!result.isReady) process.exitCode = exitCodes.refused;
  printResult(format, { human: savedText(result), json: result });
  return ok(null);
}

/** It runs in this process, so the application has the folder and the environment of the author's shell. */
async function playReference(id: string, options: SaveOptions): Promise<Result<DrillTest, CliFailure>> {
  const found = findDrill(id);
  if (!found.ok) return found;
  const context = instanceContext(options);
  const signals = stopSignals();
  containFailures();
  const service = drillService(context, () => null);
  void signals.requested.then(() => service.close());
  signals.onForce(() => service.kill());
  try {
    const tested = await service.playReference(found.value.drill, options.application);
    return tested.ok ? tested : fail(toCliFailure(tested.error));
  } finally {
    await context.connections.close();
    signals.release();
  }
}

const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? [] : [`${title}:`, ...lines.map((line) => `- ${line}`)];

function draftText(
  draft: DrillDraft,
  chosen: readonly string[] | undefined,
  { withProtected }: SaveOptions,
): string {
  const rows = draft.subtrees.map(({ path, znodes, protectedZnodes, isProposed, isRequired }) => {
    const isWhole = chosen?.includes(path) ?? isProposed;
    const parts = chosen?.filter((it) => it.startsWith(`${path}/`)) ?? [];
    const carried = isWhole
      ? 'yes'
      : [...parts, ...(isRequired ? ['what the failure has changed'] : [])].join(', ');
    return [path, String(znodes), String(protectedZnodes), carried || 'no'];
  });
  const hasSecrets = draft.subtrees.some(({ protectedZnodes }) => protectedZnodes > 0);
  return [
    ...section('Faults', draft.method.map(drillText)),
    `Diagnosis: ${causeLabels[draft.cause].en}`,
    ...(draft.repair.length === 0
      ? ['No repair was needed.']
      : section('Reference solution', draft.repair.map(drillText))),
    ...section(
      'Not captured',
      draft.notCaptured.map((text) => shown(text)),
    ),
    ...(rows.length === 0 ? [] : ['', table([['subtree', 'znodes', 'protected', 'in the file'], ...rows])]),
    ...(hasSecrets && !withProtected ? ['Protected znodes are carried without their values and ACLs.'] : []),
  ].join('\n');
}

function savedText({ id, file, isReady, score, run, problems }: SavedDrill & DrillTest): string {
  if (isReady)
    return [
      `The drill ${id} is ready: its reference solution scored ${score} of 100.`,
      ...problems.map((problem) => `- ${drillText(problem)}`),
      `play   ${muster()} drill run ${id}`,
      `send   ${muster()} drill export ${file} ${id}`,
    ].join('\n');
  return [
    `The drill ${id} is saved, but not ready: its reference solution did not pass.`,
    ...problems.map((problem) => `- ${drillText(problem)}`),
    `details  ${muster()} drill report ${run} --format text`,
    `Edit ${file} under Drills in the console, or repeat the failure and save it again.`,
  ].join('\n');
}
