/** The servers a client may connect to: `host:port,host:port`. */

import { isValidPath } from './path.ts';
import { fail, ok, type Result } from './result.ts';

export interface ServerAddress {
  readonly host: string;
  readonly port: number;
}

/** ZooKeeper's default client port. */
const defaultPort = 2181;

/**
 * Reads a server list. The port may be left out; an IPv6 host stands in brackets. A path behind the
 * list (ZooKeeper's "chroot") is an error: paths are always whole here.
 */
export function parseServers(text: string): Result<readonly ServerAddress[], string> {
  const servers: ServerAddress[] = [];
  for (const part of text.split(',')) {
    const server = parseServer(part.trim());
    if (server === null) return fail(`"${part}" is not host:port in the server list "${text}"`);
    servers.push(server);
  }
  return ok(servers);
}

export interface ConnectString {
  readonly servers: readonly ServerAddress[];
  /** Empty, or an absolute path without a slash at the end. */
  readonly chroot: string;
}

/** Reads a connection string as ZooKeeper's clients take it: `host:port,host:port/path`. */
export function parseConnectString(text: string): Result<ConnectString, string> {
  const slash = text.indexOf('/');
  const servers = parseServers((slash === -1 ? text : text.slice(0, slash)).trim());
  if (!servers.ok) return servers;
  const chroot = slash === -1 ? '' : text.slice(slash).trim().replace(/\/$/, '');
  if (chroot !== '' && !isValidPath(chroot))
    return fail(`"${chroot}" behind the servers is not the path of a znode`);
  return ok({ servers: servers.value, chroot });
}

/** `host:port`, with brackets around an IPv6 host. */
export function formatServer({ host, port }: ServerAddress): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

function parseServer(text: string): ServerAddress | null {
  const match = /^(?:\[([0-9a-fA-F:]+)\]|([^:/[\]\s]+))(?::([0-9]{1,5}))?$/.exec(text);
  const host = match?.[1] ?? match?.[2];
  if (host === undefined) return null;
  const port = match?.[3] === undefined ? defaultPort : Number(match[3]);
  return port >= 1 && port <= 65_535 ? { host, port } : null;
}
