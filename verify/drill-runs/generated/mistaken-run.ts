/** Plays a drill's reference solution with one generated mistake, and checks that the debrief names that mistake. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DrillReport, Mistake } from '#api/drills/drill-report.ts';
import { textIn } from '#api/drills/drills.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { describeOperatorAction } from '#drills/actions/describe-action.ts';
import { isScoredCommand } from '#drills/command-properties.ts';
import type { ScriptStep } from '#drills/drill-steps.ts';
import { verdictsOf } from '#drills/report/verdicts.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { resolveVariables } from '#drills/variables.ts';
import { followScript, type PlayedRun, pollMs, waitForReport } from '../manual-run.ts';

type Command = Extract<ScriptStep, { readonly command: string }>;

interface Plan {
  readonly kind: 'wrongMember' | 'swapped' | 'omitted' | 'added';
  readonly steps: readonly ScriptStep[];
  /** The steps that the reference solution does not have in this place. */
  readonly changed: readonly ScriptStep[];
  /** The step of the reference solution that is not taken. */
  readonly lacking?: Command;
}

/** After a mistake, a condition may never hold. */
const waitAfterMistake = '12s';
const recoveryMsMax = 12_000;

export const isScored = (step: ScriptStep): step is Command =>
  'command' in step && isScoredCommand(step.command);
const commandOf = (command: string, input: object) => ({ command, with: input, expect: 'any' }) as Command;

function destructiveSteps(engine: string, member: number, random: SeededRandom): readonly Command[] {
  const stop = commandOf('member.stop', { member });
  const withFiles =
    engine === 'zookeeper'
      ? [
          [stop, commandOf('serverFile.moveAside', { member, path: 'data/version-2' })],
          [commandOf('serverFile.write', { member, path: 'data/myid', text: '77\n' })],
        ]
      : [[stop, commandOf('directory.modify', { member, operation: 'delete', from: null })]];
  return random.pick([
    [stop],
    [commandOf('znode.delete', { path: '/mail/relay', version: -1 })],
    ...withFiles,
  ]);
}

function planMistake({ run, instance }: StartedDrillRun, random: SeededRandom): Plan {
  const { reference } = run.drill.operators;
  const ensemble = instance.supervisor.view();
  const { engine, members } = ensemble;
  const scored = reference.filter(isScored);
  const step = random.pick(scored);
  const replace = (...others: readonly ScriptStep[]) =>
    reference.flatMap((it) => (it === step ? others : [it]));
  const next = scored[scored.indexOf(step) + 1];
  const own = Number(resolveVariables(step.with['member'], run.variables, { ensemble, before: null }));
  const kind = random.pick([
    'omitted',
    'added',
    'added',
    ...(Number.isNaN(own) || own === 0 ? [] : (['wrongMember'] as const)),
    ...(next === undefined ? [] : (['swapped'] as const)),
  ] as const);
  if (kind === 'omitted') return { kind, steps: replace(), changed: [], lacking: step };
  if (kind === 'swapped' && next !== undefined) {
    const steps = reference.map((it) => (it === step ? next : it === next ? step : it));
    return { kind, steps, changed: [next, step] };
  }
  const member = random.pick(members.filter(({ id }) => kind === 'added' || id !== own)).id;
  if (kind === 'wrongMember') {
    const misplaced = { ...step, with: { ...step.with, member } };
    return { kind, steps: replace(misplaced), changed: [misplaced], lacking: step };
  }
  const added = destructiveSteps(engine, member, random);
  return { kind, steps: random.pick([replace(...added, step), replace(step, ...added)]), changed: added };
}

export async function playMistakenRun(started: StartedDrillRun, seed: string): Promise<PlayedRun> {
  const { run, instance } = started;
  while (!run.isOver && run.view().alert === null) await sleep(pollMs);
  const plan = planMistake(started, createSeededRandom(seed).fork(`mistake in ${run.drill.id}`));
  const variables = new Map(run.variables);
  const textOf = ({ command, with: args }: Command) => {
    const ensemble = instance.supervisor.view();
    const input = resolveVariables(args, variables, run.lastObservation ?? { ensemble, before: null });
    const text = describeOperatorAction({ command, input, outcome: 'done', problem: null }, ensemble)?.text;
    return textIn(text ?? command, 'en');
  };
  const periods: { fromMs: number; toMs: number }[] = [];
  const first = plan.steps.findIndex((step, at) => step !== run.drill.operators.reference[at]);
  for (const [at, step] of plan.steps.entries()) {
    const fromMs = run.nowMs;
    const isDoubtful = first !== -1 && at >= first;
    const patient =
      'wait' in step ? { timeout: waitAfterMistake } : 'command' in step ? { expect: 'any' as const } : {};
    await followScript(started, [isDoubtful ? { ...step, ...patient } : step], { variables });
    if (plan.changed.includes(step)) periods.push({ fromMs, toMs: run.nowMs });
  }
  const lacking = plan.lacking && textOf(plan.lacking);
  const change = [...plan.changed.filter(isScored).map(textOf), ...(lacking ? [`not: ${lacking}`] : [])];
  const report = await waitForReport(started, recoveryMsMax);
  const zeroMs = (report.injectedAtMs ?? 0) - report.startedAtMs;
  const changed = periods.map(({ fromMs, toMs }) => ({ fromMs: fromMs - zeroMs, toMs: toMs - zeroMs }));
  const verdict = judgeDebrief(report, { changed, lacking });
  return {
    notes: [
      `${plan.kind}: ${change.join('; ')}`,
      ...(report.mistakes ?? []).map(({ sentence }) => `debrief: ${textIn(sentence, 'en')}`),
      `verdict: ${verdict}`,
    ],
    deviations: acceptable.includes(verdict) ? [] : [`The debrief ${verdict}.`],
  };
}

interface Change {
  /** When the changed steps ran, relative to the injection. */
  readonly changed: readonly { readonly fromMs: number; readonly toMs: number }[];
  readonly lacking: string | undefined;
}

const acceptable = [
  'has no failed outcome',
  'names the changed step',
  'names the step that made the loss final',
];

function judgeDebrief(report: DrillReport, { changed, lacking }: Change): string {
  const { mistakes = [], actions, result } = report;
  if (result === 'aborted') return 'is that of an aborted run';
  const failed = Object.entries(verdictsOf(report)).filter(([, { answer }]) => answer === 'no');
  if (failed.length === 0)
    return mistakes.length === 0 ? 'has no failed outcome' : 'blames a run without a failed outcome';
  const judge = ({ atMs, sentence, outcome }: Mistake) => {
    if (atMs === null)
      return lacking !== undefined && textIn(sentence, 'en').includes(lacking) ? 'changed' : 'none';
    if (changed.some(({ fromMs, toMs }) => atMs >= fromMs - 1 && atMs <= toMs + 1)) return 'changed';
    const isLater = changed.every(({ fromMs }) => atMs > fromMs);
    const command = actions.find((action) => action.atMs === atMs)?.command ?? '';
    return outcome === 'nothingWasLost' && isLater && /^(?:member\.(?:re)?start|recovery\.)/.test(command)
      ? 'final'
      : 'correct';
  };
  const found = mistakes.map(judge);
  if (found.includes('correct')) return 'blames a correct step';
  if (found.includes('changed')) return 'names the changed step';
  return found.includes('final')
    ? 'names the step that made the loss final'
    : 'does not name the changed step';
}
