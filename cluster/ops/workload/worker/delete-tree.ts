/** Recursive delete through a client session, children first. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ZkClient } from '../../../client/client.ts';

/** Maximum concurrent requests. */
const batch = 1_000;
const reserved = '/zookeeper';

/** Deletes at most `perSecond` znodes per second. Ignores concurrent creations and deletions. */
export async function deleteTree(client: ZkClient, path: string, perSecond = 100_000): Promise<void> {
  const found: string[] = [];
  for (let level: readonly string[] = [path]; level.length > 0; ) {
    found.push(...level);
    level = await childrenOf(client, level);
  }
  const size = Math.min(batch, Math.max(1, Math.ceil(perSecond / 20)));
  for (const part of parts(found.reverse(), size)) {
    await Promise.all([
      ...part.map((one) => client.delete({ path: one })),
      sleep((part.length * 1_000) / perSecond),
    ]);
  }
}

async function childrenOf(client: ZkClient, paths: readonly string[]): Promise<readonly string[]> {
  const found: string[] = [];
  for (const part of parts(paths, batch)) {
    const listed = await Promise.all(part.map((path) => client.getChildren(path)));
    for (const [at, names] of listed.entries()) {
      if (!names.ok) continue;
      const parent = part[at] === '/' ? '' : part[at];
      found.push(...names.value.map((name) => `${parent}/${name}`).filter((path) => path !== reserved));
    }
  }
  return found;
}

function parts<Item>(items: readonly Item[], size: number): readonly (readonly Item[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) =>
    items.slice(at * size, (at + 1) * size),
  );
}
