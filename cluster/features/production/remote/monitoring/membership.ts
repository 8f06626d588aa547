/** Parses an ensemble's configuration and matches its servers to those of the connection string. */

import { parseServers, type ServerAddress } from '#base/connect-string.ts';
import { parseServerSetting, withoutBrackets } from '#base/server-setting.ts';
import type { PolledServer } from '../server-poller.ts';

export interface ConfiguredServer {
  readonly id: number;
  readonly hosts: readonly string[];
  /** The first quorum address, as `HOST:PORT`. */
  readonly quorumAddress: string;
  /** Null if the configuration does not give it. */
  readonly clientPort: number | null;
  readonly isObserver: boolean;
}

export interface Membership {
  readonly servers: readonly ConfiguredServer[];
  /** Hierarchical quorums are not decided by a simple majority. */
  readonly hasGroups: boolean;
}

/**
 * Parses lines of `/zookeeper/config`, `server.1=host:2888:3888:participant;0.0.0.0:2181`, or of
 * `/keeper/config`, `server.1=host:9234;participant;1`. Null if there are none, as on a standalone server.
 */
export function parseMembership(text: string): Membership | null {
  const servers = [...text.matchAll(/^([^=\n]+)=(.+)$/gm)]
    .flatMap(([, name = '', value = '']) => parseServerSetting(name, value.trim()) ?? [])
    .map(({ id, hosts, ports, client, isObserver }) => ({
      id,
      quorumAddress: `${hosts[0]}:${ports[0]}`,
      hosts: client?.host ? [...hosts, withoutBrackets(client.host)] : hosts,
      clientPort: client?.port ?? null,
      isObserver,
    }));
  return servers.length === 0 ? null : { servers, hasGroups: /^group\.\d+=/m.test(text) };
}

/** `1, 2, 3` */
export function voterIds({ servers }: Membership): string {
  const ids = servers.flatMap(({ id, isObserver }) => (isObserver ? [] : [id]));
  return ids.sort((a, b) => a - b).join(', ');
}

export interface MatchedMembership {
  readonly entries: ReadonlyMap<PolledServer, ConfiguredServer>;
  /** The configured servers that match none of the connection. */
  readonly unmatched: readonly ConfiguredServer[];
  /** How many of `unmatched` are certainly missing. The others may be named by another address. */
  readonly omitted: number;
}

type Rule = (named: ServerAddress & { readonly id: number | null }, entry: ConfiguredServer) => boolean;

const hasHost: Rule = ({ host }, { hosts }) => hosts.some((other) => hostKey(other) === hostKey(host));

/** Most reliable first. Names are not resolved, because the user did not name the configured hosts. */
const rules: readonly Rule[] = [
  (named, entry) => named.id === entry.id,
  (named, entry) => named.id === null && hasHost(named, entry) && named.port === entry.clientPort,
  (named, entry) => named.id === null && hasHost(named, entry) && entry.clientPort === null,
];

export function matchMembership(
  servers: readonly PolledServer[],
  membership: Membership | null,
): MatchedMembership {
  const unmatched = new Set(membership?.servers);
  const entries = new Map<PolledServer, ConfiguredServer>();
  for (const rule of rules) {
    for (const server of servers.filter((candidate) => !entries.has(candidate))) {
      const parsed = parseServers(server.address);
      const address = parsed.ok ? parsed.value[0] : undefined;
      if (address === undefined) continue;
      const [entry, ...others] = [...unmatched].filter((candidate) =>
        rule({ ...address, id: server.serverId }, candidate),
      );
      if (entry === undefined || others.length > 0) continue;
      entries.set(server, entry);
      unmatched.delete(entry);
    }
  }
  return {
    entries,
    unmatched: [...unmatched],
    omitted: Math.max(0, unmatched.size - (servers.length - entries.size)),
  };
}

/** Equates the spellings of the loopback address, and a host name with its qualified form. */
function hostKey(host: string): string {
  if (['127.0.0.1', '::1', '0:0:0:0:0:0:0:1'].includes(host)) return 'localhost';
  return /^[\d.]+$/.test(host) ? host : host.toLowerCase().replace(/\..*/, '');
}

/** `server.3 (zk3:2181, observer)` */
export function formatConfiguredServer({ id, hosts, clientPort, isObserver }: ConfiguredServer): string {
  const [host = ''] = hosts;
  const address = `${host.includes(':') ? `[${host}]` : host}${clientPort === null ? '' : `:${clientPort}`}`;
  return `server.${id} (${address}${isObserver ? ', observer' : ''})`;
}
