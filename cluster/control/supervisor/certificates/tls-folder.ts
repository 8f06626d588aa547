/** Manages the CA, server and client certificates in the data folder's `tls/`. Only the owner can read them. */
import { createPrivateKey, createPublicKey, X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorText, LocalizedError } from '#i18n/error.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { supervisorMessages } from '#i18n/messages/supervisor.en.ts';
import { keepInvalidFile } from '../file-warnings.ts';
import type { Identity, issueIdentity } from './issue.ts';

const authorityDays = 3_650;
const certificateDays = 825;
/** A certificate is renewed when it expires within this many days. */
const remainingDaysMin = 30;

export interface TlsFiles {
  /** The CA certificate that clients must trust. */
  readonly authority: string;
  /** The members' key and certificate. */
  readonly server: string;
}

export function tlsFiles(dataFolder: string): TlsFiles {
  const folder = join(dataFolder, 'tls');
  return { authority: join(folder, 'ca.pem'), server: join(folder, 'server.pem') };
}

/** Creates or renews the files if they are missing or about to expire. */
export async function prepareTls(dataFolder: string): Promise<TlsFiles> {
  await prepareAuthority(dataFolder);
  return tlsFiles(dataFolder);
}

/** Writes a client key and certificate for `CN=name`, replacing any existing file, and returns the path. */
export async function createClientCertificate(dataFolder: string, name: string): Promise<string> {
  const authority = await prepareAuthority(dataFolder);
  const file = join(dataFolder, 'tls', `client-${name}.pem`);
  writeIdentity(file, await issue({ name, purpose: 'client', days: certificateDays }, authority));
  return file;
}

/** All writes follow the last `await`, so that concurrent calls leave a consistent set of files. */
async function prepareAuthority(dataFolder: string): Promise<Identity> {
  const files = tlsFiles(dataFolder);
  const keyFile = join(dataFolder, 'tls', 'ca-key.pem');
  const existing = readAuthority(keyFile, files.authority);
  if (existing !== null && isFresh(files.server, existing)) return existing;
  const request = { name: 'Muster authority', purpose: 'authority', days: authorityDays } as const;
  const authority = existing ?? (await issue(request, null));
  const server = await issue({ name: 'localhost', purpose: 'server', days: certificateDays }, authority);
  mkdirSync(join(dataFolder, 'tls'), { recursive: true, mode: 0o700 });
  if (existing === null) {
    for (const file of [keyFile, files.authority].filter(existsSync))
      keepInvalidFile(file, { kind: 'invalid', what: supervisorMessages.authorityReplaced });
    writeSecret(keyFile, authority.key);
    writeSecret(files.authority, authority.certificate);
  }
  writeIdentity(files.server, server);
  return authority;
}

/** Imported lazily because the X.509 library is large and rarely needed. */
async function issue(...request: Parameters<typeof issueIdentity>): Promise<Identity> {
  const { issueIdentity } = await import('./issue.ts');
  return issueIdentity(...request);
}

function readAuthority(keyFile: string, certificateFile: string): Identity | null {
  if (!existsSync(keyFile) || !existsSync(certificateFile)) return null;
  parseFile(keyFile, createPrivateKey);
  const authority = {
    key: readFileSync(keyFile, 'utf8'),
    certificate: readFileSync(certificateFile, 'utf8'),
  };
  return isFresh(certificateFile, authority) ? authority : null;
}

/** Key and certificate in one file, as Java, OpenSSL and Node read it. */
function writeIdentity(file: string, { key, certificate }: Identity): void {
  writeSecret(file, key + certificate);
}

function writeSecret(file: string, text: string): void {
  writeFileSync(file, text, { mode: 0o600 });
}

function isFresh(file: string, signedBy: Identity): boolean {
  if (!existsSync(file)) return false;
  const certificate = parseFile(file, (bytes) => new X509Certificate(bytes));
  if (!certificate.verify(createPublicKey(createPrivateKey(signedBy.key)))) return false;
  return Date.parse(certificate.validTo) - Date.now() > remainingDaysMin * 24 * 60 * 60 * 1_000;
}

/** Throws an error that names the file, which the errors of OpenSSL do not. */
function parseFile<Value>(file: string, parse: (bytes: Buffer) => Value): Value {
  try {
    return parse(readFileSync(file));
  } catch (failure) {
    throw new LocalizedError(serverMessages.unreadableFile({ file, problem: errorText(failure) }));
  }
}
