/** `drill list|show|validate|schema`: browses the catalogue and validates drill files. */

import { type Command, Option } from 'commander';
import type { DrillBriefing } from '#api/drills/drill-commands.ts';
import { searchDrills } from '#api/drills/drill-search.ts';
import type { DrillSummary, PracticeStats } from '#api/drills/drills.ts';
import { engineNames } from '#api/engine/engines.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { schemaText } from '#drills/guide/drill-schema.ts';
import { apiErrorText } from '#drills/localize.ts';
import { buildDrillBriefing, summarizeDrills } from '#drills/service/briefing.ts';
import { readDrillFile, readDrillText } from '#drills/service/catalogue.ts';
import { missingSoftwareError } from '#drills/service/drill-instance.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { renamesInDrill } from '#drills/validation/read-drill.ts';
import { causesMessages } from '#i18n/messages/causes.en.ts';
import { type EngineOptions, withEngineOptions, zookeeperSource } from '../ensemble/engine-options.ts';
import { drillCatalogue, drillHistory, instanceContext } from '../shared/instance-context.ts';
import {
  type FormatOptions,
  formatOf,
  printError,
  printLine,
  printResult,
  reportFailure,
  toCliFailure,
} from '../shared/outcome.ts';
import { fitTable } from '../shared/table.ts';
import { muster, shown } from '../shared/wording.ts';
import { textWidth, wrap } from '../shared/wrap.ts';
import { findDrill, invalidDrillFailure } from './find.ts';
import { ageText, commandText, drillText, earlierFormulaNote, questionText } from './format.ts';

type ListOptions = FormatOptions & EngineOptions;

interface ShowOptions extends ListOptions {
  readonly spoilers?: boolean;
}

export function addCatalogueCommands(drill: Command): void {
  const json = ['--json', 'print one JSON object instead of text'] as const;
  withEngineOptions(drill.command('list'), 'list only the drills and scores of this engine')
    .description('list drills with your last score and last pass')
    .argument('[words...]', 'list only the drills that teach this, in English or Chinese')
    .option(...json)
    .addHelpText('after', `\nExamples:\n  $ ${muster()} drill list\n  $ ${muster()} drill list two disks`)
    .action(list);
  drill
    .command('show')
    .description('show the briefing and sources of a drill')
    .argument('<drill>', 'drill id or file')
    .option('--spoilers', 'also show the faults, root cause and solutions')
    .addOption(new Option('--engine <name>', "the engine (default: the drill's first)").choices(engineNames))
    .option(...json)
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill show D05`)
    .action(show);
  drill
    .command('validate')
    .description('validate drill files')
    .argument('<files...>', 'YAML files')
    .option(...json)
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill validate mine.yaml`)
    .action(validate);
  drill
    .command('schema')
    .description('print the JSON Schema of drill files, for editors')
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill schema > drill.schema.json`)
    .action(() => printLine(schemaText()));
}

async function list(words: readonly string[], options: ListOptions): Promise<void> {
  const { drills, broken } = drillCatalogue().read();
  const runs = drillHistory().runs();
  const summaries = searchDrills(summarizeDrills(drills, { runs, engine: options.engine }), words.join(' '));
  const onOtherEngines = (options.engine === undefined ? engineNames : [])
    .flatMap((engine) => summarizeDrills(drills, { runs, engine }))
    .filter((summary) => summary.engine !== summary.engines[0] && summary.runs + summary.unassisted.runs > 0);
  for (const problem of broken) printError(formatDrillProblem(problem));
  printResult(formatOf(options), { human: listText(summaries, onOtherEngines), json: { drills: summaries } });
  if (options.engine === undefined) return;
  const missing = await missingSoftwareError(options.engine, {
    ...instanceContext(),
    zookeeper: zookeeperSource(options),
  });
  if (missing !== null)
    printError(`These drills cannot run yet. ${shown(apiErrorText(missing))} ${shown(missing.todo)}`);
}

/** The results in `onOtherEngines` get a row of their own below their drill. */
function listText(summaries: readonly DrillSummary[], onOtherEngines: readonly DrillSummary[]): string {
  const [first] = summaries;
  if (first === undefined) return 'No drill has all of these words.';
  const rows = summaries.flatMap((summary) => [
    [
      summary.id,
      '*'.repeat(summary.level),
      [...new Set([summary.engine, ...summary.engines])].join(','),
      summary.mode,
      ...resultCells(summary),
      drillText(summary.title),
    ],
    ...onOtherEngines
      .filter(({ id }) => id === summary.id)
      .map((other) => [other.id, '', other.engine, '', ...resultCells(other), '']),
  ]);
  return [
    fitTable(
      [['drill', 'level', 'engines', 'recovery', 'guided', 'unassisted', 'passed', 'title'], ...rows],
      ['recovery', 'passed'],
    ),
    '',
    ...summaries.flatMap(({ id, unavailable }) =>
      unavailable === undefined ? [] : [`${id}: ${drillText(unavailable)}`],
    ),
    'Scores are your last and your best on the first engine of the row.',
    'If recovery is automatic, the ensemble recovers by itself, but you still submit a diagnosis.',
    ...(summaries.some(({ isEarlierFormula }) => isEarlierFormula) ? [earlierFormulaNote] : []),
    `Start with \`${muster()} drill run ${runArguments(first)}\`.`,
  ].join('\n');
}

function resultCells(summary: DrillSummary): readonly string[] {
  const passedAtMs = Math.max(summary.lastPassedAtMs ?? 0, summary.unassisted.lastPassedAtMs ?? 0) || null;
  return [scoresText(summary), scoresText(summary.unassisted), ageText(passedAtMs, Date.now())];
}

function scoresText({ lastScore, bestScore, isEarlierFormula }: PracticeStats): string {
  return lastScore === null ? '-' : `${lastScore}/${bestScore}${isEarlierFormula === true ? ' (1)' : ''}`;
}

function show(name: string, { spoilers = false, ...options }: ShowOptions): void {
  const found = findDrill(name);
  if (!found.ok) {
    reportFailure(found.error, formatOf(options));
    return;
  }
  const briefing = buildDrillBriefing(found.value, {
    runs: drillHistory().runs(),
    spoilers,
    engine: options.engine,
  });
  if (briefing.ok)
    printResult(formatOf(options), { human: briefingText(briefing.value), json: { ...briefing.value } });
  else reportFailure(toCliFailure(briefing.error), formatOf(options));
}

function briefingText({ summary, briefing, members, hints, spoilers, ...task }: DrillBriefing): string {
  const width = textWidth();
  const paragraph = (text: string) => wrap(text, { width });
  const facts = `level ${summary.level}, ${summary.mode} recovery, ${members} members`;
  return [
    `${summary.id}  ${drillText(summary.title)}   (${facts})`,
    '',
    paragraph(drillText(briefing)),
    '',
    paragraph(`${questionText(task)}${hints === 0 ? '' : ` Hints available: ${hints}.`}`),
    ...(task.command === undefined ? [] : ['', commandText(task.command)]),
    ...(summary.lesson === undefined ? [] : ['', paragraph(`Lesson: ${drillText(summary.lesson)}`)]),
    ...(summary.sources.length === 0 ? [] : ['', 'Based on real incidents:']),
    ...summary.sources.map((line) => wrap(`- ${drillText(line)}`, { width, hang: 2 })),
    ...(spoilers === null ? [] : ['', ...spoilerLines(spoilers)]),
    '',
    `Start with \`${muster()} drill run ${runArguments(summary)}\`.`,
  ].join('\n');
}

function runArguments({ id, origin, engine, engines }: DrillSummary): string {
  const name = origin === 'built-in' ? id : quoteArgument(origin);
  return engine === engines[0] ? name : `${name} --engine ${engine}`;
}

function spoilerLines(spoilers: NonNullable<DrillBriefing['spoilers']>): readonly string[] {
  const { method, answer: response, accepted, unsafe } = spoilers;
  const width = textWidth();
  const lines = (texts: readonly string[]) => texts.map((text) => wrap(`- ${text}`, { width, hang: 2 }));
  return [
    'Injected faults:',
    ...lines(method.map((text) => drillText(text))),
    `Root cause: ${shown(causesMessages[response.cause])}${response.members.length === 0 ? '' : ` at ${response.members.join(', ')}`}`,
    'Accepted solutions:',
    ...lines(accepted.map((text) => drillText(text))),
    ...(unsafe.length === 0 ? [] : ['Unsafe actions:', ...lines(unsafe.map((text) => drillText(text)))]),
  ];
}

function validate(files: readonly string[], options: FormatOptions): void {
  const problems = files.flatMap((file) => {
    const drill = readDrillFile(file);
    return drill.ok ? [] : drill.error;
  });
  if (problems.length > 0) return reportFailure(invalidDrillFailure(problems), formatOf(options));
  const renamed = files.flatMap((file) => {
    const text = readDrillText(file);
    return text.ok ? renamesInDrill(text.value, file) : [];
  });
  const verdict = files.length === 1 ? `${files[0]} is valid.` : `All ${files.length} files are valid.`;
  const advice =
    'These names still work in a file without `format: 2`. JSON output and the manual use the new ones:';
  printResult(formatOf(options), {
    human: [verdict, ...(renamed.length === 0 ? [] : [advice]), ...renamed.map(formatDrillProblem)].join(
      '\n',
    ),
    json: { files, renamed },
  });
}
