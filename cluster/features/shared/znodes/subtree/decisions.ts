/** Selects the warnings of a merge that the user must confirm, even if the merge overwrites nothing. */
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { NewAcls } from './missing-acls.ts';
import type { MergeRequest, TreeReader } from './target.ts';
import { keepsVersions } from './versions.ts';

/** These take 20 seconds at the default rate. */
const versionWritesMax = 100_000;

export function decisionsOf(
  warnings: readonly TreeWarning[],
  request: MergeRequest,
  { isOwner, widensAccess }: Pick<TreeReader, 'isOwner'> & Pick<NewAcls, 'widensAccess'>,
): readonly TreeWarning[] {
  const { existing, keepVersions, source, to } = request;
  // The import of another history repeats what clients wrote, and a local ensemble returns to its own past.
  const isKnownAccess = existing === 'unchanged' || (isOwner && source.origin === to);
  const isDefault = keepVersions === undefined;
  return warnings.filter(
    ({ kind, count }) =>
      (kind === 'openSourceAcls' && widensAccess && !isKnownAccess) ||
      (isDefault && kind === 'versionsTooHigh' && keepsVersions(request)) ||
      (isDefault && !isOwner && kind === 'versionWrites' && count > versionWritesMax),
  );
}
