/** Reads the workload's final znodes from an individual member. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { DisplayText } from '../../../base/i18n/message.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { FoundZnode } from '../../../check/workload/durability.ts';
import { createZkClient, type ZkClient } from '../../../client/client.ts';

/** A member must start serving within this time. Later requests may take longer. */
const serveTimeoutMs = 6_000;
const requestTimeoutMs = 20_000;
/** Maximum concurrent requests; below the client's queue limit. */
const batch = 2_000;

/** Syncs, then reads the subtree, parents first. */
export async function readTree(
  server: string,
  root: string,
): Promise<Result<readonly FoundZnode[], DisplayText>> {
  const client = createZkClient({ servers: server, requestTimeoutMs });
  const late = sleep(serveTimeoutMs, null, { ref: false });
  const synced = await Promise.race([client.sync(root), late]);
  const found = synced?.ok
    ? await read(client, root)
    : fail(synced?.error.what ?? `not serving after ${serveTimeoutMs / 1_000} s`);
  void client.close();
  return found;
}

async function read(client: ZkClient, root: string): Promise<Result<readonly FoundZnode[], DisplayText>> {
  const found: FoundZnode[] = [];
  for (let paths = [root]; paths.length > 0; ) {
    const next: string[] = [];
    for (let at = 0; at < paths.length; at += batch) {
      const answers = await Promise.all(paths.slice(at, at + batch).map((path) => readOne(client, path)));
      for (const answer of answers) {
        if (!answer.ok) return answer;
        if (answer.value === null) continue;
        found.push(answer.value.znode);
        next.push(...answer.value.children);
      }
    }
    paths = next;
  }
  return ok(found);
}

/** The result is null if the znode was deleted concurrently. */
async function readOne(
  client: ZkClient,
  path: string,
): Promise<Result<{ readonly znode: FoundZnode; readonly children: readonly string[] } | null, DisplayText>> {
  const got = await client.getData(path);
  if (!got.ok) return got.error.code === 'noNode' ? ok(null) : fail(got.error.what);
  const { data, stat } = got.value;
  const listed = stat.numChildren > 0 ? await client.getChildren(path) : { ok: true as const, value: [] };
  if (!listed.ok) return listed.error.code === 'noNode' ? ok(null) : fail(listed.error.what);
  const children = listed.value.map((name) => `${path}/${name}`);
  const { ephemeralOwner: owner, mzxid: zxid } = stat;
  return ok({ znode: { path, data: Buffer.from(data).toString(), owner, zxid }, children });
}
