/** Chooses a repair, and withholds its actions unless its loss is confirmed and the safety check accepts them. */
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Repair } from './actions.ts';
import { afterStop } from './after-stop.ts';
import { type Decision, decide } from './decision-table.ts';
import { computeFacts } from './facts.ts';
import { beforeListQuestion, type ListQuestion, listQuestion } from './list-consent.ts';
import { irreparableLoss, recoveryOutline } from './losses.ts';
import { memberName } from './names.ts';
import { olderDataLoss, openOlderData } from './older-data.ts';
import { withoutRepair } from './procedures/gather-evidence.ts';
import { findUnsafe } from './safety.ts';
import type { RepairSituation } from './situation.ts';

export interface ChosenRepair extends Repair {
  readonly decision: Decision | 'unsafe' | 'cannotContinue' | 'confirmList' | 'confirmAccess' | 'olderData';
  /** The id that a person must confirm before the repair has steps. */
  readonly confirm: string | null;
  /** The transactions that a person has given up, for this repair or an earlier one. */
  readonly givenUp: RepairSituation['givenUp'];
  /** The ids that a person has confirmed, and those that they cover. */
  readonly confirmed: RepairSituation['confirmed'];
}

type Decided = Repair & Pick<ChosenRepair, 'decision'>;
type Proposed = Decided & { readonly question?: ListQuestion };

export async function chooseRepair(given: RepairSituation, propose = decide): Promise<ChosenRepair> {
  const situation = withoutDiscardedCopies(given);
  const facts = await computeFacts(situation);
  const proposed = await withNextPlan(withOlderData(propose(facts), given), situation);
  const { question, ...repair } = withListConsent(proposed, situation);
  const { loss, decision, actions } = repair;
  const ids = [
    ...given.confirmed,
    ...(facts.isRecoveryConfirmed && facts.recovery ? [facts.recovery.plan.id] : []),
  ];
  const accepted = [loss, facts.memoryLoss, irreparableLoss(situation).loss, olderDataLoss(given)].flatMap(
    (it) => (it !== undefined && ids.includes(it.id) ? it : []),
  );
  const decided = {
    givenUp: [...situation.givenUp, ...accepted.flatMap(({ ranges }) => ranges)],
    confirmed: [
      ...new Set([...given.confirmed, ...accepted.flatMap(({ id, covers = [] }) => [id, ...covers])]),
    ],
  };
  if (loss !== undefined && !accepted.includes(loss)) {
    if (decision === 'foreignInput') return { ...repair, ...decided, reasons: [], confirm: loss.id };
    const { choices = [], reasons, stopsAll } = repair;
    const blocked = withoutRepair('blocked', situation, ...(stopsAll || choices.length > 0 ? reasons : []));
    return { ...blocked, ...decided, loss, choices, decision, confirm: loss.id };
  }
  // A loss of data is decided first, because that decision can change the plan.
  if (question !== undefined) {
    const blocked = withoutRepair('blocked', situation);
    return { ...blocked, ...decided, ...question, decision: 'confirmList', confirm: question.loss.id };
  }
  const unsafe = findUnsafe(
    actions,
    { ...situation, confirmed: decided.confirmed },
    accepted.some((it) => it === facts.memoryLoss),
  );
  if (unsafe === undefined) return { ...repair, ...decided, confirm: null };
  const server = unsafe.member === undefined ? messages.eachServer : memberName(unsafe.member);
  const reason = messages.unsafe({ action: unsafe.kind, server });
  return { ...withoutRepair('blocked', situation, reason), ...decided, decision: 'unsafe', confirm: null };
}

/** Keeps a repair from starting or verifying data that is older than the evidence, until a person has accepted that. */
function withOlderData(repair: Decided, situation: RepairSituation): Decided {
  const older = openOlderData(situation);
  const { kind, loss, actions, stopsAll } = repair;
  // The consent to a stop of all servers includes the recovery that follows.
  const leadsToStart = stopsAll || actions.some((it) => it.kind === 'start');
  if (older === undefined || kind === 'blocked' || (kind === 'evidence' && !leadsToStart)) return repair;
  if (loss === undefined)
    return { ...withoutRepair('blocked', situation), decision: 'olderData', loss: older };
  // A repair that loses something anyway, such as the restore of a backup, needs one decision for both.
  const both = {
    ...loss,
    texts: [...older.texts, ...loss.texts],
    ranges: [...loss.ranges, ...older.ranges],
    remedy: loss.remedy ?? older.remedy,
    covers: [...(loss.covers ?? []), ...(older.covers ?? [])],
  };
  return { ...repair, loss: both };
}

/**
 * Plans what follows a stop of all servers. If that plan is blocked, no server is stopped. If it needs a decision that
 * the consent to the stop does not cover, a person makes that first.
 */
async function withNextPlan(repair: Decided, situation: RepairSituation): Promise<Decided> {
  const { stopsAll, loss } = repair;
  if (!stopsAll || loss === undefined) return repair;
  const stopped = afterStop(repair, situation);
  const next = await chooseRepair(stopped);
  if (next.kind !== 'blocked') {
    // The next plan needs the decisions that were made for it.
    const covers = [...(loss.covers ?? []), ...situation.confirmed.filter((id) => id !== loss.id)];
    return { ...repair, loss: { ...loss, covers }, later: next.actions };
  }
  if (next.confirm === null && next.survivor === undefined)
    return {
      ...withoutRepair('blocked', situation, messages.cannotContinue, ...next.reasons),
      decision: 'cannotContinue',
    };
  if (!situation.confirmed.includes(loss.id)) return repair;
  const { decision, reasons, survivor, loss: open } = next;
  // The recovery's id changes with each write, so the confirmation uses an id that is stable while servers run.
  const { recovery } = await computeFacts(stopped);
  const id = recovery !== null && open?.id === recovery.plan.id ? recoveryOutline(recovery) : open?.id;
  return {
    ...withoutRepair('blocked', situation, ...reasons),
    decision,
    ...(survivor !== undefined && { survivor }),
    ...(open && id && { loss: { ...open, id } }),
  };
}

/** Postpones an edit of a server list that the quorum does not need, or else adds the question about it. */
function withListConsent(repair: Decided, situation: RepairSituation): Proposed {
  const question = listQuestion(repair, situation);
  if (question === null) return repair;
  const part = beforeListQuestion(repair, situation);
  return part.length > 0 ? { ...repair, kind: 'evidence', actions: part } : { ...repair, question };
}

function withoutDiscardedCopies(situation: RepairSituation): RepairSituation {
  const { earlier, confirmed } = situation;
  return {
    ...situation,
    earlier: earlier && {
      ...earlier,
      copies: earlier.copies.filter(({ endId }) => !confirmed.includes(endId)),
    },
  };
}
