/** Allocates the ports of the servers and of the proxies between them, and stores them in `zookeeper.json`. */

import { join } from 'node:path';
import { z } from 'zod';
import { assert } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { MemberRecord } from '#control/supervisor/ensemble-file.ts';
import type { StartError } from '#control/supervisor/failures.ts';
import { planPorts } from '#control/supervisor/ports.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import { zookeeperErrors } from '#i18n/messages/zookeeper.en.ts';
import { serverPortsKind } from '#migrations/data-folder.ts';

const portsFile = z.object({ ports: z.record(z.string(), z.number().int()) });

/** Only the data folder of the ZooKeeper engine has this file. */
export const portsFileOf = (dataFolder: string): string => join(dataFolder, 'zookeeper.json');

/** `quorum` carries proposals between a follower and the leader, and `election` carries votes. */
export type PeerChannel = 'quorum' | 'election';
export const peerChannels: readonly PeerChannel[] = ['quorum', 'election'];

export class ServerPorts {
  readonly byName: Readonly<Record<string, number>>;

  constructor(ports: Readonly<Record<string, number>>) {
    this.byName = ports;
  }

  get ids(): readonly number[] {
    return [...new Set(Object.keys(this.byName).map((name) => Number.parseInt(name, 10)))];
  }

  /** The port that the server listens on. */
  server(id: number, channel: PeerChannel | 'client' | 'admin'): number {
    return this.#get(`${id} ${channel}`);
  }

  /** The port on which server `from` reaches server `to`: a proxy's, unless they are the same server. */
  link(from: number, to: number, channel: PeerChannel): number {
    return from === to ? this.server(to, channel) : this.#get(`${from}>${to} ${channel}`);
  }

  #get(name: string): number {
    const port = this.byName[name];
    assert(port !== undefined, 'the port is not allocated', { name });
    return port;
  }
}

/** The result has no ports before the first allocation. */
export function readPorts(dataFolder: string): Result<ServerPorts, StartError> {
  const read = readJson(portsFileOf(dataFolder), { ...serverPortsKind, schema: portsFile });
  return read.ok
    ? ok(new ServerPorts(read.value?.ports ?? {}))
    : fail(zookeeperErrors.portsUnreadable({ reason: read.error.what }));
}

/**
 * Keeps the stored ports where they are free. `replacePorts` receives the others, from old to new, before they are
 * stored. Throws if a file cannot be written.
 */
export async function allocatePorts(
  { dataFolder, members }: { readonly dataFolder: string; readonly members: readonly MemberRecord[] },
  replacePorts: (replaced: ReadonlyMap<number, number>) => void,
): Promise<Result<ServerPorts, StartError>> {
  const read = readPorts(dataFolder);
  if (!read.ok) return read;
  const stored = read.value.byName;
  const names = members.flatMap(({ id: from }) => [
    `${from} client`,
    `${from} election`,
    ...members.flatMap(({ id: to }) =>
      to === from ? [] : peerChannels.map((name) => `${from}>${to} ${name}`),
    ),
  ]);
  const planned = await planPorts(
    names.map((name) => stored[name] ?? 0),
    new Set(members.flatMap(({ clientPort, peerPort, adminPort }) => [clientPort, peerPort, adminPort])),
  );
  if (planned === null) return fail(zookeeperErrors.noPorts());
  const ports: Record<string, number> = Object.fromEntries([
    ...names.map((name, index) => [name, planned[index]]),
    ...members.map(({ id, peerPort }) => [`${id} quorum`, peerPort]),
    ...members.map(({ id, adminPort }) => [`${id} admin`, adminPort]),
  ]);
  const pairs = Object.entries(stored).map(([name, before]) => [before, ports[name] ?? before] as const);
  replacePorts(new Map(pairs.filter(([before, after]) => before !== after)));
  writeJson(portsFileOf(dataFolder), serverPortsKind, { ports });
  return ok(new ServerPorts(ports));
}
