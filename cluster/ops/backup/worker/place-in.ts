/** A bundle holds a part of a tree only, with its top at the root. */
import type { ApiError } from '../../../api/errors.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { OpenTree } from './open-source.ts';

/** Where the znode that was at `path` is in an open tree. Fails when it lies outside the part that is there. */
export function placeIn({ partOf }: Pick<OpenTree, 'partOf'>, path: string): Result<string, ApiError> {
  if (partOf === null || partOf === '/') return ok(path);
  if (path === partOf) return ok('/');
  if (path.startsWith(`${partOf}/`)) return ok(path.slice(partOf.length));
  return fail({
    code: 'refused',
    what: `The file holds only ${partOf} and what was below it, and not ${path}.`,
    meaning: 'Nothing was changed: everything else would have been taken for deleted.',
    todo: `Name that part, \`--path ${partOf}\`, or bring it in with \`muster import\`.`,
    facts: { path, partOf, reason: 'onlyPart' },
  });
}
