/** A row of the record of requests, for tests. */
import type { RequestRow } from '../traffic/requests.ts';

export const sampleRow = (changes: Partial<RequestRow> = {}): RequestRow => ({
  id: 1,
  isListed: true,
  client: { id: 1, name: 'orders-2', role: 'application', process: { pid: 52, program: 'orders.py' } },
  session: '7',
  member: 1,
  address: '127.0.0.1:50000',
  operation: 'getData',
  path: '/config',
  watch: false,
  result: 'ok',
  count: 1,
  atMs: 0,
  untilMs: 0,
  durationMs: 2,
  durationMaxMs: 2,
  requestBytes: 20,
  replyBytes: 90,
  ...changes,
});
