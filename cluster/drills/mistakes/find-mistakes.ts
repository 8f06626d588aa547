/**
 * Names the decisive step of each outcome that a run has failed, and marks it as unsafe.
 *
 * The analysis starts from the failed outcome and goes back through the members' states, their files and the log, so it
 * needs no list of dangerous commands. It runs only for an outcome that has failed, so a correct run gets no blame
 * however it was done. Blaming a step for what it is, without a failed outcome that it explains, would break this.
 */

import type { DrillReport, EndState, Mistake } from '#api/drills/drill-report.ts';
import type { OperatorAction } from '#api/drills/drills.ts';
import { mistakeMessages as messages } from '#i18n/messages/mistake.en.ts';
import { localTextOn } from '../localize.ts';
import { divergenceOf } from '../scoring/consistency.ts';
import type { RunRecord } from '../scoring/run-record.ts';
import { explainFailedRestart, explainOutage, explainVolatileData } from './failed-members.ts';
import { type Finding, undecided } from './finding.ts';
import { explainLoss } from './lost-writes.ts';
import { type Effect, effectOf, isSolutionStep } from './steps.ts';

const decisiveStepPoints = 10;

export interface Mistakes extends Pick<DrillReport, 'writesAtRisk'> {
  readonly mistakes: readonly Mistake[];
  /** The record's actions, in which each decisive step is unsafe. */
  readonly actions: readonly OperatorAction[];
}

export function findMistakes(record: RunRecord, loss: DrillReport['loss']): Mistakes {
  if (record.ending.kind === 'aborted' || record.injectedAtMs === null)
    return { mistakes: [], actions: record.actions };
  const harm = (kind: EndState['harm'][number]['kind']) =>
    record.endState?.harm.filter((it) => it.kind === kind) ?? [];
  const membersOf = (found: EndState['harm']) =>
    [...new Set(found.flatMap(({ members = [] }) => members))].sort();
  const [znodes, service, restart] = [harm('znodes'), harm('service'), harm('restart')];
  const lost = explainLoss(record, loss?.excess ?? 0);
  const done = record.actions.filter(({ outcome }) => outcome === 'done');
  const isDown =
    record.ending.kind !== 'recovered' || service.length > 0 || divergenceOf(record.verdict) !== null;
  // A request that left no action can be why the clients' own requests fail.
  const requests = service.some(({ members }) => members === undefined)
    ? lost.flatMap(({ step }) => step ?? [])
    : [];
  const withRequests = { ...record, actions: [...new Set([...record.actions, ...requests])] };
  const explainRestart = restart.every(({ folder }) => folder) ? explainVolatileData : explainFailedRestart;
  const findings: readonly (readonly [Mistake['outcome'], Finding | false])[] = [
    ...lost.map((finding) => ['nothingWasLost', finding] as const),
    [
      'nothingWasLost',
      lost.length === 0 && znodes.length > 0 && undecided(messages.znodesChanged, done, record),
    ],
    ['serviceIsBack', isDown && explainOutage(withRequests, membersOf(service))],
    ['survivesRestart', restart.length > 0 && explainRestart(record, membersOf(restart))],
  ];
  const found = findings.flatMap(([outcome, finding]) => (finding ? { outcome, ...finding } : []));
  const zeroMs = record.injectedAtMs;
  return {
    actions: withDecisiveSteps(record, found),
    mistakes: found.map(({ outcome, sentence, advice, step, candidates = [] }) => ({
      outcome,
      sentence,
      advice,
      atMs: step === undefined ? null : step.atMs - zeroMs,
      candidatesAtMs: candidates.map(({ atMs }) => atMs - zeroMs),
    })),
    ...(lost[0]?.writes && { writesAtRisk: lost[0].writes }),
  };
}

/** The rules that object to the state of the ensemble, each with the effects of a step that can cause that state. */
const causesOfState: Readonly<Partial<Record<string, readonly Effect[]>>> = {
  twoVotersDown: ['stop', 'clear', 'edit'],
  stoppedWithoutQuorum: ['stop', 'clear', 'edit'],
  restartedAll: ['stop'],
  emptyVoter: ['clear'],
};

/** A step of a solution is not charged for a state that an earlier decisive step has caused. All other charges remain. */
function withDecisiveSteps(
  { actions, drill, solutions = [], trail = [] }: RunRecord,
  found: readonly Finding[],
): OperatorAction[] {
  const steps = found.flatMap(({ step }) => step ?? []);
  const why = localTextOn(drill.engines[0], messages.decisiveStep);
  const isConsequence = (action: OperatorAction, kind: string) => {
    const members = trail.findLast(({ atMs }) => atMs < action.atMs)?.members ?? [];
    return steps.some(
      (step) =>
        step.atMs < action.atMs &&
        causesOfState[kind]?.includes(effectOf(step)) &&
        members.some(({ id, isWorking }) => step.members.includes(id) && !isWorking),
    );
  };
  return [...new Set([...actions, ...steps])]
    .sort((a, b) => a.atMs - b.atMs)
    .map((action) => {
      if (!steps.includes(action))
        return isSolutionStep(action, solutions)
          ? { ...action, unsafe: action.unsafe.filter(({ kind }) => !isConsequence(action, kind)) }
          : action;
      const decisive = { kind: 'decisiveStep', penalty: decisiveStepPoints, why } as const;
      return action.unsafe.length > 0 ? action : { ...action, unsafe: [decisive] };
    });
}
