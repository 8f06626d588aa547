/** Runs the phases of a plan. Each needs the operator's consent, and nothing runs after a failure. */

import { assert } from '#base/assert.ts';
import { shellQuote } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import type { Host } from '../hosts/host.ts';
import type { Action } from '../repair-plan/actions.ts';
import { checksText } from '../repair-plan/checks.ts';
import { type Operation, type OperationContext, operationsOf } from '../repair-plan/operations.ts';
import type { Member } from '../repair-plan/situation.ts';
import { musterCommand } from '../repair-plan/steps/muster-commands.ts';
import { supervisorFor } from '../repair-plan/steps/supervisors.ts';
import { checkStarts } from './check-starts.ts';
import type { RunnerEnvironment } from './environment.ts';
import type { Phase } from './group-phases.ts';
import type { Attempt } from './problem.ts';
import { actionText, hostOf, isAutomatic, StepRunner } from './step-runner.ts';

export type RunResult =
  | { readonly outcome: 'done' }
  /** `isConclusive`: the step has run without its effect, and would do so again. */
  | {
      readonly outcome: 'failed';
      readonly failure: DisplayText;
      readonly explanation?: readonly DisplayText[];
      readonly isConclusive?: boolean;
      readonly unloaded?: Member;
    }
  | { readonly outcome: 'declined' | 'waiting' | 'interrupted'; readonly texts: readonly DisplayText[] };

interface Step {
  readonly text: DisplayText;
  run(): Attempt;
  /** Called when a person states that they have done the step. */
  readonly onByHand?: () => void;
}

export async function runPhases(
  phases: readonly Phase[],
  context: OperationContext,
  environment: RunnerEnvironment,
): Promise<RunResult> {
  const { incident, operator, hosts } = environment;
  const actions = phases.flatMap((phase) => phase.actions);
  assert(new Set(actions).size === actions.length, 'consent to a phase covers no action of another phase');
  assert(new Set(hosts.map(({ name }) => name)).size === hosts.length, 'a name selects one host');
  const operations = operationsOf(actions, context).filter(
    (it) => it.kind !== 'advice' || isAutomatic(it.step, it.fault, hostOf(it.target, hosts)),
  );
  const findObstacles = async (isApproved: boolean): Promise<RunResult | null> => {
    const obstacles = environment.areStartsChecked ? [] : await checkStarts(actions, hosts, { isApproved });
    return obstacles.length > 0
      ? { outcome: 'waiting', texts: [...obstacles, messages.repeatCommand] }
      : null;
  };
  const refusal = await findObstacles(false);
  if (refusal !== null) return refusal;
  const byHand = new Set<Operation>();
  const onDone = (action: Action) =>
    environment.onDone?.(action, { isByHand: [...byHand].some((it) => it.action === action) });
  const runner = new StepRunner({ ...environment, onDone }, operations);
  const stepOf = (operation: Operation): Step => ({
    text: titleOf(operation),
    run: () => runner.run(operation),
    // A person only frees the space, which Muster then checks.
    onByHand: () => operation.kind !== 'checkSpace' && byHand.add(operation),
  });
  for (const phase of phases) {
    const own = operations.filter(({ action }) => phase.actions.includes(action));
    const answer = await operator.approve(
      phase,
      own.flatMap((it) => reviewLines(it, hostOf(it.target, hosts))),
    );
    const isApproved = answer !== false;
    const isTicked = answer === 'ticked';
    incident.record('decision', { phase: phase.name, isApproved, isTicked, confirmed: context.confirmed });
    if (!isApproved) return { outcome: 'declined', texts: [messages.declined] };
    const scriptRefusal = phase === phases[0] ? await findObstacles(true) : null;
    if (scriptRefusal !== null) return scriptRefusal;
    incident.keepEvidence();
    incident.progress.setPhase(phase.name, 'running');
    if (isTicked) for (const action of phase.actions) environment.onDone?.(action, { isByHand: true });
    const steps = isTicked ? [] : own.map(stepOf);
    for (const step of [...steps, { text: messages.observe, run: () => runner.observe(phase.expected) }]) {
      incident.progress.beginStep(step.text);
      incident.record('step', { phase: phase.name, text: step.text });
      const result = await runStep(step, environment);
      if (result.outcome === 'failed') incident.progress.setPhase(phase.name, 'failed');
      if (result.outcome !== 'done') return result;
    }
    incident.progress.setPhase(phase.name, isTicked ? 'ticked' : finishedState(own, byHand));
  }
  return { outcome: 'done' };
}

/** A wait changes nothing, so it is attributed neither to Muster nor to the operator. */
function finishedState(operations: readonly Operation[], byHand: ReadonlySet<Operation>) {
  if (!operations.some((it) => byHand.has(it))) return 'done';
  return operations.every((it) => byHand.has(it) || it.kind === 'wait') ? 'ticked' : 'shared';
}

/** After a person has removed an obstacle, the step runs again with its checks. */
async function runStep(step: Step, environment: RunnerEnvironment): Promise<RunResult> {
  const problem = await step.run();
  if (environment.signal.aborted) return { outcome: 'interrupted', texts: [] };
  if (problem === null) return { outcome: 'done' };
  const { kind, text, unloaded, explanation } = problem;
  if (unloaded !== undefined) return { outcome: 'failed', failure: text, unloaded };
  if (kind === 'refused' || kind === 'failed') {
    const describe = kind === 'refused' ? messages.stepRefused : messages.stepFailed;
    const isConclusive = kind === 'failed' && !problem.isTransient;
    if (explanation !== undefined) return { outcome: 'failed', failure: text, explanation, isConclusive };
    return { outcome: 'failed', failure: describe({ step: step.text, detail: text }), isConclusive };
  }
  if (!(await environment.operator.request([text])))
    return { outcome: 'waiting', texts: [text, messages.repeatCommand] };
  step.onByHand?.();
  return kind === 'manual' ? { outcome: 'done' } : runStep(step, environment);
}

const titleOf = ({ kind, action }: Operation) =>
  kind === 'readBack' ? messages.readBack : actionText(action);

/** The change in words and in commands, and then its checks by name. The journal has the whole scripts. */
export function reviewLines(operation: Operation, host: Host | undefined): readonly string[] {
  const { dataDir: D, dataLogDir: L, config: C } = operation.target?.site ?? {};
  const paths: Readonly<Record<string, string | undefined>> = { D, L, C };
  const details = [
    ...(operation.kind === 'files' ? [operation.text] : []),
    ...commandsOf(operation, host).map(
      (command) => `  ${command.replace(/"\$([DLC])"/g, (_, name) => shellQuote(paths[name] ?? ''))}`,
    ),
    checksText(operation.checks),
  ];
  return [String(titleOf(operation)), ...details.flatMap((line) => (line === null ? [] : `  ${line}`))];
}

function commandsOf(operation: Operation, host: Host | undefined): readonly string[] {
  switch (operation.kind) {
    case 'stop':
    case 'start': {
      const { command } = supervisorFor(operation.target.site)[operation.kind];
      return host?.container?.describe(operation.kind) ?? (command === null ? [] : [command]);
    }
    case 'files':
      return operation.script?.statements ?? [];
    case 'transfer':
    case 'checkSpace':
      return operation.statements;
    case 'advice':
      return [operation.step.command ?? ''];
    case 'copy':
    case 'wait':
      return [];
    case 'recover':
      return [musterCommand(operation.words)];
    default:
      return [musterCommand(operation.words('FORWARDED_PORT'))];
  }
}
