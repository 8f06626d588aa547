/** Reads and writes the tree through one member, as an application without credentials would. */
import type { MemberView } from '../../../api/ensemble/ensemble.ts';
import { childPathOf } from '../../../base/path.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { createZkClient, type ZkClient } from '../../../client/client.ts';
import type { DisplayText } from '../../../i18n/message.ts';
import { endStateMessages as messages } from '../../../i18n/messages/end-state.en.ts';

const requestTimeoutMs = 10_000;
const attemptsMax = 3;
const value = new Uint8Array(2_048);
/** The comparison of the trees judges the ACLs, and the servers may delete a container. */
const expectedErrors = ['noAuth', 'noNode'];

/** Opens `sessions` sessions at once and runs `use` on the first. Another attempt can only help after a lost connection. */
export async function withSessions<Value>(
  { servers, sessions }: { readonly servers: string; readonly sessions: number },
  use: (client: ZkClient) => Promise<Result<Value, DisplayText>>,
  mayRetry: () => boolean,
): Promise<Result<Value, DisplayText>> {
  const open = () => createZkClient({ role: 'console', servers, requestTimeoutMs, onExpiry: 'renew' });
  const first = open();
  const clients = [first, ...Array.from({ length: sessions - 1 }, open)];
  const attempt = async () => {
    const failed = (await Promise.all(clients.map((client) => client.sync('/')))).find(
      (synced) => !synced.ok,
    );
    return failed === undefined ? use(first) : fail(failed.error.what);
  };
  const isDisconnected = () => clients.some(({ state }) => state.kind !== 'connected');
  let result = await attempt();
  for (let count = 1; !result.ok && count < attemptsMax && isDisconnected() && mayRetry(); count += 1)
    result = await attempt();
  await Promise.all(clients.map((client) => client.close()));
  return result;
}

export const addressOf = ({ clientPort }: MemberView): string => `127.0.0.1:${clientPort}`;

/** Creates, changes and deletes a child of each parent. */
export async function writeBelow(
  client: ZkClient,
  parents: readonly string[],
): Promise<Result<null, DisplayText>> {
  for (const parent of parents) {
    const created = await client.create({
      path: childPathOf(parent, 'muster-write-test-'),
      mode: 'ephemeralSequential',
    });
    const changed = created.ok ? await client.setData({ path: created.value, data: value }) : created;
    const deleted = created.ok && changed.ok ? await client.delete({ path: created.value }) : changed;
    if (!deleted.ok && !expectedErrors.includes(deleted.error.code))
      return fail(messages.writeFailed({ path: parent, reason: deleted.error.what }));
  }
  return ok(null);
}
