/** The choice about committed writes that the serving quorum lacks. Only a person changes its tree or stops it. */

import type { PlanChoice } from '#api/outage/repair-plan.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { dataRepairMessages } from '#i18n/messages/data-repair.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Action, Loss, Repair } from '../actions.ts';
import type { Facts, Quorum } from '../facts.ts';
import { doubtTexts } from '../left-out.ts';
import { confirmationId, historyNotes, missingRanges, openDiscrepancies, originTexts } from '../losses.ts';
import { memberName, memberNames } from '../names.ts';
import { isAheadOnlyInOldFiles, missingFrom } from '../predicates.ts';
import { copyToRestore } from '../refused-clients.ts';
import type { Recovery } from '../situation.ts';
import { repairInQuorum } from './repair-in-quorum.ts';

interface Option extends Omit<PlanChoice, 'id'> {
  readonly loss: Loss;
  /** These actions save the other history before any server changes. */
  readonly before: readonly Action[];
  /** These actions follow the start of every server, so that their failure leaves none stopped. */
  readonly after: readonly Action[];
}

function missingWrites({ source, ahead }: Quorum, facts: Facts): readonly DisplayText[] {
  const own = source?.data.files;
  const counts = ahead.map(({ data: { files } }) => (own && files ? missingFrom(own, files).writes : 0));
  const missing =
    ahead.length > 0
      ? [messages.transactionsMissing({ file: memberNames(ahead), count: Math.max(...counts) })]
      : openDiscrepancies(facts).map(({ what }) => what);
  return [...missing, ...doubtTexts(facts)];
}

/** Adds that clients remain refused, for the choices that keep the quorum's zxids. */
const withRefusal = (text: DisplayText, facts: Facts) =>
  copyToRestore(facts) === undefined
    ? { text }
    : { text: joinText([text, dataRepairMessages.clientsStayRefused], ' '), refusesClients: true };

function importOption({ leader }: Quorum, recovery: Recovery, facts: Facts): Option {
  const changes = recovery.branches.map(({ endId, paths }) => JSON.stringify([endId, paths]));
  return {
    kind: 'import',
    ...withRefusal(messages.chooseImport, facts),
    loss: {
      id: confirmationId(facts, 'import', ...changes),
      texts: historyNotes(recovery),
      ranges: missingRanges(recovery),
      imports: recovery.branches,
    },
    before: [{ kind: 'export', recovery }],
    after: [{ kind: 'import', member: leader, recovery }],
  };
}

function discardOption(quorum: Quorum, facts: Facts): Option {
  const { merge } = facts;
  const holders = [
    // The end of a server that has rejoined is that of the quorum, and moves with every write.
    ...quorum.ahead.flatMap((it) => (isAheadOnlyInOldFiles(it) ? [] : (it.data.files ?? []))),
    ...quorum.ahead.flatMap(({ data }) => data.files?.branches?.filter(({ doubt }) => doubt !== null) ?? []),
    ...openDiscrepancies(facts),
    ...(merge?.branches ?? []),
  ];
  const covers = [...new Set(holders.flatMap(({ endId }) => endId ?? []))].sort();
  const texts = [...missingWrites(quorum, facts), messages.chooseDiscard];
  return {
    kind: 'discard',
    ...withRefusal(messages.chooseDiscard, facts),
    loss: { id: confirmationId(facts, 'discard', ...covers), texts, ranges: [], covers },
    before: merge === null ? [] : [{ kind: 'export', recovery: merge }],
    after: [],
  };
}

/** Once it is confirmed, a later row of the decision table gives its actions. */
function restoreOption(facts: Facts): Option {
  const { stopLoss } = facts;
  const reasons = copyToRestore(facts) === undefined ? [] : [messages.clientsRefused];
  const notes = [...stopLoss.texts.slice(1), messages.stopWritersFirst];
  const text = joinText([messages.chooseRestore, ...reasons, ...notes], ' ');
  return { kind: 'restore', text, notes, loss: stopLoss, before: [], after: [] };
}

/** A restore keeps versions and zxids. It comes first if an import is impossible or would not bring the clients back. */
function listOptions(quorum: Quorum, facts: Facts): readonly [Option, ...Option[]] {
  const { merge, recovery } = facts;
  const restore = restoreOption(facts);
  const discard = discardOption(quorum, facts);
  if (merge === null) return [restore, discard];
  const imports = importOption(quorum, merge, facts);
  const refusesClients = copyToRestore(facts) !== undefined;
  if (merge.branches.length === 0) return refusesClients ? [restore, discard] : [discard, restore];
  if (refusesClients) return [restore, imports, discard];
  // An idle quorum has no transaction that a restore would give up.
  const isIdle = merge.histories.some(({ id, isCandidate }) => id === merge.plan.history && !isCandidate);
  if (isIdle) return [imports, restore, discard];
  // Servers that came back with blank volumes have a tree of their own, which usually has far less than the old one.
  const hasStartedEmpty = merge.histories.some(
    ({ id, commonZxid }) => id === merge.plan.history && commonZxid === '0',
  );
  const isOtherRecommended = merge !== recovery;
  return hasStartedEmpty && isOtherRecommended ? [restore, imports, discard] : [imports, discard];
}

export function chooseInQuorum(quorum: Quorum, facts: Facts): Repair {
  const { merge, confirmed } = facts;
  const rest = repairInQuorum(quorum, facts);
  const actionsOf = ({ before, after }: Option) => [...before, ...rest.actions, ...after];
  const hasNothingToImport = merge?.branches.length === 0;
  const losesEphemerals = quorum.ahead.some(({ data }) =>
    data.files?.branches?.some(({ doubt, lacksChanges }) => doubt !== null && lacksChanges),
  );
  // The other histories differ only in sessions, so the import changes nothing.
  if (hasNothingToImport && !losesEphemerals && copyToRestore(facts) === undefined)
    return { ...rest, actions: actionsOf(importOption(quorum, merge, facts)) };
  const options = listOptions(quorum, facts);
  const choices = options.map(({ loss: { id }, before: _before, after: _after, ...choice }) => ({
    ...choice,
    id,
  }));
  const chosen = confirmed.flatMap((id) => options.filter(({ loss }) => loss.id === id)).at(-1);
  if (chosen !== undefined) {
    const reasons = [messages.keepsServing({ source: memberName(quorum.leader) })];
    return { kind: 'repair', reasons, actions: actionsOf(chosen), loss: chosen.loss, choices };
  }
  const [recommended] = options;
  const notes = merge === null ? [] : [...historyNotes(merge), ...originTexts(facts)];
  const offersRestore = options.some(({ kind }) => kind === 'restore');
  const others = offersRestore ? [] : (merge?.branches ?? []);
  return {
    kind: 'repair',
    reasons: others.map(({ history }) => messages.keepOtherHistory({ history })),
    actions: actionsOf(recommended),
    loss: { ...recommended.loss, texts: [...missingWrites(quorum, facts), ...notes] },
    choices,
  };
}
