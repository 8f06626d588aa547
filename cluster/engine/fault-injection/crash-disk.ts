/**
 * Disk crash points (fault F05): before a log append, after an append is durable but before it is
 * acknowledged, and during a snapshot.
 */

import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import type { AppendFile, Disk } from '#engine/ports/disk.ts';
import { logFolder } from '#engine/wal/segment.ts';
import { snapshotFolder } from '#engine/wal/snapshot-files.ts';

export function wrapDiskToCrash(
  real: Disk,
  crash: () => never,
): { readonly disk: Disk; readonly setCrash: (point: MemberFaults['crashAt']) => void } {
  let crashAt: MemberFaults['crashAt'] = null;
  const logFile = (file: AppendFile): AppendFile => ({
    append: (chunks, done) => {
      if (crashAt === 'beforeSave') crash();
      file.append(chunks, (failure) => {
        if (crashAt === 'afterSave' && failure === null) crash();
        done(failure);
      });
    },
    close: () => file.close(),
  });
  const snapshotFile = (file: AppendFile): AppendFile => ({
    append: (chunks, done) =>
      file.append(chunks, (failure) => {
        if (crashAt === 'duringSnapshot') crash();
        done(failure);
      }),
    close: () => file.close(),
  });
  return {
    disk: {
      ...real,
      openAppend: (path) => {
        const file = real.openAppend(path);
        if (path.startsWith(`${logFolder}/`)) return logFile(file);
        return path.startsWith(`${snapshotFolder}/`) ? snapshotFile(file) : file;
      },
    },
    setCrash: (point) => {
      crashAt = point;
    },
  };
}
