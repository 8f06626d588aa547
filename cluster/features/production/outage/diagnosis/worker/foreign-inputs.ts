/** Finds the servers and the earlier copies that do not belong to the ensemble, by membership and by shared history. */

import { escapeControls } from '#base/command-text.ts';
import { parseServerSetting, type ServerSetting } from '#base/server-setting.ts';
import type { Evidence } from '#features/production/outage/diagnosis/input/evidence.ts';
import type { Participant } from '#features/production/outage/diagnosis/servers/ensemble.ts';
import { localDataFolderOf } from '#features/production/outage/diagnosis/servers/local-data-folder.ts';
import { normalName } from '#features/production/outage/diagnosis/servers/owners.ts';
import { hasResponded, statusOf } from '#features/production/outage/diagnosis/servers/queries.ts';
import { collected } from '#features/production/outage/diagnosis/servers/running-state.ts';
import { linesOf, shareAddress } from '#features/production/outage/diagnosis/servers/server-list.ts';
import { ownDiskIdOf } from '#features/production/outage/repair-plan/losses.ts';
import type { RepairSituation, UnprovenCopy } from '#features/production/outage/repair-plan/situation.ts';
import type { Comparison } from '#features/shared/copies/compare-copies.ts';
import { applyRules, type Facts, type Rule } from '#features/shared/copies/history-rules.ts';
import { serverLinesOf } from '#features/shared/copies/relate-histories.ts';
import { loadSnapshot, type Scan } from '#features/shared/copies/scan-copies.ts';
import type { ProtocolFacts } from '#features/shared/copies/server-facts.ts';
import { SharedHistory } from '#features/shared/copies/shared-history.ts';
import { readBackupHeader } from '#features/shared/tree-files/backup-format.ts';
import type { DisplayText } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import type { FoundCopy } from './data-folders.ts';
import { differenceFinder } from './differences.ts';

export type Provenance = Pick<RepairSituation, 'foreign' | 'foreignDisks' | 'unproven'>;

/** Whether `copy` lacks transactions that `other` has. */
type Lacks = (copy: Copy, other: Copy) => boolean;

type ServerCopy = FoundCopy & { readonly server: Participant };

/** The servers of a local ensemble share no address, because each reaches its peers through its own proxies. */
function arePeers(a: ServerCopy, b: ServerCopy): boolean {
  if (shareAddress(linesOf(a.server), linesOf(b.server))) return true;
  const ensemble = localDataFolderOf(a.copy);
  return ensemble !== undefined && ensemble === localDataFolderOf(b.copy);
}

/** What is known about all inputs. */
interface Inputs {
  /** The servers whose data is known. */
  readonly servers: readonly ServerCopy[];
  readonly history: SharedHistory;
  readonly lacks: Lacks;
  /** The copies whose snapshot lists only other servers. It is empty if all servers share a history. */
  readonly listingOthers: readonly Copy[];
}

/**
 * The server with which the others are compared: one of the largest group that lists the same addresses. Three members
 * thus outweigh an unrelated standalone server with more data. Among equals, the list in the data, shared
 * history and then the role decide.
 */
function chooseReference({ servers, history, listingOthers }: Inputs): ServerCopy | undefined {
  const peers = (found: ServerCopy) => servers.filter((it) => arePeers(it, found)).length;
  const relatives = ({ copy }: ServerCopy) => history.relatedTo([copy]).size;
  const leads = ({ server }: ServerCopy) => Number(statusOf(server)?.mode === 'leader');
  const listsOthers = ({ copy }: ServerCopy) => Number(listingOthers.includes(copy));
  return servers.toSorted(
    (a, b) =>
      peers(b) - peers(a) ||
      listsOthers(a) - listsOthers(b) ||
      relatives(b) - relatives(a) ||
      leads(b) - leads(a),
  )[0];
}

const areDiverged = (a: Copy, b: Copy, { lacks }: Inputs) => lacks(a, b) && lacks(b, a);

/**
 * Judges the data of a server with the right configuration. `foreign`: the volume of another ensemble was attached to
 * its host. `unrelated`: that may be so, but one side may also have lost its data and begun another history.
 */
function judgeDisk(copy: Copy, reference: Copy, inputs: Inputs): 'own' | 'foreign' | 'unrelated' {
  const { history, listingOthers, servers } = inputs;
  const related = history.relatedTo([reference]);
  if (related.has(copy)) return 'own';
  // A follower that was down for long also shares nothing, once the others have purged their logs.
  if (!areDiverged(copy, reference, inputs) && ![copy, reference].every(history.isWhole)) return 'own';
  if (history.overlap(copy, reference)) return 'foreign';
  if (!history.hasWrites(copy) || !history.hasWrites(reference)) return 'own';
  if (listingOthers.includes(copy) && !listingOthers.includes(reference)) return 'unrelated';
  // Servers 1 and 2 have come back with blank volumes, and only server 3 has the earlier data. The plan says so.
  if (history.isWhole(reference) && history.endsBefore(copy, reference)) return 'own';
  const count = (copies: ReadonlySet<Copy>) => servers.filter((it) => copies.has(it.copy)).length;
  return count(history.relatedTo([copy])) < count(related) ? 'unrelated' : 'own';
}

/** Whether a server belongs to the ensemble although its list has no address in common with that of the reference. */
function belongsWithoutList(
  { server, copy }: ServerCopy,
  reference: ServerCopy,
  members: readonly ServerCopy[],
  inputs: Inputs,
): boolean {
  const { history } = inputs;
  if (history.relatedTo(members.map((it) => it.copy)).has(copy)) {
    // Server 3 was restored from a backup of this cluster. It shares the history, but has gone on with its own list.
    const isClone = linesOf(server).length > 1 && areDiverged(copy, reference.copy, inputs);
    return !isClone;
  }
  // A replaced host has neither data nor the right list yet, but the ensemble lists its name and id.
  const isNamed = linesOf(reference.server).some(
    ({ id, hosts }) => id === server.id && hosts.some((host) => normalName(host) === normalName(server.name)),
  );
  return isNamed && !history.hasWrites(copy);
}

export const isStopped = (server: Participant, evidence: Pick<Evidence, 'isStopped'>): boolean =>
  !hasResponded(server) && (evidence.isStopped || collected(server, 'process') === 'stopped');

function foreignServers(inputs: Inputs, confirmed: readonly string[]): Omit<Provenance, 'unproven'> {
  const reference = chooseReference(inputs);
  if (reference === undefined) return { foreign: [] };
  const members = inputs.servers.filter((it) => it === reference || arePeers(it, reference));
  const verdicts = inputs.servers.map((found) => {
    const { server, copy } = found;
    // An image generates its configuration only while it runs.
    const hasUnknownList = server.listed === null || reference.server.listed === null;
    if (members.includes(found) || hasUnknownList)
      return { ...found, kind: judgeDisk(copy, reference.copy, inputs) };
    if (belongsWithoutList(found, reference, members, inputs)) return { ...found, kind: 'own' } as const;
    const areStandalone = [server, reference.server].every((it) => linesOf(it).length === 0);
    return { ...found, kind: areStandalone ? 'standalone' : 'server' } as const;
  });
  const unrelated = verdicts.filter(({ kind }) => kind === 'unrelated');
  const ownId = ownDiskIdOf(Math.min(...unrelated.map(({ copy }) => inputs.history.startOf(copy))));
  const rejected = verdicts.flatMap(({ server, kind }) =>
    kind === 'own' || (kind === 'unrelated' && confirmed.includes(ownId)) ? [] : { server, kind },
  );
  const texts = {
    foreign: messages.foreignDisk,
    unrelated: messages.unrelatedDisk,
    standalone: messages.foreignStandalone,
    server: messages.foreignServer,
  };
  const other = escapeControls(reference.server.name);
  const ids = rejected.flatMap(({ server, kind }) =>
    kind === 'foreign' || kind === 'unrelated' ? (server.id ?? []) : [],
  );
  const mayBeOwn = rejected.every(({ kind }) => kind === 'unrelated');
  return {
    foreign: rejected.map(({ server, kind }) => texts[kind]({ server: escapeControls(server.name), other })),
    ...(ids.length > 0 &&
      ids.length === rejected.length && { foreignDisks: { ids, ownId: mayBeOwn ? ownId : undefined } }),
  };
}

async function findListingOthers(servers: readonly ServerCopy[], history: SharedHistory, scan: Scan) {
  const written = servers.filter(({ copy }) => history.hasWrites(copy));
  const related = history.relatedTo(written.slice(0, 1).map(({ copy }) => copy));
  const copies: Copy[] = [];
  for (const { copy } of written.every((it) => related.has(it.copy)) ? [] : written) {
    const lines = await storedLines(scan, copy);
    if (lines.length > 0 && !servers.some(({ server }) => shareAddress(lines, linesOf(server))))
      copies.push(copy);
  }
  return copies;
}

/** The server list in the newest snapshot of a copy. It is empty before release 3.5. */
async function storedLines({ snapshots, onProgress }: Scan, copy: Copy): Promise<readonly ServerSetting[]> {
  const snapshot = snapshots.findLast((it) => it.copy === copy);
  const lines = snapshot === undefined ? [] : serverLinesOf((await loadSnapshot(snapshot, onProgress)).tree);
  return lines.flatMap(
    (line) => parseServerSetting(line.split('=')[0] ?? '', line.slice(line.indexOf('=') + 1)) ?? [],
  );
}

const pathOf = ({ kind, folders, snapshots, name }: Copy) =>
  escapeControls((kind === 'directory' ? folders[0] : snapshots[0]?.path) ?? name);

/** A backup of a standalone server has no server list, but its header names the source. */
async function hostsOf(copy: Copy, lines: readonly ServerSetting[]): Promise<readonly string[]> {
  const path = copy.kind === 'backup' && lines.length === 0 ? copy.snapshots[0]?.path : undefined;
  const named = path === undefined ? undefined : (await readBackupHeader(path)).ensemble;
  return [...new Set(named ? [named] : lines.flatMap(({ hosts }) => hosts))].map(escapeControls);
}

type EarlierFact =
  /** The earlier copy is a backup or a single snapshot, and not the data directory of a server. */
  | 'isBackup'
  /** The earlier copy shares a transaction with the servers. */
  | 'isRelated'
  /**
   * The earlier copy's stored server list has no address in common with theirs. Before release 3.5, it has no such
   * list.
   */
  | 'listsOthers'
  | 'listsServers'
  | 'serversHaveList'
  | 'serversHaveWrites'
  /** The servers have purged the start of their history, and one of them includes the copy as far as zxids show. */
  | 'mayPrecede'
  /** The data of a server is unknown, or another earlier directory is related to the servers. */
  | 'mayBeOfSameIncident'
  /** The earlier copy was written at the same time as the data of a server. */
  | 'overlaps';

/** Whether an earlier copy belongs to the ensemble. A person must confirm one that is `unproven`. */
const earlierRules: readonly Rule<EarlierFact, 'own' | 'unproven' | 'foreign'>[] = [
  {
    when: { isRelated: true, listsOthers: true, serversHaveList: true },
    verdict: 'unproven',
    reason: 'It may be from a restored copy of this cluster, or the servers may have new addresses.',
  },
  { when: { isRelated: true }, verdict: 'own', reason: 'It shares a transaction with the servers.' },
  {
    when: { mayPrecede: true, listsOthers: false },
    verdict: 'own',
    reason: 'Purges and deletions can remove every trace of an earlier state.',
  },
  {
    when: { serversHaveWrites: false },
    verdict: 'unproven',
    reason: 'Empty servers have nothing to compare.',
  },
  {
    when: { isBackup: false, listsOthers: false, mayBeOfSameIncident: true },
    verdict: 'own',
    reason:
      'Servers that were started empty have a history of their own, which the same incident has collected.',
  },
  {
    when: { listsServers: true, overlaps: false },
    verdict: 'unproven',
    reason: 'The same servers may have lost their data after the copy was made, and begun another history.',
  },
  { when: {}, verdict: 'foreign', reason: 'Nothing connects it with the servers.' },
];

interface Compared {
  readonly current: readonly FoundCopy[];
  readonly earlier: readonly Copy[];
  readonly comparison: Comparison;
}

/** Throws `Refusal`, `UnusableFile` and system errors. */
export async function findProvenance(
  { current, earlier, comparison }: Compared,
  facts: ProtocolFacts,
  { confirm = [] }: { readonly confirm?: readonly string[] | undefined },
): Promise<Provenance> {
  const { scan } = comparison;
  const history = new SharedHistory(scan);
  const missingFrom = differenceFinder(comparison, facts, []);
  const lacks: Lacks = (copy, other) => missingFrom(copy, other).transactions > 0;
  const servers = current.filter(
    (it): it is ServerCopy => it.server !== undefined && it.copy.data.kind !== 'unknown',
  );
  const listingOthers = await findListingOthers(servers, history, scan);
  const ofServers = foreignServers({ servers, history, lacks, listingOthers }, confirm);
  const unproven: UnprovenCopy[] = [];
  if (ofServers.foreign.length > 0) return { ...ofServers, unproven };
  const foreign: DisplayText[] = [];
  const disks = servers.map(({ copy }) => copy).filter(history.hasWrites);
  const related = history.relatedTo(servers.map(({ copy }) => copy));
  const named: Copy[] = [];
  for (const copy of earlier.filter(history.hasWrites)) {
    const isBackup = copy.kind !== 'directory';
    // A related copy matters only if a recovery would take transactions from it that no server has.
    const addsData = isBackup && disks.every((disk) => lacks(disk, copy));
    if (related.has(copy) && !addsData) continue;
    const lines = await storedLines(scan, copy);
    const listsServers = servers.some(({ server }) => shareAddress(lines, linesOf(server)));
    const { verdict } = await applyRules(earlierRules, {
      isBackup: () => isBackup,
      isRelated: () => related.has(copy),
      listsOthers: () => lines.length > 0 && !listsServers,
      listsServers: () => listsServers,
      serversHaveList: () => servers.some(({ server }) => linesOf(server).length > 0),
      serversHaveWrites: () => disks.length > 0,
      mayPrecede: () => !disks.some(history.isWhole) && disks.some((disk) => !lacks(disk, copy)),
      mayBeOfSameIncident: () =>
        servers.length < current.length || earlier.some((it) => it.kind === 'directory' && related.has(it)),
      overlaps: () => disks.some((disk) => history.overlap(disk, copy)),
    } satisfies Facts<EarlierFact>);
    // One confirmation covers the data directories of one history.
    if (verdict === 'unproven' && (isBackup || !history.relatedTo(named).has(copy))) {
      named.push(copy);
      const isFromOtherHosts = lines.length > 0 && !listsServers;
      unproven.push({ path: pathOf(copy), hosts: await hostsOf(copy, lines), isFromOtherHosts });
    }
    if (verdict === 'foreign')
      foreign.push((isBackup ? messages.foreignBackup : messages.foreignCopy)({ file: pathOf(copy) }));
  }
  return { foreign, unproven };
}
