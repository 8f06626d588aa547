/** Traffic patterns for the abusive client load (fault F25). */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LoadFault } from '#api/faults/kinds/load.ts';
import type { ZkClient } from '#client/client.ts';

/** `number` is a running count of operations. */
export type StormOperation = (client: ZkClient, number: number) => Promise<unknown>;

type Storm = (znodes: readonly string[], clients: readonly ZkClient[], load: LoadFault) => StormOperation;

/** Clients retry after this time without backoff, so slow responses increase the load. */
export const retryTimeoutMs = 100;
const triesMax = 5;
const retriedBytes = 1_024;

const pickZnode = (znodes: readonly string[], number: number): string =>
  znodes[number % znodes.length] ?? '/';

const retryStorm: Storm = (znodes) => async (client, number) => {
  const data = new Uint8Array(retriedBytes).fill(0x78);
  for (let tries = 0; tries < triesMax; tries += 1) {
    const written = client.setData({ path: pickZnode(znodes, number), data }).then(() => 'answered');
    if ((await Promise.race([written, sleep(retryTimeoutMs)])) === 'answered') return;
  }
};

/** Herd effect: every write notifies all clients, and all of them read the znode again. */
const watchStorm: Storm = (znodes, clients) => {
  const path = pickZnode(znodes, 0);
  const readAndWatch = (client: ZkClient): void => {
    void client.getData(path, ({ kind }) => {
      if (kind !== 'watchLost') readAndWatch(client);
    });
  };
  for (const client of clients) readAndWatch(client);
  return (client, number) =>
    number % clients.length === 0
      ? client.setData({ path, data: Uint8Array.from(Buffer.from(String(number))) })
      : Promise.resolve();
};

const largeZnodes: Storm =
  (znodes, _clients, { sizeBytes }) =>
  (client, number) =>
    client.setData({ path: pickZnode(znodes, number), data: new Uint8Array(sizeBytes).fill(number % 256) });

export const storms: Readonly<Record<'retryStorm' | 'watchStorm' | 'largeZnodes', Storm>> = {
  retryStorm,
  watchStorm,
  largeZnodes,
};
