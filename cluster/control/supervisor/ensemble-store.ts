/** Caches `ensemble.json`. An update becomes visible only after it is durable. */
import type { EngineName } from '#api/engine/engines.ts';
import { ok, type Result } from '#base/result.ts';
import { saveRecord, saveRecordWithDirectories } from './data-folder.ts';
import type { EnsembleRecord, MemberRecord } from './ensemble-file.ts';
import type { StartError } from './failures.ts';

export class EnsembleStore {
  /** The data folder. */
  readonly path: string;
  #record: EnsembleRecord;

  constructor(path: string, record: EnsembleRecord) {
    this.path = path;
    this.#record = record;
  }

  get record(): EnsembleRecord {
    return this.#record;
  }

  get engine(): EngineName {
    return this.#record.engine;
  }

  member(id: number): MemberRecord | null {
    return this.#record.members.find((member) => member.id === id) ?? null;
  }

  /** If saving fails, the previous record remains in effect. */
  update(changes: Partial<EnsembleRecord>): Result<null, StartError> {
    return this.#commit({ ...this.#record, ...changes }, saveRecord);
  }

  /** Like `update`, but first syncs the directory entries of new data directories. */
  updateWithDirectories(changes: Partial<EnsembleRecord>): Result<null, StartError> {
    return this.#commit({ ...this.#record, ...changes }, saveRecordWithDirectories);
  }

  updateMember(id: number, changes: Partial<MemberRecord>): Result<null, StartError> {
    return this.update({ members: this.withMember(id, changes) });
  }

  /** Returns the member list with one member updated, without saving it. */
  withMember(id: number, changes: Partial<MemberRecord>): MemberRecord[] {
    return this.#record.members.map((member) => (member.id === id ? { ...member, ...changes } : member));
  }

  #commit(
    record: EnsembleRecord,
    save: (path: string, record: EnsembleRecord) => Result<null, StartError>,
  ): Result<null, StartError> {
    const saved = save(this.path, record);
    if (!saved.ok) return saved;
    this.#record = record;
    return ok(null);
  }
}
