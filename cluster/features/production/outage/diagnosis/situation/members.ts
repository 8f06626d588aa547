/** The servers that a plan must consider: those in the evidence, and those that only a server list names. */

import { majorityOf } from '#base/majority.ts';
import { unknownReasons } from '#zookeeper-files/input/data-state.ts';
import { hasStoppedAll } from '../../repair-plan/plan.ts';
import type { Site } from '../../repair-plan/site.ts';
import type { Fault, Member, MemberData, RepairSituation } from '../../repair-plan/situation.ts';
import type { Evidence } from '../input/evidence.ts';
import { hasFailedArchive } from '../input/manifest.ts';
import type { RankedFinding } from '../rules/cause-rule.ts';
import { dataVolumes } from '../rules/deductions.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { decidedList, type Membership, omittedServers } from '../servers/membership.ts';
import { hasUnsavedTree, memoryZxidOf } from '../servers/memory.ts';
import { normalName } from '../servers/owners.ts';
import { dataOf, documentsOf, factOf, hasResponded, hostNameOf, statusOf } from '../servers/queries.ts';
import type { ServerData } from '../servers/server-data.ts';
import { linesOf, type ServerList, votersIn } from '../servers/server-list.ts';
import { toFault } from './faults.ts';
import { configOf, locate, type SiteOptions } from './locate.ts';
import { compareOwnList, countProcessVoters } from './own-list.ts';
import { isFrozen, lacksElectionListener } from './process-facts.ts';
import { type CollectedZxid, reachedZxids } from './reached-zxids.ts';

type Members = Pick<
  RepairSituation,
  'members' | 'omitted' | 'topology' | 'groups' | 'majority' | 'smallestMajority'
>;

/** The newest server list. Empty for a standalone server, and null if it is unknown. */
type KnownList = ServerList | null;

/** ZooKeeper's default. */
const snapCount = 100_000;

export interface MemberOptions extends SiteOptions {
  readonly without?: readonly number[] | undefined;
  /** The id of the plan that has collected this evidence. */
  readonly previous?: string | undefined;
  /** The names of the servers that report a role, but have not committed a test transaction. */
  readonly stalled?: readonly string[] | undefined;
  /** What Muster has last found on each host, by its name. */
  readonly collectedZxids?: ReadonlyMap<string, CollectedZxid> | undefined;
  /** The caller needs no repair. It judges every source, each by the list that its next start reads. */
  readonly isCheck?: boolean | undefined;
}

/** A member of an ensemble never runs this class, so even an excerpt without the start shows the mode. */
const hasOnlyStandaloneCode = ({ streams }: Participant): boolean => {
  const has = (code: RegExp) => streams.some(({ entries }) => entries.some(({ text }) => code.test(text)));
  return (
    has(/ZooKeeperServerMain/) && !has(/QuorumPeer\b|QuorumCnxManager|FastLeaderElection|Invalid arguments/)
  );
};

const isStandalone = (server: Participant) =>
  server.listed !== null ||
  hasOnlyStandaloneCode(server) ||
  statusOf(server)?.mode === 'standalone' ||
  server.history.changes.findLast(({ role }) => role !== 'down' && role !== 'unknown')?.role === 'standalone';

/** A missing or wrong `myid` is replaced by the id of the only server line with the server's host. */
function rightId(
  server: Participant,
  findings: readonly RankedFinding[],
  ensemble: Ensemble,
  ids: readonly number[],
): number | null {
  const isDoubtful =
    server.id === null ||
    findings.some(
      ({ cause, member }) => member === server.id && ['idNotInPeerList', 'duplicateId'].includes(cause),
    );
  if (!isDoubtful) return server.id;
  const names = [server.name, server.manifest?.values['host'], factOf(server, 'hostName')].flatMap((name) =>
    name ? normalName(name) : [],
  );
  const named = ids.filter((id) => names.includes(normalName(hostNameOf(ensemble, id) ?? '')));
  const numbered = ids.find((id) => server.name === `server-${id}`);
  return numbered ?? (named.length === 1 ? named[0] : undefined) ?? server.id;
}

function stateOf(server: Participant | undefined, { isStopped }: Evidence): Member['state'] {
  if (server === undefined) return 'unknown';
  if (hasResponded(server)) return 'serving';
  const process = server.manifest?.values['process'];
  if (isStopped || process === 'stopped' || (process === undefined && server.history.state === 'down'))
    return 'stopped';
  return ['notServing', 'down'].includes(server.history.state) ? 'running' : 'unknown';
}

/** The log of a failed start overrules files that seem loadable, unless a small repair or another cause explains it. */
function isIntact(data: ServerData | null, findings: readonly RankedFinding[]): boolean {
  if (!data?.isLoadable) return false;
  const isExplained = data.invalidFiles.length > 0 || data.lastZxid === 0 || data.predatesSnapshots;
  return !findings.some(
    ({ cause, consequenceOf }) =>
      (cause === 'incompleteTree' && data.shortfall === undefined) ||
      (['corruptLog', 'corruptSnapshot', 'missingSnapshot'].includes(cause) &&
        consequenceOf === null &&
        !isExplained),
  );
}

/** Files whose folders on the server are not known cannot be planned with. */
function dataStateOf(server: Participant | undefined, site: Site, { isStopped }: Evidence): MemberData {
  const files = server && (isStopped || (site.dataDir && site.dataLogDir)) ? dataOf(server) : null;
  if (files !== null) return { kind: files.lastZxid === 0 && files.isLoadable ? 'empty' : 'known', files };
  const copies = server === undefined ? [] : documentsOf(server, 'data');
  return { kind: 'unknown', reasons: copies.flatMap(({ state }) => unknownReasons(state)) };
}

function myidOf({ id, server, site, findings }: Slot, list: KnownList): Member['myid'] {
  if (id === null || server === undefined || !list?.length) return 'generated';
  const [written] = documentsOf(server, 'myid');
  if (written !== undefined) return written.id === id ? 'correct' : 'wrong';
  const isLogged =
    findings.some(({ cause, variant }) => cause === 'missingMyid' || variant.isAboutMyid) || server.id !== id;
  return isLogged || (server.manifest !== undefined && site.deployment?.image === undefined)
    ? 'wrong'
    : 'generated';
}

interface Slot {
  readonly id: number | null;
  readonly server: Participant | undefined;
  readonly site: Site;
  /** The newest list has neither its id nor its host, or has moved its id to another host. */
  readonly isUnlisted: boolean;
  readonly findings: readonly RankedFinding[];
}

function blockedPortsOf(server: Participant | undefined): Member['blockedPorts'] {
  const probes = server?.manifest?.values['peerPorts'] ?? '';
  return [...probes.matchAll(/(\d+):(quorum|election):(\d+):(?!open)(\w*)/g)].map(
    ([, id, kind, port, state]) => ({
      id: Number(id),
      isQuorumPort: kind === 'quorum',
      port: Number(port),
      isUnresolved: state === 'unresolved',
      isRefused: state === 'refused',
    }),
  );
}

/** A server without a `weight` line has the weight 1. */
export function groupsOf(servers: readonly Participant[]): Members['groups'] {
  const all = servers.map(({ settings }) =>
    [...settings].flatMap(([name, { value }]) => {
      const ids = /^group\.\d+$/.test(name) ? value.split(':').map(Number) : [];
      return ids.length === 0
        ? []
        : new Map(ids.map((id) => [id, Number(settings.get(`weight.${id}`)?.value ?? 1)]));
    }),
  );
  return all.find(({ length }) => length > 0) ?? [];
}

function observe(slot: Slot, list: KnownList, evidence: Evidence) {
  const { id, server, site, findings } = slot;
  const logged = stateOf(server, evidence);
  const state = logged === 'unknown' && isFrozen(server, findings) ? 'running' : logged;
  const data = dataStateOf(server, site, evidence);
  const status = server && statusOf(server);
  const line = list?.find((it) => it.id === id);
  const collected = server?.manifest?.values['data'];
  const isLooking = /not (currently )?serving/.test(status?.evidence.text ?? '');
  const isUnsaved = server !== undefined && hasUnsavedTree(server);
  return {
    id,
    site,
    role:
      slot.isUnlisted || (line === undefined && list?.length)
        ? 'unlisted'
        : line?.isObserver
          ? 'observer'
          : 'voter',
    state,
    isLeader: state === 'serving' && ['leader', 'standalone'].includes(status?.mode ?? ''),
    isLooking,
    isSynchronizing:
      isLooking && state === 'running' && ['follower', 'observer'].includes(server?.history.role ?? ''),
    blockedPorts: blockedPortsOf(server),
    lacksElectionListener: lacksElectionListener(server),
    memoryZxid: server === undefined ? null : memoryZxidOf(server),
    hasUnsavedTree: isUnsaved,
    data,
    isIntact:
      server !== undefined && data.kind !== 'unknown' && !isUnsaved && isIntact(dataOf(server), findings),
    isCopied:
      site.supervisor !== 'engine' &&
      (evidence.isStopped || collected === 'complete') &&
      ['stopped', 'running'].includes(state),
    wasCollected: collected !== undefined || hasFailedArchive(evidence, site.name),
    isDiskFull:
      findings.some(({ cause }) => cause === 'diskFull') ||
      (server !== undefined && dataVolumes(server).some(({ isFull }) => isFull)),
    hasNoSpace: Number(server?.manifest?.values['freeKiB'] ?? Number.NaN) < 1_024,
    myid: myidOf(slot, list),
    storedId: server && documentsOf(server, 'myid')[0]?.id,
    isConfiguredStandalone: server?.listed?.all.length === 0,
    snapCount: Number(server?.settings.get('snapCount')?.value) || snapCount,
  } as const;
}

/** The engine's folders cannot be unmounted, and its user resets them on purpose. */
const reachedBy = ({ server, site }: Slot, state: Member['state'], { collectedZxids }: MemberOptions) =>
  server === undefined || site.supervisor === 'engine'
    ? []
    : reachedZxids(server, { isStopped: state === 'stopped', collected: collectedZxids?.get(site.name) });

function topologyOf(servers: readonly Participant[], list: KnownList): Members['topology'] {
  if (groupsOf(servers).length > 0) return 'hierarchical';
  if (list === null) return 'unknown';
  return list.length === 0 ? 'standalone' : 'ensemble';
}

/** The failed collection of a server that only a server list names. */
function findAttempt(
  { manifests }: Evidence,
  servers: readonly Participant[],
  { host = '', isOnlyAbsent }: { readonly host: string | undefined; readonly isOnlyAbsent: boolean },
) {
  const attempts = [...manifests.values()].filter(
    (it) => 'failed' in it.values && !servers.some(({ manifest }) => manifest === it),
  );
  return isOnlyAbsent && attempts.length === 1
    ? attempts[0]
    : attempts.find(({ values }) => normalName(values['host'] ?? values['name'] ?? '') === normalName(host));
}

/** Adds the listed ids without evidence. A server that could not be reached is one of them, not a further member. */
function assignIds(found: readonly Pick<Slot, 'id' | 'server' | 'isUnlisted'>[], ids: readonly number[]) {
  const absent = ids
    .filter((id) => !found.some((it) => it.id === id && !it.isUnlisted))
    .map((id) => ({ id, server: undefined, isUnlisted: false }));
  const unreached = found.filter(
    ({ id, server }) =>
      id === null && server?.manifest?.values['failed'] !== undefined && server.streams.length === 0,
  );
  const present = unreached.length > absent.length ? found : found.filter((it) => !unreached.includes(it));
  return [...present, ...absent].sort((a, b) => (a.id ?? 0) - (b.id ?? 0));
}

/** Returns the ids of the members, and an entry for each server in the evidence and for each id that has none. */
function identifyServers(
  ensemble: Ensemble,
  { list, decided }: { readonly list: KnownList; readonly decided: Membership | null },
  findings: readonly RankedFinding[],
) {
  const { servers, voters } = ensemble;
  // A server that only an outdated list names is no member. Until the newest list is known, any of them may be.
  const otherLines = decided !== null || list?.length === 0 ? [] : servers.flatMap(linesOf);
  const ids = [...new Set(list === null ? voters : [...list, ...otherLines].map(({ id }) => id))];
  const unlisted = decided === null ? [] : omittedServers(decided, ensemble);
  const found = servers.map((server) => {
    const isUnlisted = unlisted.includes(server);
    return { id: isUnlisted ? server.id : rightId(server, findings, ensemble, ids), server, isUnlisted };
  });
  return { ids, slots: assignIds(found, ids) };
}

/** `findings` are the active ones. */
export function assembleMembers(
  { ensemble, membership }: { readonly ensemble: Ensemble; readonly membership: Membership | null },
  evidence: Evidence,
  findings: readonly RankedFinding[],
  options: MemberOptions,
): Members & { readonly faultOf: ReadonlyMap<RankedFinding, Fault> } {
  const { without = [] } = options;
  // A response or a configuration that names no server does not add one.
  const servers = ensemble.servers.filter(
    (server) =>
      server.id !== null ||
      server.manifest ||
      server.streams.length + documentsOf(server, 'data').length > 0 ||
      findings.some((it) => it.server === server),
  );
  const list = membership?.lines ?? (servers.length === 1 && servers.every(isStandalone) ? [] : null);
  const lines = [...(list ?? []), ...servers.flatMap(linesOf)];
  const { ids, slots } = identifyServers(
    { ...ensemble, servers },
    { list, decided: decidedList(membership, options) },
    findings,
  );
  const present = slots.flatMap(({ server }) => server ?? []);
  const hostFor = (id: number | null) =>
    id === null
      ? undefined
      : (hostNameOf(ensemble, id) ??
        lines.find((line) => line.id === id && line.hosts[0] !== '0.0.0.0')?.hosts[0]);
  const configured = servers.filter((server) => configOf(server) !== undefined);
  const sibling = configured.find(({ manifest }) => manifest !== undefined) ?? configured[0];
  const complete = servers.find((server) => dataOf(server) !== null);
  const faultOf = new Map(findings.map((finding) => [finding, toFault(finding, ensemble)]));
  const all = slots.map(({ id, server, isUnlisted }): Member => {
    const own = findings.filter(
      (it) =>
        it.scope !== 'client' &&
        (it.server === undefined ? id !== null && it.member === id : it.server === server),
    );
    const isMoved = own.some(
      ({ variant, consequenceOf }) => variant.hasWrongAddress && consequenceOf === null,
    );
    const host = isMoved ? undefined : hostFor(id);
    const sharesHost = host !== undefined && ids.some((other) => other !== id && hostFor(other) === host);
    const attempt = server
      ? undefined
      : findAttempt(evidence, present, { host, isOnlyAbsent: slots.length === present.length + 1 });
    const slot = {
      id,
      server,
      isUnlisted,
      findings: own,
      site: locate({ id, server, present, sibling, complete, attempt, host, sharesHost }, options),
    };
    for (const finding of own) faultOf.set(finding, toFault(finding, ensemble, slot.site));
    const observed = observe(slot, list, evidence);
    return {
      ...observed,
      reached: reachedBy(slot, observed.state, options),
      isStalled: options.stalled?.includes(slot.site.name) === true,
      isKeptStopped: observed.state === 'stopped' && hasStoppedAll(options.previous),
      processVoters: countProcessVoters(server),
      ...compareOwnList(slot, isUnlisted ? null : membership, ensemble),
      faults: own.flatMap((finding) => faultOf.get(finding) ?? []),
    };
  });
  const majority = list === null ? ensemble.majority : majorityOf(Math.max(1, votersIn(list).length));
  const isOmitted = ({ id }: Member) => without.includes(id ?? -1);
  return {
    members: all.filter((member) => !isOmitted(member)),
    omitted: all.filter(isOmitted),
    topology: topologyOf(servers, list),
    groups: groupsOf(servers),
    majority,
    smallestMajority: Math.min(
      groupsOf(servers).length > 0 ? 1 : majority,
      ...servers.flatMap(({ listed }) =>
        listed === null ? [] : majorityOf(Math.max(1, listed.voters.length)),
      ),
    ),
    faultOf,
  };
}
