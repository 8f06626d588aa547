/** Chooses a repair, and withholds its actions unless its loss is confirmed and the safety check accepts them. */
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Repair } from './actions.ts';
import { type Decision, decide } from './decision-table.ts';
import { computeFacts } from './facts.ts';
import { beforeListEdit, type ListQuestion, listQuestion } from './list-consent.ts';
import { irreparableLoss } from './losses.ts';
import { memberName } from './names.ts';
import { olderDataLoss, openOlderData } from './older-data.ts';
import { withoutRepair } from './procedures/gather-evidence.ts';
import { findUnsafe } from './safety.ts';
import type { RepairSituation } from './situation.ts';

export interface ChosenRepair extends Repair {
  readonly decision: Decision | 'unsafe' | 'confirmList' | 'confirmAccess' | 'olderData';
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
  const { question, ...repair } = withListConsent(withOlderData(propose(facts), given), situation);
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

/** Postpones an edit of a server list that the quorum does not need, or else adds the question about it. */
function withListConsent(repair: Decided, situation: RepairSituation): Proposed {
  const question = listQuestion(repair.actions, situation);
  if (question === null) return repair;
  const part = beforeListEdit(repair.actions, situation);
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
