/** Znodes for a load, made before the clock starts. */
import type { Ensemble } from '../engine.ts';
import { createFirst, openBenchClient } from './write-stream.ts';

/** Creates under way at once: a client takes no more than some thousands. */
const slice = 5_000;

let folders = 0;

/** A znode that no load has used, with so many children. */
export async function freshFolder(ensemble: Ensemble, keys: number): Promise<string> {
  folders += 1;
  const folder = `/load-${folders}`;
  const client = openBenchClient(ensemble.connect(ensemble.members));
  await createFirst(client, folder);
  for (let from = 0; from < keys; from += slice) {
    const count = Math.min(slice, keys - from);
    await Promise.all(
      Array.from({ length: count }, (_, at) => createFirst(client, `${folder}/key-${from + at}`)),
    );
  }
  await client.close();
  for (const member of ensemble.members) await untilCaughtUp(ensemble.connect([member]), folder);
  return folder;
}

/** A member that has not seen the folder would refuse requests below it. */
async function untilCaughtUp(server: string, path: string): Promise<void> {
  const client = openBenchClient(server);
  const synced = await client.sync(path);
  await client.close();
  if (!synced.ok) throw new Error(String(synced.error.what));
}
