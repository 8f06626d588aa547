/** Injects faults into one shared ZooKeeper ensemble, and reads their effects from its servers. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { faultRequest } from '#api/faults/faults.ts';
import type { Supervisor } from '#app/supervisor.ts';
import type { Result } from '#base/result.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import type { SupervisorOptions } from '#control/supervisor/supervisor-options.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { startZooKeeperEnsemble } from './zookeeper-ensemble.ts';

export const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
export const clients: ZkClient[] = [];
export let supervisor: Supervisor;

/** Replaces `supervisor`. */
export async function startEnsemble(options: Partial<SupervisorOptions> = {}): Promise<void> {
  supervisor = await startZooKeeperEnsemble(ensembles, options);
}

export function unwrap<Value>(result: Result<Value, { readonly what: unknown }>): Value {
  if (!result.ok) throw new Error(String(result.error.what));
  return result.value;
}

export const pathOf = (id: number, file: string) => join(supervisor.dataFolder, `members/${id}`, file);
export const portOf = (id: number) =>
  supervisor.view().members.find((member) => member.id === id)?.clientPort ?? 0;
export const modeOf = async (id: number) =>
  /^Mode: (\w+)/m.exec(await fourLetterWord(portOf(id), 'srvr'))?.[1] ?? null;
export const findings = () => supervisor.view().health.reasons.map(({ kind }) => kind);

export function roles() {
  const { leader } = supervisor.view();
  const [follower = 0, other = 0] = [1, 2, 3].filter((id) => id !== leader);
  return { leader: leader ?? 0, follower, other };
}

export async function inject(target: number, fault: object) {
  return unwrap(
    await supervisor.faults.inject(faultRequest.parse({ fault, target: String(target), seed: 'test' })),
  );
}

/** Returns a function that reads what the server logs from now on. */
export function followLog(id: number): () => string {
  const read = () => readFileSync(pathOf(id, 'log/zookeeper.log'), 'utf8');
  const { length } = read();
  return () => read().slice(length);
}

export async function connect(id: number): Promise<ZkClient> {
  const client = createZkClient({ servers: `127.0.0.1:${portOf(id)}`, requestTimeoutMs: 30_000 });
  clients.push(client);
  unwrap(await client.sync('/'));
  return client;
}

/** Returns the time that the write took. */
export async function write(client: ZkClient, bytes = 10): Promise<number> {
  const startedMs = performance.now();
  unwrap(await client.setData({ path: '/scratch', data: new Uint8Array(bytes) }));
  return performance.now() - startedMs;
}

export function hashFiles(id: number): Record<string, string> {
  const files = ['conf', 'data'].flatMap((folder) =>
    existsSync(pathOf(id, folder))
      ? readdirSync(pathOf(id, folder), { recursive: true, withFileTypes: true })
      : [],
  );
  return Object.fromEntries(
    files
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => [
        name,
        createHash('sha1')
          .update(readFileSync(join(parentPath, name)))
          .digest('hex'),
      ]),
  );
}

/** Stops a follower that has just logged transactions. */
export async function stopFollower(): Promise<number> {
  const { follower } = roles();
  const client = await connect(follower);
  for (let count = 0; count < 3; count += 1) await write(client);
  await client.close();
  unwrap(await supervisor.operate(follower, 'stop'));
  return follower;
}
