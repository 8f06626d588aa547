/** Connects a diagnosis with its incident: the decisions that it takes into account, and the results that are saved. */

import { mkdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { forConsole } from '#api/console-wording.ts';
import type { IncidentPhase, IncidentPlan } from '#api/outage/incidents.ts';
import { type PlanStep, planPhases, type RepairPlan } from '#api/outage/repair-plan.ts';
import { storedText } from '#control/supervisor/write-json.ts';
import { replaceFile } from '#engine/runtime/durable-file.ts';
import { type DisplayText, uniqueTexts } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { verdictMessages } from '#i18n/messages/verdict.en.ts';
import { diagnosisKind } from '#migrations/incident.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import type { DecisionOptions } from '../diagnosis/situation/plan-context.ts';
import type { ChosenRepair } from '../repair-plan/choose-repair.ts';
import { shortId } from '../repair-plan/losses.ts';
import { memberName } from '../repair-plan/names.ts';
import { olderDataLoss, openOlderData } from '../repair-plan/older-data.ts';
import { printedPhases } from '../repair-plan/phase-text.ts';
import { type PlanContext, planId } from '../repair-plan/plan.ts';
import { repairIdOf } from '../runner/repair-marker.ts';
import type { Incident } from './incident-folder.ts';
import { localEnsembleOf } from './local-ensemble.ts';

export type Choices = DecisionOptions & { readonly verify?: readonly string[] | undefined };

interface Outline {
  readonly summary: readonly DisplayText[];
  readonly phases: ReturnType<typeof printedPhases>;
}

const earlierPhasesMax = 60;
const fixesByRecovery = ['fix.corruptLog', 'fix.corruptSnapshot'];

export const diagnosisFile = (folder: string, collection: string): string =>
  join(folder, 'results', `${collection}.json`);

/** `given` takes precedence over the saved choices. */
export function decisionsOf(incident: Incident, given: Choices): Choices {
  const { confirmed, givenUp, appliedSurvivor, approvedRoles, choices, stoppedByMuster } = incident.state;
  const survivor = given.survivor ?? choices.survivor;
  return {
    deployment: choices.deployment,
    supervisor: choices.supervisor,
    // The server lists of a local ensemble differ, because each server reaches its peers through its own proxies.
    ...(localEnsembleOf(incident.state.sources) && { isOneEnsemble: true }),
    ...given,
    givenUp,
    stoppedByMuster,
    ownRepairId: repairIdOf(incident.folder),
    approvedRoles,
    without: given.without ?? choices.without,
    confirm: [...confirmed, ...(given.confirm ?? [])],
    survivor: survivor === appliedSurvivor ? undefined : survivor,
    verify: [...new Set([...(given.verify ?? []), ...incident.earlierPaths])],
  };
}

/** Without `outline`, the phases are those of the printed plan. */
export function saveExamination(
  incident: Incident,
  folder: string,
  { diagnosis, context, repair }: Examination,
  outline?: Outline,
): void {
  const latest = basename(folder);
  const file = diagnosisFile(incident.folder, latest);
  const hasRepair = diagnosis.plan?.isOptional === false && diagnosis.plan.kind !== 'advice';
  // The plan does what such a fix describes, and there must be only one procedure.
  const causes = diagnosis.causes.map((cause) => ({
    ...cause,
    steps: [],
    fix:
      hasRepair && typeof cause.fix === 'object' && fixesByRecovery.includes(cause.fix?.key ?? '')
        ? messages.followPlan
        : cause.fix,
  }));
  mkdirSync(dirname(file), { recursive: true });
  const prefix = JSON.stringify(`${incident.folder.replaceAll(sep, '/')}/`).slice(1, -1);
  replaceFile(file, storedText(diagnosisKind, { ...diagnosis, causes }).replaceAll(prefix, ''));
  const before = incident.progress.value;
  const isSamePlan =
    before.latest === latest && repair !== null && incident.state.planned?.id === planId(repair);
  incident.update({ planned: repair && plannedState(incident, repair, context) });
  // A cause that has ended belongs to an earlier outage in the same logs.
  const isOnlyLoss = diagnosis.verdict !== 'active' && olderDataLoss(context) !== undefined;
  const isOutage =
    [null, latest].includes(before.outage) ||
    (!before.hasChanges && diagnosis.verdict === 'active') ||
    (isOnlyLoss && openOlderData(context) !== undefined);
  const cause = context.foreignDisks ? verdictMessages.foreignDiskTitle : (causes[0]?.title ?? null);
  const title = isOnlyLoss ? verdictMessages.olderDataTitle : cause;
  const plan = repair && diagnosis.plan && planOf(repair, diagnosis.plan, context, outline);
  for (const phase of isSamePlan ? (plan?.phases ?? []) : [])
    if (before.plan?.phases.some(({ name, state }) => name === phase.name && state === 'ticked'))
      phase.state = 'ticked';
  const wasBegun = before.plan?.phases.some(({ state }) => state !== 'pending');
  incident.progress.update(
    {
      ...(isOutage && { outage: latest, title }),
      latest,
      revision: before.revision + 1,
      activity: null,
      hasDataFiles: diagnosis.inputs.some(({ kinds }) => kinds.includes('dataFile')),
      servers: [...context.members, ...context.omitted].map(({ id, state, data, site }) => ({
        id,
        state,
        hasData: data.kind !== 'unknown',
        lastState:
          (before.latest === latest && before.servers.find(({ name }) => name === site.name)?.lastState) ||
          state,
        name: site.name,
        label: memberName({ id, site }),
        clientPort: site.client.port,
        folders: [...new Set([site.dataDir, site.dataLogDir])].filter((it) => it !== undefined),
      })),
      earlierPhases: [...before.earlierPhases, ...replacedPhases(before.plan, plan)].slice(-earlierPhasesMax),
      // A finished plan stays as the record of what was done.
      plan: plan ?? (wasBegun ? before.plan : null),
    },
    before.latest === latest || diagnosis.isVerified
      ? undefined
      : messages.diagnosed({ summary: diagnosis.summary }),
  );
}

/** The begun phases that the next plan does not take over. Their commands are dropped, so that nobody runs them. */
function replacedPhases(before: IncidentPlan | null, next: IncidentPlan | null): readonly IncidentPhase[] {
  if (before === null || next === null) return [];
  return before.phases
    .filter(({ name, state }) => name !== 'verify' && state !== 'pending')
    .filter(({ name }) => !next.phases.some((it) => it.name === name && it.state === 'ticked'))
    .map((phase) => ({
      ...phase,
      state: phase.state === 'running' ? 'failed' : phase.state,
      steps: phase.steps.map((step) => ({ ...step, command: null })),
    }));
}

/** The state that an incident stores for a plan. Unchanged copies have the same key, so that they are listed once. */
function plannedState(
  incident: Incident,
  repair: ChosenRepair,
  { members, dataPaths, confirmed, survivor, verify }: PlanContext,
) {
  const { folder, earlierPaths } = incident;
  const copies = members.flatMap(({ site, data: { files }, memoryZxid, hasUnsavedTree }) =>
    dataPaths
      .filter((path) => files?.paths.some((own) => own === path || own.startsWith(`${path}:`)))
      .map((path, index) => [
        shortId(site.name, JSON.stringify(files?.listing), hasUnsavedTree && memoryZxid, index),
        relative(folder, resolve(folder, path)),
      ]),
  );
  const backups = verify.filter((path) => !earlierPaths.includes(path)).map((path) => [path, path]);
  return {
    id: planId(repair),
    survivor: repair.kind === 'repair' ? survivor : null,
    earlier: Object.fromEntries([...copies, ...backups]),
    givenUp: [...repair.givenUp],
    confirmed: [...confirmed],
  };
}

/** The others depend on how the servers are run, and not on their data. */
const changesData = (kind: PlanStep['action']) =>
  !['stop', 'start', 'wait', 'copy', 'advice', 'checkSpace'].includes(kind);

function planOf(
  { decision, actions, loss, reasons, without = [] }: ChosenRepair,
  plan: RepairPlan,
  { members, foreignDisks }: PlanContext,
  outline: Outline | undefined,
): IncidentPlan {
  const { kind, confirm, choices, isOptional, steps } = plan;
  const phases = kind === 'blocked' ? [] : outline?.phases.length ? outline.phases : printedPhases(steps);
  // Advice for a person can be in a phase in which Muster itself has nothing to do.
  const phaseOf = (step: PlanStep) =>
    phases.find(({ name }) => planPhases.indexOf(name) >= planPhases.indexOf(step.phase))?.name;
  return {
    kind,
    confirm,
    choices,
    isOptional,
    loss: (loss?.texts ?? (foreignDisks ? reasons : [])).map(forConsole),
    ...(foreignDisks && { foreignDisk: { without: [...without] } }),
    method: [
      decision,
      ...actions
        .map((it) => it.kind)
        .filter(changesData)
        .sort(),
    ].join(' '),
    summary: uniqueTexts((outline?.summary ?? plan.summary).map(forConsole)),
    phases: phases.map(({ name, text }) => ({
      name,
      text,
      state: 'pending',
      steps: steps
        .filter((step) => phaseOf(step) === name)
        .map((step) => ({ ...step, otherwise: step.otherwise && forConsole(step.otherwise) })),
      output: [],
    })),
    needsHistory: decision === 'chooseHistory' || decision === 'noLogs',
    needsDeployment: members.some(({ site }) => site.supervisor === 'manual'),
  };
}
