/** Tells whether the volume of a data folder is full. */

import { statfsSync } from 'node:fs';
import { isSystemError } from '#control/jobs/file-errors.ts';

/** A volume with less space cannot store the largest write on every member. */
const freeBytesMin = 4 * 1024 * 1024;

export function isVolumeFull(folder: string): boolean {
  try {
    const { bavail, bsize } = statfsSync(folder);
    return bavail * bsize < freeBytesMin;
  } catch (failure) {
    // The inspection of the data directories reports a folder that is missing or unreadable.
    if (isSystemError(failure)) return false;
    throw failure;
  }
}
