import 'reflect-metadata';
import { KeyObject, webcrypto, X509Certificate } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  BasicConstraintsExtension,
  SubjectKeyIdentifierExtension,
  X509CertificateGenerator,
} from '@peculiar/x509';
import { afterEach, describe, expect, it } from 'vitest';
import { createClientCertificate, prepareTls, tlsFiles } from './tls-folder.ts';

const folders: string[] = [];
afterEach(() => {
  for (const createFolder of folders.splice(0)) rmSync(createFolder, { recursive: true, force: true });
});

function createFolder(): string {
  const path = mkdtempSync(join(tmpdir(), 'muster-tls-'));
  folders.push(path);
  return path;
}

const certificateIn = (file: string) => new X509Certificate(readFileSync(file));

describe('ensemble certificates', () => {
  it('are issued by the ensemble CA for localhost and named clients', async () => {
    const data = createFolder();
    const { authority, server } = await prepareTls(data);
    const ca = certificateIn(authority);
    const serverCertificate = certificateIn(server);
    const client = certificateIn(await createClientCertificate(data, 'ann'));
    expect(
      [ca, serverCertificate, client].map(
        (certificate) => certificate.checkIssued(ca) && certificate.verify(ca.publicKey),
      ),
    ).toEqual([true, true, true]);
    expect([ca.ca, serverCertificate.ca, client.ca]).toEqual([true, false, false]);
    expect([
      serverCertificate.checkHost('localhost'),
      serverCertificate.checkIP('127.0.0.1'),
      serverCertificate.checkIP('::1'),
    ]).not.toContain(undefined);
    expect(client.subject).toBe('CN=ann');
  });

  it('are readable only by their owner', { tags: ['posix'] }, async () => {
    const data = createFolder();
    await createClientCertificate(data, 'ann');
    const modes = readdirSync(join(data, 'tls')).map(
      (file) => statSync(join(data, 'tls', file)).mode & 0o777,
    );
    expect(modes).toEqual([0o600, 0o600, 0o600, 0o600]);
  });

  it('are reused, and regenerated when the CA is missing', async () => {
    const data = createFolder();
    const { server, authority } = await prepareTls(data);
    const before = readFileSync(server, 'utf8');
    await prepareTls(data);
    expect(readFileSync(server, 'utf8')).toBe(before);
    const key = readFileSync(join(data, 'tls/ca-key.pem'), 'utf8');
    writeFileSync(authority, 'truncated');
    await expect(prepareTls(data)).rejects.toThrow(`Cannot read ${authority}`);
    rmSync(authority);
    await prepareTls(data);
    expect(readFileSync(join(data, 'tls/ca-key.pem.invalid'), 'utf8')).toBe(key);
    expect(readFileSync(server, 'utf8')).not.toBe(before);
    expect(certificateIn(server).verify(certificateIn(authority).publicKey)).toBe(true);
  });

  it('are signed by an existing CA regardless of its key identifier', async () => {
    const data = createFolder();
    const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
    const keys = await webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
    const extensions = [new BasicConstraintsExtension(true), new SubjectKeyIdentifierExtension('0102')];
    const name = 'CN=Earlier authority';
    const existing = await X509CertificateGenerator.createSelfSigned({ name, keys, extensions });
    mkdirSync(join(data, 'tls'));
    writeFileSync(
      join(data, 'tls/ca-key.pem'),
      KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }),
    );
    writeFileSync(join(data, 'tls/ca.pem'), existing.toString('pem'));
    const client = certificateIn(await createClientCertificate(data, 'ann'));
    const { authority, server } = tlsFiles(data);
    expect(readFileSync(authority, 'utf8')).toBe(existing.toString('pem'));
    expect(
      [client, certificateIn(server)].map((certificate) => certificate.checkIssued(certificateIn(authority))),
    ).toEqual([true, true]);
  });
});
