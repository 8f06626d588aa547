/** Creates the znodes for a load before measurement starts. */
import type { Ensemble } from '../engine.ts';
import { ensureZnode, openBenchClient } from './write-stream.ts';

/** Keeps concurrent creates within the client's limit on pending requests. */
const batchSize = 5_000;

let folders = 0;

/** Creates a unique znode with `keys` children and returns its path. */
export async function createLoadTree(ensemble: Ensemble, keys: number): Promise<string> {
  folders += 1;
  const folder = `/load-${folders}`;
  const client = openBenchClient(ensemble.connectionString(ensemble.members));
  await ensureZnode(client, folder);
  for (let from = 0; from < keys; from += batchSize) {
    const count = Math.min(batchSize, keys - from);
    await Promise.all(
      Array.from({ length: count }, (_, index) => ensureZnode(client, `${folder}/key-${from + index}`)),
    );
  }
  await client.close();
  for (const member of ensemble.members) await untilCaughtUp(ensemble.connectionString([member]), folder);
  return folder;
}

/** A lagging member would fail reads with noNode. */
async function untilCaughtUp(server: string, path: string): Promise<void> {
  const client = openBenchClient(server);
  const synced = await client.sync(path);
  await client.close();
  if (!synced.ok) throw new Error(String(synced.error.what));
}
