/** Runs a bulk write with an undo file, which has what the write overwrites or deletes before it is sent. */
import type { ApiError, Outcome } from '../../../api/errors.ts';
import type { TreeWarning } from '../../../api/tree/tree-warnings.ts';
import type { UndoRule, UndoSubject, WriteImpact } from '../../../api/tree/write-impact.ts';
import { rootPath } from '../../../base/path.ts';
import { fail, ok } from '../../../base/result.ts';
import { isSystemError } from '../../../control/jobs/file-errors.ts';
import type { Acl } from '../../../engine/store/records.ts';
import { errorText } from '../../../i18n/error.ts';
import type { DisplayText } from '../../../i18n/message.ts';
import { bulkWriteErrors } from '../../../i18n/messages/bulk-write.en.ts';
import { formatAcl } from '../../tree-files/worker/acl-text.ts';
import { encodeData, isOpenAcl } from '../../tree-files/worker/bundle.ts';
import type { UndoFolder } from '../undo/files/undo-folder.ts';
import type { UndoRecord } from '../undo/files/undo-format.ts';
import { tooLargeProblem, UndoWriter } from '../undo/files/undo-writer.ts';
import type { TreeReader, TreeTarget } from './target.ts';

/** What a write needs of its undo file. */
export interface UndoLog {
  /** False if records would be ignored, so that their values need not be read. */
  readonly isSaving: boolean;
  save(record: UndoRecord): void;
  /** Call it before the first write, and stop if it returns an error. */
  commit(): Promise<ApiError | null>;
  /** Call it for the znodes whose writes were applied, or may have been. */
  sent(paths: readonly string[]): void;
}

interface UndoResult {
  readonly undo?: string;
  /** To be added to the warnings of the result. */
  readonly warnings: readonly TreeWarning[];
}

const ignore = (): void => undefined;
const noLog: UndoLog = { isSaving: false, save: ignore, commit: async () => null, sent: ignore };

/** After these, a further request would only wait for another timeout. */
const connectionErrors: readonly ApiError['code'][] = [
  'unreachable',
  'noQuorum',
  'deadline',
  'outcomeUnknown',
];

/** The error of a write that has changed something has the id of the file in `facts.undo`. */
export async function withUndoLog<Value>(
  target: TreeTarget,
  { rule, ...subject }: UndoSubject & { readonly rule: UndoRule },
  write: (log: UndoLog) => Outcome<Value>,
): Outcome<UndoResult & { readonly written: Value }> {
  const { undoFolder } = target;
  if (!undoFolder?.isEnabled || rule === 'off') {
    const written = await write(noLog);
    return written.ok ? ok({ written: written.value, warnings: [] }) : written;
  }
  const start = await target.sync(rootPath);
  if (!start.ok) return start;
  const writer = new UndoWriter(undoFolder, { ...subject, zxid: start.value });
  let unsaved: DisplayText | null = null;
  const written = await write({
    get isSaving() {
      return writer.problem === null;
    },
    save: (record) => writer.save(record),
    sent: (paths) => writer.sent(paths),
    async commit() {
      await writer.commit();
      unsaved = writer.problem;
      return unsaved !== null && rule === 'required'
        ? bulkWriteErrors.undoNotSaved({ problem: unsaved })
        : null;
    },
  });
  const isConnected = written.ok || !connectionErrors.includes(written.error.code);
  const end = writer.hasSent && isConnected ? await target.sync(rootPath) : null;
  const undo = writer.close(end?.ok ? end.value : null);
  const saved = undo === undefined ? {} : { undo };
  if (!written.ok) return fail({ ...written.error, facts: { ...written.error.facts, ...saved } });
  return ok({ written: written.value, ...saved, warnings: unsaved === null ? [] : [warningOf(unsaved)] });
}

/** What a preview says about the undo file, which would hold at least `bytes`. */
export function previewUndo(
  { undoFolder }: TreeReader,
  bytes: number,
): Pick<WriteImpact, 'undo'> & Pick<UndoResult, 'warnings'> {
  if (undoFolder === undefined) return { warnings: [] };
  if (!undoFolder.isEnabled) return { undo: 'off', warnings: [] };
  const problem =
    bytes > undoFolder.limits.fileBytes ? tooLargeProblem(undoFolder) : folderProblem(undoFolder);
  return problem === null
    ? { undo: 'on', warnings: [] }
    : { undo: 'unavailable', warnings: [warningOf(problem)] };
}

function folderProblem(folder: UndoFolder): DisplayText | null {
  try {
    folder.checkWritable();
    return null;
  } catch (failure) {
    if (isSystemError(failure)) return errorText(failure);
    throw failure;
  }
}

function warningOf(problem: DisplayText): TreeWarning {
  return { kind: 'undoNotSaved', count: 1, paths: [], text: bulkWriteErrors.undoNotSaved({ problem }).what };
}

export const encodeAcl = (acl: readonly Acl[]) => (isOpenAcl(acl) ? undefined : acl.map(formatAcl));

interface OldZnode {
  /** Absent if the write leaves the value as it is. */
  readonly data?: Uint8Array | null | undefined;
  readonly acl: readonly Acl[];
  readonly version: number;
  readonly aversion: number;
  readonly sequence: number;
}

export function encodeOld({ data, acl, version, aversion, sequence }: OldZnode): UndoRecord['old'] {
  const { text, base64 } = data === undefined ? {} : encodeData(data);
  return { text, base64, acl: encodeAcl(acl), version, aversion, sequence };
}
