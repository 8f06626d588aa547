/** A home with one saved connection, and what that connection may have observed. */
import type { ConnectionView } from '#api/remote/connections.ts';
import { writeEvidence } from '../../diagnosis/testing/outages.ts';
import { type Observation, ObservationRecord } from '../observation-record.ts';

export const observationAt = (zxid: string, atMs = 200_000): Observation => ({
  atMs,
  zxid,
  znodes: 358,
  ephemerals: null,
  sample: [],
});

export const lossAfter = (before: Observation, isRestore = false) => ({
  report: {
    measure: 'zxid' as const,
    from: before.zxid,
    to: '0x100000001',
    atMs: before.atMs + 1_000,
    isRestore,
    before: { atMs: before.atMs, znodes: before.znodes },
  },
  before,
});

export async function savedConnection(settings: Partial<ConnectionView> = {}) {
  const connection: ConnectionView = {
    id: 'c',
    name: 'orders',
    servers: '127.0.0.1:1,127.0.0.1:2,127.0.0.1:3',
    environment: 'production',
    protection: 'readOnly',
    tls: null,
    login: null,
    ...settings,
  };
  const connections = JSON.stringify({ format: 1, connections: [connection] });
  const home = writeEvidence({ 'connections.json': connections });
  return { home, connection, record: await ObservationRecord.open(home, connection) };
}
