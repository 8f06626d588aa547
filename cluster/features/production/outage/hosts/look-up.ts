/** Resolves a host name on this computer. */
import { lookup } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';

export const resolveMsMax = 3_000;

/**
 * Resolves a name on this computer. The result is empty if the look-up fails, which does not show that the name has
 * no address.
 */
export async function lookUpHere(name: string): Promise<readonly string[]> {
  const found = await Promise.race([
    lookup(name, { all: true }).catch(() => []),
    sleep(resolveMsMax, [], { ref: false }),
  ]);
  return found.map(({ address }) => address);
}
