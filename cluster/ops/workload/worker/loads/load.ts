/** Generates abusive client traffic (fault F25) until it is stopped or its feature flag is turned off. */
import type { LoadFault } from '../../../../api/faults.ts';
import type { Stop } from '../../../../base/scope.ts';
import { createZkClient, type ZkClient } from '../../../../client/client.ts';
import { znodesOfLoad } from '../../../../fault/load-znodes.ts';
import { deleteTree } from '../delete-tree.ts';
import { atRate } from '../pace.ts';
import { Flag } from './flag.ts';
import { impatienceMs, storms } from './storms.ts';

const requestTimeoutMs = 5_000;
/** Concurrent operations per client. More would only queue in the client. */
const actsMax = 10;
const growPeriodMs = 1_000;
const crowdMax = 64;

export interface Load {
  setServers(servers: string): void;
  /** Closes the clients and leaves their znodes. */
  stop(): Promise<void>;
}

export function beginLoad(load: LoadFault, servers: string): Load {
  const count = load.how === 'deleteTree' ? 1 : load.clients;
  const open = () => createZkClient({ servers, requestTimeoutMs, onExpiry: 'renew' });
  const [keeper, ...clients] = [open(), ...Array.from({ length: count }, open)];
  const flag = new Flag(keeper, load.flag);
  const stop =
    load.how === 'deleteTree'
      ? deleteOnce(load, { clients, flag })
      : rage({ ...load, how: load.how }, { clients, keeper, flag });
  return {
    setServers: (text) => {
      for (const client of [keeper, ...clients]) client.setServers(text);
    },
    async stop() {
      flag.stop();
      stop();
      // Requests in flight may still complete, but they create no new znodes.
      await Promise.all([keeper, ...clients].map((client) => client.close()));
    },
  };
}

function rage(
  load: LoadFault & { readonly how: keyof typeof storms },
  parts: {
    readonly clients: readonly ZkClient[];
    readonly keeper: ZkClient;
    readonly flag: Flag;
  },
): Stop {
  const { clients, keeper, flag } = parts;
  const [parent = '/', ...znodes] = znodesOfLoad(load);
  for (const path of [parent, ...znodes]) void keeper.create({ path });
  const act = storms[load.how](znodes, clients);
  const underWay = new Map<ZkClient, number>();
  const crowd = new Crowd();
  let number = 0;
  const begin = (): void => {
    const client = clients[number % clients.length];
    number += 1;
    const most = actsMax * crowd.size;
    const busy = client === undefined ? most : (underWay.get(client) ?? 0);
    if (client === undefined || busy >= most || !flag.isOn) return;
    underWay.set(client, busy + 1);
    const begunMs = performance.now();
    void act(client, number).then(() => {
      underWay.set(client, (underWay.get(client) ?? 1) - 1);
      crowd.answered(performance.now() - begunMs);
    });
  };
  const stops = [
    atRate(load.perSecond, {
      begin: () => {
        for (let one = 0; one < crowd.size; one += 1) begin();
      },
    }),
    load.grows ? crowd.grow() : () => undefined,
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

/** The factor by which a growing load exceeds its initial rate. */
class Crowd {
  size = 1;
  #inTime = 0;
  #late = 0;

  answered(tookMs: number): void {
    if (tookMs < impatienceMs) this.#inTime += 1;
    else this.#late += 1;
  }

  /** Doubles the factor every second while most responses arrive in time. */
  grow(): Stop {
    const timer = setInterval(() => {
      if (this.#inTime > this.#late) this.size = Math.min(crowdMax, this.size * 2);
      this.#inTime = 0;
      this.#late = 0;
    }, growPeriodMs);
    return () => clearInterval(timer);
  }
}

/** Deletes the subtree as soon as the flag is on. */
function deleteOnce(
  { path, perSecond }: LoadFault,
  { clients: [client], flag }: { readonly clients: readonly ZkClient[]; readonly flag: Flag },
): Stop {
  const timer = setInterval(() => {
    if (!flag.isOn || client === undefined) return;
    clearInterval(timer);
    void deleteTree(client, path, perSecond);
  }, 10);
  return () => clearInterval(timer);
}
