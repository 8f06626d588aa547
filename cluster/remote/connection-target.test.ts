import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { afterAll, expect, it } from 'vitest';
import { inEnglish } from '../base/testing/in-english.ts';
import { connectionTarget } from './connection-target.ts';

const folder = mkdtempSync(join(tmpdir(), 'muster-tls-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const certificateFile = file('certificate.pem', rootCertificates[0] ?? '');
const binary = file('client.p12', privateKey.export({ type: 'pkcs8', format: 'der' }));
const encrypted = file(
  'key.pem',
  privateKey.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'secret' }),
);

function resolveWith(files: object) {
  const tls = { caFile: null, certificateFile: null, keyFile: null, verifiesHost: true, ...files };
  return connectionTarget(
    { name: 'a', servers: '127.0.0.1:1', environment: 'staging', protection: 'off', login: null, tls },
    null,
  );
}

it.each([
  ['a binary keystore', { certificateFile: binary }],
  ['a binary truststore', { caFile: binary }],
  ['an encrypted key', { certificateFile, keyFile: encrypted }],
  ['a certificate without a key', { certificateFile }],
])('refuses %s and explains the conversion', (_, files) => {
  expect(inEnglish(resolveWith(files))).toMatchObject({
    error: { todo: expect.stringContaining('openssl pkcs12') },
  });
});

it('accepts a CA in PEM format', () => {
  expect(resolveWith({ caFile: certificateFile }).ok).toBe(true);
});
