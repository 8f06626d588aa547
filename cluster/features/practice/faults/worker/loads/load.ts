/** Generates abusive client traffic (fault F25) until it is stopped or its feature flag is turned off. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { LoadFault } from '#api/faults/kinds/load.ts';
import type { Stop } from '#base/scope.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { znodesOfLoad } from '#engine/fault-injection/load-znodes.ts';
import { deleteTree } from '#features/shared/workload/delete-tree.ts';
import { runAtRate } from '#features/shared/workload/worker/fixed-rate.ts';
import { retryTimeoutMs, storms } from './storms.ts';
import { writers } from './writers.ts';

const pollIntervalMs = 250;

/** Polls a feature flag stored in a znode. The last known value is kept while reads fail. */
class FeatureFlag {
  #isOn = false;
  #stopped = false;

  /** A null `path` means always on. */
  constructor(client: ZkClient, path: string | null) {
    if (path === null) this.#isOn = true;
    else void this.#poll(client, path);
  }

  get isOn(): boolean {
    return this.#isOn && !this.#stopped;
  }

  stop(): void {
    this.#stopped = true;
  }

  async #poll(client: ZkClient, path: string): Promise<void> {
    while (!this.#stopped) {
      const read = await client.getData(path);
      if (read.ok) this.#isOn = Buffer.from(read.value.data).toString().trim() === 'on';
      else if (read.error.code === 'noNode') this.#isOn = false;
      await sleep(pollIntervalMs);
    }
  }
}

const requestTimeoutMs = 5_000;
/** Concurrent operations per client. More would only queue in the client. */
const inFlightMax = 10;
const growPeriodMs = 1_000;
const multiplierMax = 64;
const flagPollMs = 10;

export interface Load {
  /** The current clients. */
  clients(): readonly ZkClient[];
  setServers(servers: string): void;
  /** Closes the clients and leaves their znodes. */
  stop(): Promise<void>;
}

export function runLoad(load: LoadFault, servers: string): Load {
  if (load.mode === 'holdConnections') return holdConnections(load, servers);
  if (load.mode === 'growTree' || load.mode === 'publish')
    return runWriter({ ...load, mode: load.mode }, servers);
  const count = load.mode === 'deleteTree' ? 1 : load.clients;
  const open = () => createZkClient({ role: 'load', servers, requestTimeoutMs, onExpiry: 'renew' });
  const [controlClient, ...clients] = [open(), ...Array.from({ length: count }, open)];
  const flag = new FeatureFlag(controlClient, load.flag);
  const stop =
    load.mode === 'deleteTree'
      ? deleteOnce(load, { clients, flag })
      : startStorm({ ...load, mode: load.mode }, { clients, controlClient, flag });
  return {
    clients: () => [controlClient, ...clients],
    setServers: (text) => {
      for (const client of [controlClient, ...clients]) client.setServers(text);
    },
    async stop() {
      flag.stop();
      stop();
      // Requests in flight may still complete, but they create no new znodes.
      await Promise.all([controlClient, ...clients].map((client) => client.close()));
    },
  };
}

/** `publish` has one client for each server, and these stay with their servers. */
function runWriter(load: LoadFault & { readonly mode: keyof typeof writers }, servers: string): Load {
  const open = (list: string) =>
    createZkClient({ role: 'load', servers: list, requestTimeoutMs, onExpiry: 'renew' });
  const controlClient = open(servers);
  const clients = load.mode === 'publish' ? servers.split(',').map(open) : [];
  const flag = new FeatureFlag(controlClient, load.flag);
  const stopping = new AbortController();
  void writers[load.mode](load, { clients, controlClient, flag, signal: stopping.signal });
  return {
    clients: () => [controlClient, ...clients],
    setServers: (text) => controlClient.setServers(text),
    async stop() {
      flag.stop();
      stopping.abort();
      await Promise.all([controlClient, ...clients].map((client) => client.close()));
    },
  };
}

/** Keeps idle sessions open, like an application that leaks them. They reconnect after a disconnect. */
function holdConnections(load: LoadFault, initialServers: string): Load {
  let servers = initialServers;
  const open = () => createZkClient({ role: 'load', servers, requestTimeoutMs, onExpiry: 'renew' });
  // Without a flag there is no control connection, so that exactly `clients` connections are open.
  const controlClient = load.flag === null ? null : open();
  const flag = controlClient === null ? null : new FeatureFlag(controlClient, load.flag);
  const clients: ZkClient[] = [];
  const closeClients = () => Promise.all(clients.splice(0).map((client) => client.close()));
  const timer = setInterval(() => {
    if (flag?.isOn === false) void closeClients();
    else if (clients.length === 0) clients.push(...Array.from({ length: load.clients }, open));
  }, flagPollMs);
  return {
    clients: () => clients,
    setServers: (text) => {
      servers = text;
      for (const client of [controlClient, ...clients]) client?.setServers(text);
    },
    async stop() {
      clearInterval(timer);
      flag?.stop();
      await Promise.all([closeClients(), controlClient?.close()]);
    },
  };
}

function startStorm(
  load: LoadFault & { readonly mode: keyof typeof storms },
  context: {
    readonly clients: readonly ZkClient[];
    readonly controlClient: ZkClient;
    readonly flag: FeatureFlag;
  },
): Stop {
  const { clients, controlClient, flag } = context;
  const [parent = '/', ...znodes] = znodesOfLoad(load);
  for (const path of [parent, ...znodes]) void controlClient.create({ path });
  const operation = storms[load.mode](znodes, clients, load);
  const inFlight = new Map<ZkClient, number>();
  const multiplier = new LoadMultiplier();
  let number = 0;
  const startOperation = (): void => {
    const client = clients[number % clients.length];
    number += 1;
    const limit = inFlightMax * multiplier.factor;
    const busy = client === undefined ? limit : (inFlight.get(client) ?? 0);
    if (client === undefined || busy >= limit || !flag.isOn) return;
    inFlight.set(client, busy + 1);
    const startedMs = performance.now();
    void operation(client, number).then(() => {
      inFlight.set(client, (inFlight.get(client) ?? 1) - 1);
      multiplier.recordLatency(performance.now() - startedMs);
    });
  };
  const stops = [
    runAtRate(load.perSecond, {
      start: () => {
        for (let index = 0; index < multiplier.factor; index += 1) startOperation();
      },
    }),
    load.rampUp ? multiplier.grow() : () => undefined,
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

/** The factor by which a growing load exceeds its initial rate. */
class LoadMultiplier {
  factor = 1;
  #inTime = 0;
  #late = 0;

  recordLatency(tookMs: number): void {
    if (tookMs < retryTimeoutMs) this.#inTime += 1;
    else this.#late += 1;
  }

  /** Doubles the factor every second while most responses arrive in time. */
  grow(): Stop {
    const timer = setInterval(() => {
      if (this.#inTime > this.#late) this.factor = Math.min(multiplierMax, this.factor * 2);
      this.#inTime = 0;
      this.#late = 0;
    }, growPeriodMs);
    return () => clearInterval(timer);
  }
}

/** Deletes the subtree as soon as the flag is on. */
function deleteOnce(
  { path, perSecond }: LoadFault,
  { clients: [client], flag }: { readonly clients: readonly ZkClient[]; readonly flag: FeatureFlag },
): Stop {
  const timer = setInterval(() => {
    if (!flag.isOn || client === undefined) return;
    clearInterval(timer);
    void deleteTree(client, path, perSecond);
  }, flagPollMs);
  return () => clearInterval(timer);
}
