/** Decides where the znodes of a file belong in an ensemble, whose paths may be relative to a chroot. */

import type { ApiError } from '#api/errors.ts';
import type { ImportRequest, RestorePlan } from '#api/recovery/backups.ts';
import { hexId } from '#base/ids.ts';
import { absolutePath, isWithin, relativePath, rootPath } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { DigestSum } from '#engine/store/digest.ts';
import type { LoadedTree } from '#features/shared/tree-files/worker/load-tree.ts';
import type { DisplayText } from '#i18n/message.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import { treeFileErrors } from '#i18n/messages/tree-file.en.ts';
import { type MergeSource, mergeSource } from './target.ts';

type Placement = NonNullable<RestorePlan['placement']>;

interface PlacedFile {
  readonly from: MergeSource;
  readonly to: string;
}

/** `chroot` is that of the ensemble's connection, or empty. */
export function placeFile(
  loaded: LoadedTree,
  chroot: string,
  { path: destination, subtree }: Pick<ImportRequest, 'path' | 'subtree'>,
): Result<PlacedFile, ApiError> {
  const root = loaded.exportRoot ?? rootPath;
  const base = chroot || rootPath;
  const has = (path: string) =>
    isWithin(path, root) && loaded.tree.get(relativePath(path, root)) !== undefined;
  const place = (placement: Placement, note?: MergeSource['note']) => {
    const { from, to } = placement;
    const origin = isWithin(from, base) ? relativePath(from, base) : from;
    const source = mergeSource(loaded, { path: relativePath(from, root), origin });
    const fingerprint = fingerprintOf(loaded, from);
    return ok({
      from: { ...source, placement, note, fingerprint, description: describeFile(loaded, from) },
      to,
    });
  };
  if (destination !== null && subtree === undefined) {
    // With the chroot /kafka, the destination /kafka/config is /kafka/kafka/config.
    const repeatsChroot = chroot !== '' && destination === root && (isWithin(root, chroot) || has(chroot));
    return repeatsChroot
      ? fail(treeFileErrors.repeatedChroot({ chroot }))
      : place({ root, from: root, to: destination });
  }
  if (loaded.unrecorded !== undefined && chroot !== '')
    return fail(treeFileErrors.chrootNotRecorded({ chroot, root }));
  const commonPart = isWithin(root, base) ? root : base;
  const from = subtree === undefined ? commonPart : absolutePath(subtree, base);
  if (from !== root && !has(from)) return fail(missingError({ root, from, chroot, subtree }));
  const placement = { root, from, to: relativePath(from, base) };
  if (loaded.unrecorded !== undefined) return place(placement, `${loaded.unrecorded}NotRecorded`);
  return place(placement, subtree === undefined && from !== root ? 'outsideChroot' : undefined);
}

export const fingerprintOf = ({ tree, provenance, zxid }: LoadedTree, path: string): string =>
  `${DigestSum.hex([tree.digest])} ${provenance?.zxid ?? zxid} ${path}`;

/** Says where the subtree at `path` of a file comes from. */
export function describeFile({ provenance, specified, zxid }: LoadedTree, path: string): DisplayText {
  if (specified !== null) return bulkWriteMessages.fromOtherExport({ path });
  if (provenance === undefined) return bulkWriteMessages.fromDataFiles({ path, zxid: hexId(String(zxid)) });
  const { ensemble, takenAtMs } = provenance;
  // The header of an export can be edited.
  const facts = {
    path,
    ensemble,
    zxid: /^\d+$/.test(provenance.zxid) ? hexId(provenance.zxid) : provenance.zxid,
  };
  return takenAtMs === undefined
    ? bulkWriteMessages.fromExport(facts)
    : bulkWriteMessages.fromBackup({ ...facts, time: new Date(takenAtMs).toISOString() });
}

function missingError({
  root,
  from,
  chroot,
  subtree,
}: Omit<Placement, 'to'> & { readonly chroot: string; readonly subtree: string | undefined }): ApiError {
  if (subtree === undefined) return treeFileErrors.outsideChroot({ root, chroot });
  return chroot === ''
    ? backupErrors.znodeNotFound({ path: from })
    : treeFileErrors.missingBelowChroot({ absolute: from, path: subtree, chroot });
}
