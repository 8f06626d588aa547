/** Collects only the evidence that is needed to start stopped servers beside a serving leader. */

import { join } from 'node:path';
import { collectHosts } from '../hosts/collect-hosts.ts';
import { readEntry, valuesOf } from '../hosts/collection-files.ts';
import type { Host } from '../hosts/host.ts';
import type { CollectRequest } from '../hosts/run-collection.ts';

/** Returns false unless there is one leader, and every server that is not serving is stopped. */
export async function collectForStart(
  hosts: readonly Host[],
  request: Pick<CollectRequest, 'folder' | 'earlier'>,
): Promise<boolean> {
  const failures = await collectHosts(hosts, { ...request, withData: false });
  const withMode = (mode: RegExp) =>
    hosts.filter(({ name }) => mode.test(readEntry(join(request.folder, name), 'srvr.txt')));
  const [leaders, others] = [withMode(/^Mode: leader/m), withMode(/^Mode: (?:follower|observer)/m)];
  const stopped = hosts.filter(
    ({ name }) => valuesOf(join(request.folder, name)).get('process') === 'stopped',
  );
  const [leader, rival] = leaders;
  if (failures.length > 0 || leader === undefined || rival !== undefined || stopped.length === 0)
    return false;
  if (1 + others.length + stopped.length < hosts.length) return false;
  // The server list in use after an edit is read with a session, which needs the data of every serving server.
  if (hosts.some(({ name }) => valuesOf(join(request.folder, name)).has('editedConfig'))) return false;
  // The files of a stopped server are final, so the leader need not come last.
  const results = await Promise.all(
    [...stopped, ...leaders].map((host) => collectHosts([host], { ...request, withData: true })),
  );
  return results.flat().length === 0;
}
