/** Decides from their addresses whether two connections, or two versions of one, lead to the same servers. */
import { z } from 'zod';
import type { ConnectionView } from '#api/remote/connections.ts';
import { parseServers } from '#base/connect-string.ts';
import { isLoopback } from '#base/loopback.ts';
import { lookUpHere } from '../hosts/look-up.ts';

const texts = z.array(z.string()).readonly();

export const serverIdentity = z.object({
  /** The spellings of each server's client address. The first is that of the connection string. */
  addresses: z.array(texts).readonly(),
  /** The ends of the SSH tunnels through which they were reached. An empty text stands for no tunnel. */
  tunnels: texts,
  /** The ids of the connections. */
  connections: texts,
});
export type ServerIdentity = z.infer<typeof serverIdentity>;

export const noIdentity: ServerIdentity = { addresses: [], tunnels: [], connections: [] };

/** The other addresses of 127.0.0.0/8 can each have a server of their own. */
const isLocalhost = (host: string) => host === '127.0.0.1' || (isLoopback(host) && !host.startsWith('127.'));

export async function identityOf({
  id,
  servers,
  ssh,
}: Pick<ConnectionView, 'id' | 'servers' | 'ssh'>): Promise<ServerIdentity> {
  const tunnel = (ssh ?? '').replace(/^(?:ssh:\/\/)?(?:.*@)?/, '').toLowerCase();
  const parsed = parseServers(servers.replace(/\/.*/, ''));
  const spell = async ({ host, port }: { readonly host: string; readonly port: number }) => {
    // Behind a tunnel, this computer cannot resolve a name, and a loopback address names the computer at its end.
    const hosts = [host.toLowerCase(), ...(tunnel ? [] : await lookUpHere(host))];
    return [...new Set(hosts.map((it) => `${isLocalhost(it) ? `${tunnel}/localhost` : it}:${port}`))];
  };
  const isList = parsed.ok && !servers.includes('://');
  const addresses = isList ? await Promise.all(parsed.value.map(spell)) : [[servers]];
  return { addresses, tunnels: [tunnel], connections: [id] };
}

const overlap = (a: readonly string[], b: readonly string[]) => a.some((it) => b.includes(it));
const isAmong = (spellings: readonly string[], { addresses }: ServerIdentity) =>
  addresses.some((other) => overlap(other, spellings));

/**
 * A connection may name only some of the servers, and an edit may replace one, or the tunnel. Two networks can have the
 * same private addresses, so another connection also needs the same tunnel.
 */
export function areSameServers(a: ServerIdentity, b: ServerIdentity): boolean {
  const shared = a.addresses.filter((it) => isAmong(it, b)).length;
  return (
    shared > 0 &&
    2 * shared >= Math.min(a.addresses.length, b.addresses.length) &&
    (overlap(a.tunnels, b.tunnels) || overlap(a.connections, b.connections))
  );
}

export const mergeIdentities = (known: ServerIdentity, added: ServerIdentity): ServerIdentity => ({
  addresses: [...known.addresses, ...added.addresses.filter((it) => !isAmong(it, known))],
  tunnels: [...new Set([...known.tunnels, ...added.tunnels])],
  connections: [...new Set([...known.connections, ...added.connections])],
});
