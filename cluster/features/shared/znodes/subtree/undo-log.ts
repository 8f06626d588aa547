/** Runs a write with an undo file, which has what the write overwrites or deletes before the write is sent. */
import { isConnectionError } from '#api/connection-errors.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import { rootPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import type {
  ParentState,
  UndoRecord,
  WriteSubject,
} from '#features/shared/znodes/undo/files/undo-format.ts';
import { deleteSurplus } from '#features/shared/znodes/undo/files/undo-space.ts';
import { UndoWriter } from '#features/shared/znodes/undo/files/undo-writer.ts';
import { bulkWriteErrors } from '#i18n/messages/bulk-write.en.ts';
import { readKnownZnodes } from './cluster-identity.ts';
import type { TreeTarget } from './target.ts';

/** The operations that a write needs of its undo file. */
export interface UndoLog {
  /** Whether records are saved. If they are not, their values need not be read. */
  readonly isSaving: boolean;
  save(record: UndoRecord): void;
  /** A write calls this before its first request, and stops if the result is an error. */
  commit(): Promise<ApiError | null>;
  /** A write calls this before a transaction, with the last znode that it creates. */
  sending(path: string, parent?: ParentState): void;
  /** A write calls this for the znodes whose requests were applied, or may have been. */
  sent(paths: readonly string[], outcome?: { readonly isConfirmed: boolean }): void;
}

export interface LoggedWrite<Value> {
  readonly written: Value;
  readonly undo?: string;
  /** The caller must add these warnings to its result, because they name any deleted undo files. */
  readonly warnings: readonly TreeWarning[];
}

const ignore = (): void => undefined;
const noLog: UndoLog = {
  isSaving: false,
  save: ignore,
  commit: async () => null,
  sending: ignore,
  sent: ignore,
};

/** The error of a write that has changed something has the id of the file in `facts.undo`. */
export async function withUndoLog<Value>(
  target: TreeTarget,
  {
    rule,
    signal,
    isSingle = false,
    ...subject
  }: WriteSubject & { readonly rule: UndoRule; readonly signal?: AbortSignal },
  write: (log: UndoLog) => Outcome<Value>,
): Outcome<LoggedWrite<Value>> {
  const { undoFolder, name: connection, chroot } = target;
  if (!undoFolder?.isEnabled || rule === 'off') {
    const written = await write(noLog);
    return written.ok ? ok({ written: written.value, warnings: [] }) : written;
  }
  const start = await target.sync(rootPath);
  if (!start.ok) return start;
  const known = await readKnownZnodes(target, subject.path);
  if (!known.ok) return known;
  const origin = { connection, chroot, zxid: start.value, knownZnodes: known.value };
  const writer = new UndoWriter(undoFolder, { ...subject, ...origin, isSingle });
  const written = await write({
    get isSaving() {
      return writer.problem === null;
    },
    save: (record) => writer.save(record),
    sending: (path, parent) => writer.sending(path, parent),
    sent: (paths, outcome) => writer.sent(paths, outcome),
    async commit() {
      await writer.commit();
      const { problem } = writer;
      return problem === null ? null : bulkWriteErrors.undoNotSaved({ problem });
    },
  });
  const isConnected = written.ok || !isConnectionError(written.error);
  const end = writer.hasSent && isConnected ? await target.sync(rootPath) : null;
  const saved = writer.close(end?.ok ? end.value : null);
  const undo = saved && { undo: saved.id };
  if (!written.ok) return fail({ ...written.error, facts: { ...written.error.facts, ...undo } });
  // The user of an undo may need the older files next, and a cancelled write has no result that could name them.
  const keepsFiles = saved === null || subject.operation === 'undo' || signal?.aborted;
  const deleted = keepsFiles ? [] : deleteSurplus(undoFolder, { ...saved, isSingle });
  return ok({ written: written.value, ...undo, warnings: deleted });
}
