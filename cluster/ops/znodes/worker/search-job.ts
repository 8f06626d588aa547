/** Job that searches paths and values and streams its hits. */
import { hitsListedMax, type SearchHit } from '../../../api/tree-work.ts';
import { ok } from '../../../base/result.ts';
import { isSession } from '../../../zk/owner.ts';
import { openSource } from '../../backup/worker/open-source.ts';
import { placeIn } from '../../backup/worker/place-in.ts';
import { answering } from '../../backup/worker/unusable-file.ts';
import type { JobInput, JobOutcome, TellProgress } from '../../jobs/jobs.ts';
import { matcherOf, type Subject } from '../matcher.ts';
import { kindOf, type Walked, walkTree } from './walk-tree.ts';

const tellPeriodMs = 100;
const znodesPerLook = 256;

export function searchJob(
  { source, query }: JobInput<'searchTree'>,
  tell: TellProgress,
): JobOutcome<'searchTree'> {
  return answering(async () => {
    const opened = await openSource(source);
    if (!opened.ok) return opened;
    const { tree, zxid } = opened.value;
    const top = placeIn(opened.value, query.path);
    if (!top.ok) return top;
    const total = (tree.get(top.value)?.znodesBelow ?? -1) + 1;
    const match = matcherOf(query);
    let hits: SearchHit[] = [];
    let found = 0;
    let looked = 0;
    let toldMs = performance.now();
    const report = (): Promise<boolean> => {
      const part = { found, hits };
      hits = [];
      toldMs = performance.now();
      return tell({ done: looked, total, part });
    };
    await report();
    for (const walked of walkTree(tree, top.value)) {
      looked += 1;
      const hit = match(subjectOf(walked));
      if (hit !== null) {
        found += 1;
        if (found <= hitsListedMax) hits.push(hit);
      }
      const isDue = looked % znodesPerLook === 0 && performance.now() - toldMs > tellPeriodMs;
      if (isDue && !(await report())) break;
    }
    await report();
    return ok({ zxid: String(zxid), found, looked });
  });
}

function subjectOf({ path, znode }: Walked): Subject {
  const { owner, data, dataLength, mtimeMs } = znode;
  const session = isSession(owner) ? String(owner) : null;
  return { path, kind: kindOf(znode), owner: session, data, dataLength, mtimeMs };
}
