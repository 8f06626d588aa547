/** Trees that cannot be put in place as a whole, and values that no client can write. */
import type { ApiError } from '../../../api/errors.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { clientFrameBytesMax, restoreBytesMax } from '../../../base/limits.ts';
import { recordsBytes } from '../../../zk/image-records.ts';
import type { TreeWrite } from '../../../zk/requests.ts';
import type { Tree } from '../../../zk/tree.ts';

const mebibyte = 1024 * 1024;

export function isTooLarge(tree: Tree): boolean {
  return recordsBytes(tree) > restoreBytesMax;
}

/** Of a `setData`: its header, and the lengths of path and data. */
const setDataBytes = 20;

/** Whether its data fits no packet, however it is sent. */
export function fitsNoPacket(write: TreeWrite): boolean {
  if (write.kind !== 'create' && write.kind !== 'setData') return false;
  const { path, data } = write;
  return setDataBytes + Buffer.byteLength(path) + (data?.length ?? 0) > clientFrameBytesMax;
}

export function valueTooLarge(path: string): ApiError {
  return {
    code: 'refused',
    what: backupMessages.dataTooLarge({ path, clientFrameBytesMax }),
    meaning: backupMessages.partTreeComes,
    todo: backupMessages.bringBackParts,
    facts: { reason: 'valueTooLarge', path },
  };
}

/** Every member holds the tree beside its own until it is in place. */
export function tooLarge(tree: Tree): ApiError {
  const sizeMiB = Math.ceil(recordsBytes(tree) / mebibyte);
  return {
    code: 'refused',
    what: backupMessages.treeTooLarge({ sizeMiB, restoreBytesMax: restoreBytesMax / mebibyte }),
    meaning: backupMessages.everyMemberWould,
    todo: backupMessages.bringBackParts2,
    facts: { reason: 'tooLarge', sizeMiB },
  };
}
