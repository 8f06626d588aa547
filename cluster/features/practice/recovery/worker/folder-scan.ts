/** Read-only inspection of all data directories of an ensemble. Members may be running. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Result } from '#base/result.ts';
import { type ReportedCommit, readBootRecord, recordedBootCount } from '#control/supervisor/boot-record.ts';
import { dataDirectoryState, memberFolders } from '#control/supervisor/data-folder.ts';
import type { EnsembleRecord, MemberRecord } from '#control/supervisor/ensemble-file.ts';
import { runningProcess } from '#control/supervisor/process-record.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import type { WalError } from '#engine/wal/error.ts';
import { type Comparison, compareDirectoryScans } from '#engine/wal/offline/compare.ts';
import { type Inspection, inspectWal } from '#engine/wal/offline/inspect.ts';
import { rebuildStore, type StoreSummary } from '#features/shared/tree-files/worker/store-state.ts';
import type { DisplayText } from '#i18n/message.ts';

export type DirectoryFinding =
  | { readonly kind: 'absent' }
  | { readonly kind: 'empty' }
  | { readonly kind: 'unreadable'; readonly error: WalError }
  /** The directory belongs to another cluster, member or incarnation. */
  | { readonly kind: 'foreign'; readonly inspection: Inspection }
  | {
      readonly kind: 'readable';
      readonly inspection: Inspection;
      /** The store after the last log entry. */
      readonly state: Result<StoreSummary, DisplayText>;
    };

export interface ScannedMember {
  readonly member: number;
  readonly folder: string;
  readonly record: MemberRecord;
  /** The last boot count that the supervisor recorded, or 0 if unknown. */
  readonly lastBootCount: number;
  readonly reported: ReportedCommit | null;
  /** Null if the directory is missing or has no files. */
  readonly files: { readonly sizeBytes: number; readonly changedAtMs: number } | null;
  readonly finding: DirectoryFinding;
}

export interface FolderScan {
  readonly record: EnsembleRecord;
  readonly members: readonly ScannedMember[];
  /** IDs of running members. */
  readonly running: readonly number[];
  /** Whether a supervisor will stop the running members before anything is written. */
  readonly isSupervised: boolean;
  /** Compares the directories that belong to the ensemble, keyed by `directoryName`. */
  readonly comparison: Comparison;
}

/** Reads are retried because a running member may delete a segment or snapshot concurrently. */
const attemptsMax = 3;

export function directoryName(member: number): string {
  return `member ${member}`;
}

export function scanFolder(
  path: string,
  { record, isSupervised }: Pick<FolderScan, 'record' | 'isSupervised'>,
): FolderScan {
  const running = record.members
    .map(({ id }) => id)
    .filter((id) => runningProcess(memberFolders(path, id).processFile) !== null);
  const members = record.members.map((member) => {
    const { data, bootFile } = memberFolders(path, member.id);
    return {
      member: member.id,
      folder: data,
      record: member,
      lastBootCount: recordedBootCount(bootFile, member.incarnation),
      reported: readBootRecord(bootFile, member.incarnation.toString(16))?.committed ?? null,
      files: summarizeFiles(data),
      finding: inspectDirectory(path, {
        member,
        record,
        attempts: running.includes(member.id) ? attemptsMax : 1,
      }),
    };
  });
  const activeMembers = members.filter(({ record: { membership } }) => membership !== 'lost');
  const comparison = compareDirectoryScans(
    activeMembers.flatMap(({ member, finding }) =>
      finding.kind === 'readable' || finding.kind === 'unreadable'
        ? [{ name: directoryName(member), ...finding }]
        : [],
    ),
  );
  return { record, members, running, isSupervised, comparison };
}

/** Skips files that a running member deletes concurrently. */
export function summarizeFiles(folder: string): ScannedMember['files'] {
  if (statSync(folder, { throwIfNoEntry: false }) === undefined) return null;
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => statSync(join(folder, name), { throwIfNoEntry: false }))
    .filter((stats) => stats?.isFile() === true);
  if (files.length === 0) return null;
  return {
    sizeBytes: files.reduce((sum, file) => sum + (file?.size ?? 0), 0),
    changedAtMs: Math.max(...files.map((file) => Math.round(file?.mtimeMs ?? 0))),
  };
}

function inspectDirectory(
  path: string,
  {
    member,
    record,
    attempts,
  }: { readonly member: MemberRecord; readonly record: EnsembleRecord; readonly attempts: number },
): DirectoryFinding {
  const state = dataDirectoryState(path, member.id);
  if (state === 'absent' || state === 'empty') return { kind: state };
  const inspected = inspectWal(createDisk(memberFolders(path, member.id).data));
  if (!inspected.ok && attempts > 1)
    return inspectDirectory(path, { member, record, attempts: attempts - 1 });
  if (!inspected.ok) return { kind: 'unreadable', error: inspected.error };
  const { identity } = inspected.value;
  const identityMatches =
    identity.cluster === record.clusterId &&
    identity.member === member.id &&
    identity.incarnation === member.incarnation;
  if (!identityMatches) return { kind: 'foreign', inspection: inspected.value };
  return { kind: 'readable', inspection: inspected.value, state: rebuildStore(inspected.value) };
}
