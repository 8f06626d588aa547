/** Builds the printed plan of a diagnosis. */

import { mergeRanges } from '#api/history/log-ranges.ts';
import type { DeploymentName, PlanStep, RepairPlan, SupervisorName } from '#api/outage/repair-plan.ts';
import { shellQuote as quote } from '#base/command-text.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Action } from './actions.ts';
import type { ChosenRepair } from './choose-repair.ts';
import { rangeText } from './left-out.ts';
import { isEndId, isOwnDiskId, shortId } from './losses.ts';
import { memberName } from './names.ts';
import { cautionWithoutPlan } from './optional-plan.ts';
import { includes, isUnknown, needsRepair } from './predicates.ts';
import type { DataFiles, Fault, Member, RepairSituation } from './situation.ts';
import { numberSteps, pathArguments } from './steps/draft.ts';
import { type EndingContext, endingSteps } from './steps/ending.ts';
import { savedTreeFile } from './steps/muster-commands.ts';
import { type StepContext, writeSteps } from './steps/write-steps.ts';
import { newestMembers, summarize, waitingMembers } from './summary.ts';
import { verificationFailures } from './verification.ts';

export interface PlanContext extends StepContext, EndingContext {
  /** The paths of this evidence that hold data, and those after `--verify`. */
  readonly dataPaths: readonly string[];
  readonly verify: readonly string[];
  readonly deployment?: DeploymentName | undefined;
  readonly supervisor?: SupervisorName | undefined;
  readonly namespace?: string | undefined;
  readonly names?: Readonly<Record<number, string>> | undefined;
  /** The id of the plan that has collected this evidence. */
  readonly previous?: string | undefined;
  readonly hasServed: boolean;
}

const stoppedPrefix = 'stopped-';
const idsOf = (members: readonly Member[]) => members.flatMap(({ id }) => id ?? []);

/** Returns an id that is equal for two plans with the same actions. */
export const planId = ({ decision, actions, stopsAll }: ChosenRepair): string =>
  `${stopsAll ? stoppedPrefix : ''}${shortId(decision, ...actions.map(({ kind, member }) => `${kind} ${member?.id}`)).slice(0, 6)}`;

export const hasStoppedAll = (id: string | undefined): boolean => id?.startsWith(stoppedPrefix) === true;

const adviceAction = (fault: Fault, { members }: RepairSituation): Action => ({
  kind: 'advice',
  fault,
  member: members.find(({ faults }) => faults.includes(fault)),
});

export const adviceSteps = (fault: Fault, context: PlanContext): PlanStep[] =>
  numberSteps(writeSteps([adviceAction(fault, context)], context));

export const evidenceSteps = (context: PlanContext): PlanStep[] =>
  numberSteps([], endingSteps({ kind: 'evidence' }, nextOptions(null, context), context));

/** Adds the advice that no action covers. Advice about the ensemble, such as its network, can be a condition for the quorum. */
export function allActions(
  { actions, stopsAll, decision }: Pick<ChosenRepair, 'actions' | 'stopsAll' | 'decision'>,
  situation: RepairSituation,
): readonly Action[] {
  if (stopsAll || ['wrongFolders', 'foreignInput', 'unmountedVolume'].includes(decision)) return actions;
  const further = situation.faults.filter(
    (fault) =>
      !fault.isConsequence &&
      !fault.needsData &&
      !actions.some((it) => it.kind === 'advice' && it.fault === fault),
  );
  const [before = [], after = []] = [true, false].map((isFirst) =>
    further.filter((it) => needsRepair(it, situation) === isFirst).map((it) => adviceAction(it, situation)),
  );
  const afterStops = Math.max(
    0,
    actions.findIndex(({ kind }) => kind !== 'stop'),
  );
  return [...actions.toSpliced(afterStops, 0, ...before), ...after];
}

/** The actions and the advice of the plan that follows a stop. */
export const laterActions = (
  { later, decision }: ChosenRepair,
  situation: RepairSituation,
): readonly Action[] => (later === undefined ? [] : allActions({ actions: later, decision }, situation));

export function writePlan(repair: ChosenRepair, context: PlanContext): RepairPlan {
  const { kind, confirm } = repair;
  const isFromClients = kind === 'advice' && context.faults.every(({ affects }) => affects === 'client');
  const caution = context.previous === undefined ? cautionWithoutPlan(repair, context) : null;
  // The last step also resumes a Kubernetes operator.
  const isAlone =
    caution !== null &&
    kind !== 'evidence' &&
    context.topology === 'standalone' &&
    context.members[0]?.site.supervisor !== 'kubernetes';
  const ending =
    isFromClients || isAlone || context.foreign.length > 0
      ? []
      : endingSteps(repair, nextOptions(repair, context), context);
  const summary = caution ?? (kind === 'advice' ? [] : summarize(repair, context, context.hasServed));
  return {
    kind,
    newest: idsOf(newestMembers(context)),
    doNotStart: idsOf(waitingMembers(repair, context)),
    deployment: context.members[0]?.site.deploymentName ?? null,
    confirm,
    choices: repair.choices?.filter(({ id }) => confirm !== null || id === repair.loss?.id),
    isOptional: caution !== null,
    summary: [
      ...(context.previous === planId(repair) && confirm === null ? [repetitionText(context)] : []),
      ...summary,
    ],
    steps: numberSteps(writeSteps(allActions(repair, context), context), ending),
  };
}

function repetitionText(context: PlanContext): DisplayText {
  const { faults, members, earlier } = context;
  const reasons = [
    ...faults.flatMap(({ isConsequence, what }) => (isConsequence ? [] : what)),
    ...members.filter(isUnknown).map((member) => messages.isUnknown({ server: memberName(member) })),
    ...(earlier === null ? [] : verificationFailures(context)),
  ];
  return joinText([messages.samePlan, ...uniqueTexts(reasons).slice(0, 4)], ' ');
}

/** Everything that is known before this plan changes anything. */
function pathsToVerify(
  repair: ChosenRepair | null,
  { verify, dataPaths, folder, members, earlier }: PlanContext,
): readonly string[] {
  const { kind, actions = [] } = repair ?? {};
  const changes = kind === 'advice' || actions.some((action) => action.kind !== 'advice');
  const exports = actions.flatMap((it) => (it.kind === 'saveTree' ? savedTreeFile(it.member, folder) : []));
  // The number of copies is limited, so files that an earlier round already has are not listed again.
  const isSame = (files: DataFiles, copy: DataFiles) =>
    String(files.listing.names) === String(copy.listing.names) && includes(copy, files);
  const added = members.flatMap(({ data: { files }, hasUnsavedTree }) =>
    files === undefined || (!hasUnsavedTree && earlier?.copies.some((copy) => isSame(files, copy)))
      ? []
      : files.paths,
  );
  const current = dataPaths.filter((path) => added.some((it) => it.startsWith(path)));
  return [...new Set([...verify, ...(changes ? current : []), ...exports])];
}

function nextOptions(repair: ChosenRepair | null, context: PlanContext): readonly string[] {
  const { members, omitted, deployment, survivor } = context;
  // The evidence from a stopped container or service shows less about its supervisor.
  const stopped = repair?.stopsAll ? members[0]?.site.supervisor : undefined;
  const options = {
    deployment,
    supervisor: context.supervisor ?? (stopped === 'script' || stopped === 'manual' ? undefined : stopped),
    namespace: context.namespace,
    names: Object.entries(context.names ?? {})
      .map((entry) => entry.join('='))
      .join(','),
    without: idsOf(omitted).join(','),
    survivor: repair?.kind === 'repair' ? null : survivor && quote(survivor),
    'given-up': mergeRanges((repair ?? context).givenUp)
      .map(rangeText)
      .join(','),
    previous: repair && planId(repair),
    verify: pathArguments(pathsToVerify(repair, context)),
  };
  const decided = context.confirmed.filter(
    (id) =>
      isEndId(id) || isOwnDiskId(id) || id === context.serverList?.id || repair?.loss?.covers?.includes(id),
  );
  // Whoever runs these commands also needs those of the next plan.
  return [
    '--all',
    ...decided.map((id) => `--confirm ${quote(id)}`),
    ...Object.entries(options).flatMap(([name, value]) => (value ? `--${name} ${value}` : [])),
  ];
}
