/** Reads the owners of TCP sockets from /proc. That is synchronous, because a short session is gone within milliseconds. */

import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** A process can end at any moment, and that of another user cannot be read. */
export function orElse<Value>(read: () => Value, fallback: Value): Value {
  try {
    return read();
  } catch {
    return fallback;
  }
}

export const portOf = (address: string): number => Number(address.split(':').at(-1));

/** The newest first. */
export const processIds = (): readonly number[] =>
  orElse(() => readdirSync('/proc'), [])
    .map(Number)
    .filter(Number.isInteger)
    .sort((a, b) => b - a);

/** The local port of each connected socket that has one of the ports, by the socket's name. */
export function socketsAt(addresses: readonly string[]): ReadonlyMap<string, number> {
  const ports = new Set(addresses.map(portOf));
  const sockets = new Map<string, number>();
  // Java connects to an IPv4 address from an IPv6 socket.
  for (const table of ['tcp', 'tcp6']) {
    if (sockets.size >= ports.size) break;
    const text = orElse(() => readFileSync(`/proc/net/${table}`, 'latin1'), '');
    for (const [, hexPort = '', inode] of text.matchAll(loopbackRow)) {
      const port = Number.parseInt(hexPort, 16);
      if (ports.has(port) && inode !== '0') sockets.set(`socket:[${inode}]`, port);
    }
  }
  return sockets;
}

/** proc_net(5): the local address, the remote one, the state, five further fields and the inode. */
const loopbackRow = /^ *\d+: \w+:(\w{4}) (?:\w*7F|0{24}01000000):\w{4} (?!0A)\w\w(?: +\S+){5} +(\d+)/gm;

export function socketsOf(pid: number): readonly string[] {
  return orElse(() => readdirSync(`/proc/${pid}/fd`), [])
    .map((descriptor) => orElse(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`), ''))
    .filter((target) => target.startsWith('socket:'));
}
