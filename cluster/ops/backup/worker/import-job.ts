/** Job that converts an Apache ZooKeeper data directory into a backup. */
import { join } from 'node:path';
import { ok } from '../../../base/result.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { backupFileName } from '../backup-store.ts';
import { readServerTree } from './server-tree.ts';
import { keepVerified, saveTree } from './stored-tree.ts';
import { answering } from './unusable-file.ts';

export function importServerJob({
  files: { place, logs, upTo },
  folder,
  occasion,
}: JobInput<'importServer'>): JobOutcome<'importServer'> {
  return answering(async () => {
    const found = await readServerTree({ place, logs, upTo: upTo === null ? null : Number(upTo) });
    const { foreign, zxid, snapshot, transactions, digest, passedOver } = found;
    const name = backupFileName({ ...occasion, zxid: String(zxid) });
    const { tree, beginImage, nameOf } = foreign;
    const title = await keepVerified(join(folder, name), (draft) =>
      saveTree(draft, { tree, beginImage, nameOf, zxid, occasion }),
    );
    return ok({ stored: { name, title }, snapshot, transactions, digest, passedOver: [...passedOver] });
  });
}
