/** Lists the watches of the application, and fires them without changing what a client can read. */

import { childPathOf, isWithin, systemPath } from '#base/path.ts';
import { createPart, createZkClient, type ZkClient } from '#client/client.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import { kindsOf, type WatchKind } from '../client-history/watch-kinds.ts';
import type { Observation } from './observation.ts';

/** The limits of the watches that are fired together, and of those that are fired one by one. */
export const triedMax = { together: 1_000, oneByOne: 5 };
const childName = 'muster-test';

export interface Watch {
  readonly kind: WatchKind;
  readonly path: string;
  readonly isMissing: boolean;
  readonly sessions: string[];
}

export type Writer = Pick<ZkClient, 'create' | 'delete' | 'getData' | 'setData' | 'multi'>;

export async function withWriter<Value>(
  { ensemble }: Observation,
  use: (client: Writer) => Promise<Value>,
): Promise<Value> {
  const client = createZkClient({ servers: ensemble.view().connect, role: 'console' });
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

export function listWatches({ connected }: Observation): readonly Watch[] {
  const watches = new Map<string, Watch>();
  for (const { id, watched } of connected)
    for (const [path, bits] of watched) {
      const isCounted = (bits & watchBits.checked) === 0 && !isWithin(path, systemPath);
      for (const kind of isCounted ? kindsOf(bits) : []) {
        const watch = watches.get(`${kind} ${path}`) ?? {
          kind,
          path,
          isMissing: kind === 'data' && (bits & watchBits.creation) !== 0,
          sessions: [],
        };
        watch.sessions.push(id);
        watches.set(`${kind} ${path}`, watch);
      }
    }
  return [...watches.values()];
}

export const isSet = ({ kind, path }: Watch, { connected }: Observation): boolean =>
  connected.some(({ watched }) => kindsOf(watched.get(path) ?? 0).includes(kind));

/** Writes the same value again, or creates and deletes a child. The result lacks a watch whose write has failed, as with an ACL. */
export async function fireWatches(watches: readonly Watch[], client: Writer): Promise<readonly Watch[]> {
  const fire = async (watch: Watch) => {
    const { kind, path } = watch;
    const child = childPathOf(path, childName);
    const read = kind === 'children' ? null : await client.getData(path);
    if (read?.ok === false) return [];
    const written = await (read === null
      ? client.multi([createPart({ path: child }), { kind: 'delete', path: child, version: -1 }])
      : client.setData({ path, data: read.value.data, version: read.value.stat.version }));
    return written.ok ? [watch] : [];
  };
  return (await Promise.all(watches.map(fire))).flat();
}
