/** A person confirms each change of a server list, and sees both lists. Neither `--yes` nor another loss covers it. */
import { assert } from '#base/assert.ts';
import type { DisplayText } from '#i18n/message.ts';
import { membershipPlanMessages as messages } from '#i18n/messages/membership-plan.en.ts';
import type { Action, Loss, Repair } from './actions.ts';
import { lineList, memberName, memberNames } from './names.ts';
import type { NamedList, RepairSituation } from './situation.ts';

export type ListQuestion = Pick<Repair, 'choices'> & { readonly loss: Loss };

const lossOf = ({ id }: NamedList, texts: readonly DisplayText[]): Loss => ({ id, texts, ranges: [] });

const isListConfirmed = ({ serverList, confirmed }: RepairSituation): boolean =>
  serverList !== null && confirmed.includes(serverList.id);

/** The members that the end state must have, once a plan is begun: those of the first plan, or a confirmed list. */
export function approvedRolesAfter(
  approved: string | undefined,
  situation: RepairSituation,
): string | undefined {
  const { serverList, rivalList } = situation;
  if (isListConfirmed(situation)) return serverList?.roles;
  return approved ?? (rivalList === null ? serverList?.roles : undefined);
}

/**
 * The change of membership to confirm, or null unless the servers now have other members than those with which the
 * repair began.
 */
export function membershipChange(situation: RepairSituation): Loss | null {
  const { serverList, approvedRoles } = situation;
  if (serverList === null || approvedRoles === undefined || approvedRoles === serverList.roles) return null;
  if (isListConfirmed(situation)) return null;
  return lossOf(serverList, [messages.changed({ before: approvedRoles, after: serverList.roles })]);
}

/** One sentence for each server whose list these actions replace. */
export const listEditTexts = (actions: readonly Action[]): readonly DisplayText[] =>
  actions.flatMap(({ kind, member }) => {
    if (kind !== 'writeServerList') return [];
    assert(member.correctedList !== null, 'only a list that differs is written');
    const { lines, oldLines = [] } = member.correctedList;
    const before = oldLines.length === 0 ? messages.noServers : lineList(oldLines);
    return messages.edit({ server: memberName(member), before, after: lineList(lines) });
  });

function chooseBetween(first: NamedList, second: NamedList): ListQuestion {
  const choice = (kind: 'newestList' | 'otherList', { id, lines }: NamedList) => ({
    kind,
    id,
    text: messages.chooseList({ lines: lineList(lines) }),
  });
  return {
    loss: lossOf(first, [messages.undecided({ first: first.roles, second: second.roles })]),
    choices: [choice('newestList', first), choice('otherList', second)],
  };
}

/** Without the list of the leader's process, nothing shows that the quorum can spare a voter. */
const stopsUncountedVoter = ({ kind, member }: Action, { members }: RepairSituation) =>
  kind === 'stop' &&
  member.state === 'serving' &&
  member.role === 'voter' &&
  !member.isConfiguredStandalone &&
  members.some(({ isLeader, processVoters }) => isLeader && processVoters === 'unknown');

/** The question about the server list. It is null if the repair depends on no doubtful list, or if a person has confirmed it. */
export function listQuestion(repair: Repair, situation: RepairSituation): ListQuestion | null {
  const { serverList, rivalList } = situation;
  if (serverList === null || isListConfirmed(situation)) return null;
  const { actions, later = [], stopsAll, listDoubt } = repair;
  const edits = listEditTexts([...actions, ...later]);
  const leadsToStart = stopsAll || actions.some(({ kind }) => kind === 'start');
  if (leadsToStart && rivalList !== null) return chooseBetween(serverList, rivalList);
  // A person has changed the lists since the first plan.
  const change = leadsToStart ? membershipChange(situation) : null;
  if (change !== null) return { loss: { ...change, texts: [...change.texts, ...edits] } };
  const stopped = stopsAll
    ? []
    : actions.flatMap((it) => (stopsUncountedVoter(it, situation) && it.member) || []);
  const doubt = stopped.length > 0 ? messages.unknownInQuorum({ servers: memberNames(stopped) }) : listDoubt;
  const texts = [
    ...(doubt === undefined ? [] : [doubt, messages.listInFiles({ lines: lineList(serverList.lines) })]),
    ...(edits.length === 0 ? [] : [...edits, messages.editReason]),
  ];
  return texts.length === 0 ? null : { loss: lossOf(serverList, texts) };
}

/**
 * The first part of a repair, if it brings servers back without a change of any list. Servers 2 and 3 thus form their
 * quorum while nobody has yet answered the question about the list of server 1.
 */
export function beforeListQuestion(
  { actions, listDoubt }: Repair,
  situation: RepairSituation,
): readonly Action[] {
  const edit = actions.findIndex((it) => it.kind === 'writeServerList' || stopsUncountedVoter(it, situation));
  const end = actions.slice(0, Math.max(0, edit)).findLastIndex(({ kind }) => kind === 'wait');
  const part = actions.slice(0, end + 1);
  const isStartedAgain = ({ member }: Action) =>
    part.some((it) => it.kind === 'start' && it.member === member);
  const leavesServingStopped = part.some(
    (it) => it.kind === 'stop' && it.member.state === 'serving' && !isStartedAgain(it),
  );
  const startsServer = part.some(({ kind }) => kind === 'start');
  const isListSettled =
    listDoubt === undefined && situation.rivalList === null && membershipChange(situation) === null;
  return isListSettled && startsServer && !leavesServingStopped ? part : [];
}
