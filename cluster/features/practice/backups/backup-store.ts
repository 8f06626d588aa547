/** An ensemble's `backups` folder: backup files, verification results and the schedule. */

import { readdirSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { z } from 'zod';
import {
  type BackupList,
  type BackupSchedule,
  type BackupTitle,
  type BackupView,
  backupName,
  backupSchedule,
  backupView,
} from '#api/recovery/backups.ts';
import { keepInvalidFile } from '#control/supervisor/file-warnings.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { syncFolder } from '#engine/runtime/durable-file.ts';
import { readBackupHeader } from '#features/shared/tree-files/backup-format.ts';
import { backupSuffix } from '#features/shared/tree-files/backup-name.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { backupNotesKind } from '#migrations/data-folder.ts';
import { jobTimeoutMs } from './jobs.ts';

const draftSuffix = '.draft';
const metadataFile = 'notes.json';

const metadataSchema = z.object({
  schedule: backupSchedule,
  /** Verification results by backup name. */
  verified: z.record(z.string(), backupView.shape.verified.unwrap()),
});
const storedMetadata = { ...backupNotesKind, schema: metadataSchema };
type Metadata = z.infer<typeof metadataSchema>;

const defaultMetadata: Metadata = { schedule: { everyMs: null, kept: 24 }, verified: {} };

export class BackupStore {
  readonly folder: string;
  #lastMetadata = defaultMetadata;

  constructor(dataFolder: string) {
    this.folder = join(dataFolder, 'backups');
  }

  /** Paths of all backups, oldest first. */
  get files(): readonly string[] {
    return this.#names.map((name) => join(this.folder, name));
  }

  /** Modification time of the newest backup, or 0 if there is none. */
  get newestAtMs(): number {
    const newest = this.files.at(-1);
    return newest === undefined ? 0 : (statSync(newest, { throwIfNoEntry: false })?.mtimeMs ?? 0);
  }

  /** Creates the folder and removes drafts left by killed jobs. */
  open(): string {
    makeFolder(this.folder);
    for (const name of readdirSync(this.folder).filter((entry) => entry.endsWith(draftSuffix))) {
      const file = join(this.folder, name);
      const writtenAtMs = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Number.POSITIVE_INFINITY;
      // A draft older than the job timeout cannot belong to a running job.
      if (writtenAtMs < Date.now() - jobTimeoutMs) rmSync(file, { force: true });
    }
    return this.folder;
  }

  /** Resolves a backup name or an absolute path to an existing file. */
  find(nameOrPath: string): string | null {
    const file = isAbsolute(nameOrPath) ? nameOrPath : join(this.folder, nameOrPath);
    return statSync(file, { throwIfNoEntry: false }) === undefined ? null : file;
  }

  async list(): Promise<Pick<BackupList, 'backups' | 'unreadable'>> {
    const backups: BackupView[] = [];
    const unreadable: { name: string; problem: DisplayText }[] = [];
    const { metadata, problem: metadataProblem } = this.#readMetadata();
    if (metadataProblem !== null) unreadable.push({ name: metadataFile, problem: metadataProblem });
    for (const name of this.#names) {
      try {
        const title = await readBackupHeader(join(this.folder, name));
        backups.push(this.view(name, title, metadata.verified[name] ?? null));
      } catch (failure) {
        unreadable.push({ name, problem: errorText(failure) });
      }
    }
    return { backups, unreadable };
  }

  /** Does not overwrite unreadable metadata, because that file also holds the schedule. */
  recordVerification(name: string, problem: DisplayText | null): NonNullable<BackupView['verified']> {
    const verified = { atMs: Date.now(), problem };
    const { metadata, problem: readProblem } = this.#readMetadata();
    const names = new Set(this.#names);
    if (readProblem === null && names.has(name)) {
      const others = Object.entries(metadata.verified).filter(([entry]) => names.has(entry));
      this.#write({ ...metadata, verified: { ...Object.fromEntries(others), [name]: verified } });
    }
    return verified;
  }

  /** Returns null unless `file` is a backup in this folder. */
  nameOf(file: string): string | null {
    const name = basename(file);
    return dirname(resolve(file)) === resolve(this.folder) && this.#names.includes(name) ? name : null;
  }

  /** Returns whether the backup existed. */
  remove(name: string): boolean {
    if (!this.#names.includes(name)) return false;
    rmSync(join(this.folder, name), { force: true });
    syncFolder(this.folder);
    return true;
  }

  /** Why the schedule cannot be read, or null. */
  get problem(): DisplayText | null {
    return this.#readMetadata().problem;
  }

  get schedule(): BackupSchedule {
    return this.#readMetadata().metadata.schedule;
  }

  /** Unreadable metadata is renamed and kept. */
  set schedule(schedule: BackupSchedule) {
    const file = join(this.folder, metadataFile);
    const previous = readJson(file, storedMetadata);
    const { metadata } = this.#readMetadata();
    if (!previous.ok) keepInvalidFile(file, previous.error);
    this.#write({ ...metadata, schedule });
  }

  view(name: string, title: BackupTitle, verified: BackupView['verified']): BackupView {
    const { size: sizeBytes } = statSync(join(this.folder, name));
    return { ...title, name, sizeBytes, verified };
  }

  get #names(): readonly string[] {
    if (statSync(this.folder, { throwIfNoEntry: false }) === undefined) return [];
    return readdirSync(this.folder)
      .filter((name) => name.endsWith(backupSuffix) && backupName.safeParse(name).success)
      .sort();
  }

  /** Falls back to the last known metadata if the file is unreadable. */
  #readMetadata(): { readonly metadata: Metadata; readonly problem: DisplayText | null } {
    const read = readJson(join(this.folder, metadataFile), storedMetadata);
    if (read.ok) this.#lastMetadata = read.value ?? defaultMetadata;
    const problem = read.ok ? null : backupMessages.scheduleUnreadable({ problem: read.error.problem });
    return { metadata: this.#lastMetadata, problem };
  }

  #write(content: Metadata): void {
    this.open();
    writeJson(join(this.folder, metadataFile), storedMetadata, content);
  }
}

/** The cluster ID as stored in backup headers. */
export function formatClusterId({ clusterId }: { readonly clusterId: number }): string {
  return clusterId.toString(16);
}
