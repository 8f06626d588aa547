/** The servers that a plan must consider: those in the evidence, and those that only a server list names. */

import { escapeControls } from '../../../../base/command-text.ts';
import { majorityOf } from '../../../../base/majority.ts';
import { parseServerSetting, type ServerSetting } from '../../../../base/server-setting.ts';
import { unknownReasons } from '../../../../zookeeper-files/input/data-state.ts';
import { hasStoppedAll } from '../../repair-plan/plan.ts';
import type { Site } from '../../repair-plan/site.ts';
import type { Fault, Member, MemberData, Situation } from '../../repair-plan/situation.ts';
import type { Evidence } from '../input/evidence.ts';
import { hasFailedArchive } from '../input/manifest.ts';
import type { RankedFinding } from '../rules/cause-rule.ts';
import { dataVolumes } from '../rules/deductions.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { hasUnsavedTree, memoryZxidOf } from '../servers/memory.ts';
import { normalName } from '../servers/owners.ts';
import { dataOf, documentsOf, factOf, hasResponded, hostNameOf, statusOf } from '../servers/queries.ts';
import type { ServerData } from '../servers/server-data.ts';
import { toFault } from './faults.ts';
import { configOf, locate, type SiteOptions } from './locate.ts';
import { isFrozen, lacksElectionListener } from './process-facts.ts';

interface ListLine extends ServerSetting {
  readonly text: string;
}

type Membership = Pick<
  Situation,
  'members' | 'omitted' | 'topology' | 'groups' | 'majority' | 'smallestMajority'
>;

/** The server list that the plan restores. Empty for a standalone server, and null if it is unknown. */
type ServerList = readonly ListLine[] | null;

/** ZooKeeper's default. */
const snapCount = 100_000;

export interface MemberOptions extends SiteOptions {
  readonly without?: readonly number[] | undefined;
  /** The id of the plan that has collected this evidence. */
  readonly previous?: string | undefined;
  /** The names of the servers that report a role, but have not committed a test transaction. */
  readonly stalled?: readonly string[] | undefined;
}

const linesOf = ({ settings }: Participant): readonly ListLine[] =>
  [...settings.values()].flatMap(({ server, text }) => (server === null ? [] : [{ ...server, text }]));

const votersIn = (list: readonly ListLine[]) => list.filter(({ isObserver }) => !isObserver);

/** A member of an ensemble never runs this class, so even an excerpt without the start shows the mode. */
const hasOnlyStandaloneCode = ({ streams }: Participant): boolean => {
  const has = (code: RegExp) => streams.some(({ entries }) => entries.some(({ text }) => code.test(text)));
  return (
    has(/ZooKeeperServerMain/) && !has(/QuorumPeer\b|QuorumCnxManager|FastLeaderElection|Invalid arguments/)
  );
};

/** The list of the only leader, or else the longest one whose majority is available. */
function chooseList({ servers }: Ensemble, evidence: Evidence, without: readonly number[]): ServerList {
  const [leader, rival] = servers.filter((server) => statusOf(server)?.mode === 'leader');
  const stored = evidence.storedServerLines.flatMap((text) => {
    const server = parseServerSetting(text.split('=')[0] ?? '', text.slice(text.indexOf('=') + 1));
    return server === null ? [] : [{ ...server, text }];
  });
  const isAvailable = (list: readonly ListLine[]) =>
    votersIn(list).filter(({ id }) => !without.includes(id)).length >= majorityOf(votersIn(list).length);
  const lists = servers
    .map(linesOf)
    .sort((a, b) => Number(isAvailable(b)) - Number(isAvailable(a)) || b.length - a.length);
  const list = [leader && !rival ? linesOf(leader) : [], ...lists, stored].find(({ length }) => length > 1);
  const isStandalone = (server: Participant) =>
    server.listed !== null ||
    hasOnlyStandaloneCode(server) ||
    statusOf(server)?.mode === 'standalone' ||
    server.history.changes.findLast(({ role }) => role !== 'down' && role !== 'unknown')?.role ===
      'standalone';
  return list ?? (servers.length === 1 && servers.every(isStandalone) ? [] : null);
}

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
      cause === 'incompleteTree' ||
      (['damagedLog', 'damagedSnapshot', 'missingSnapshot'].includes(cause) &&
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

function myidOf({ id, server, site, findings }: Slot, list: ServerList): Member['myid'] {
  if (id === null || server === undefined || !list?.length) return 'generated';
  const [written] = documentsOf(server, 'myid');
  if (written !== undefined) return written.id === id ? 'correct' : 'wrong';
  const isLogged =
    findings.some(({ cause, variant }) => cause === 'missingMyid' || variant.isAboutMyid) || server.id !== id;
  return isLogged || (server.manifest !== undefined && site.deployment?.image === undefined)
    ? 'wrong'
    : 'generated';
}

const rolesIn = (list: readonly ListLine[]) =>
  String(list.map(({ id, isObserver }) => `${id} ${isObserver}`).sort());

/** A server keeps those of its own lines that have the right role. */
function correctedListOf(
  { id: ownId, server }: Slot,
  list: ServerList,
  ensemble: Ensemble,
): Member['correctedList'] {
  if (!server?.listed || !list?.some(({ id }) => id === ownId) || rolesIn(linesOf(server)) === rolesIn(list))
    return null;
  const lines = list.map(({ id, isObserver, text }) => {
    const kept = linesOf(server).find((line) => line.id === id && line.isObserver === isObserver);
    return escapeControls(
      kept?.text ?? text.replace('=0.0.0.0:', () => `=${hostNameOf(ensemble, id) ?? 'HOST'}:`),
    );
  });
  const oldLines = linesOf(server).map(({ text }) => escapeControls(text));
  return { lines, oldLines, isDynamic: server.settings.has('dynamicConfigFile') };
}

interface Slot {
  readonly id: number | null;
  readonly server: Participant | undefined;
  readonly site: Site;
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
    }),
  );
}

/** A server without a `weight` line has the weight 1. */
export function groupsOf(servers: readonly Participant[]): Membership['groups'] {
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

function observe(slot: Slot, list: ServerList, evidence: Evidence) {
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
    role: line === undefined && list?.length ? 'unlisted' : line?.isObserver ? 'observer' : 'voter',
    state,
    isLeader: state === 'serving' && ['leader', 'standalone'].includes(status?.mode ?? ''),
    isLooking,
    isSynchronizing:
      isLooking && state === 'running' && ['follower', 'observer'].includes(server?.history.role ?? ''),
    blockedPorts: blockedPortsOf(server),
    lacksElectionListener: lacksElectionListener(server),
    behind: server?.manifest?.values['behind'],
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
    myid: myidOf(slot, list),
    storedId: server && documentsOf(server, 'myid')[0]?.id,
    isConfiguredStandalone: server?.listed?.all.length === 0,
    snapCount: Number(server?.settings.get('snapCount')?.value) || snapCount,
  } as const;
}

function topologyOf(servers: readonly Participant[], list: ServerList): Membership['topology'] {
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
function assignIds(found: readonly Pick<Slot, 'id' | 'server'>[], ids: readonly number[]) {
  const absent = ids
    .filter((id) => !found.some((it) => it.id === id))
    .map((id) => ({ id, server: undefined }));
  const unreached = found.filter(
    ({ id, server }) =>
      id === null && server?.manifest?.values['failed'] !== undefined && server.streams.length === 0,
  );
  const present = unreached.length > absent.length ? found : found.filter((it) => !unreached.includes(it));
  return [...present, ...absent].sort((a, b) => (a.id ?? 0) - (b.id ?? 0));
}

/** `findings` are the active ones. */
export function assembleMembers(
  ensemble: Ensemble,
  evidence: Evidence,
  findings: readonly RankedFinding[],
  options: MemberOptions,
): Membership & { readonly faultOf: ReadonlyMap<RankedFinding, Fault> } {
  const { without = [] } = options;
  // A response or a configuration that names no server does not add one.
  const servers = ensemble.servers.filter(
    (server) =>
      server.id !== null ||
      server.manifest ||
      server.streams.length + documentsOf(server, 'data').length > 0 ||
      findings.some((it) => it.server === server),
  );
  const list = chooseList(servers.length === 1 ? { ...ensemble, servers } : ensemble, evidence, without);
  const lines = [...(list ?? []), ...servers.flatMap(linesOf)];
  const ids =
    list?.length === 0 ? [] : [...new Set(list === null ? ensemble.voters : lines.map(({ id }) => id))];
  const slots = assignIds(
    servers.map((server) => ({ id: rightId(server, findings, ensemble, ids), server })),
    ids,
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
  const all = slots.map(({ id, server }): Member => {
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
      findings: own,
      site: locate({ id, server, present, sibling, complete, attempt, host, sharesHost }, options),
    };
    for (const finding of own) faultOf.set(finding, toFault(finding, ensemble, slot.site));
    const observed = observe(slot, list, evidence);
    return {
      ...observed,
      isStalled: options.stalled?.includes(slot.site.name) === true,
      isKeptStopped: observed.state === 'stopped' && hasStoppedAll(options.previous),
      correctedList: correctedListOf(slot, list, ensemble),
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
