/**
 * Allocates the members' ports, preferring the configured or previously used ones.
 *
 * Arbitrary ports are chosen below the ephemeral range (from 32768 on Linux, 49152 elsewhere). In that range,
 * an outgoing connection could take a stopped member's port or connect to itself.
 */
import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

/** ZooKeeper's default client port. */
export const defaultClientPort = 2_181;

export const freeRange = { first: 20_000, last: 32_000 } as const;
const portMax = 65_535;
/** Longer than a drill, in which a stopped member must find its ports free again. */
const reservedMs = 30 * 60_000;

/**
 * Returns each preferred port, or the next free port above it; 0 means any port. Returns null if no port is
 * free.
 */
export async function planPorts(
  preferred: readonly number[],
  taken: ReadonlySet<number> = new Set(),
): Promise<readonly number[] | null> {
  const used = new Set(taken);
  const planned: (number | null)[] = [];
  // Assign the available preferred ports first, so that one conflict does not shift the others.
  for (const port of preferred) {
    const isAvailable = port !== 0 && !used.has(port) && (await isFree(port));
    if (isAvailable) used.add(port);
    // Another ensemble could choose this port at random before the member binds it. The member keeps a port
    // that is already reserved, because an earlier start of the same ensemble may have reserved it.
    if (isAvailable && port >= freeRange.first) await reserve(port);
    planned.push(isAvailable ? port : null);
  }
  const ports: number[] = [];
  for (const [index, port] of planned.entries()) {
    const found = port ?? (await nextFree(preferred[index] ?? 0, used));
    if (found === null) return null;
    used.add(found);
    ports.push(found);
  }
  return ports;
}

async function nextFree(preferred: number, used: ReadonlySet<number>): Promise<number | null> {
  const hasNext = preferred > 0 && preferred < portMax;
  const first = hasNext ? preferred + 1 : randomInt(freeRange.first, freeRange.last);
  for (let port = first; port <= portMax; port += 1) {
    if (!used.has(port) && (await reserve(port)) && (await isFree(port))) return port;
  }
  return null;
}

/**
 * Temporarily binds the UDP port of the same number as a cross-process lock. Otherwise ensembles that start
 * concurrently would pick the same ports. Returns false if the port is already reserved.
 */
function reserve(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const holder = createSocket('udp4');
    holder.once('error', ({ code }: NodeJS.ErrnoException) => {
      holder.close();
      resolve(code !== 'EADDRINUSE');
    });
    holder.bind({ port, address: '127.0.0.1', exclusive: true }, () => {
      holder.unref();
      setTimeout(() => holder.close(), reservedMs).unref();
      resolve(true);
    });
  });
}

/** Checks 127.0.0.1 and, if available, ::1, because `localhost` can resolve to either. */
export async function isFree(port: number): Promise<boolean> {
  if (port > portMax) return false;
  if ((await tryListen('127.0.0.1', port)) !== null) return false;
  return (await tryListen('::1', port)) !== 'EADDRINUSE';
}

/** Returns the error code, or null if listening succeeds. */
function tryListen(host: string, port: number): Promise<string | null> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', (failure: NodeJS.ErrnoException) => resolve(failure.code ?? failure.message));
    probe.listen({ host, port, exclusive: true }, () => probe.close(() => resolve(null)));
  });
}
