/** Generates a CA, a server identity and a client identity with `openssl`. */

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { quickStartFlags } from '#client/testing/real-server.ts';

export const hasCertificateTools = ['openssl', 'keytool'].every(
  (tool) => spawnSync('which', [tool]).status === 0,
);

/** The folder holds `NAME.pem`, `NAME.key` and `NAME-bundle.pem`. The server's only name is `localhost`. */
export function createCertificates() {
  const folder = mkdtempSync(join(tmpdir(), 'muster-certificates-'));
  const path = (name: string): string => join(folder, name);
  const run = (tool: string, args: readonly string[]): void =>
    void execFileSync(tool, args, { cwd: folder, stdio: 'pipe' });
  const openssl = (line: string): void => run('openssl', line.split(' '));
  const keytool = (line: string): void =>
    run('keytool', [...quickStartFlags.map((flag) => `-J${flag}`), ...line.split(' '), '-noprompt']);
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2';
  openssl(`${request} -subj /CN=ca -keyout ca.key -out ca.pem`);
  for (const [name, alternativeName] of [
    ['server', 'DNS:localhost'],
    ['client', 'IP:127.0.0.1'],
  ]) {
    const extensions = `-addext basicConstraints=CA:FALSE -addext subjectAltName=${alternativeName}`;
    openssl(
      `${request} -subj /CN=${name} -CA ca.pem -CAkey ca.key ${extensions} -keyout ${name}.key -out ${name}.pem`,
    );
    const parts = [`${name}.key`, `${name}.pem`].map((file) => readFileSync(path(file), 'utf8'));
    writeFileSync(path(`${name}-bundle.pem`), parts.join(''));
  }
  return { folder, path, openssl, keytool };
}
