/** Predicts how one server starts on its files, with the scan that `muster wal verify` uses. */

import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import { epochOf, epochZxids, lastTransaction } from '#api/history/log-ranges.ts';
import type { ComparedCopy } from '#api/outage/data-copies.ts';
import type { ScannedDirectory, ServerDirectory } from '#api/recovery/recovery.ts';
import { hex, hexId } from '#base/ids.ts';
import type { Evidence, FileDamage } from '#features/production/outage/diagnosis/input/evidence.ts';
import { pathOfManifest } from '#features/production/outage/diagnosis/input/manifest.ts';
import {
  documentsOf,
  isServing,
  needsSnapshot,
  versionOf,
} from '#features/production/outage/diagnosis/servers/queries.ts';
import type { ServerData } from '#features/production/outage/diagnosis/servers/server-data.ts';
import { endIdOf } from '#features/production/outage/repair-plan/losses.ts';
import { compareCopies, latestState } from '#features/shared/copies/compare-copies.ts';
import { differingPaths } from '#features/shared/copies/rebuild-tree.ts';
import { checksumLength } from '#features/shared/copies/recovered-files.ts';
import type { Replay } from '#features/shared/copies/replay-history.ts';
import { scanCopies } from '#features/shared/copies/scan-copies.ts';
import { scanChecks, scanServer } from '#features/shared/server-scan/worker/server-scan.ts';
import { readBackupHeader } from '#features/shared/tree-files/backup-format.ts';
import { fileHeaderBytes } from '#zookeeper-files/format/txn-log.ts';
import { isPatchedLog } from '#zookeeper-files/input/classify-file.ts';
import type { ServerDirectories } from '#zookeeper-files/input/data-files.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { checkFile, type FileCheck } from '#zookeeper-files/tree/file-checks.ts';
import { type FoundCopy, unreadFiles } from './data-folders.ts';

export interface CopyVerdict extends ComparedCopy {
  readonly isAltered: boolean;
  readonly isRecoverable: boolean;
  /** Releases from 3.6 log a digest with each transaction. */
  readonly hasDigests: boolean;
  readonly runs: NonNullable<ServerData['runs']>;
  /** The tree that all copies together give at its last transaction, if that is known. */
  readonly expected: { readonly znodes: number; read(): Promise<Replay> } | null;
}

type Compared = CopyVerdict | undefined;

/** `compared` is undefined if no copy has a readable file. */
export async function describeData(
  found: FoundCopy,
  compared: Compared,
  evidence: Evidence,
): Promise<{ readonly data: ServerData; readonly damage: readonly FileDamage[] }> {
  const { copy, files, server } = found;
  const predatesSnapshots =
    copy.snapshots.length === 0 &&
    compared?.hasDigests === false &&
    compared.gaps.length === 0 &&
    [1, epochZxids + 1].includes(copy.logs[0]?.zxid ?? 0);
  const scanned = await scanDirectory(found, evidence, predatesSnapshots);
  const onDisk = scanned?.kind === 'server' ? scanned : null;
  const own = server && documentsOf(server, 'listedFile').find(({ file }) => files.has(file));
  const origin = own ?? server?.documents[0] ?? server?.streams[0];
  const { file = server?.manifest?.folder ?? copy.name, label = '' } = origin ?? {};
  const nameOf = (name: string) => [...files].find(([, it]) => it.file === name)?.[0] ?? file;
  const lastZxid = Number(compared?.lastZxid ?? 0);
  const unreadable = (onDisk?.damage ?? [])
    .map((it) => it.file)
    .filter((name) => name.startsWith('snapshot.'));
  const snapshot = copy.snapshots.findLast((it) => !unreadable.includes(it.file));
  const emptyLogs = copy.logs
    .filter(({ path }) => statSync(path).size < fileHeaderBytes)
    .map((it) => it.file);
  // ZooKeeper falls back to an older snapshot.
  const invalidFiles = [...emptyLogs, ...(snapshot === undefined ? [] : unreadable)];
  const gaps = compared?.gaps ?? [];
  const refusals =
    onDisk?.start?.refusedBy === 'all' ? onDisk.damage.filter((it) => !invalidFiles.includes(it.file)) : [];
  const isRefused = refusals.some((it) => !/Epoch$|^myid$/.test(it.file));
  const wrongTree =
    isRefused || onDisk === null ? null : await findWrongTree(copy, onDisk, compared, snapshot?.file);
  const oversized = onDisk?.start?.oversized;
  const paths = server?.manifest === undefined ? copy.folders : [pathOfManifest(server.manifest)];
  const text = lastZxid === 0 ? 'no transactions' : `last zxid ${hex(lastZxid)}`;
  const data: ServerData = {
    kind: 'data',
    file,
    label,
    evidence: { file: paths[0] ?? file, line: null, text },
    paths,
    state: stateOf(copy, scanned),
    lastZxid,
    endId: endIdOf(lastZxid, compared?.lastTimeMs ?? 0),
    votedZxid: Number(onDisk?.start?.zxid ?? 0),
    hasLogs: copy.logs.length > 0,
    runs: compared?.runs ?? [],
    snapshotZxid: snapshot?.zxid ?? null,
    ...(await treeFacts(copy, onDisk, predatesSnapshots ? compared : undefined)),
    isRecoverable: compared?.isRecoverable ?? false,
    predatesSnapshots,
    misplaced: misplacedIn(found),
    listing: {
      names: [...copy.snapshots, ...copy.logs].map((it) => it.file),
      checksums: server === undefined ? {} : await checksumsOf(copy, compared),
    },
    isLoadable:
      onDisk === null
        ? copy.logs.length + copy.snapshots.length === 0
        : !isRefused && wrongTree === null && gaps.length === 0 && !hasStrayFiles(found, evidence),
    wrongTree,
    ...logFlawsOf(compared),
    invalidFiles,
    epochs: epochsOf(copy, onDisk),
    needed: snapshot === undefined ? null : neededFiles(copy, snapshot.zxid),
    snapshotBytes: snapshot === undefined ? 0 : statSync(snapshot.path).size,
    oversized:
      oversized && !isRefused && wrongTree === null ? { ...oversized, file: nameOf(oversized.file) } : null,
    lacks: new Map(),
    branches: [],
  };
  const damage = refusals.map(({ file: name, offset, what: local }): FileDamage => {
    const what = withHostFolders(String(local), found);
    const text = offset === null ? what : `at byte ${offset}: ${what}`;
    return { kind: 'damage', file, label, name, evidence: { file: nameOf(name), line: null, text } };
  });
  return { data, damage };
}

const znodesInHeader = async ({ kind, snapshots: [file] }: Copy) =>
  kind === 'backup' && file !== undefined ? (await readBackupHeader(file.path)).znodes : 0;

/** Without a snapshot, only the comparison builds a tree. */
const treeFacts = async (copy: Copy, onDisk: ServerDirectory | null, compared: Compared) => ({
  digest: onDisk?.state?.digest ?? null,
  znodes: onDisk?.state?.znodes ?? compared?.expected?.znodes ?? (await znodesInHeader(copy)),
  sizes: onDisk?.sizes,
});

function directoriesOf({ copy, files }: FoundCopy): ServerDirectories | null {
  const logs = copy.logs.at(-1)?.path;
  const data = [...files.values()].find(({ kind }) => kind !== 'log')?.path ?? logs;
  return data === undefined ? null : { data: dirname(data), logs: dirname(logs ?? data) };
}

async function scanDirectory(
  found: FoundCopy,
  evidence: Evidence,
  predatesSnapshots: boolean,
): Promise<ScannedDirectory | null> {
  const [{ copy, server }, directories] = [found, directoriesOf(found)];
  if (directories === null || server === undefined) return null;
  const onDisk = await scanServer(directories, {
    id: null,
    startsWithoutSnapshot:
      !needsSnapshot(server) || (predatesSnapshots && !(isServing(server) && versionOf(server))),
  });
  if (onDisk.kind === 'unreadable')
    evidence.unrecognized.push({ file: copy.folders[0] ?? '', reason: onDisk.error.what });
  return onDisk;
}

/** Files that could not be checked are not known to be damaged. */
const stateOf = ({ data }: Copy, onDisk: ScannedDirectory | null): Copy['data'] =>
  onDisk?.kind === 'unreadable' && data.kind !== 'unknown'
    ? { kind: 'unknown', reasons: [onDisk.error.what] }
    : data;

async function findWrongTree(
  copy: Copy,
  { start, state, damage }: ServerDirectory,
  compared: Compared,
  snapshot: string | undefined,
): Promise<ServerData['wrongTree']> {
  const [gap] = compared?.gaps ?? [];
  if (gap !== undefined)
    return { isGap: true, text: `no readable record of ${hexId(gap.from)} to ${hexId(gap.to)}` };
  if (compared?.isAltered)
    return { isGap: false, text: 'a record differs from the same record on the other servers' };
  const wrongSnapshot = compared?.damage.find(({ file }) => file === snapshot);
  if (wrongSnapshot !== undefined) return { isGap: false, text: `${snapshot}: ${wrongSnapshot.what}` };
  const usable = Math.min(Number(start?.zxid), Number(compared?.usableZxid ?? 0));
  if (usable < Number(compared?.lastZxid ?? 0))
    return { isGap: true, text: `ZooKeeper stops reading after ${hex(usable)}` };
  // Before 3.6, no digest shows that a valid snapshot was written by a server that had skipped transactions.
  const lacking = (compared?.expected?.znodes ?? 0) - (state?.znodes ?? Number.POSITIVE_INFINITY);
  // A running server may have deleted znodes since the copies were compared.
  const hasGrown = lastTransaction([Number(state?.zxid ?? 0)]) > Number(compared?.lastZxid ?? 0);
  if (lacking > 0 && !hasGrown && compared?.expected) {
    const own = await compareCopies(await scanCopies([copy], {}), latestState);
    const paths = differingPaths(await compared.expected.read(), own.tree);
    // A tree that began in release 3.4 lacks system znodes, which the comparison leaves out.
    if (paths.some((path) => !path.startsWith('/zookeeper')) || lacking > 1)
      return {
        isGap: false,
        text: [`its tree lacks ${lacking} znodes that the other copies give`, ...paths].join(' '),
      };
  }
  // Without a snapshot, only the comparison builds a tree.
  return start?.isConsistent || (copy.snapshots.length === 0 && state === null)
    ? null
    : { isGap: false, text: String(damage.at(-1)?.what ?? '') };
}

/** The scan names the folders of Muster's copy, but the operator must act on those of the host. */
function withHostFolders(text: string, { server, files }: FoundCopy): string {
  const { dataDir, dataLogDir } = server?.manifest?.values ?? {};
  return [...new Set([...files.values()].map(({ folder }) => folder))].reduce((result, folder) => {
    const onHost = folder.endsWith('/datalog/version-2') ? dataLogDir : dataDir;
    return onHost === undefined ? result : result.replaceAll(folder, () => `${onHost}/version-2`);
  }, text);
}

/** The collected files that are in the folder of the other kind, where ZooKeeper does not read them. */
function strayFiles({ server, files }: FoundCopy, kind: 'snapshot' | 'log') {
  const { dataDir, dataLogDir } = server?.manifest?.values ?? {};
  const other = kind === 'log' ? '/data/version-2' : '/datalog/version-2';
  return [...files.values()].filter(
    (it) => dataDir !== dataLogDir && it.kind === kind && it.folder.endsWith(other),
  );
}

/** Files of one kind in both folders may be of two histories, so they cannot simply be moved. */
function misplacedIn(found: FoundCopy): ServerData['misplaced'] {
  const counts = { snapshots: strayFiles(found, 'snapshot').length, logs: strayFiles(found, 'log').length };
  const kinds = (['snapshots', 'logs'] as const).filter((kind) => counts[kind] > 0);
  return kinds.every((kind) => counts[kind] === found.copy[kind].length) ? kinds : [];
}

/** ZooKeeper would also read a patched log. */
const hasStrayFiles = (found: FoundCopy, evidence: Evidence): boolean =>
  unreadFiles(found, evidence).some(({ file }) => isPatchedLog(file)) ||
  strayFiles(found, 'log').length + strayFiles(found, 'snapshot').length > 0;

/**
 * A server appends to its newest log, and truncates the one before it if the newest holds nothing that is committed.
 * An operator may replace a damaged log with an intact one.
 */
function changeableFiles({ logs, files }: Copy, compared?: Compared) {
  const epochs = files
    .filter(({ file }) => file.endsWith('Epoch'))
    .sort(
      (a, b) => Number(a.folder.endsWith('/data/version-2')) - Number(b.folder.endsWith('/data/version-2')),
    );
  const plain = logs.filter(({ file }) => /^log\.\w+$/.test(file));
  const damaged = plain.slice(0, -2).filter(({ file }) => compared?.damage.some((it) => it.file === file));
  return [...epochs, ...damaged, ...plain.slice(-2)];
}

/** What `describeData` will ask for, in its order. */
export function plannedChecks(found: FoundCopy): readonly FileCheck[] {
  const directories = directoriesOf(found);
  const checksums = changeableFiles(found.copy).map(({ path }) => ['checksum', path] as const);
  return directories === null ? [] : [...scanChecks(directories), ...checksums];
}

async function checksumsOf(copy: Copy, compared: Compared): Promise<Record<string, string>> {
  const checksums: Record<string, string> = {};
  for (const { file, path } of changeableFiles(copy, compared))
    checksums[file] = (await checkFile(['checksum', path])).sha256.slice(0, checksumLength);
  return checksums;
}

function logFlawsOf(compared: Compared): Pick<ServerData, 'hasFlawedLogs' | 'logsCompleteFrom'> {
  if (compared?.damage.some(({ file }) => file.startsWith('log.'))) return { hasFlawedLogs: true };
  const starts = (compared?.ranges ?? []).map(({ from }) => Number(from));
  const afterGaps = starts.slice(1).filter((from) => from % epochZxids !== 1);
  const discarded = compared?.ranges.filter(({ history }) => history !== compared.history) ?? [];
  return {
    hasFlawedLogs: afterGaps.length > 0,
    logsCompleteFrom: Math.max(0, ...afterGaps, ...discarded.map(({ to }) => Number(to) + 1)),
  };
}

/** `currentEpoch` decides elections, so it is raised only as far as the server's own data. `acceptedEpoch` never falls. */
function epochsOf(
  { currentEpoch, acceptedEpoch }: Copy,
  onDisk: ServerDirectory | null,
): ServerData['epochs'] {
  const stored = (value: Copy['currentEpoch']) => (typeof value === 'number' ? value : 0);
  const current = Math.max(stored(currentEpoch), epochOf(Number(onDisk?.start?.zxid ?? 0)));
  return {
    current,
    accepted: Math.max(stored(acceptedEpoch), current),
    stored: { currentEpoch, acceptedEpoch },
    needRepair:
      onDisk?.damage.some(({ file }) => file.endsWith('Epoch')) ??
      [currentEpoch, acceptedEpoch].includes('invalid'),
  };
}

function neededFiles({ snapshots, logs }: Copy, snapshot: number): ServerData['needed'] {
  const log = logs.findLast(({ zxid }) => zxid <= snapshot)?.zxid ?? 0;
  const hasOlder = snapshots.some(({ zxid }) => zxid < snapshot) || logs.some(({ zxid }) => zxid < log);
  return hasOlder ? { snapshot, log } : null;
}
