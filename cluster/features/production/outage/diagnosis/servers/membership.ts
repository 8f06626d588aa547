/** Finds the server list that belongs to the newest data, and the servers that it omits. */
import { epochOf } from '#api/history/log-ranges.ts';
import { majorityOf } from '#base/majority.ts';
import { listIdOf } from '../../repair-plan/losses.ts';
import { findNewestList, type ListHolder } from '../../repair-plan/newest-list.ts';
import { missingFrom } from '../../repair-plan/predicates.ts';
import type { Evidence } from '../input/evidence.ts';
import type { Ensemble, Participant } from './ensemble.ts';
import { dataOf, hasResponded, signsOf, statusOf } from './queries.ts';
import { collected } from './running-state.ts';
import {
  epochOfServer,
  linesOf,
  listVersionOf,
  movedIds,
  namesHost,
  observersIn,
  parseLines,
  processLinesOf,
  rolesIn,
  type ServerList,
  shareAddress,
  usesReconfig,
  votersIn,
} from './server-list.ts';

export interface Membership {
  readonly lines: ServerList;
  /** The server whose list it is. It is absent for the list in `/zookeeper/config`. */
  readonly holder: Participant | undefined;
  /** Another list that may be the right one, until a person has chosen. */
  readonly rival: ServerList | undefined;
  /** Whether a leader or some data shows which list is the newest. */
  readonly isDated: boolean;
}

interface ListOptions {
  /** The confirmed ids can hold a person's choice between two lists. */
  readonly confirm?: readonly string[] | undefined;
  readonly isCheck?: boolean | undefined;
}

type Candidate = Pick<Membership, 'lines' | 'holder'>;

export const idOfList = (lines: ServerList): string => listIdOf(rolesIn(lines));

/** Unknown files are never taken to include another copy, or to be included. */
function hasWritesOf(server: Participant, other: Participant): boolean {
  const [own, theirs] = [dataOf(server), dataOf(other)];
  if (own === null || theirs === null) return false;
  const { transactions, writes } = missingFrom(own, theirs);
  return writes === 0 && Number.isFinite(transactions);
}

/** The server whose list the only quorum runs with: its leader, or else a follower if all that show theirs agree. */
function findAuthority(servers: readonly Participant[], usesNextLists: boolean): Participant | undefined {
  const withMode = (mode: string) => servers.filter((server) => statusOf(server)?.mode === mode);
  const [leader, rival] = withMode('leader');
  if (leader === undefined || rival !== undefined) return undefined;
  // A collection shows whether the files have changed since the start. A pasted configuration is taken as it is.
  if (usesNextLists || leader.manifest === undefined || processLinesOf(leader) !== null) return leader;
  const followers = withMode('follower').filter((server) => processLinesOf(server) !== null);
  const lists = new Set(followers.map((server) => rolesIn(processLinesOf(server) ?? [])));
  return lists.size === 1 && listVersionOf(leader) === 0 ? followers[0] : undefined;
}

function holdersIn({ servers }: Ensemble, usesNextLists: boolean): readonly (ListHolder & Candidate)[] {
  const leaders = servers.filter((server) => statusOf(server)?.mode === 'leader');
  const authority = findAuthority(servers, usesNextLists);
  // Until the first write, a follower reports a zxid of the previous epoch.
  const followedEpoch = (server: Participant) =>
    epochOfServer(leaders.length === 1 && hasResponded(server) ? (leaders[0] ?? server) : server);
  return servers.flatMap((server) => {
    const lines = (usesNextLists ? null : processLinesOf(server)) ?? linesOf(server);
    if (lines.length <= 1) return [];
    const epoch = followedEpoch(server);
    const later = servers.filter((other) => followedEpoch(other) > epoch && dataOf(other) !== null);
    return {
      lines,
      holder: server,
      id: server.id,
      voters: votersIn(lines),
      observers: observersIn(lines),
      version: listVersionOf(server),
      epoch,
      isInUse: server === authority,
      hasOwnWrites:
        dataOf(server) !== null && later.length > 0 && !later.some((other) => hasWritesOf(other, server)),
    };
  });
}

/** The list in the data, if every configuration has been set back behind it, as by an old template. */
function overwrittenList(
  files: ServerList,
  { servers }: Ensemble,
  { storedList }: Evidence,
): ServerList | null {
  const stored = parseLines(storedList.lines);
  if (stored.length <= 1 || String(votersIn(stored)) === String(votersIn(files))) return null;
  // A backup that is restored on new hosts has the list of its source.
  const isOwn = stored.some((line) =>
    servers.some((it) => namesHost(line, it) || shareAddress([line], linesOf(it))),
  );
  if (!isOwn) return null;
  // `reconfig` has added server 4, and each `zoo.cfg` again has the first three.
  const undoesReconfig =
    servers.some(usesReconfig) && storedList.version > Math.max(...servers.map(listVersionOf));
  // Each `zoo.cfg` again has server 4, which was removed and has not run since. A later snapshot does not list it.
  const restoresFormerMember = servers.some(
    (server) =>
      files.some(({ id }) => id === server.id) &&
      !stored.some(({ id }) => id === server.id) &&
      (dataOf(server)?.lastZxid ?? 0) > 0 &&
      epochOfServer(server) < epochOf(storedList.snapshotZxid),
  );
  return undoesReconfig || restoresFormerMember ? stored : null;
}

/** Returns the ensemble's membership, or null if the evidence has no list of several servers. */
function findMembership(
  ensemble: Ensemble,
  evidence: Evidence,
  { confirm = [], isCheck }: ListOptions,
): Membership | null {
  const holders = holdersIn(ensemble, isCheck === true);
  if (holders.length === 0) {
    const lines = parseLines(evidence.storedList.lines);
    return lines.length > 1 ? { lines, holder: undefined, rival: undefined, isDated: true } : null;
  }
  const { holder: newest, rival } = findNewestList(holders);
  const isServed = ensemble.servers.some((it) => rolesIn(processLinesOf(it) ?? []) === rolesIn(newest.lines));
  const stored = newest.isInUse || isServed ? null : overwrittenList(newest.lines, ensemble, evidence);
  const [first, second]: [Candidate, Candidate | undefined] =
    stored === null ? [newest, rival] : [{ lines: stored, holder: undefined }, newest];
  const chosen = confirm
    .flatMap((id) => [first, second].filter((it) => it && idOfList(it.lines) === id))
    .at(-1);
  const { lines, holder } = chosen ?? first;
  const isDated = newest.isInUse || newest.epoch > 0 || newest.version > 0;
  return { lines, holder, rival: chosen === undefined ? second?.lines : undefined, isDated };
}

/** Server 1 was rebuilt on another host with the same id, and this is its former host. */
function isReplacedHost(server: Participant, { lines, holder }: Membership, { servers }: Ensemble): boolean {
  const line = lines.find(({ id }) => id === server.id);
  // A host that some line names is a member, even if its `myid` is that of another.
  if (line === undefined || lines.some((it) => namesHost(it, server))) return false;
  const hasSuccessor = servers.some((it) => it !== server && it.id === server.id && namesHost(line, it));
  const listsItselfElsewhere =
    holder !== undefined &&
    epochOfServer(server) < epochOfServer(holder) &&
    !hasResponded(server) &&
    linesOf(server).some((own) => own.id === line.id && namesHost(own, server)) &&
    movedIds({ id: server.id, lines: linesOf(server) }, { id: holder.id, lines }).includes(line.id);
  return hasSuccessor || listsItselfElsewhere;
}

/** The servers that Muster must not start, because the list has neither their id nor their host. */
export function omittedServers(membership: Membership, ensemble: Ensemble): readonly Participant[] {
  const { servers } = ensemble;
  const isListed = ({ id }: Participant) => membership.lines.some((line) => line.id === id);
  const replaced = servers.filter((server) => isReplacedHost(server, membership, ensemble));
  const present = servers.filter((server) => !replaced.includes(server));
  const isMemberMissing = membership.lines.some(({ id }) => !present.some((server) => server.id === id));
  // A missing member can be a server whose `myid` is wrong, so that its own list lacks it, or is unknown.
  const mayBeMissingMember = (server: Participant) =>
    isMemberMissing && !linesOf(server).some(({ id }) => id === server.id);
  return [...replaced, ...present.filter((server) => !isListed(server) && !mayBeMissingMember(server))];
}

/** The omitted servers that a repair neither needs nor has to explain. One that serves, or has writes of its own, is not among them. */
function retiredServers(membership: Membership, ensemble: Ensemble): readonly Participant[] {
  const omitted = omittedServers(membership, ensemble);
  const members = ensemble.servers.filter((server) => !omitted.includes(server));
  const unreached = omitted.filter((server) => collected(server, 'failed') && dataOf(server) === null);
  // As many unreachable hosts as voters can be the ensemble to which these servers were migrated.
  const mayHaveSuccessor =
    unreached.length >= votersIn(membership.lines).length && !members.some(hasResponded);
  return omitted.filter((server) => {
    if (unreached.includes(server)) return !mayHaveSuccessor;
    // A new server that runs without data is trying to join, and the diagnosis says why it cannot.
    const isJoining = collected(server, 'process') !== 'stopped' && !dataOf(server)?.lastZxid;
    const isIncluded = members.some((member) => hasWritesOf(member, server));
    return isIncluded && !isJoining && !hasResponded(server);
  });
}

/**
 * Whether an omitted server is shown to be a former member, and not a new one. A new server has no data, or has a copy
 * without being in its own list, or has followed the present leader before the members have listed it.
 */
function wasMember(server: Participant, { servers }: Ensemble): boolean {
  if (!dataOf(server)?.lastZxid) return false;
  if (usesReconfig(server)) return true;
  const hasRun = linesOf(server).some(({ id }) => id === server.id) || server.history.recoveries.length > 0;
  // The members have restarted to read the list without it.
  return hasRun && servers.some((member) => epochOfServer(member) > epochOfServer(server));
}

export function membershipStatusOf(server: Participant, ensemble: Ensemble) {
  if (wasMember(server, ensemble)) return 'retired';
  const listsIt = (member: Participant) => linesOf(member).some(({ id }) => id === server.id);
  return [server, ...ensemble.servers].every(listsIt) ? 'notYetListed' : 'notListed';
}

/** Returns the membership, or null if the evidence leaves the list open, or if the caller judges every source. */
export const decidedList = (membership: Membership | null, { isCheck }: ListOptions): Membership | null =>
  membership?.isDated && membership.rival === undefined && !isCheck ? membership : null;

export interface CurrentEnsemble {
  /** Without the retired servers, and with the voters of the newest list, so that the rules judge only the members. */
  readonly ensemble: Ensemble;
  readonly membership: Membership | null;
  readonly retired: readonly Participant[];
  /** The ids that only outdated lists and failed connections name. */
  readonly formerIds: readonly number[];
}

export function findCurrentEnsemble(
  all: Ensemble,
  evidence: Evidence,
  options: ListOptions,
): CurrentEnsemble {
  const membership = findMembership(all, evidence, options);
  if (membership === null || decidedList(membership, options) === null)
    return { ensemble: all, membership, retired: [], formerIds: [] };
  const retired = retiredServers(membership, all);
  const isKept = (server: Participant) => !retired.includes(server);
  const servers = all.servers.filter(isKept);
  const voters = votersIn(membership.lines);
  const named = all.servers.flatMap((server) => [
    ...linesOf(server).map(({ id }) => id),
    ...signsOf(server, 'unreachable').map(({ values }) => Number(values['peer'])),
  ]);
  const current = [...membership.lines, ...servers].map(({ id }) => id);
  return {
    ensemble: {
      ...all,
      participants: all.participants.filter(isKept),
      servers,
      voters,
      voterCount: voters.length,
      majority: majorityOf(voters.length),
    },
    membership,
    retired,
    formerIds: [...new Set(named)].filter((id) => !current.includes(id)),
  };
}
