/** Tests Muster-generated TLS certificates with the Apache Java client (Netty), kazoo and OpenSSL. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createClientCertificate, tlsFiles } from '#control/supervisor/certificates/tls-folder.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { runExternal } from '../testing/external-program.ts';
import { compileJava, findJava } from '../testing/java.ts';
import { findKazoo, kazooCommand } from '../testing/kazoo.ts';

const jars = '/usr/share/java';
const java = findJava();
const netty = readJars().filter((jar) => /^netty-[a-z-]+\.jar$/.test(jar));
const kazoo = findKazoo();
const openssl = spawnSync('openssl', ['version']).status === 0;
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

function readJars(): readonly string[] {
  try {
    return readdirSync(jars);
  } catch {
    // Java is not installed, so its test is skipped.
    return [];
  }
}

describe('TLS client port', () => {
  let supervisor: Supervisor;
  let clientPem: string;
  let port: number;

  beforeAll(async () => {
    const identities = { superSubject: 'CN=root' };
    supervisor = await ensembles.startHealthy({ settings: { clients: { tlsPortBase: 0 }, identities } });
    clientPem = await createClientCertificate(supervisor.dataFolder, 'ann');
    port = supervisor.view().members[0]?.report?.tlsPort ?? 0;
  });

  afterAll(() => ensembles.cleanUp());

  it.skipIf(!java.ok || netty.length === 0)('authenticates the Java client by its certificate', async () => {
    const program = await compileJava('TlsClient', ensembles.folder());
    const { authority } = tlsFiles(supervisor.dataFolder);
    const settings = {
      'client.secure': 'true',
      clientCnxnSocket: 'org.apache.zookeeper.ClientCnxnSocketNetty',
      'ssl.keyStore.location': clientPem,
      'ssl.trustStore.location': authority,
    };
    const args = program.args.map((arg) =>
      arg.includes(`${jars}/zookeeper.jar`) ? [arg, ...netty.map((jar) => join(jars, jar))].join(':') : arg,
    );
    const properties = Object.entries(settings).map(([name, value]) => `-Dzookeeper.${name}=${value}`);
    const ended = await runExternal({ ...program, args: [...properties, ...args, `localhost:${port}`] });
    expect(ended.code, ended.errors).toBe(0);
    expect(ended.lines).toEqual(["acl 'x509,'CN=ann", 'read secret', 'closed']);
  });

  it.skipIf(!kazoo.ok)('authenticates kazoo by its certificate', async () => {
    const { authority } = tlsFiles(supervisor.dataFolder);
    const { connect: plain } = supervisor.view();
    const root = await createClientCertificate(supervisor.dataFolder, 'root');
    const ended = await runExternal(
      kazooCommand('tls', `localhost:${port}`, plain, authority, clientPem, root),
    );
    expect(ended.code, ended.errors).toBe(0);
    expect(ended.lines).toEqual(['acl x509 CN=ann', 'anonymous refused', 'super read secret']);
  });

  it.skipIf(!kazoo.ok)(
    'serves kazoo without a certificate when client authentication is optional',
    async () => {
      const clients = { tlsPortBase: 0, tlsClientAuth: 'want' } as const;
      const lenient = await ensembles.startHealthy({ members: 1, settings: { clients } });
      const servers = `localhost:${lenient.view().members[0]?.report?.tlsPort}`;
      const { authority } = tlsFiles(lenient.dataFolder);
      const ended = await runExternal(kazooCommand('tls-without-certificate', servers, authority));
      expect(ended.code, ended.errors).toBe(0);
      expect(ended.lines).toEqual(['read open', 'no identity']);
    },
  );

  it.skipIf(!openssl)('uses certificates that pass strict OpenSSL verification', () => {
    const { authority, server } = tlsFiles(supervisor.dataFolder);
    const verified = [server, clientPem].map((file) =>
      spawnSync('openssl', ['verify', '-x509_strict', '-CAfile', authority, file], { encoding: 'utf8' }),
    );
    expect(verified.map(({ stdout }) => stdout.trim())).toEqual([`${server}: OK`, `${clientPem}: OK`]);
  });

  it('rejects a client without a certificate', async () => {
    const socket = connect({ port, rejectUnauthorized: false });
    const response = await new Promise<string>((resolve) => {
      socket.once('secureConnect', () => socket.write('ruok'));
      socket.once('data', (bytes) => resolve(bytes.toString()));
      socket.once('error', () => resolve('refused'));
      socket.once('close', () => resolve('refused'));
    });
    expect(response).toBe('refused');
  });
});
