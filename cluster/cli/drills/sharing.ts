/** `drill export|export-results|import`: hands drills out and collects results, as files. */
import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { isPracticeRun } from '#api/drills/drill-report.ts';
import {
  type CampaignFile,
  campaignFile,
  campaignText,
  type Imported,
  playerName,
  resultsText,
} from '#api/drills/drill-sharing.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { readDrillText } from '#drills/service/catalogue.ts';
import { replaceFile } from '#engine/runtime/durable-file.ts';
import { countText } from '../shared/count-text.ts';
import { drillHistory, drillLibrary } from '../shared/instance-context.ts';
import {
  type CliFailure,
  type FormatOptions,
  formatOf,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { withInput, withOutput, withReplaceOption } from '../shared/streams.ts';
import { cliMessage, muster } from '../shared/wording.ts';
import { findDrill, selectDrills } from './find.ts';

type OutputOptions = FormatOptions & { readonly replace?: true };

interface Content {
  readonly text: string;
  readonly what: string;
}

export function addSharingCommands(drill: Command): void {
  const json = ['--json', 'print one JSON object instead of text'] as const;
  withReplaceOption(drill.command('export'))
    .description('write a drill, or a campaign with its custom drills, to one file')
    .argument('<file>', 'the file to write')
    .argument('[drills...]', 'drill ids or files, in order')
    .option(
      '--campaign <title>',
      'the title of a campaign of these drills; without drills, an existing campaign',
    )
    .option(...json)
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} drill export orders.yaml orders-fail\n  $ ${muster()} drill export week-1.json D01 orders-fail --campaign "First week"`,
    )
    .action(async (file: string, names: string[], options: OutputOptions & { readonly campaign?: string }) =>
      write(file, await drillsContent(names, options.campaign), options),
    );
  withReplaceOption(drill.command('export-results'))
    .description('write the results of your own runs to a file, without their reports')
    .argument('<file>', 'the file to write')
    .requiredOption('--name <name>', 'the name under which they appear after an import')
    .option(...json)
    .addHelpText(
      'after',
      `\nExample:\n  $ ${muster()} drill export-results results.json --name "Night shift"`,
    )
    .action((file: string, options: OutputOptions & { readonly name: string }) =>
      write(file, resultsContent(options.name), options),
    );
  drill
    .command('import')
    .description('import a drill, a campaign or the results of a player')
    .argument('<file>', 'a file from `drill export` or `drill export-results`')
    .option(...json)
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill import week-1.json`)
    .action((name: string, options: FormatOptions) =>
      withInput(name, options, async (file) => {
        const imported = await drillLibrary().sharing.import({ file });
        if (!imported.ok) return reportFailure(toCliFailure(imported.error), formatOf(options));
        printResult(formatOf(options), { human: importedText(imported.value), json: { ...imported.value } });
      }),
    );
}

async function drillsContent(
  names: readonly string[],
  title: string | undefined,
): Promise<Result<Content, CliFailure>> {
  if (title === undefined) {
    if (names.length !== 1)
      return fail(
        usageFailure('Name one drill, or a campaign.', 'For several drills, add --campaign TITLE.'),
      );
    const found = findDrill(names[0] ?? '');
    const source = found.ok ? await sourceOf(found.value.drill.id, found.value.origin) : found;
    return source.ok ? ok({ text: source.value, what: `the drill ${names[0]}` }) : source;
  }
  const campaigns = names.length > 0 ? ok([]) : await drillLibrary().campaigns.list();
  if (!campaigns.ok) return fail(toCliFailure(campaigns.error));
  const stored = campaigns.value.find((campaign) => campaign.title === title);
  if (stored === undefined && names.length === 0)
    return fail(usageFailure(`No campaign has the title "${title}".`, 'Name its drills after the file.'));
  const selected = stored
    ? selectDrills(
        stored.drills.map(({ drill }) => drill),
        { engine: stored.engine },
      )
    : selectDrills(names, {});
  if (!selected.ok) return selected;
  const drills: CampaignFile['drills'] = [];
  for (const {
    drill: { id },
    origin,
  } of selected.value) {
    const source = origin === 'built-in' ? ok(undefined) : await sourceOf(id, origin);
    if (!source.ok) return source;
    drills.push({ id, source: source.value });
  }
  const campaign = campaignFile
    .omit({ format: true, version: true })
    .safeParse({ title, engine: selected.value[0]?.drill.engines[0], drills });
  return campaign.success
    ? ok({ text: campaignText(campaign.data), what: `a campaign of ${countText(drills.length, 'drill')}` })
    : fail(
        usageFailure('A campaign has a title of 1 to 100 characters, and at most 100 drills.', 'Shorten it.'),
      );
}

async function sourceOf(drill: string, origin: string): Promise<Result<string, CliFailure>> {
  if (origin !== 'built-in') {
    const read = readDrillText(origin);
    return read.ok ? read : fail(usageFailure(cliMessage`${read.error}`, 'Check the file.'));
  }
  const source = await drillLibrary().files.source({ drill });
  return source.ok ? ok(source.value.text) : fail(toCliFailure(source.error));
}

function resultsContent(typed: string): Result<Content, CliFailure> {
  const name = playerName.safeParse(typed);
  if (!name.success)
    return fail(usageFailure('A name is one line of 1 to 100 characters.', 'Change --name.'));
  const runs = drillHistory().runs().filter(isPracticeRun);
  return runs.length === 0
    ? fail(
        usageFailure('You have not completed a drill yet.', cliMessage`Start with \`muster drill run D01\`.`),
      )
    : ok({ text: resultsText(name.data, runs), what: `the results of ${countText(runs.length, 'run')}` });
}

async function write(
  name: string,
  content: Result<Content, CliFailure>,
  options: OutputOptions,
): Promise<void> {
  if (!content.ok) return reportFailure(content.error, formatOf(options));
  const { text, what } = content.value;
  return withOutput(name, options, async (output) => {
    if (!output.replace && existsSync(output.file))
      return reportFailure(
        usageFailure(`${output.name} already exists.`, 'Choose another name, or add --replace.'),
        formatOf(options),
      );
    const written = await tryFileOperation(() => replaceFile(output.file, text, { mode: 0o644 }));
    const finished = written.ok
      ? await output.finish({ human: `Wrote ${what} to ${output.name}.`, json: { file: output.name } })
      : fail(toCliFailure(written.error));
    if (!finished.ok) reportFailure(finished.error, formatOf(options));
  });
}

function importedText(imported: Imported): string {
  if (imported.kind === 'results')
    return `Imported ${countText(imported.runs, 'run')} of ${imported.name}. See \`${muster()} drill history --player ${quoteArgument(imported.name)}\`.`;
  const { campaign, drills, engine } = imported;
  const what =
    campaign === null
      ? `the drill ${drills[0]}`
      : `the campaign "${campaign}", with ${countText(drills.length, 'drill')}`;
  return `Imported ${what}. Start with \`${muster()} drill run ${drills.join(' ')} --engine ${engine}\`.`;
}
