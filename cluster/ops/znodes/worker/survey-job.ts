/** Job that previews a recursive delete: the znodes, data and sessions affected. */
import type { SubtreeSurvey } from '../../../api/tree-work.ts';
import { ok } from '../../../base/result.ts';
import { permits } from '../../../zk/acl.ts';
import { isSession } from '../../../zk/owner.ts';
import { permissions } from '../../../zk/records.ts';
import type { Tree } from '../../../zk/tree.ts';
import { openOwn } from '../../backup/worker/open-source.ts';
import { answering } from '../../backup/worker/unusable-file.ts';
import type { JobInput, JobOutcome } from '../../jobs/jobs.ts';
import { isReserved, outermost } from './roots.ts';
import { walkTree } from './walk-tree.ts';

const pathsListedMax = 200;
const ownersListedMax = 10;

export function surveyJob({ live, paths }: JobInput<'surveyTree'>): JobOutcome<'surveyTree'> {
  return answering(async () => {
    const opened = await openOwn(live);
    if (!opened.ok) return opened;
    const { tree, zxid } = opened.value;
    return ok({ zxid: String(zxid), ...surveyOf(tree, outermost(paths)) });
  });
}

export function surveyOf(tree: Tree, roots: readonly string[]): Omit<SubtreeSurvey, 'zxid'> {
  const owners = new Map<string, number>();
  const listed: string[] = [];
  const sum = { znodes: 0, dataBytes: 0, ephemerals: 0, guarded: 0 };
  const subtrees = roots.map((root) => {
    const own = { path: root, znodes: 0, ephemerals: 0, dataBytes: 0, isReserved: isReserved(root) };
    if (own.isReserved) return own;
    for (const { path, znode } of walkTree(tree, root)) {
      own.znodes += 1;
      own.dataBytes += znode.dataLength;
      if (listed.length < pathsListedMax) listed.push(path);
      if (isSession(znode.owner)) {
        own.ephemerals += 1;
        const session = String(znode.owner);
        owners.set(session, (owners.get(session) ?? 0) + 1);
      }
      const above = znode.parent?.acl.acl ?? [];
      if (!permits(above, permissions.delete, [])) sum.guarded += 1;
    }
    sum.znodes += own.znodes;
    sum.dataBytes += own.dataBytes;
    sum.ephemerals += own.ephemerals;
    return own;
  });
  const most = [...owners].sort(([, one], [, other]) => other - one).slice(0, ownersListedMax);
  return {
    ...sum,
    subtrees,
    owners: most.map(([session, znodes]) => ({ session, znodes })),
    ownersTotal: owners.size,
    paths: listed,
  };
}
