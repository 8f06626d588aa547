/** Lists, adds and clears the authenticated identities of the console's session. */
import type { ConsoleIdentity } from '../../../api/znode-commands.ts';
import { ok } from '../../../base/result.ts';
import type { ZkClient } from '../../../client/client.ts';
import type { Outcome, Znodes } from '../../../server/ports.ts';
import type { Ask } from './ask-znodes.ts';
import type { ConsoleIdentities } from './identities.ts';
import type { SharedSession } from './shared-session.ts';

/** The decimal session ID, or null before the first connection. */
export function sessionNameOf(client: ZkClient | null): string | null {
  const id = client?.exactSessionId ?? 0n;
  return id === 0n ? null : String(id);
}

export function createIdentity(
  ask: Ask,
  {
    session,
    identities,
    isTold,
  }: {
    readonly session: SharedSession;
    readonly identities: ConsoleIdentities;
    readonly isTold: () => boolean;
  },
): Pick<Znodes, 'identity'> {
  async function read(): Outcome<ConsoleIdentity> {
    if (!isTold()) return ok({ session: sessionNameOf(session.current), identities: identities.own });
    const known = await ask('/', (client) => client.whoAmI());
    if (!known.ok) return known;
    const shown = known.value.map(({ scheme, id }) => ({ scheme, id }));
    return ok({ session: sessionNameOf(session.current), identities: shown });
  }
  return {
    identity: {
      read,
      async add(wish) {
        const release = session.hold();
        try {
          const added = await identities.add(session.client, wish);
          return added.ok ? await read() : added;
        } finally {
          release();
        }
      },
      forget() {
        identities.forget(session.current);
        return read();
      },
    },
  };
}
