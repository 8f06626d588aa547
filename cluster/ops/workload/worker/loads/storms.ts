/** What the clients of a harmful load do (fault F25), each time it is one's turn. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { LoadFault } from '../../../../api/faults.ts';
import type { ZkClient } from '../../../../client/client.ts';

/** One client's next act. `number` counts them. */
export type Act = (client: ZkClient, number: number) => Promise<unknown>;

/** `znodes`: those that it works on, at least one. */
type Storm = (znodes: readonly string[], clients: readonly ZkClient[]) => Act;

/** A client that has no patience asks again, and again: the slower the answers, the more it asks. */
export const impatienceMs = 100;
const triesMax = 5;
const retriedBytes = 1_024;
/** Below the largest packet that members take. */
const largeBytes = 900 * 1024;

const oneOf = (znodes: readonly string[], number: number): string => znodes[number % znodes.length] ?? '/';

const retryStorm: Storm = (znodes) => async (client, number) => {
  const data = new Uint8Array(retriedBytes).fill(0x78);
  for (let tries = 0; tries < triesMax; tries += 1) {
    const written = client.setData({ path: oneOf(znodes, number), data }).then(() => 'answered');
    if ((await Promise.race([written, sleep(impatienceMs)])) === 'answered') return;
  }
};

/** Every change is told to everybody, and everybody comes to look. */
const watchStorm: Storm = (znodes, clients) => {
  const path = oneOf(znodes, 0);
  const look = (client: ZkClient): void => {
    void client.getData(path, ({ kind }) => {
      if (kind !== 'watchLost') look(client);
    });
  };
  for (const client of clients) look(client);
  return (client, number) =>
    number % clients.length === 0
      ? client.setData({ path, data: Uint8Array.from(Buffer.from(String(number))) })
      : Promise.resolve();
};

const largeZnodes: Storm = (znodes) => (client, number) =>
  client.setData({ path: oneOf(znodes, number), data: new Uint8Array(largeBytes).fill(number % 256) });

export const storms: Readonly<Record<Exclude<LoadFault['how'], 'deleteTree'>, Storm>> = {
  retryStorm,
  watchStorm,
  largeZnodes,
};
