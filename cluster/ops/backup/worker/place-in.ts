/** Maps ensemble paths into a subtree export, whose root is stored as `/`. */
import type { ApiError } from '../../../api/errors.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { OpenTree } from './open-source.ts';

/** Fails if `path` is outside the exported subtree. */
export function placeIn({ partOf }: Pick<OpenTree, 'partOf'>, path: string): Result<string, ApiError> {
  if (partOf === null || partOf === '/') return ok(path);
  if (path === partOf) return ok('/');
  if (path.startsWith(`${partOf}/`)) return ok(path.slice(partOf.length));
  return fail({
    code: 'refused',
    what: backupMessages.outsideExport({ root: partOf, path }),
    meaning: backupMessages.outsideExportDetail,
    todo: backupMessages.outsideExportAdvice({ root: partOf }),
    facts: { path, partOf, reason: 'onlyPart' },
  });
}
