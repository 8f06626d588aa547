/**
 * Recognizes a history by the Stats of a few znodes. A zxid cannot do that, because an emptied ensemble reaches any zxid
 * again. Within one history, a Stat only moves forward, and the parent of a deleted znode has counted the deletion.
 */
import type { ZkClient } from '#client/client.ts';
import type { SampledZnode } from '#features/production/outage/observed-data/observation-record.ts';

type Reader = Pick<ZkClient, 'exists' | 'getChildren'>;
/** Null if the znode does not exist, and undefined if its ACL hides it. */
type Found = SampledZnode | null | undefined;

const limits = { znodes: 64, childrenOfRoot: 16, children: 4, listedChildren: 1_000 };

const parentOf = (path: string) => (path === '/' ? null : path.slice(0, path.lastIndexOf('/')) || '/');

/** Resolves to null if a request fails. A server answers the requests of a session in their order. */
async function readStats(client: Reader, paths: readonly string[]): Promise<readonly Found[] | null> {
  const results = await Promise.all(paths.map((path) => client.exists(path)));
  if (results.some((it) => !it.ok && it.error.code !== 'noAuth')) return null;
  return results.map((result, index) => {
    if (!result.ok) return undefined;
    if (result.value === null) return null;
    const { czxid, ctimeMs, mzxid, mtimeMs, pzxid, version, cversion, numChildren } = result.value;
    return {
      path: paths[index] ?? '',
      czxid,
      ctimeMs,
      mzxid,
      mtimeMs,
      pzxid,
      version,
      cversion,
      numChildren,
    };
  });
}

/** Each parent precedes its children. Of its children, it takes the last names, which are the newest of a sequence. */
export async function takeSample(client: Reader): Promise<readonly SampledZnode[] | null> {
  const sample: SampledZnode[] = [];
  for (let paths = ['/']; paths.length > 0; ) {
    const found = (await readStats(client, paths))?.flatMap((it) => it ?? []);
    if (found === undefined) return null;
    sample.push(...found);
    const room = limits.znodes - sample.length;
    const parents = found.filter((it) => it.numChildren > 0 && it.numChildren <= limits.listedChildren);
    const children = await Promise.all(parents.slice(0, room).map(({ path }) => lastChildren(client, path)));
    paths = children.flat().slice(0, room);
  }
  return sample;
}

/** A znode that cannot be listed only makes the sample smaller. */
async function lastChildren(client: Reader, path: string): Promise<readonly string[]> {
  const names = await client.getChildren(path);
  return (names.ok ? names.value : [])
    .toSorted()
    .map((name) => `${path === '/' ? '' : path}/${name}`)
    .filter((child) => child !== '/zookeeper')
    .slice(path === '/' ? -limits.childrenOfRoot : -limits.children);
}

/** Whether the tree can have come from the sampled one by transactions. Resolves to null if a request fails. */
export async function continuesSample(
  client: Reader,
  sample: readonly SampledZnode[],
): Promise<boolean | null> {
  // The children are read first, so that their parent has counted every deletion that they show.
  const order = sample.toReversed();
  const found = await readStats(
    client,
    order.map(({ path }) => path),
  );
  if (found === null) return null;
  const deleted = order.filter(
    ({ czxid }, index) => found[index] === null || (found[index]?.czxid ?? 0) > czxid,
  );
  return order.every((before, index) => {
    const now = found[index];
    if (now === undefined || now === null || now.czxid > before.czxid) return true;
    return follows(now, before, deleted.filter(({ path }) => parentOf(path) === before.path).length);
  });
}

/** Each creation or deletion of a child adds 1 to `cversion`. The versions are 32-bit counters that can overflow. */
function follows(now: SampledZnode, before: SampledZnode, deletedChildren: number): boolean {
  const changes = (now.cversion - before.cversion) | 0;
  const growth = now.numChildren - before.numChildren;
  const [creations, deletions] = [(changes + growth) / 2, (changes - growth) / 2];
  const hasLaterData = now.mzxid === before.mzxid ? now.mtimeMs === before.mtimeMs : now.mzxid > before.mzxid;
  return (
    now.czxid === before.czxid &&
    now.ctimeMs === before.ctimeMs &&
    hasLaterData &&
    ((now.version - before.version) | 0) >= 0 &&
    creations >= 0 &&
    deletions >= deletedChildren
  );
}
