/** Reads znodes as another user of the computer would. */
import { createZkClient } from '#client/client.ts';

/** Returns `ok` or the code of the error for each path. */
export async function readWithoutLogin(
  servers: string,
  paths: readonly string[],
): Promise<readonly string[]> {
  const client = createZkClient({ servers, requestTimeoutMs: 30_000 });
  const results = await Promise.all(paths.map((path) => client.getData(path)));
  await client.close();
  return results.map((result) => (result.ok ? 'ok' : result.error.code));
}
