/** `drill run`: runs drills in sequence, interactively or with a scripted operator. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { isUnsafeReport } from '#api/drills/drill-report.ts';
import { drillOperator, textIn } from '#api/drills/drills.ts';
import { defaultEngine, engineTitles } from '#api/engine/engines.ts';
import { durationText } from '#base/duration-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { commonEngine } from '#drills/engines.ts';
import { campaignScore } from '#drills/history/campaign.ts';
import { summarizeDrillRun } from '#drills/history/past-run.ts';
import { reportLabels } from '#drills/report/labels.ts';
import { describeRemovedFaults } from '#drills/report/removed-faults.ts';
import { verdictsOf } from '#drills/report/verdicts.ts';
import { introduceRun } from '#drills/run/introduction.ts';
import { decisionOf, isSelfPaced, limitMsOf } from '#drills/run/plan.ts';
import { repeatCommand } from '#drills/run/repeat.ts';
import type { ListedDrill } from '#drills/service/catalogue.ts';
import { missingSoftwareError } from '#drills/service/drill-instance.ts';
import type { DrillService, StartedDrillRun } from '#drills/service/drill-service.ts';
import { savedDrillErrors } from '#i18n/messages/saved-drill.en.ts';
import { containFailures } from '../ensemble/contain-failures.ts';
import { type EngineOptions, withEngineOptions } from '../ensemble/engine-options.ts';
import { type TerminalOption, withTerminalKey, withTerminalOption } from '../ensemble/terminal-option.ts';
import { drillHistory, drillService, instanceContext } from '../shared/instance-context.ts';
import { collect, integerParser, parseDuration } from '../shared/option-values.ts';
import {
  type CliFailure,
  exitCodes,
  type FormatOptions,
  formatOf,
  printLine,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { type StopSignals, stopSignals } from '../shared/stop-signals.ts';
import { cliMessage, muster, ownWords, shown } from '../shared/wording.ts';
import { textWidth, wrap } from '../shared/wrap.ts';
import { debriefSummary } from './debrief-text.ts';
import { selectDrills } from './find.ts';
import { commandText, modeLabel, questionText } from './format.ts';
import { LiveTerminal } from './live-terminal.ts';
import { ProgressPrinter } from './progress-printer.ts';
import type { RunLine } from './run-line.ts';
import { runInteractively } from './session.ts';
import { nextStepLines } from './skills-text.ts';

interface RunOptions extends FormatOptions, EngineOptions, TerminalOption {
  readonly operator: string;
  readonly autopilot?: boolean;
  readonly unassisted?: boolean;
  readonly surprise?: boolean;
  readonly level?: number;
  readonly final?: boolean;
  readonly seed?: string;
  readonly hold?: number;
  readonly keep?: boolean;
  readonly tree?: string;
  readonly approve?: readonly string[];
}

export function addRunCommand(drill: Command, runLine: RunLine): void {
  withEngineOptions(
    withTerminalOption(drill.command('run')),
    "the engine (default: the drill's first; raft with --surprise)",
  )
    .description('run one or more drills, each in a temporary ensemble')
    .argument('[drills...]', 'drill ids or files')
    .option(
      '--operator <operator>',
      'person (interactive), none, or a script: reference, careless, accepted, accepted:NAME, wrong, wrong:NAME',
      parseOperator,
      'person',
    )
    .option('--unassisted', 'withhold causes and recommendations; diagnose from logs, metrics and files')
    .option('--surprise', 'pick a drill and conceal it until the debrief')
    .option('--final', 'draw the surprise drill from the last track of the course')
    .option('--level <level>', 'difficulty of the surprise drill, 1 to 5', integerParser({ min: 1, max: 5 }))
    .addOption(
      new Option('--autopilot', "enable the drill's autopilot policies").conflicts([
        'unassisted',
        'surprise',
      ]),
    )
    .option('--seed <seed>', 'seed for fault targets and timing (default: random)')
    .option(
      '--hold <time>',
      'how long the success conditions must hold, such as 5s (default: set by the drill)',
      parseDuration,
    )
    .option('--tree <file>', 'import this export file under /rehearsal before the drill starts')
    .option(
      '--approve <command>',
      "approve a drill's application by the exact text of its command; repeatable",
      collect,
    )
    .option('--keep', "keep the ensemble's data folder")
    .option('--json', 'print one JSON object after the last run')
    .addHelpText(
      'after',
      [
        '',
        'Your own ensemble is not affected. The exit code is 1 unless every run passes.',
        '',
        'Examples:',
        `  $ ${muster()} drill run D05`,
        `  $ ${muster()} drill run D01 --engine zookeeper`,
        `  $ ${muster()} drill run --surprise --level 2 --unassisted`,
        `  $ ${muster()} drill run mine.yaml --operator reference --hold 5s`,
      ].join('\n'),
    )
    .action((names: string[], options: RunOptions) => runAll(names, { options, runLine }));
}

interface Context {
  readonly options: RunOptions;
  readonly runLine: RunLine;
}

async function runAll(names: readonly string[], context: Context): Promise<void> {
  const format = formatOf(context.options);
  const selected = selectDrills(names, context.options);
  if (!selected.ok) return reportFailure(selected.error, format);
  const drills = selected.value;
  const treeFile = context.options.tree === undefined ? null : resolve(context.options.tree);
  if (treeFile !== null && !existsSync(treeFile))
    return reportFailure(
      usageFailure(`${treeFile} does not exist.`, cliMessage`Create it with \`muster export\`.`),
      format,
    );
  const unapproved = drills
    .map(({ drill }) => drill.application?.command)
    .find((it) => it && !context.options.approve?.includes(it));
  if (unapproved !== undefined && context.options.operator !== 'person')
    return reportFailure(notApproved(unapproved), format);
  const sharedContext = instanceContext(context.options);
  const missing = await missingSoftwareError(commonEngine(drills.map(({ drill }) => drill)), sharedContext);
  if (missing !== null) return reportFailure(toCliFailure(missing), format);
  const signals = stopSignals();
  containFailures();
  const service = drillService(sharedContext, () => treeFile);
  void signals.requested.then(() => service.close());
  signals.onForce(() => service.kill());
  const reports: DrillReport[] = [];
  try {
    for (const listed of drills) {
      const report = await runOne(listed, { ...context, service, signals });
      if (!report.ok) return reportFailure(report.error, format);
      reports.push(report.value);
      if (report.value.result === 'aborted') break;
    }
  } finally {
    await sharedContext.connections.close();
    signals.release();
  }
  if (reports.some(({ result }) => result !== 'passed')) process.exitCode = exitCodes.refused;
  const overallScore = campaignTotal(drills, reports);
  if (format === 'json')
    printLine(JSON.stringify({ ok: true, together: overallScore, runs: reports.map(summary) }));
  else if (overallScore !== null) printLine(`\nOverall score: ${overallScore} of 100.`);
}

/** Weighted by drill level; unfinished drills score 0. Null for a single drill or scripted runs. */
function campaignTotal(drills: readonly ListedDrill[], reports: readonly DrillReport[]): number | null {
  if (drills.length < 2 || reports.every(({ operator }) => operator !== 'person')) return null;
  const weights = drills.map(({ drill }) => ({ drill: drill.id, weight: drill.level }));
  return campaignScore({ title: '', drills: weights }, reports.map(summarizeDrillRun), Date.now()).total;
}

interface RunContext extends Context {
  readonly service: DrillService;
  readonly signals: StopSignals;
}

async function runOne(listed: ListedDrill, context: RunContext): Promise<Result<DrillReport, CliFailure>> {
  const { options, service, signals, runLine } = context;
  const isInteractive = options.operator === 'person';
  // With --json, standard output is reserved for the result.
  const output = options.json === true ? process.stderr : process.stdout;
  const terminal = isInteractive ? new LiveTerminal({ input: process.stdin, output }) : null;
  terminal?.onInterrupt(() => signals.interrupt());
  // Closing the prompt makes the next Ctrl-C arrive as a signal.
  let isStopped = false;
  void signals.requested.then(() => {
    isStopped = true;
    terminal?.close();
  });
  const request = {
    drill: listed.drill,
    unassisted: options.unassisted,
    surprise: options.surprise === true,
  };
  const command = listed.drill.application?.command;
  if (
    command !== undefined &&
    !options.approve?.includes(command) &&
    !(await confirmCommand(command, terminal))
  ) {
    terminal?.close();
    return fail(notApproved(command));
  }
  if (terminal !== null && !(await confirmStart(request, terminal))) return fail(notStarted);
  const started = await service.startRun({
    ...request,
    approvedCommand: command,
    operator: options.operator,
    autopilot: options.autopilot === true,
    seed: options.seed ?? null,
    holdMs: options.hold ?? null,
    keep: options.keep === true,
  });
  if (!started.ok) {
    terminal?.close();
    return fail(isStopped ? stoppedEarly : toCliFailure(started.error));
  }
  if (options.terminal === true)
    terminal?.print(`console  ${withTerminalKey(started.value.instance.console.openUrl, options)}`);
  const report = await (terminal === null
    ? runUnattended(started.value, options)
    : runInteractively(started.value, { terminal, runLine }));
  terminal?.close();
  if (options.json !== true) printLine(`\n${resultText(report)}`);
  if (options.json !== true && options.keep === true)
    printLine(`kept     ${started.value.instance.supervisor.dataFolder}`);
  return ok(report);
}

const stoppedEarly: CliFailure = {
  exit: exitCodes.refused,
  code: 'stopped',
  what: 'The drill was aborted before it started.',
  meaning: 'Its temporary files were removed.',
  todo: 'Run it again when you are ready.',
  facts: {},
};

function notApproved(command: string): CliFailure {
  const todo = `If you trust it, add --approve ${quoteArgument(command)}`;
  return { ...toCliFailure(savedDrillErrors.notApproved({ command })), todo };
}

/** Input from a pipe was written before the command was shown, so it approves nothing. */
async function confirmCommand(command: string, terminal: LiveTerminal | null): Promise<boolean> {
  if (!terminal?.isInteractive) return false;
  terminal.print(`${commandText(command)}\n`);
  terminal.setPrompt('Type approve if you trust it. ');
  return (await terminal.readLine())?.trim() === 'approve';
}

const notStarted: CliFailure = {
  exit: exitCodes.refused,
  code: 'notBegun',
  what: 'The drill was not started.',
  meaning: 'An interactive drill starts when you press Enter.',
  todo: 'Run it again, or use `--operator reference` for a scripted run.',
  facts: {},
};

/** Prints the progress of a non-interactive run. */
async function runUnattended(started: StartedDrillRun, { json, operator }: RunOptions): Promise<DrillReport> {
  if (json === true) return started.report;
  printLine(`${started.run.name}, operator ${operator}, data ${started.instance.supervisor.dataFolder}`);
  const printer = new ProgressPrinter(started, { print: printLine, printsActions: true });
  try {
    return await started.report;
  } finally {
    await printer.stop();
  }
}

function resultText(report: DrillReport): string {
  if (report.result === 'aborted') {
    const reason = report.problems.slice(0, 1).map((problem) => `Not scored. ${textIn(problem, 'en')}`);
    const undone = describeRemovedFaults(report).map((line) => `- ${textIn(line, 'en')}`);
    return [...reason, ...(undone.length === 0 ? [] : [`${reportLabels.en.undone}:`, ...undone])].join('\n');
  }
  return [
    debriefSummary(report, drillHistory().runs(), 'en'),
    '',
    `details  ${muster()} drill report ${report.run} --format text`,
    `report   ${drillHistory().folderOf(report.run)}/report.html`,
    `repeat   ${ownWords(repeatCommand(report))}`,
    ...(report.operator === 'person' ? ['', ...nextStepLines()] : []),
  ].join('\n');
}

function summary(report: DrillReport): Readonly<Record<string, unknown>> {
  const { run, drill, engine, result, problems, score, moments, loss, unassisted, autopilot } = report;
  const verdicts = Object.entries(verdictsOf(report)).map(([name, { answer }]) => [name, answer]);
  return {
    run,
    drill: drill.id,
    engine,
    result,
    isUnsafe: isUnsafeReport(report),
    verdicts: result === 'aborted' ? null : Object.fromEntries(verdicts),
    problems,
    score: score.total,
    moments,
    loss,
    unassisted,
    autopilot,
  };
}

function parseOperator(text: string): string {
  const parsed = drillOperator.safeParse(text);
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError(
    'Expected person, none, reference, careless, accepted, accepted:NAME, wrong or wrong:NAME.',
  );
}

/** Prints the briefing and waits for Enter. */
async function confirmStart(
  request: Parameters<typeof introduceRun>[0],
  terminal: LiveTerminal,
): Promise<boolean> {
  const { drill, title, level, mode, briefing, ...task } = introduceRun(request);
  const [engine] = request.drill.engines;
  const facts = [
    ...(engine === defaultEngine ? [] : [engineTitles[engine]]),
    ...(request.surprise === true ? [] : [`level ${level}`, `${mode} recovery`]),
    // In the other modes, the seed chooses the size.
    ...(request.surprise === true || request.unassisted === true
      ? []
      : [`${request.drill.ensemble.size} members`]),
    modeLabel(request.unassisted === true),
  ];
  // The limit could identify a surprise drill.
  const limit =
    request.surprise === true || isSelfPaced(request)
      ? ''
      : `The time limit is ${shown(durationText(limitMsOf(request)))}. `;
  const paragraph = (text: string) => wrap(text, { width: textWidth() });
  terminal.print(
    [
      `${drill}  ${textIn(title, 'en')}   (${facts.join(', ')})`.trimStart(),
      '',
      paragraph(textIn(briefing, 'en')),
      '',
      paragraph(decisionOf(request) === undefined ? questionText(task) : textIn(task.question, 'en')),
      '',
      paragraph(`${limit}Commands at the prompt apply to the drill's ensemble. Type help for a list.`),
    ].join('\n'),
  );
  terminal.setPrompt('Press Enter to start, or type abort. ');
  for (let line = await terminal.readLine(); line !== null; line = await terminal.readLine()) {
    const word = line.trim();
    if (word === '') return true;
    if (['abort', 'exit', 'quit', 'q', 'no'].includes(word)) return false;
    terminal.print('The drill has not started yet.');
  }
  return false;
}
