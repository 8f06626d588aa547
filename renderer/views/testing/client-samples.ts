/** Samples of the clients of a local ensemble and of their requests. */
import type { ClientReference, ClientView, FiredWatchView } from '#api/traffic/clients.ts';
import type { RequestRow } from '#api/traffic/requests.ts';
import { noon } from '#renderer/store/testing/samples.ts';

export const orders: ClientReference = {
  id: 1,
  name: 'orders-2',
  role: 'application',
  process: { pid: 5293, program: 'orders.py' },
};

export function sampleClient(changed: Partial<ClientView> = {}): ClientView {
  return {
    ...orders,
    state: 'connected',
    sessions: [{ id: String(2 ** 32 + (changed.id ?? orders.id)), member: 1, address: '127.0.0.1:4242' }],
    ended: null,
    sinceMs: noon,
    perSecond: 0,
    requests: 0,
    failures: 0,
    notifications: 0,
    pings: 0,
    watches: 0,
    ephemerals: 0,
    locks: [],
    ...changed,
  };
}

export function sampleFiredWatch(changed: Partial<FiredWatchView> = {}): FiredWatchView {
  return {
    client: orders,
    session: '4294967297',
    path: '/config',
    kind: 'data',
    event: 'nodeDataChanged',
    firedAtMs: noon,
    setAgainAtMs: null,
    missed: 1,
    isLowerBound: false,
    text: 'not set again, has missed 1 change',
    ...changed,
  };
}

/** The row with the id n is n seconds after noon. */
export function sampleRequest(id: number, changed: Partial<RequestRow> = {}): RequestRow {
  return {
    id,
    isListed: true,
    client: orders,
    session: '4294967297',
    member: 1,
    address: '127.0.0.1:4242',
    operation: 'getData',
    path: '/config',
    watch: false,
    result: 'ok',
    count: 1,
    atMs: noon + id * 1_000,
    untilMs: noon + id * 1_000,
    durationMs: 2,
    durationMaxMs: 2,
    requestBytes: 20,
    replyBytes: 90,
    ...changed,
  };
}
