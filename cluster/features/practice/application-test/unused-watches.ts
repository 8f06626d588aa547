/**
 * A client that has checked for a missing znode, as a barrier does, leaves a watch that it never needs again. Only its
 * reaction to the event tells that watch from one that it waits for. So the control ends by creating those znodes.
 */

import { ancestorsOf } from '../../../base/path.ts';
import { createZkClient } from '../../../client/client.ts';
import { watchBits } from '../../../engine/observation/watched-paths.ts';
import type { Observation } from './observation.ts';
import type { Expectation } from './rules/expectation.ts';

const pathsTriedMax = 5;
const reactionMs = 1_000;

/** Returns each path once for each session that watches it. `signs` counts the application's output and exits. */
export async function findUnusedWatches(
  observation: Observation,
  { repeated }: Expectation,
  signs: () => number,
): Promise<readonly string[]> {
  const { record, ensemble } = observation;
  const watches = observation.connected.flatMap(({ watched }) =>
    [...watched].flatMap(([path, bits]) => (bits === watchBits.creation ? path : [])),
  );
  const paths = [...new Set(watches)].slice(0, pathsTriedMax);
  if (paths.length === 0) return [];
  const usual = new Set([...repeated.keys()].flatMap((key) => [key, record.activities.get(key)?.siblings]));
  const reactions = () =>
    [...record.activities].reduce((sum, [key, { count }]) => sum + (usual.has(key) ? 0 : count), signs());
  const client = createZkClient({ servers: ensemble.view().connect, role: 'console' });
  try {
    const unused: string[] = [];
    for (const path of paths) {
      const before = reactions();
      for (const ancestor of ancestorsOf(path).slice(1)) await client.create({ path: ancestor });
      // A watch that cannot be tried, for example because of an ACL, is compared like any other.
      if (!(await client.create({ path })).ok) continue;
      const hasReacted = await observation.until(() => reactions() > before, reactionMs);
      const isWatched = observation.connected.some(({ watched }) => watched.has(path));
      if (!hasReacted && !isWatched) unused.push(path);
    }
    return watches.filter((path) => unused.includes(path));
  } finally {
    await client.close();
  }
}
