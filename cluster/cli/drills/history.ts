/** `drill history|report`: shows finished runs. */

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { PastRun } from '#api/drills/drill-report.ts';
import { currentFormula, headlineOf, isPracticeRun } from '#api/drills/drill-report.ts';
import { defaultEngine } from '#api/engine/engines.ts';
import { escapeControls } from '#base/command-text.ts';
import { ok } from '#base/result.ts';
import { renderHtmlReport } from '#drills/report/html-report.ts';
import { reportLabels } from '#drills/report/labels.ts';
import { renderMarkdownReport } from '#drills/report/markdown-report.ts';
import { formatUtcDate } from '#drills/time-format.ts';
import { openInBrowser } from '../ensemble/browser.ts';
import { drillHistory, drillLibrary } from '../shared/instance-context.ts';
import {
  exitCodes,
  type FormatOptions,
  formatOf,
  printError,
  printLine,
  printResult,
  reportFailure,
  toCliFailure,
} from '../shared/outcome.ts';
import { fitTable } from '../shared/table.ts';
import { cliMessage, muster } from '../shared/wording.ts';
import { fullDebrief } from './debrief-text.ts';
import { durationOrDash, earlierFormulaNote, modeLabel } from './format.ts';
import { readProgress, skillsText } from './skills-text.ts';

type ReportFormat = 'text' | 'html' | 'md' | 'json';

interface ReportOptions {
  readonly language: 'en' | 'zh';
  readonly format?: ReportFormat;
  readonly open?: boolean;
}

/** Older runs are omitted from the table but remain accessible by name. */
const maxListedRuns = 50;

const renderers: Readonly<Record<Exclude<ReportFormat, 'json'>, typeof renderHtmlReport>> = {
  text: (stored, runs, language) => `${fullDebrief(stored, runs, language)}\n`,
  html: renderHtmlReport,
  md: renderMarkdownReport,
};

export function addHistoryCommands(drill: Command): void {
  drill
    .command('history')
    .description('list finished runs, newest first, and your progress by kind of failure')
    .argument('[drill]', 'list only runs of this drill')
    .option('--player <name>', 'show the results that were imported under this name')
    .option('--json', 'print one JSON object instead of text')
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill history D05`)
    .action(history);
  drill
    .command('report')
    .description('show the result, score and report file of a run')
    .argument('[run]', 'run name from `drill history` (default: the latest)')
    .option('--format <format>', 'print the full report as text, html, md or json', parseFormat)
    .addOption(new Option('--language <language>', 'report language').choices(['en', 'zh']).default('en'))
    .option('--open', 'open the report in the browser')
    .addHelpText(
      'after',
      `\nThe path goes to standard output, the result and score to standard error.\n\nExamples:\n  $ ${muster()} drill report --open\n  $ ${muster()} drill report --format text`,
    )
    .action(report);
}

async function history(
  drill: string | undefined,
  options: FormatOptions & { readonly player?: string },
): Promise<void> {
  const { sharing } = drillLibrary();
  const read = options.player === undefined ? ok(drillHistory().runs()) : sharing.runsOf(options.player);
  const listed = await sharing.players();
  const players = listed.ok ? listed.value : [];
  const others = players.length === 0 ? '' : `Imported results, for --player: ${players.join(', ')}.`;
  if (!read.ok) return reportFailure({ ...toCliFailure(read.error), meaning: others }, formatOf(options));
  const allRuns = read.value;
  const runs = allRuns.filter(
    (run) => drill === undefined || run.drill.toLowerCase() === drill.toLowerCase(),
  );
  const skills = readProgress(allRuns);
  const showsProgress = drill === undefined && runs.some(isPracticeRun);
  // The progress is last, because a long list scrolls off the screen.
  const human = [
    historyText(runs.slice(0, maxListedRuns), drill),
    ...(showsProgress ? [skillsText(skills, { isOwn: options.player === undefined })] : []),
    ...(others !== '' && options.player === undefined ? [others] : []),
  ];
  printResult(formatOf(options), { human: human.join('\n\n'), json: { runs, skills, players } });
}

function historyText(runs: readonly PastRun[], drill: string | undefined): string {
  if (runs.length === 0 && drill !== undefined)
    return `No runs of ${drill} are recorded. See \`${muster()} drill list\`.`;
  if (runs.length === 0) return `No drills have been run. Start with \`${muster()} drill run D01\`.`;
  const isEarlier = ({ formula }: PastRun) => formula < currentFormula;
  const showsEngine = runs.some((run) => run.engine !== defaultEngine);
  const rows = runs.map((run) => [
    run.run.startsWith(run.drill) ? run.run : `${run.run} (${run.drill})`,
    formatUtcDate(run.startedAtMs),
    run.autopilot ? `${run.operator} + autopilot`.replace('person + ', '') : run.operator,
    ...(showsEngine ? [run.engine] : []),
    run.assisted ? 'assisted' : modeLabel(run.unassisted),
    headlineOf(run) === 'recoveredUnsafely' ? 'unsafe' : run.result,
    run.result === 'aborted' ? '-' : `${run.total}${isEarlier(run) ? ' (1)' : ''}`,
    durationOrDash(run.recoverMs),
    run.lost === null ? '?' : String(run.lost),
  ]);
  const heading = [
    'run',
    'when',
    'operator',
    ...(showsEngine ? ['engine'] : []),
    'mode',
    'result',
    'score',
    'recovered',
    'lost',
  ];
  return [
    fitTable([heading, ...rows], ['lost', 'recovered']),
    ...(runs.some(isEarlier) ? ['', earlierFormulaNote] : []),
  ].join('\n');
}

async function report(
  requestedRun: string | undefined,
  { format, language, open = false }: ReportOptions,
): Promise<void> {
  const store = drillHistory();
  const runs = store.runs();
  const run = requestedRun ?? runs[0]?.run;
  const extension = format === 'text' ? 'md' : (format ?? 'html');
  const name = `report.${language === 'en' || format === 'json' ? '' : `${language}.`}${extension}`;
  const file = run === undefined ? null : store.fileOf(run, name);
  if (file === null) {
    reportFailure(
      {
        exit: exitCodes.refused,
        code: 'noReport',
        what: run === undefined ? 'No drills have been run.' : `No report found for run ${run}.`,
        meaning: run === undefined ? '' : 'Only reports of recent runs are kept.',
        todo:
          run === undefined
            ? cliMessage`Start with \`muster drill run D01\`.`
            : cliMessage`See \`muster drill history\`.`,
        facts: { run: run ?? null },
      },
      format === 'json' ? 'json' : 'human',
    );
    return;
  }
  if (format !== undefined) {
    // A report of another format version is printed as it was stored.
    const stored = run === undefined ? null : store.report(run);
    const text =
      stored === null || format === 'json'
        ? readFileSync(file, 'utf8')
        : renderers[format](stored, runs, language);
    process.stdout.write(escapeControls(text));
    // The other formats have this notice in their text.
    if (format === 'json' && stored?.commands.length && process.stderr.isTTY)
      printError(reportLabels[language].includesCommands);
    return;
  }
  // Standard output holds only the path, because scripts capture it.
  const summary = runs.find((candidate) => candidate.run === run);
  if (summary !== undefined) printError(resultLine(summary));
  if (!open || !(await openInBrowser(pathToFileURL(file).href))) printLine(file);
}

function resultLine(summary: PastRun): string {
  const { run, result, total, formula } = summary;
  const headline = reportLabels.en[headlineOf(summary)].toLowerCase();
  const note = formula < currentFormula ? ' (earlier formula)' : '';
  return `${run}: ${headline}, ${result === 'aborted' ? 'not scored' : `score ${total} of 100${note}`}.`;
}

function parseFormat(text: string): ReportFormat {
  if (text === 'text' || text === 'html' || text === 'md' || text === 'json') return text;
  throw new InvalidArgumentError('Expected text, html, md or json.');
}
