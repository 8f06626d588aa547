import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { isFree, planPorts } from './ports.ts';

const holders: Server[] = [];
afterEach(() => {
  for (const holder of holders.splice(0)) holder.close();
});

async function occupy(port: number, host = '127.0.0.1'): Promise<void> {
  const holder = createServer().listen(port, host);
  holders.push(holder);
  await once(holder, 'listening');
}

/** Other tests hold the UDP port of each port that `planPorts` gave them, even if nothing listens on it. */
function isUnreserved(port: number): Promise<boolean> {
  const probe = createSocket('udp4');
  return new Promise((resolve) => {
    probe.once('error', () => probe.close(() => resolve(false)));
    probe.bind({ port, address: '127.0.0.1', exclusive: true }, () => probe.close(() => resolve(true)));
  });
}

/** Returns the first of `count` consecutive free ports. */
async function findFreeRange(count: number): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt += 1) {
    const first = (await planPorts([0]))?.[0] ?? 0;
    const following = Array.from({ length: count - 1 }, (_, index) => first + 1 + index);
    const free = await Promise.all(following.flatMap((port) => [isFree(port), isUnreserved(port)]));
    if (free.every(Boolean)) return first;
  }
  throw new Error('no consecutive free ports found');
}

describe('planPorts', () => {
  it('uses the preferred ports if they are free', async () => {
    const base = await findFreeRange(3);
    expect(await planPorts([base, base + 1, base + 2])).toEqual([base, base + 1, base + 2]);
  });

  it('moves only the member whose port is in use, to the next free one', async () => {
    const base = await findFreeRange(4);
    await occupy(base);
    expect(await planPorts([base, base + 1, base + 2])).toEqual([base + 3, base + 1, base + 2]);
  });

  it('skips a port that is in use on ::1', async () => {
    const base = await findFreeRange(2);
    await occupy(base, '::1');
    expect(await planPorts([base])).toEqual([base + 1]);
  });

  it('gives concurrent callers different ports', async () => {
    const base = await findFreeRange(3);
    await occupy(base);
    const found = await Promise.all([planPorts([base]), planPorts([base])]);
    expect(found.flat().sort()).toEqual([base + 1, base + 2]);
  });

  it('does not choose a port that a reopened ensemble has kept but not yet bound', async () => {
    const base = await findFreeRange(3);
    await occupy(base);
    expect(await planPorts([base + 1])).toEqual([base + 1]);
    expect(await planPorts([base])).toEqual([base + 2]);
  });

  it('replaces a preferred port above 65535', async () => {
    const [, second = 0] = (await planPorts([65_535, 65_536])) ?? [];
    expect(second).toBeGreaterThan(0);
    expect(second).toBeLessThan(65_535);
  });

  it('avoids duplicate and excluded ports', async () => {
    const base = await findFreeRange(4);
    expect(await planPorts([base, base, base], new Set([base + 1]))).toEqual([base, base + 2, base + 3]);
  });

  it('stays below the ephemeral port range by default', async () => {
    for (const port of (await planPorts(Array(7).fill(0))) ?? []) {
      expect(port).toBeGreaterThanOrEqual(20_000);
      expect(port).toBeLessThan(32_768);
    }
  });
});
