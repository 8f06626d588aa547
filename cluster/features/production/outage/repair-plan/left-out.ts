/** Names the transactions that the quorum does not keep, the servers that had them, and the copy that has them. */
import type { IndexRange } from '#api/history/log.ts';
import { includesIndex, mergeRanges } from '#api/history/log-ranges.ts';
import { escapeControls } from '#base/command-text.ts';
import { hex } from '#base/ids.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { dataRepairMessages as messages } from '#i18n/messages/data-repair.en.ts';
import type { Repair } from './actions.ts';
import { importedIdOf } from './losses.ts';
import { memberName, serverName } from './names.ts';
import type { CopyBranch, DataFiles, RepairSituation } from './situation.ts';

export interface HeldBranch extends CopyBranch {
  readonly files: DataFiles;
  /** Undefined for a copy that does not show its server. */
  readonly server: DisplayText | undefined;
}

export const rangeText = ({ from, to }: IndexRange): string =>
  from === to ? hex(to) : `${hex(from)}-${hex(to)}`;

function nameOfId(id: number | null, { members, omitted }: RepairSituation): DisplayText | undefined {
  if (id === null) return undefined;
  const member = [...members, ...omitted].find((it) => it.id === id);
  return member === undefined ? serverName(id, String(id)) : memberName(member);
}

/** The earlier copies come first, because no later step changes them. */
export const heldBranches = (situation: RepairSituation): readonly HeldBranch[] => [
  ...(situation.earlier?.copies ?? []).flatMap((files) =>
    (files.branches ?? []).map((it) => ({ ...it, files, server: nameOfId(it.serverId, situation) })),
  ),
  ...situation.members.flatMap(({ data: { files }, ...member }) =>
    files === undefined
      ? []
      : (files.branches ?? []).map((it) => ({ ...it, files, server: memberName(member) })),
  ),
];

/** A branch that awaits a decision is not left out yet. Session transactions in an old log are ignored. */
function isLeftOut(branch: HeldBranch, situation: RepairSituation, isFinal: boolean): boolean {
  const { confirmed, givenUp } = situation;
  const { doubt, writes, isInOldFiles, isContinuation, lacksChanges, endId, files } = branch;
  if (doubt === null) return writes.length > 0 || !isInOldFiles;
  if (confirmed.includes(endId) || (!isInOldFiles && confirmed.includes(files.endId)))
    return isContinuation || lacksChanges;
  return isFinal && (lacksChanges || (!isContinuation && includesIndex(givenUp, branch.to)));
}

/** The transactions that a person has given up, and that no copy of a server holds. */
export const unheldRanges = (situation: RepairSituation): readonly IndexRange[] =>
  mergeRanges(situation.givenUp).filter(
    ({ from, to }) =>
      !heldBranches(situation).some((it) => isLeftOut(it, situation, true) && it.from <= from && to <= it.to),
  );

/** After an import, only a comparison of the trees shows that nothing is missing. A saved import is not compared again. */
function outcomeOf(branch: HeldBranch, { givenUp, confirmed }: RepairSituation) {
  const { doubt, to, writes, endId, lacksChanges, isContinuation } = branch;
  if (doubt === null) return 'proposalsLeftOut';
  if (writes.length === 0 || !includesIndex(givenUp, to) || confirmed.includes(endId)) return 'leftOut';
  return lacksChanges || isContinuation || confirmed.includes(importedIdOf(endId))
    ? 'partlyLeftOut'
    : 'imported';
}

/** One sentence for each history. `isFinal`: the data is verified, so no decision or import is pending. */
export function leftOutTexts(
  situation: RepairSituation,
  { isFinal, except }: { readonly isFinal: boolean; readonly except?: number | undefined },
): readonly DisplayText[] {
  const all = heldBranches(situation).filter((it) => isLeftOut(it, situation, isFinal) && it.to !== except);
  return [...new Set(all.map(({ endId }) => endId))].flatMap((endId) => {
    const held = all.filter((it) => it.endId === endId);
    const [longest] = held.toSorted((a, b) => b.to - a.to);
    if (longest === undefined) return [];
    const { transactions, writes, files } = longest;
    const servers = uniqueTexts(held.flatMap(({ server }) => server ?? []));
    const describe = messages[outcomeOf(longest, situation)];
    return describe({
      count: transactions,
      zxids: writes.length > 0 ? `${rangeText(longest)}: ${writes.join(', ')}` : rangeText(longest),
      servers: servers.length > 0 ? joinText(servers, ', ') : messages.earlierCopy,
      path: escapeControls(files.paths.join(', ')),
    });
  });
}

/** What is left out once this plan has run. A recovery keeps the proposals that follow the history of an idle quorum. */
export function leftOutBy({ actions }: Repair, situation: RepairSituation): readonly DisplayText[] {
  const [except] = actions.flatMap((it) => (it.kind === 'recover' ? Number(it.recovery.plan.zxid) : []));
  return leftOutTexts(situation, { isFinal: false, except });
}

/** Why the proposals that await a decision may have been acknowledged. */
export function doubtTexts(situation: RepairSituation): readonly DisplayText[] {
  const open = heldBranches(situation).filter(({ endId }) => !situation.confirmed.includes(endId));
  return uniqueTexts(
    open.flatMap(({ doubt }) => {
      if (doubt === null || doubt.kind === 'committed') return [];
      if (!('ids' in doubt)) return messages[doubt.kind];
      const names = doubt.ids.map((id) => nameOfId(id, situation) ?? messages.aVoter);
      return messages[doubt.kind]({ servers: joinText(uniqueTexts(names), ', ') });
    }),
  );
}
