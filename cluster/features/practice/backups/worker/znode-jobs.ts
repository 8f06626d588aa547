/** Jobs that read one znode from a backup, a file or an earlier state. */

import type { ApiError } from '#api/errors.ts';
import { type PastZnode, pastValueBytesMax } from '#api/history/znode-versions.ts';
import { ok, type Result } from '#base/result.ts';
import type { JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import type { backupJobs } from '#features/practice/backups/jobs.ts';
import { type LoadedTree, openSource } from '#features/shared/tree-files/worker/load-tree.ts';
import { resolveSourcePath, valueAt } from '#features/shared/tree-files/worker/source-path.ts';

export function readPastValueJob({
  source,
  path,
}: JobInput<typeof backupJobs.readPast>): JobOutcome<typeof backupJobs.readPast> {
  return catchFileErrors(async () => {
    const opened = await openSource(source, { hasApacheLimits: true });
    return opened.ok ? ok(valueAt(opened.value, path)) : opened;
  });
}

export function compareZnodeJob({
  from,
  to,
  path,
}: JobInput<typeof backupJobs.readZnode>): JobOutcome<typeof backupJobs.readZnode> {
  return catchFileErrors(async () => {
    const before = await openSource(from);
    if (!before.ok) return before;
    const oldZnode = readZnode(before.value, path);
    if (!oldZnode.ok) return oldZnode;
    const after = await openSource(to);
    if (!after.ok) return after;
    const newZnode = readZnode(after.value, path);
    return newZnode.ok ? ok({ from: oldZnode.value, to: newZnode.value }) : newZnode;
  });
}

function readZnode(opened: LoadedTree, path: string): Result<PastZnode | null, ApiError> {
  const localPath = resolveSourcePath(opened, path);
  if (!localPath.ok) return localPath;
  const znode = opened.tree.get(localPath.value);
  if (znode === undefined) return ok(null);
  const { data, dataLength, version, mtimeMs, acl } = znode;
  const bytes = data ?? new Uint8Array(0);
  const isTooLarge = dataLength > pastValueBytesMax;
  return ok({
    data: isTooLarge ? null : { base64: Buffer.from(bytes).toString('base64'), length: bytes.length },
    dataLength,
    version,
    modifiedAtMs: mtimeMs,
    acl: acl.acl.map(({ permissions, scheme, id }) => ({ permissions, scheme, id })),
  });
}
