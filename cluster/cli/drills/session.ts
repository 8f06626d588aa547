/** An interactive drill session: live progress above a prompt that runs `muster` commands. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { DrillProgress } from '#api/drills/drills.ts';
import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import { byImplementation, type EngineName } from '#api/engine/engines.ts';
import { createCommandInvoker } from '#app/execute.ts';
import type { RunningInstance } from '#app/instance.ts';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';
import { shown } from '../shared/wording.ts';
import { textWidth, wrap } from '../shared/wrap.ts';
import { provisionalDebrief } from './debrief-text.ts';
import { confirmDiagnosis, type DiagnosisInput, promptDiagnosis } from './diagnosis-prompt.ts';
import type { LiveTerminal } from './live-terminal.ts';
import { ProgressPrinter } from './progress-printer.ts';
import { parsePromptInput } from './prompt-input.ts';
import type { RunLine } from './run-line.ts';
import { repairPriceLines } from './status-text.ts';

const drillHelp = `Drill:
  declare               declare an incident; only an unassisted drill scores its time
  decide 2              answer the question of a guided drill
  diagnose              ask for the affected members and the root cause
  diagnose 1,3 CAUSE    submit both in your own words; omit the members if none is at fault
    --setting NAME      for a misconfiguration, also name the wrong setting
  hint                  show the next hint; costs points
  drill doctor          show the findings; costs points in unassisted mode
  briefing              show the briefing, conditions and your actions
  finish                give up and see the debrief
  abort                 abort the drill and remove its ensemble`;

const engineHelp = byImplementation<string>({
  embedded: `Inspect (does not affect the score):
  status   doctor   logs   log 1   wal inspect   get PATH   ls PATH
Recover:
  start 2   stop 2   restart 2   resume 2   transfer 3   repair …
  member replace 3      replace a member whose data is lost or corrupt
  recover               force quorum recovery after losing a majority`,
  zookeeper: `Inspect (does not affect the score):
  status   logs 2   server files 2   server cat 2 conf/zoo.cfg   ls PATH
Have the cause named (marks the run as assisted):
  doctor
Recover:
  server shell 2        print the command for a shell with zkServer.sh and zkCli.sh
  start 2   stop 2   restart 2   repair …
  server copy 2 data   server set 2 NAME VALUE   server write 2 PATH TEXT   server move-aside 2 PATH`,
});

interface Prompt {
  readonly terminal: LiveTerminal;
  readonly runLine: RunLine;
  readonly engine: EngineName;
  readonly causes: DrillProgress['causes'];
}

export async function runInteractively(
  started: StartedDrillRun,
  { terminal, runLine }: { readonly terminal: LiveTerminal; readonly runLine: RunLine },
): Promise<DrillReport> {
  const { run, instance, report } = started;
  const printer = new ProgressPrinter(started, {
    print: (line) => terminal.print(line),
    printsActions: false,
  });
  const stopListening = run.onChange(() => {
    const record = run.provisionalRecord();
    if (record === null) return;
    stopListening();
    const provisional = evaluateRun(record);
    if (provisional.injectedAtMs !== null) terminal.print(`\n${provisionalDebrief(provisional, 'en')}`);
  });
  let isExecuting = false;
  const timer = setInterval(() => {
    if (!isExecuting) printer.printNextStep();
    terminal.setPrompt(`${printer.status} > `);
  }, 250);
  const ended = report.finally(() => terminal.cancelRead());
  // Avoids an unhandled rejection; the error is thrown where `ended` is awaited.
  ended.catch(() => undefined);
  // Commands at the prompt target this ensemble and need no installation-specific prefix.
  const overrides = { MUSTER_DATA: instance.supervisor.dataFolder, MUSTER_COMMAND: 'muster' };
  const savedEnvironment = Object.keys(overrides).map((name) => [name, process.env[name]] as const);
  Object.assign(process.env, overrides);
  try {
    // Commands that arrive over a pipe would otherwise run before the first election.
    await Promise.race([run.ready, ended]);
    const { engine } = instance.supervisor.view();
    if (!run.isOver && unavailableReason(engine, 'serverFiles') === null)
      terminal.print(await shellsText(instance));
    for (const text of repairPriceLines(run.view())) terminal.print(wrap(text, { width: textWidth() }));
    for (let line = await terminal.readLine(); line !== null; line = await terminal.readLine()) {
      isExecuting = true;
      if (line.trim() !== '') run.recordTyped(null, line.trim());
      await executeInput(line, { terminal, runLine, engine, causes: run.view().causes });
      isExecuting = false;
    }
    // Ctrl-D on a terminal aborts the drill. After piped input ends, the drill continues.
    if (terminal.isInteractive && !run.isOver) run.abort(drillsMessages.abortedByOperator);
    return await ended;
  } finally {
    clearInterval(timer);
    stopListening();
    for (const [name, value] of savedEnvironment) {
      if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    }
    await printer.stop();
  }
}

async function shellsText({ services, supervisor }: RunningInstance): Promise<string> {
  const send = createCommandInvoker(services);
  const lines = ["To use ZooKeeper's own tools, run a server's shell in another terminal:"];
  for (const { id } of supervisor.view().members) {
    const shell = await send('serverFile.shell', { member: id });
    if (!shell.ok) return `${shown(shell.error.what)} ${shown(shell.error.todo)}`;
    lines.push(`  server ${id}  ${shell.value.command}`);
  }
  return lines.join('\n');
}

async function executeInput(line: string, prompt: Prompt): Promise<void> {
  const { terminal, runLine, engine } = prompt;
  const input = parsePromptInput(line);
  switch (input.kind) {
    case 'empty':
      return;
    case 'help':
      terminal.print(
        `${drillHelp}\n${engineHelp[engine]}\nOther commands also work. Type COMMAND --help for details.`,
      );
      return;
    case 'invalid':
      terminal.print(input.reason);
      return;
    case 'diagnose':
      await submitDiagnosis(await promptDiagnosis(terminal, prompt.causes), prompt);
      break;
    case 'command':
      if (input.args[0] === 'drill' && input.args[1] === 'diagnose')
        await submitDiagnosis({ args: input.args.slice(2) }, prompt);
      else await runLine(input.args);
      break;
  }
  // A failed command must not determine the exit code of the drill.
  process.exitCode = undefined;
}

async function submitDiagnosis(typed: DiagnosisInput, prompt: Prompt): Promise<void> {
  const { terminal, runLine, causes } = prompt;
  const input = 'args' in typed ? await confirmDiagnosis(terminal, typed.args, causes) : typed;
  if ('args' in input) return runLine(['drill', 'diagnose', ...input.args]);
  terminal.print('No diagnosis was submitted.');
  return executeInput(input.otherInput, prompt);
}
