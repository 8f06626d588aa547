/**
 * Notices that all files end before a transaction that a server is known to have reached. For example, a server has
 * logged `Snapshotting: 0x172`, but its volume is not mounted, and the old copy below the mount point ends at 0x68.
 */
import { epochOf, epochZxids } from '#api/history/log-ranges.ts';
import { escapeControls } from '#base/command-text.ts';
import { parseDataFileName } from '#base/data-file-name.ts';
import { hex } from '#base/ids.ts';
import { joinText } from '#i18n/message.ts';
import { diagnosisSteps } from '#i18n/messages/diagnosis.en.ts';
import { verdictMessages as messages } from '#i18n/messages/verdict.en.ts';
import type { Loss } from './actions.ts';
import { confirmationId } from './losses.ts';
import { memberName, memberNames } from './names.ts';
import { formsQuorum, isServing, isUnknown } from './predicates.ts';
import type { ReachedZxid } from './reached-zxid.ts';
import type { DataFiles, Member, RepairSituation } from './situation.ts';

interface Sign extends ReachedZxid {
  readonly member: Member;
}

const highest = (zxids: readonly number[]) => zxids.reduce((a, b) => Math.max(a, b), 0);

const copiesIn = ({ members, earlier }: RepairSituation): readonly DataFiles[] => [
  ...members.flatMap(({ data }) => data.files ?? []),
  ...(earlier?.copies ?? []),
];

/**
 * The highest zxid that needs no explanation here. Only the leader of a later epoch truncates a proposal, so an epoch
 * file explains every zxid before its epoch. Other rules report a damaged file, a memory and an earlier response.
 */
function explainedZxid(situation: RepairSituation): number {
  const { members, earlier, givenUp } = situation;
  return highest([
    ...copiesIn(situation).flatMap(({ lastZxid, epochs, listing }) => [
      lastZxid,
      epochs.current * epochZxids,
      ...listing.names.map((name) => parseDataFileName(name)?.zxid ?? 0),
    ]),
    ...members.map(({ memoryZxid }) => memoryZxid ?? 0),
    ...(earlier?.discrepancies ?? []).map(({ zxid }) => zxid),
    ...givenUp.map(({ to }) => to),
  ]);
}

function laterSigns(situation: RepairSituation): readonly Sign[] {
  const { members, givenUp } = situation;
  const leader = members.find((it) => it.isLeader && !isUnknown(it));
  // A leader has every committed transaction. Without one, any server may be the only one that has it.
  if (leader === undefined && members.some(isUnknown)) return [];
  const explained = explainedZxid(situation);
  // A follower that lags refuses the leader's clients for a moment. A loss that was accepted explains any refusal.
  const isExpectedRefusal = ({ member, zxid }: Sign) =>
    givenUp.length > 0 || (leader !== undefined && member !== leader && epochOf(zxid) === epochOf(explained));
  return members
    .flatMap((member) => (member.reached ?? []).map((it) => ({ ...it, member })))
    .filter((it) => it.zxid > explained && it.zxid % epochZxids !== 0)
    .filter((it) => it.kind !== 'client' || !isExpectedRefusal(it));
}

/**
 * Gives each kind of sign an id that stays the same while the restored servers take writes, so that one decision is
 * enough. Data that goes back a second time leaves a newer sign, which has another id.
 */
function idsOf(signs: readonly Sign[], situation: RepairSituation) {
  const [logged = [], collected = [], refused = []] = ['log', 'collection', 'client'].map((kind) =>
    signs
      .filter((it) => it.kind === kind)
      .sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0) || a.zxid - b.zxid)
      .slice(-1)
      .map(({ zxid, atMs }) => confirmationId(situation, kind, zxid, atMs)),
  );
  const own = [...logged, ...collected];
  // The restored servers refuse their old clients, which is no new loss.
  return { required: own.length > 0 ? own : refused, covers: [...own, ...refused] };
}

function signText({ kind, member, zxid, source }: Sign, end: number) {
  const text = {
    log: messages.loggedLater,
    client: messages.clientSawLater,
    collection: messages.collectedLater,
  };
  return text[kind]({
    server: memberName(member),
    zxid: hex(zxid),
    source: escapeControls(source),
    end: hex(end),
  });
}

/** The loss that a start or a verdict would accept. */
export function olderDataLoss(
  situation: RepairSituation,
): (Loss & { readonly isAccepted: boolean }) | undefined {
  const all = laterSigns(situation);
  // One server may have been emptied and resynchronized on purpose. A majority has logged what was committed.
  const isOnMajority = formsQuorum([...new Set(all.map(({ member }) => member))], situation);
  const signs = all.filter(({ isResynchronized }) => isOnMajority || !isResynchronized);
  const [latest] = signs.toSorted((a, b) => b.zxid - a.zxid);
  if (latest === undefined) return undefined;
  const end = highest(copiesIn(situation).map(({ lastZxid }) => lastZxid));
  const folders = signs.flatMap(({ member: { site }, dataDir }) => [site.dataDir, site.dataLogDir, dataDir]);
  const search = messages.findNewerData({
    folders: escapeControls([...new Set(folders)].filter(Boolean).join(', ')),
  });
  const { required, covers } = idsOf(all, situation);
  const id = confirmationId(situation, ...required);
  const { confirmed } = situation;
  const serving = situation.members.filter(isServing);
  return {
    id,
    isAccepted: confirmed.includes(id) || required.every((it) => confirmed.includes(it)),
    texts: [signText(latest, end)],
    ranges: [{ from: explainedZxid(situation) + 1, to: latest.zxid }],
    remedy: joinText(
      [
        ...(serving.length === 0 ? [] : [messages.servesOlderData({ servers: memberNames(serving) })]),
        search,
        ...(signs.some(({ kind }) => kind === 'client') ? [diagnosisSteps.restartClients] : []),
      ],
      ' ',
    ),
    covers,
  };
}

/** Returns that loss unless a person has accepted it. */
export function openOlderData(situation: RepairSituation): Loss | undefined {
  const loss = olderDataLoss(situation);
  return loss?.isAccepted ? undefined : loss;
}
