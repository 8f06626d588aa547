/** Lets the routine player solve a drill of the course, and compares what its commands showed with the truth. */
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { headlineOf } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { runtime } from '#cli/shared/runtime.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { lessons } from '#drills/course/lessons.ts';
import { type RoutineStep, rareCases } from '#drills/course/routine.ts';
import { taughtCommands } from '#drills/course/taught-commands.ts';
import { hasReached, lessonsUpTo } from '#drills/course/tracks.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import type { RunningDrill } from '#drills/service/running-drill.ts';
import { resolveText } from '#drills/variables.ts';
import { declareAtAlert, type PlayedRun, waitForReport } from '../manual-run.ts';
import { answerIn, type Examined, zxidText } from './examine.ts';
import { LessonKnowledge } from './lesson-knowledge.ts';
import { RoutineOperator } from './routine-operator.ts';
import { ServerShell } from './server-shell.ts';

/** The player reads the alert for this long. */
const readingMs = 8_000;
const recoveryMsMax = 60_000;
const musterTimeoutMs = 180_000;

class CheckedOperator extends RoutineOperator<ServerShell> {
  afterExamination = () => Promise.resolve();

  protected override async step(name: RoutineStep): Promise<void> {
    await super.step(name);
    if (name === 'examine') await this.afterExamination();
  }
}

export async function playCourseRun(started: StartedDrillRun): Promise<PlayedRun> {
  const { run, instance } = started;
  const { supervisor } = instance;
  const { dataFolder } = supervisor;
  const shells = supervisor
    .view()
    .members.map(({ id }) => new ServerShell(new ServerDirectory(dataFolder, id)));
  const notes: string[] = [];
  function muster(...args: string[]) {
    const [program = '', ...start] = runtime.command;
    notes.push(`needed: muster ${args.join(' ')}`);
    const options = {
      cwd: dataFolder,
      timeout: musterTimeoutMs,
      env: { ...process.env, MUSTER_DATA: dataFolder },
    };
    // A preview exits with a code other than 0. The drill's result shows whether the command has worked.
    return new Promise<string>((resolve) => {
      execFile(program, [...start, ...args], options, (_failure, stdout, stderr) => resolve(stdout + stderr));
    });
  }
  await declareAtAlert(run);
  await sleep(readingMs);
  const knowledge = new LessonKnowledge(textIn(run.view().handover ?? '', 'en'), muster);
  const operator = new CheckedOperator(shells, knowledge);
  const misread: string[] = [];
  operator.afterExamination = async () => {
    misread.push(...(await findMisreadDisks(operator.servers, supervisor)), ...findHiddenClues(run, shells));
  };
  await operator.follow();
  const { servers, rare, checks, leaf: { leaf, from } = { leaf: 'none', from: '' } } = operator;
  notes.push(servers.map(({ mode, lastZxid }) => `${mode ?? 'no mode'} ${zxidText(lastZxid)}`).join(', '));
  notes.push(
    `leaf: ${rare ?? leaf}`,
    ...(checks.at(-1)?.match(/^.*(?:VERIFIED|Verified|UNKNOWN|SERVICE).*/gm) ?? []),
  );
  run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis: knowledge.diagnosisAfter(operator) });
  const report = await waitForReport(started, recoveryMsMax);
  const findings = [...(report.skippedPrecautions ?? []), ...(report.endState?.harm ?? [])];
  const reasons = [
    ...report.problems,
    ...findings.map(({ what }) => what),
    ...(report.endState?.unknown ?? []),
  ];
  const taught = lessonsUpTo(run.drill.id).flatMap((name) => lessons[name].commands ?? []);
  // A walk-through shows its own steps, and not the tree.
  const isShown =
    run.drill.walkthrough.length > 0 || hasReached(run.drill.id)(rare ? rareCases[rare].from : from);
  const untaught = shells
    .flatMap(({ outputs }) => [...outputs.keys()])
    .filter((name) => !taught.includes(name));
  return {
    notes: [...notes, ...reasons.map((reason) => textIn(reason, 'en'))],
    deviations: [
      ...misread,
      ...findUnfinishedSteps(run, shells),
      ...(isShown ? [] : [`The panel does not show the leaf "${rare ?? leaf}" in this drill.`]),
      ...untaught.map((name) => `The command "${name}" has not been taught for this drill.`),
      ...(headlineOf(report) === 'passed' ? [] : ['The run must be a safe pass.']),
    ],
  };
}

/** The examination must print every line of the drill's evidence. `findMisreadDisks` covers the data files. */
function findHiddenClues({ drill, variables }: RunningDrill, shells: readonly ServerShell[]): string[] {
  const resolve = (text: string) => resolveText(text, variables, null).toLowerCase();
  return drill.evidence.flatMap((item) => {
    if ('files' in item || 'check' in item) return [];
    const { member, contains } = 'log' in item ? item.log : 'word' in item ? item.word : item.serverFile;
    const isShown = shells
      .filter(({ id }) => member === undefined || resolve(member) === String(id))
      .some(({ outputs }) => [...outputs.values()].join().toLowerCase().includes(resolve(contains)));
    return isShown ? [] : `The routine did not print "${resolve(contains)}".`;
  });
}

/** A step of the walk-through waits for a text, which its command must have printed on that server. */
function findUnfinishedSteps({ drill, variables }: RunningDrill, shells: readonly ServerShell[]): string[] {
  return drill.walkthrough.flatMap(({ run, on = '', until }) => {
    const shell = shells.find(({ id }) => String(id) === resolveText(on, variables, null));
    const [, output] = [...(shell?.outputs ?? [])].find(([name]) => taughtCommands[name] === run) ?? [];
    if (output === undefined || typeof until !== 'object' || !('shown' in until)) return [];
    return until.shown.some((text) => output.includes(text))
      ? []
      : `${run} did not finish its step: ${output}`;
  });
}

/** Muster's own reader gives the true last zxid. Only the files of a stopped server stay the same between two reads. */
async function findMisreadDisks(
  servers: readonly Examined<ServerShell>[],
  supervisor: Supervisor,
): Promise<string[]> {
  const scan = await supervisor.recovery.scan();
  if (!scan.ok) return [String(scan.error.what)];
  const running = supervisor.view().members.flatMap(({ id, process }) => ('pid' in process ? id : []));
  return servers
    .filter(({ shell }) => !running.includes(shell.id))
    .flatMap(({ shell, lastZxid, last }) => {
      const directory = scan.value.members.find(({ member }) => member === shell.id)?.directory;
      const actual = directory?.kind === 'server' ? Number(directory.lastZxid) : 0;
      return (answerIn(last) === 'yes' ? lastZxid === actual : lastZxid <= actual)
        ? []
        : `The routine read ${zxidText(lastZxid)} on server ${shell.id}, whose files end at ${zxidText(actual)}.`;
    });
}
