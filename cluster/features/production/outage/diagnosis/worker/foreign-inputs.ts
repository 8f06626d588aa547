/** Finds the servers and the earlier copies that do not belong to the ensemble, by membership and by shared history. */

import { escapeControls } from '#base/command-text.ts';
import { parseServerSetting, type ServerSetting } from '#base/server-setting.ts';
import type { Participant } from '#features/production/outage/diagnosis/servers/ensemble.ts';
import { localDataFolderOf } from '#features/production/outage/diagnosis/servers/local-data-folder.ts';
import { normalName } from '#features/production/outage/diagnosis/servers/owners.ts';
import { statusOf } from '#features/production/outage/diagnosis/servers/queries.ts';
import { linesOf, shareAddress } from '#features/production/outage/diagnosis/servers/server-list.ts';
import type { RepairSituation, UnprovenCopy } from '#features/production/outage/repair-plan/situation.ts';
import type { Comparison } from '#features/shared/copies/compare-copies.ts';
import { applyRules, type Facts, type Rule } from '#features/shared/copies/history-rules.ts';
import { serverLinesOf } from '#features/shared/copies/relate-histories.ts';
import { loadSnapshot, type Scan } from '#features/shared/copies/scan-copies.ts';
import { SharedHistory } from '#features/shared/copies/shared-history.ts';
import { readBackupHeader } from '#features/shared/tree-files/backup-format.ts';
import type { DisplayText } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import type { FoundCopy } from './data-folders.ts';

export type Provenance = Pick<RepairSituation, 'foreign' | 'unproven'>;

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
}

/**
 * The server with which the others are compared: one of the largest group that lists the same addresses. Three members
 * thus outweigh an unrelated standalone server with more data. Among equals, shared history and then the role decide.
 */
function chooseReference({ servers, history }: Inputs): ServerCopy | undefined {
  const peers = (found: ServerCopy) => servers.filter((it) => arePeers(it, found)).length;
  const relatives = ({ copy }: ServerCopy) => history.relatedTo([copy]).size;
  const leads = ({ server }: ServerCopy) => Number(statusOf(server)?.mode === 'leader');
  return servers.toSorted(
    (a, b) => peers(b) - peers(a) || relatives(b) - relatives(a) || leads(b) - leads(a),
  )[0];
}

const areDiverged = (a: Copy, b: Copy, { lacks }: Inputs) => lacks(a, b) && lacks(b, a);

/**
 * Whether a server with the right configuration has foreign data. For example, the volume of another ensemble was
 * attached to its host.
 */
function hasForeignData(copy: Copy, reference: Copy, inputs: Inputs): boolean {
  const { history } = inputs;
  if (history.relatedTo([reference]).has(copy)) return false;
  // A follower that was down for long also shares nothing, once the others have purged their logs.
  const showsOtherHistory = areDiverged(copy, reference, inputs) || [copy, reference].every(history.isWhole);
  return showsOtherHistory && history.overlap(copy, reference);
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

function foreignServers(inputs: Inputs): readonly DisplayText[] {
  const reference = chooseReference(inputs);
  if (reference === undefined) return [];
  const members = inputs.servers.filter((it) => it === reference || arePeers(it, reference));
  return inputs.servers.flatMap((found) => {
    const { server, copy } = found;
    const names = { server: escapeControls(server.name), other: escapeControls(reference.server.name) };
    // An image generates its configuration only while it runs.
    const hasUnknownList = server.listed === null || reference.server.listed === null;
    if (members.includes(found) || hasUnknownList)
      return hasForeignData(copy, reference.copy, inputs) ? messages.foreignData(names) : [];
    if (belongsWithoutList(found, reference, members, inputs)) return [];
    const areStandalone = [server, reference.server].every((it) => linesOf(it).length === 0);
    return (areStandalone ? messages.foreignStandalone : messages.foreignServer)(names);
  });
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

/** Throws `Refusal`, `UnusableFile` and system errors. */
export async function findProvenance(
  current: readonly FoundCopy[],
  earlier: readonly Copy[],
  { scan }: Comparison,
  lacks: Lacks,
): Promise<Provenance> {
  const history = new SharedHistory(scan);
  const servers = current.filter(
    (it): it is ServerCopy => it.server !== undefined && it.copy.data.kind !== 'unknown',
  );
  const foreign = [...foreignServers({ servers, history, lacks })];
  const unproven: UnprovenCopy[] = [];
  if (foreign.length > 0) return { foreign, unproven };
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
