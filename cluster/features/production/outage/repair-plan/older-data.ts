/**
 * Notices that all files end before a transaction that a server is known to have reached. For example, a server has
 * logged `Snapshotting: 0x172`, but its volume is not mounted, and the old copy below the mount point ends at 0x68.
 */
import { epochOf, epochZxids } from '#api/history/log-ranges.ts';
import { escapeControls } from '#base/command-text.ts';
import { parseDataFileName } from '#base/data-file-name.ts';
import { hex } from '#base/ids.ts';
import { timestampText } from '#base/timestamp.ts';
import { concatText, joinText } from '#i18n/message.ts';
import { diagnosisSteps } from '#i18n/messages/diagnosis.en.ts';
import { verdictMessages as messages } from '#i18n/messages/verdict.en.ts';
import type { Loss } from './actions.ts';
import { confirmationId } from './losses.ts';
import { memberName, memberNames } from './names.ts';
import { formsQuorum, isServing, isUnknown } from './predicates.ts';
import type { ReachedZxid } from './reached-zxid.ts';
import { lacksServedHistory } from './served-history.ts';
import type { DataFiles, Member, RepairSituation } from './situation.ts';

interface Sign extends ReachedZxid {
  readonly member: Member;
}

const highest = (zxids: readonly number[]) => zxids.reduce((a, b) => Math.max(a, b), 0);

const copiesIn = ({ members, earlier }: RepairSituation): readonly DataFiles[] => [
  ...members.flatMap(({ data }) => data.files ?? []),
  ...(earlier?.copies ?? []),
];

/** The zxids that need no explanation here. Other rules report a damaged file, a memory and an earlier response. */
function knownZxids(situation: RepairSituation): readonly number[] {
  const { members, earlier } = situation;
  return [
    ...copiesIn(situation).flatMap(({ lastZxid, listing }) => [
      lastZxid,
      ...listing.names.map((name) => parseDataFileName(name)?.zxid ?? 0),
    ]),
    ...members.map(({ memoryZxid }) => memoryZxid ?? 0),
    ...(earlier?.discrepancies ?? []).map(({ zxid }) => zxid),
  ];
}

/** Only the leader of a later epoch truncates a proposal, so an epoch file explains every zxid before its epoch. */
const explainedZxid = (situation: RepairSituation): number =>
  highest([
    ...knownZxids(situation),
    ...copiesIn(situation).map(({ epochs }) => epochs.current * epochZxids),
    ...situation.givenUp.map(({ to }) => to),
  ]);

function laterSigns(situation: RepairSituation): readonly Sign[] {
  const { members, givenUp } = situation;
  const leader = members.find((it) => it.isLeader && !isUnknown(it));
  // A leader has every committed transaction. Without one, any server may be the only one that has it.
  const mayBeElsewhere = leader === undefined && members.some(isUnknown);
  const leaderZxid = members.find(({ isLeader }) => isLeader)?.memoryZxid ?? Number.POSITIVE_INFINITY;
  const explained = explainedZxid(situation);
  // No leader truncates a transaction that was served, so a later epoch does not explain it.
  const files = {
    copies: copiesIn(situation),
    endZxid: highest(knownZxids(situation).filter((zxid) => zxid % epochZxids !== 0)),
  };
  // A follower that lags refuses the leader's clients for a moment. A loss that was accepted explains any refusal.
  const isExpectedRefusal = ({ member, zxid }: Sign) =>
    givenUp.length > 0 || (leader !== undefined && member !== leader && epochOf(zxid) === epochOf(explained));
  return members
    .flatMap((member) => (member.reached ?? []).map((it) => ({ ...it, member })))
    .filter(({ zxid, served }) => !mayBeElsewhere || (served && (served.isLost || zxid > leaderZxid)))
    .filter(({ zxid, atMs, served }) =>
      served === undefined
        ? zxid > explained && zxid % epochZxids !== 0
        : lacksServedHistory({ zxid, atMs, served }, files, situation),
    )
    .filter((it) => it.kind !== 'client' || !isExpectedRefusal(it));
}

/**
 * Gives each kind of sign an id that stays the same while the restored servers take writes, so that one decision is
 * enough. Data that goes back a second time leaves a newer sign, which has another id.
 */
function idsOf(signs: readonly Sign[], situation: RepairSituation) {
  const kinds = ['log', 'collection', 'connection', 'client'];
  const [logged = [], collected = [], served = [], refused = []] = kinds.map((kind) =>
    signs
      .filter((it) => it.kind === kind)
      .sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0) || a.zxid - b.zxid)
      .slice(-1)
      .map(({ zxid, atMs }) => confirmationId(situation, kind, zxid, atMs)),
  );
  const own = [...logged, ...collected, ...served];
  // The restored servers refuse their old clients, which is no new loss.
  return { required: own.length > 0 ? own : refused, covers: [...own, ...refused] };
}

/** The size is that of the newest files. As in the `srvr` that a connection reads, the root counts twice. */
function servedText({ zxid, atMs, source, served }: Sign, { members }: RepairSituation) {
  const [newest] = members.flatMap(({ data }) => data.files ?? []).sort((a, b) => b.lastZxid - a.lastZxid);
  const seen = { time: timestampText(atMs), name: escapeControls(source), zxid: hex(zxid) };
  const now =
    newest?.znodes === undefined
      ? messages.olderSinceThen
      : messages.filesLackIt({ count: newest.znodes + 1 });
  return concatText`${messages.servedLater({ ...seen, count: served?.znodes ?? 0 })} ${now}`;
}

function signText(sign: Sign, situation: RepairSituation) {
  const { kind, member, zxid, source } = sign;
  if (kind === 'connection') return servedText(sign, situation);
  const end = highest(copiesIn(situation).map(({ lastZxid }) => lastZxid));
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

interface OlderData extends Loss {
  readonly isAccepted: boolean;
  /** The times of the connections' observations that the data lacks, without those that were accepted there. */
  readonly observedAtMs: readonly (number | null)[];
}

/** The loss that a start or a verdict would accept. */
export function olderDataLoss(situation: RepairSituation): OlderData | undefined {
  const all = laterSigns(situation);
  // One server may have been emptied and resynchronized on purpose. A majority has logged what was committed.
  const isOnMajority = formsQuorum([...new Set(all.map(({ member }) => member))], situation);
  const signs = all.filter(({ isResynchronized }) => isOnMajority || !isResynchronized);
  const open = signs.filter(({ isAccepted }) => !isAccepted);
  const shown = (open.length > 0 ? open : signs).toSorted((a, b) => b.zxid - a.zxid);
  const [latest] = shown;
  if (latest === undefined) return undefined;
  const served = shown.filter(({ kind }) => kind === 'connection');
  const from = explainedZxid(situation) + 1;
  const folders = signs.flatMap(({ member: { site }, dataDir }) => [site.dataDir, site.dataLogDir, dataDir]);
  const search = messages.findNewerData({
    folders: escapeControls([...new Set(folders)].filter(Boolean).join(', ')),
  });
  const { required, covers } = idsOf(
    all.filter(({ isAccepted }) => !isAccepted),
    situation,
  );
  const id = confirmationId(situation, ...required);
  const { confirmed } = situation;
  const serving = situation.members.filter(isServing);
  return {
    id,
    isAccepted: open.length === 0 || confirmed.includes(id) || required.every((it) => confirmed.includes(it)),
    observedAtMs: served.flatMap(({ atMs, isAccepted }) => (isAccepted ? [] : [atMs])),
    texts: [signText(served[0] ?? latest, situation)],
    ranges: from > latest.zxid ? [] : [{ from, to: latest.zxid }],
    remedy: joinText(
      [
        ...(serving.length === 0 ? [] : [messages.servesOlderData({ servers: memberNames(serving) })]),
        search,
        messages.orAddBackup,
        ...(signs.some(({ kind }) => kind === 'client') ? [diagnosisSteps.restartClients] : []),
      ],
      ' ',
    ),
    // A connection keeps only its last acceptance, and the logs show an earlier loss for a long time.
    covers: [...new Set([...covers, ...idsOf(all, situation).covers])],
  };
}

/** Returns that loss unless a person has accepted it. */
export function openOlderData(situation: RepairSituation): Loss | undefined {
  const loss = olderDataLoss(situation);
  return loss?.isAccepted ? undefined : loss;
}
