/** Derives a member's configuration and console view from the ensemble record. */
import { embeddedEngineName } from '#api/engine/engine-schemas.ts';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { blockedPeers, faultsAfterRestart, type MemberFaults } from '#api/faults/definition/member-faults.ts';
import { allSafeguards } from '#api/faults/safeguards.ts';
import { assert } from '#base/assert.ts';
import type { MemberConfiguration } from '#engine/member/protocol/member-messages.ts';
import type { IdentityRecord, Peer } from '#engine/member/protocol/member-operations.ts';
import { recordedBootCount } from './boot-record.ts';
import { tlsFiles } from './certificates/tls-folder.ts';
import { isDirectoryLost, memberFolders } from './data-folder.ts';
import type { EnsembleRecord, MemberRecord } from './ensemble-file.ts';
import type { Member } from './member.ts';
import type { DrillOptions } from './supervisor-options.ts';
import { tlsPortOf } from './tls-ports.ts';

interface Context {
  readonly dataFolder: string;
  readonly record: EnsembleRecord;
  readonly faults: MemberFaults;
  readonly drill: DrillOptions | null;
}

export function configurationOf(
  id: number,
  { dataFolder, record, faults, drill }: Context,
): MemberConfiguration {
  const { clusterId, secret, timing, settings } = record;
  const entry = memberOf(record, id);
  const folders = memberFolders(dataFolder, id);
  return {
    // ZooKeeper's driver ignores this field.
    engine: embeddedEngineName.catch('raft').parse(record.engine),
    clusterId,
    secret,
    member: id,
    clientPort: entry.clientPort,
    adminPort: entry.adminPort === 0 ? null : entry.adminPort,
    tls: tlsOf(id, { dataFolder, record }),
    peers: peersOf(record),
    removed: removedIdentitiesOf(record),
    timing,
    settings,
    dataFolder: folders.data,
    logFile: folders.logFile,
    directory: directoryOf(entry, { dataFolder, record, drill }),
    faults: faultsAfterRestart(faults),
    safeguards: drill?.safeguards ?? allSafeguards,
    withholdsCauses: drill?.withholdsCauses === true,
  };
}

export function viewOf(member: Member, { record, faults }: Context): MemberView {
  const { clientPort, peerPort, adminPort, membership } = memberOf(record, member.id);
  return {
    id: member.id,
    clientPort,
    peerPort,
    adminPort,
    dataFolder: member.folders.data,
    logFile: member.folders.logFile,
    membership,
    process: member.state,
    blocked: blockedPeers(faults.links),
    report: member.report?.report ?? null,
    reportedAtMs: member.report?.atMs ?? null,
  };
}

export function peersOf(record: EnsembleRecord): Peer[] {
  return record.members
    .filter(({ membership }) => membership !== 'lost')
    .map(({ id, peerPort, clientPort, announced }) => ({ member: id, peerPort, clientPort, announced }));
}

export function removedIdentitiesOf({ removed }: EnsembleRecord): IdentityRecord[] {
  return removed.map(({ member, incarnation }) => ({ member, incarnation }));
}

/** ZooKeeper connection string of all members that serve clients. A member that runs standalone has another tree. */
export function connectString(record: EnsembleRecord, standalone: readonly number[] = []): string {
  const serving = record.members.filter(
    ({ membership }) => record.state === 'creating' || membership === 'voter' || membership === 'learner',
  );
  const joined = serving.filter(({ id }) => !standalone.includes(id));
  return (joined.length > 0 ? joined : serving).map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(',');
}

function directoryOf(
  entry: MemberRecord,
  { dataFolder, record: { state, members }, drill }: Pick<Context, 'dataFolder' | 'record' | 'drill'>,
): MemberConfiguration['directory'] {
  const { id, membership, incarnation } = entry;
  const bootCount = recordedBootCount(memberFolders(dataFolder, id).bootFile, incarnation);
  const isBootstrapping = membership === 'creating' && state === 'creating';
  // With this safeguard off, a voter restarts under its old identity without its votes or log.
  const isEmptyVoter =
    membership === 'voter' && drill?.safeguards.emptyVoters === 'off' && isDirectoryLost(dataFolder, id);
  if (isBootstrapping || isEmptyVoter) {
    const initialVoters = members.map((voter) => ({ member: voter.id, incarnation: voter.incarnation }));
    return { kind: 'bootstrap', incarnation, initialVoters, lastBootCount: bootCount };
  }
  return membership === 'creating'
    ? { kind: 'join', incarnation }
    : { kind: 'open', incarnation, lastBootCount: bootCount };
}

function tlsOf(
  id: number,
  { dataFolder, record }: Pick<Context, 'dataFolder' | 'record'>,
): MemberConfiguration['tls'] {
  const port = tlsPortOf(record.settings, id);
  return port === null ? null : { port, ...tlsFiles(dataFolder) };
}

function memberOf({ members }: EnsembleRecord, id: number): MemberRecord {
  const entry = members.find((member) => member.id === id);
  assert(entry !== undefined, 'the member is not in the ensemble record', { id });
  return entry;
}
