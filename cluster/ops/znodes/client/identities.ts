/**
 * What the console proved to the members, for its one session. Kept in memory alone, and proved again whenever the
 * session is opened anew.
 */

import type { CommandInput } from '../../../api/commands.ts';
import type { ApiError } from '../../../api/errors.ts';
import { znodesMessages } from '../../../base/i18n/messages/znodes.en.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { ZkClient } from '../../../client/client.ts';
import { apiFailure } from '../../../server/failures.ts';

type Wish = CommandInput<'identity.add'>['identity'];

/** Own choice: nobody needs more at a time. */
const credentialsMax = 16;

export class ConsoleIdentities {
  readonly #ownerCredential: (() => string) | null;
  readonly #credentials: Set<string>;

  /** All for the scheme `digest`. Without an owner's, nobody here runs the ensemble. */
  constructor(ownerCredential: (() => string) | null, first: string | null) {
    this.#ownerCredential = ownerCredential;
    this.#credentials = new Set(first === null ? [] : [first]);
  }

  /** As the session itself knows, without passwords. */
  get own(): { readonly scheme: string; readonly id: string }[] {
    return [...this.#credentials].map((credential) => ({
      scheme: 'digest',
      id: credential.slice(0, credential.indexOf(':')),
    }));
  }

  /** A session was opened: it begins without any. */
  proveAll(client: ZkClient): void {
    for (const credential of this.#credentials) void this.#prove(client, credential);
  }

  async add(client: ZkClient, wish: Wish): Promise<Result<null, ApiError>> {
    const credential = wish.kind === 'owner' ? this.#ownerCredential?.() : `${wish.user}:${wish.password}`;
    if (credential === undefined) return fail(apiFailure('refused', znodesMessages.musterDoesNot));
    if (this.#credentials.has(credential)) return ok(null);
    if (this.#credentials.size >= credentialsMax)
      return fail(apiFailure('tooMany', znodesMessages.consoleHasProved({ credentialsMax })));
    this.#credentials.add(credential);
    const proved = await this.#prove(client, credential);
    if (proved) return ok(null);
    this.#credentials.delete(credential);
    return fail(apiFailure('noAuth', znodesMessages.membersDidNot));
  }

  forget(client: ZkClient | null): void {
    this.#credentials.clear();
    client?.forgetAuth();
  }

  /** Again as long as nobody answers: a session must not lose what was proved because it opened slowly. */
  async #prove(client: ZkClient, credential: string): Promise<boolean> {
    while (this.#credentials.has(credential)) {
      const answer = await client.addAuth({ scheme: 'digest', credential: Buffer.from(credential) });
      if (answer.ok) return true;
      if (answer.error.code !== 'connectionLoss' && answer.error.code !== 'operationTimeout') return false;
    }
    return false;
  }
}
