/** Clients that write one request at a time, like a batch job (fault F25). Both stop when `signal` is aborted. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { LoadFault } from '#api/faults/kinds/load.ts';
import type { ZkClient } from '#client/client.ts';
import { znodesOfLoad } from '#engine/fault-injection/load-znodes.ts';

interface WriterContext {
  readonly clients: readonly ZkClient[];
  readonly controlClient: ZkClient;
  readonly flag: { readonly isOn: boolean };
  readonly signal: AbortSignal;
}

const roundIntervalMs = 1_000;
const smallTableBytes = 1_024;

/** Creates the load's znodes while the flag is on, and creates them again if they are deleted. */
async function growTree(
  load: LoadFault,
  { controlClient: client, flag, signal }: WriterContext,
): Promise<void> {
  const [parent = '/', ...znodes] = znodesOfLoad(load);
  const data = Buffer.alloc(load.sizeBytes, 'result\n');
  while (!signal.aborted) {
    if (flag.isOn) await client.create({ path: parent });
    for (const path of znodes) {
      const found = flag.isOn ? await client.exists(path) : null;
      if (found?.ok !== true || found.value !== null || !flag.isOn) continue;
      await Promise.all([client.create({ path, data }), sleep(1_000 / load.perSecond)]);
    }
    await sleep(roundIntervalMs);
  }
}

/**
 * Writes `table` once through each server, retries until that succeeds, and reports the result in `status`. The table
 * is small while the flag is off.
 */
async function publish(
  load: LoadFault,
  { clients, controlClient, flag, signal }: WriterContext,
): Promise<void> {
  const [parent = '/', table = '/', status = '/'] = znodesOfLoad(load);
  const publishedBytes = new Map<ZkClient, number>();
  while (!signal.aborted) {
    const sizeBytes = flag.isOn ? load.sizeBytes : smallTableBytes;
    const found = await controlClient.exists(table);
    if (found.ok && found.value === null) publishedBytes.clear();
    if (signal.aborted) return;
    if (publishedBytes.size === 0)
      await Promise.all([parent, table, status].map((path) => controlClient.create({ path })));
    const failures = await Promise.all(
      clients.map(async (client) => {
        if (publishedBytes.get(client) === sizeBytes) return [];
        const data = Buffer.alloc(sizeBytes, 'row\n');
        const written = await client.writeLarge({ kind: 'setData', path: table, data, version: -1 });
        if (written.ok) publishedBytes.set(client, sizeBytes);
        return written.ok ? [] : [written.error.code];
      }),
    );
    const codes = failures.flat();
    const report =
      codes.length === 0
        ? 'ok'
        : `failed on ${codes.length} of ${clients.length} servers: ${[...new Set(codes)].join(', ')}`;
    const read = await controlClient.getData(status);
    if (read.ok && Buffer.from(read.value.data).toString() !== report)
      await controlClient.setData({ path: status, data: Buffer.from(report) });
    else if (!read.ok && read.error.code === 'noNode' && !signal.aborted)
      await controlClient.create({ path: status });
    await sleep(roundIntervalMs);
  }
}

export const writers = { growTree, publish };
