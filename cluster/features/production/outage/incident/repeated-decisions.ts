/**
 * Notices that a completed repair has not changed Muster's conclusion. The incident keeps the decisions, so a second
 * command notices it too. Otherwise, each confirmation of a wrong diagnosis would cause one more outage.
 */
import type { Action } from '../repair-plan/actions.ts';
import type { ChosenRepair } from '../repair-plan/choose-repair.ts';
import { shortId } from '../repair-plan/losses.ts';
import { isUnknown } from '../repair-plan/predicates.ts';
import type { RepairSituation } from '../repair-plan/situation.ts';
import type { Incident } from './incident-folder.ts';

/** Confirming one of these decisions changes no server. */
const onlyAccepting: readonly ChosenRepair['decision'][] = [
  'irreparableLoss',
  'changedMembership',
  'unfinishedRepair',
  'confirmAccess',
  'olderData',
];

const isDisruptive = ({ kind, member }: Action) =>
  kind === 'stop' ? member.state === 'serving' : kind === 'clear' || kind === 'install';

/**
 * Identifies a decision, so that its repetition is noticed. Returns null for a plan that can be repeated without
 * harm, such as the start of a server that has crashed again.
 */
function decisionKey({ decision, loss, actions }: ChosenRepair, { members }: RepairSituation): string | null {
  if (onlyAccepting.includes(decision)) return null;
  const disrupted = actions.filter(isDisruptive).map(({ member }) => member?.site.name);
  if (loss === undefined && disrupted.length === 0) return null;
  // A server that has become reachable since can bring a new reason for the same decision.
  const known = members.filter((member) => !isUnknown(member)).map(({ site }) => site.name);
  // A plan with a loss has no actions until it is confirmed.
  return shortId(decision, known, loss === undefined && [...new Set(disrupted)].sort());
}

/** A second resynchronization of a server from the same leader would give it the same tree. */
const resynchronizationKey = ({ member }: Action, { members }: RepairSituation) =>
  shortId(
    'clear',
    member?.site.name,
    ...members.filter((it) => it.isLeader).map(({ site }) => [site.name, site.pid]),
  );

export class RepeatedDecisions {
  readonly #incident: Incident;

  constructor(incident: Incident) {
    this.#incident = incident;
  }

  /** Notes the decision, and returns whether it has already led to a completed repair. */
  isRepeated(repair: ChosenRepair, situation: RepairSituation): boolean {
    const key = decisionKey(repair, situation);
    const { open, completed } = this.#incident.state.decisions;
    if (key === null) return false;
    const cleared = repair.actions.flatMap((it) =>
      it.kind === 'clear' ? resynchronizationKey(it, situation) : [],
    );
    if ([key, ...cleared].some((it) => completed.includes(it))) return true;
    this.#incident.update({ decisions: { open: [...new Set([...open, key])], completed } });
    return false;
  }

  /** Notes a resynchronization that the last of these steps has completed, whatever becomes of the rest of its plan. */
  record(done: readonly Action[], situation: RepairSituation): void {
    const last = done.at(-1);
    if (last?.kind !== 'wait' || !done.some((it) => it.kind === 'clear' && it.member === last.member)) return;
    const { open, completed } = this.#incident.state.decisions;
    this.#incident.update({
      decisions: { open, completed: [...completed, resynchronizationKey(last, situation)] },
    });
  }

  /** Every step of a repair has succeeded. */
  complete(): void {
    const { open, completed } = this.#incident.state.decisions;
    this.#incident.update({ decisions: { open: [], completed: [...completed, ...open] } });
  }

  /** The data is verified, so any later fault is a new one. */
  forget(): void {
    this.#incident.update({ decisions: { open: [], completed: [] } });
  }
}
