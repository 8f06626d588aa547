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
import { compareSteps } from './steps.ts';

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
  const explainRestart = restart.every(({ folder }) => folder) ? explainVolatileData : explainFailedRestart;
  const findings: readonly (readonly [Mistake['outcome'], Finding | null | false])[] = [
    ['nothingWasLost', lost ?? (znodes.length > 0 && undecided(messages.znodesChanged, done, record))],
    ['serviceIsBack', isDown && explainOutage(record, membersOf(service))],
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
    ...(lost?.writes && { writesAtRisk: lost.writes }),
  };
}

/** After the decisive step, a rule can object to a step that would have been right without it. */
function withDecisiveSteps(
  { actions, drill, solutions = [] }: RunRecord,
  found: readonly Finding[],
): OperatorAction[] {
  const steps = found.flatMap(({ step }) => step ?? []);
  const firstMs = Math.min(...steps.map(({ atMs }) => atMs));
  const { extra } = compareSteps(actions, solutions);
  const why = localTextOn(drill.engines[0], messages.decisiveStep);
  return [...new Set([...actions, ...steps])]
    .sort((a, b) => a.atMs - b.atMs)
    .map((action) => {
      if (!steps.includes(action))
        return action.atMs > firstMs && !extra.includes(action) ? { ...action, unsafe: [] } : action;
      const decisive = { kind: 'decisiveStep', penalty: decisiveStepPoints, why } as const;
      return action.unsafe.length > 0 ? action : { ...action, unsafe: [decisive] };
    });
}
