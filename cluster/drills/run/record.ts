/** Assembles the run record for scoring and for the live view. */

import type { CommandInput } from '#api/commands.ts';
import type { InjectedStep } from '#api/drills/drill-report.ts';
import type { LocalText, OperatorAction } from '#api/drills/drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { type FaultRecord, faultRecord } from '#api/faults/faults.ts';
import type { WorkloadSecond, WorkloadVerdict } from '#api/workload/workload.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { zookeeperDrillsMessages } from '#i18n/messages/zookeeper-drills.en.ts';
import { describeOperatorAction } from '../actions/describe-action.ts';
import { isScoredCommand } from '../command-properties.ts';
import { asCommand, type Check, type ScriptStep } from '../drill-steps.ts';
import { composeOn, localTextOn } from '../localize.ts';
import type { SolutionStep } from '../mistakes/steps.ts';
import type { Observation } from '../observation.ts';
import type { MilestoneInput } from '../scoring/milestones.ts';
import type { RunEnding, RunRecord } from '../scoring/run-record.ts';
import { resolveLocal, resolveVariables } from '../variables.ts';
import { describeCondition } from './describe-condition.ts';
import type { CompletedStep } from './injection.ts';
import type { DrillRun } from './run.ts';

/** Unscored commands that a person should run too. */
const inspections: Readonly<Record<string, DisplayText>> = {
  'recovery.inspect': drillMessages.inspectDirectories,
  'recovery.compare': zookeeperDrillsMessages.compareData,
  'tree.pack': zookeeperDrillsMessages.exportTree,
  'recovery.planServers': drillMessages.previewLoss,
  'recovery.plan': drillMessages.previewLoss,
  'recovery.planRebuild': drillMessages.previewLoss,
  'backup.plan': drillMessages.previewLoss,
};

const healthProbes: readonly string[] = ['memberHealthy', 'healthyVoters'];

export interface HostData {
  /** Wall time at which the run clock was 0. */
  readonly startedWallMs: number;
  /** Start of the debriefing, or the current time before it. */
  readonly endedAtMs: number;
  readonly actions: readonly OperatorAction[];
  readonly seconds: readonly WorkloadSecond[];
}

export function partialRunRecord(run: DrillRun, hostData: HostData): MilestoneInput {
  return {
    ...hostData,
    drill: { ...run.plan.request.drill, symptoms: run.plan.opening.reports },
    roles: run.roles,
    injectedAtMs: run.injection.injectedAtMs,
    alarmedAtMs: run.alarmedAtMs,
    recoveredAtMs: run.success.recoveredAtMs,
    declaredAtMs: run.operator.declaredAtMs,
    diagnoses: run.operator.diagnoses,
    decision: run.operator.decision,
  };
}

export interface DebriefResult {
  readonly verdict: WorkloadVerdict | null;
  /** The ensemble as the operator left it. */
  readonly after: EnsembleView | null;
  readonly digests: RunRecord['digests'];
  readonly endState: RunRecord['endState'];
  readonly application?: RunRecord['application'];
  readonly faults: readonly FaultRecord[];
}

export interface FinalData extends HostData, DebriefResult {
  readonly ending: RunEnding;
  readonly endedWallMs: number;
  readonly lanes?: RunRecord['lanes'];
  readonly checks?: NonNullable<RunRecord['checks']>;
  readonly trail?: NonNullable<RunRecord['trail']>;
  /** The last observation, if any. */
  readonly observation: Observation | null;
  readonly recoverableZxid: string | null;
  readonly measured: RunRecord['measured'];
  readonly evidence: RunRecord['evidence'];
  readonly skippedPrecautions: RunRecord['skippedPrecautions'];
  readonly autopilotLog: readonly DisplayText[];
}

export function buildRunRecord(run: DrillRun, data: FinalData): RunRecord {
  const { observation, ...rest } = data;
  const { run: name, operator, seed, unassisted = false, surprise = false } = run.plan.request;
  return {
    ...rest,
    ...partialRunRecord(run, data),
    recoveredAtMs: data.ending.kind === 'recovered' ? run.success.recoveredAtMs : null,
    injectionEndMs: run.injection.completedAtMs,
    reportedAtMs: run.updates.reportedAtMs,
    run: name,
    operator,
    autopilot: run.operator.hasUsedAutopilot,
    unassisted,
    surprise,
    seed,
    hintsTaken: run.operator.hintsTaken,
    commands: run.operator.commands,
    wasMachineSlow: observation?.isMachineSlow === true,
    assisted: run.operator.assistedAtMs !== null,
    hasUsedDoctor: run.operator.hasUsedDoctor,
    requiresDiagnosis: run.plan.requiresDiagnosis,
    failedCondition: run.success.failure,
    unmetConditions: run.success.unmetChecks.map(describeCondition),
    relevantRemark: run.updates.reportedAtMs === null ? null : run.plan.opening.relevantRemark,
    // Before the injection, the roles have no members.
    reference:
      observation === null || run.injection.injectedAtMs === null ? [] : describeReference(run, observation),
    solutions:
      observation === null || run.injection.injectedAtMs === null ? [] : solutionSteps(run, observation),
    injected: [
      ...distractionStep(run),
      ...run.injection.completed.map((step) => injectedStep(step, run, observation)),
    ],
    timeline: observation?.events ?? [],
    before: observation?.before ?? null,
  };
}

/** The operator hears of the distraction with the alert. */
function distractionStep({ plan, updates: { reportedAtMs } }: DrillRun): InjectedStep[] {
  const { distraction } = plan.opening;
  if (distraction === null || reportedAtMs === null) return [];
  return [{ atMs: reportedAtMs, what: distraction.what, members: [...distraction.members], decoy: true }];
}

export function injectedStep(
  { planned, atMs, result }: CompletedStep,
  run: DrillRun,
  observation: Observation | null,
): InjectedStep {
  const { step, decoy, command } = planned;
  const input = observation && resolveVariables(planned.input, run.variables, observation);
  const record = faultRecord.safeParse(result);
  const action =
    observation === null
      ? null
      : describeOperatorAction({ command, input, outcome: 'done', problem: null }, observation.ensemble);
  const fallback: LocalText =
    'fault' in step
      ? localTextOn(run.plan.request.drill.engines[0], faultCatalogue[step.fault.kind].texts.what)
      : (action?.text ?? command);
  return {
    atMs,
    what: resolveLocal(step.name ?? fallback, run.roles, null),
    members: record.success ? record.data.members : [...(action?.members ?? [])],
    decoy,
  };
}

/** Describes the reference solution for the members of one run. */
export function describeReference(
  { plan, variables }: Pick<DrillRun, 'plan' | 'variables'>,
  observation: Observation,
): LocalText[] {
  const steps = plan.request.drill.operators.reference.map(asCommand);
  // Earlier waits only let the script notice the incident.
  return steps.slice(steps.findIndex((step) => 'command' in step)).flatMap((step): LocalText[] => {
    if ('wait' in step && healthProbes.includes(step.wait.probe)) {
      const check = resolveVariables(step.wait, variables, observation) as Check;
      const condition = describeCondition(check);
      return [
        composeOn(observation.ensemble.engine, (translate) =>
          drillMessages.waitUntil({
            condition: translate(condition).replace(/^[A-Z]/, (first) => first.toLowerCase()),
          }),
        ),
      ];
    }
    if (!('command' in step)) return [];
    const isShown =
      isScoredCommand(step.command) ||
      describeCheck(observation.ensemble.engine, step.command, step.with) !== null;
    return isShown ? [describeStep(step, variables, observation)] : [];
  });
}

type CommandStep = Extract<ReturnType<typeof asCommand>, { readonly command: string }>;

function describeStep(
  step: CommandStep,
  variables: DrillRun['variables'],
  observation: Observation,
): LocalText {
  return composeOn(observation.ensemble.engine, (translate) => {
    const input = inputOf(step, { variables, observation }, (name) => translate(describeResult(name)));
    return translate(describeCommand(step.command, input, observation));
  });
}

/** Only a run of the script has the results of its earlier steps, so `unknown` stands in for them. */
function inputOf(
  step: CommandStep,
  {
    variables,
    observation,
  }: { readonly variables: DrillRun['variables']; readonly observation: Observation },
  unknown: (variable: string) => string,
) {
  const entries = Object.entries(step.with).map(([name, value]) => [
    name,
    resolveVariables(value, variables, observation) ?? (typeof value === 'string' ? unknown(value) : value),
  ]);
  return Object.fromEntries(entries);
}

function solutionSteps({ plan, variables }: DrillRun, observation: Observation): readonly SolutionStep[][] {
  const stepsOf = (script: readonly ScriptStep[]) =>
    script.map(asCommand).flatMap((step) => {
      if (!('command' in step)) return [];
      const { command } = step;
      const input = inputOf(step, { variables, observation }, (name) => name);
      const action = describeOperatorAction(
        { command, input, outcome: 'done', problem: null },
        observation.ensemble,
      );
      return action === null
        ? []
        : { command, input, members: [...action.members], text: describeStep(step, variables, observation) };
    });
  const { reference, accepted } = plan.request.drill.operators;
  return [
    stepsOf(reference),
    ...accepted.map(({ steps }) => stepsOf(steps)).filter((steps) => steps.length > 0),
  ];
}

/** Null unless the command is a check or a copy that a reference solution would list. */
export function describeCheck(engine: EngineName, command: string, input: unknown): LocalText | null {
  if (command === 'serverFile.copyAside')
    return localTextOn(
      engine,
      zookeeperDrillsMessages.copyFile(input as CommandInput<'serverFile.copyAside'>),
    );
  const inspection = inspections[command];
  return inspection === undefined ? null : localTextOn(engine, inspection);
}

function describeResult(variable: string): DisplayText {
  return variable.endsWith('.newestLog') ? zookeeperDrillsMessages.newestLog : drillMessages.earlierResult;
}

function describeCommand(command: string, input: unknown, { ensemble }: Observation): LocalText {
  const action = () => describeOperatorAction({ command, input, outcome: 'done', problem: null }, ensemble);
  return describeCheck(ensemble.engine, command, input) ?? action()?.text ?? command;
}
