import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer, type TlsOptions } from 'node:tls';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ok } from '../../../../base/result.ts';
import { issueIdentity } from '../../../../control/supervisor/certificates/issue.ts';
import { sampleMember } from '../repair-plan/testing/sample-situation.ts';
import { findLostAccess, probeAccess } from './client-access.ts';

const authority = await issueIdentity({ name: 'ca', purpose: 'authority', days: 1 }, null);
const { key, certificate: cert } = await issueIdentity(
  { name: 'localhost', purpose: 'server', days: 1 },
  authority,
);
const site = { ...sampleMember(1).site, secureClient: { host: 'localhost', port: '2281', isOnly: true } };
const mutual = { requestCert: true, rejectUnauthorized: true };

async function probe(options: TlsOptions) {
  const server = createServer({ key, cert, ...options }, (socket) =>
    socket.on('error', () => socket.destroy()).once('data', () => socket.end('Mode: leader\n')),
  );
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return probeAccess({
    site,
    connection: undefined,
    host: { forward: async () => ok({ address, close: vi.fn() }) },
  });
}

it.each<[string, TlsOptions, TlsOptions, RegExp]>([
  ['no change', mutual, mutual, /^$/],
  [
    'a lost key, although it has no certificate itself',
    mutual,
    { key: undefined, cert: undefined },
    /TLS 1.2.*TLS 1.3/,
  ],
  ['a dropped version', mutual, { ...mutual, minVersion: 'TLSv1.3' }, /^On port 2281 of zk-1, .* TLS 1.2.$/],
  ['a new demand for a certificate', {}, mutual, /get a response over TLS.$/],
])('reports what clients lose with %s', async (_, old, changed, expected) => {
  const before = await probe(old);
  const lost = await findLostAccess('zk-1', before.ok ? before.value : expect.fail(), () => probe(changed));
  expect(lost.map(({ text }) => text).join(' ')).toMatch(expected);
});

it('takes one failed probe for no loss', async () => {
  const before = [{ port: '2181', isSaved: false, stage: 'read' } as const];
  expect(
    await findLostAccess('zk-1', before, vi.fn().mockResolvedValueOnce(ok([])).mockResolvedValue(ok(before))),
  ).toEqual([]);
});
