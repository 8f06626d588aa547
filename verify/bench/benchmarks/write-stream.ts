/** A client that writes sequentially without pause and counts errors and disconnects. */
import { setTimeout as sleep } from 'node:timers/promises';
import { createZkClient, type ZkClient } from '#client/client.ts';

/** Longer than ZooKeeper's slowest failover, so that a measurement does not end in a timeout. */
const requestTimeoutMs = 40_000;
const sessionTimeoutMs = 30_000;
const firstWriteTimeoutMs = 60_000;
/** Reconnect quickly so that client backoff does not inflate the measurement. */
const retryDelayMaxMs = 20;
const value = new Uint8Array(100);

export interface StreamOutcome {
  readonly writes: number;
  /** Writes that failed or got no response. */
  readonly errors: number;
  readonly disconnects: number;
}

export interface WriteStream {
  /** Returns the `performance.now` time of the first acknowledgement of a write sent at or after `fromMs`. */
  firstWriteSentAfter(fromMs: number): Promise<number>;
  stop(): Promise<StreamOutcome>;
}

export function openBenchClient(servers: string): ZkClient {
  return createZkClient({ servers, sessionTimeoutMs, requestTimeoutMs, retryDelayMaxMs, onExpiry: 'renew' });
}

export async function ensureZnode(client: ZkClient, path: string): Promise<void> {
  const created = await client.create({ path, data: value });
  if (!created.ok && created.error.code !== 'nodeExists') throw new Error(String(created.error.what));
}

/** Starts writing to one znode. Resolves after the first acknowledged write. */
export async function startWriteStream(servers: string): Promise<WriteStream> {
  const path = '/bench-failover';
  const client = openBenchClient(servers);
  await ensureZnode(client, path);
  const waiting: { readonly fromMs: number; readonly onAcknowledged: (atMs: number) => void }[] = [];
  let isRunning = true;
  let writes = 0;
  let errors = 0;
  let disconnects = 0;
  const unsubscribe = client.onState(({ kind }) => {
    if (kind === 'disconnected') disconnects += 1;
  });

  async function write(): Promise<void> {
    while (isRunning) {
      const sentMs = performance.now();
      const { ok } = await client.setData({ path, data: value });
      if (ok) writes += 1;
      else errors += 1;
      if (!ok) continue;
      for (let index = waiting.length - 1; index >= 0; index -= 1) {
        const waiter = waiting[index];
        if (waiter === undefined || sentMs < waiter.fromMs) continue;
        waiting.splice(index, 1);
        waiter.onAcknowledged(performance.now());
      }
    }
  }

  const writing = write();
  return {
    firstWriteSentAfter: (fromMs) =>
      new Promise((resolve, reject) => {
        const timer = setTimeout(
          () => reject(new Error(`no write was acknowledged within ${firstWriteTimeoutMs} ms`)),
          firstWriteTimeoutMs,
        );
        const onAcknowledged = (atMs: number): void => {
          clearTimeout(timer);
          resolve(atMs);
        };
        waiting.push({ fromMs, onAcknowledged });
      }),
    stop: async () => {
      isRunning = false;
      await Promise.race([writing, sleep(requestTimeoutMs, undefined, { ref: false })]);
      unsubscribe();
      await client.close();
      return { writes, errors, disconnects };
    },
  };
}
