/** The console session's digest credentials. They are held only in memory and resent for each new session. */

import type { CommandInput } from '../../../api/commands.ts';
import type { ApiError } from '../../../api/errors.ts';
import { znodesMessages } from '../../../base/i18n/messages/znodes.en.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { ZkClient } from '../../../client/client.ts';
import { apiFailure } from '../../../server/failures.ts';

type Wish = CommandInput<'identity.add'>['identity'];

const credentialsMax = 16;

export class ConsoleIdentities {
  readonly #ownerCredential: (() => string) | null;
  readonly #credentials: Set<string>;

  /** `ownerCredential` is null for a remote ensemble. */
  constructor(ownerCredential: (() => string) | null, first: string | null) {
    this.#ownerCredential = ownerCredential;
    this.#credentials = new Set(first === null ? [] : [first]);
  }

  /** The locally known identities, without passwords. */
  get own(): { readonly scheme: string; readonly id: string }[] {
    return [...this.#credentials].map((credential) => ({
      scheme: 'digest',
      id: credential.slice(0, credential.indexOf(':')),
    }));
  }

  proveAll(client: ZkClient): void {
    for (const credential of this.#credentials) void this.#prove(client, credential);
  }

  async add(client: ZkClient, wish: Wish): Promise<Result<null, ApiError>> {
    const credential = wish.kind === 'owner' ? this.#ownerCredential?.() : `${wish.user}:${wish.password}`;
    if (credential === undefined) return fail(apiFailure('refused', znodesMessages.noOwnerCredential));
    if (this.#credentials.has(credential)) return ok(null);
    if (this.#credentials.size >= credentialsMax)
      return fail(apiFailure('tooMany', znodesMessages.tooManyIdentities({ limit: credentialsMax })));
    this.#credentials.add(credential);
    const proved = await this.#prove(client, credential);
    if (proved) return ok(null);
    this.#credentials.delete(credential);
    return fail(apiFailure('noAuth', znodesMessages.authenticationFailed));
  }

  forget(client: ZkClient | null): void {
    this.#credentials.clear();
    client?.forgetAuth();
  }

  /** Retries on connection loss and timeout, so that a slow connection does not drop a credential. */
  async #prove(client: ZkClient, credential: string): Promise<boolean> {
    while (this.#credentials.has(credential)) {
      const answer = await client.addAuth({ scheme: 'digest', credential: Buffer.from(credential) });
      if (answer.ok) return true;
      if (answer.error.code !== 'connectionLoss' && answer.error.code !== 'operationTimeout') return false;
    }
    return false;
  }
}
