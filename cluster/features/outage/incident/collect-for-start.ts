/** Collects only what shows whether a start is enough: the status of every server, and the data of few. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { collectHosts } from '../hosts/collect-hosts.ts';
import { readEntry, valuesOf } from '../hosts/collection-files.ts';
import type { Host } from '../hosts/host.ts';
import { isOnlyBehind } from '../hosts/log-ends.ts';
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
  const collected = (host: Host) => ({ host, collection: join(request.folder, host.name) });
  if (
    (await Promise.all(stopped.map((host) => isOnlyBehind(collected(host), collected(leader))))).every(
      Boolean,
    )
  ) {
    for (const { name } of stopped)
      appendFileSync(join(request.folder, name, 'result.txt'), `behind=${leader.name}\n`);
    return true;
  }
  // The files of a stopped server are final, so the leader need not come last.
  const results = await Promise.all(
    [...stopped, ...leaders].map((host) => collectHosts([host], { ...request, withData: true })),
  );
  return results.flat().length === 0;
}
