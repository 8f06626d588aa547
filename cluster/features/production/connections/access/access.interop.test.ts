import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { formatServer } from '#base/connect-string.ts';
import { Scope } from '#base/scope.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { createZkClient } from '#client/client.ts';
import { sendFourLetterWord } from '#client/four-letter-word.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { selectedRelease } from '#client/testing/selected-release.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { runAdminCommand } from '#features/production/remote/monitoring/admin-server.ts';
import { openEnsemble } from '#features/production/remote/testing/open-ensemble.ts';
import { type ConnectionSecrets, openTarget } from '../connection-target.ts';
import { createCertificates, hasCertificateTools } from './testing/certificates.ts';
import { hasSshd, startSshd, type TestSshd } from './testing/sshd.ts';

/** The manifest of Debian's jar omits Netty modules that TLS requires. */
const classPath = [
  'zookeeper',
  'servlet-api',
  'netty-codec',
  'netty-resolver',
  'netty-transport-native-unix-common',
]
  .map((name) => `/usr/share/java/${name}.jar`)
  .join(':');
const poll = { timeout: 30_000, interval: 50 };

describe.skipIf(!findApache().ok || !hasSshd || !hasCertificateTools)('access to Apache ZooKeeper', () => {
  let files: ReturnType<typeof createCertificates>;
  let apache: ApacheEnsemble;
  let sshd: TestSshd;
  let securePort: number;
  const scope = new Scope();

  beforeAll(async () => {
    files = createCertificates();
    files.openssl('pkcs12 -export -in client.pem -inkey client.key -passout pass:secret -out client.p12');
    files.openssl('pkcs12 -export -nokeys -in ca.pem -passout pass:trusted -out trust.p12');
    // The server's certificate comes from an intermediate CA, which the server sends with it.
    const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2';
    files.openssl(`${request} -subj /CN=issuer -CA ca.pem -CAkey ca.key -keyout issuer.key -out issuer.pem`);
    const extensions = '-addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:localhost';
    files.openssl(
      `${request} -subj /CN=server -CA issuer.pem -CAkey issuer.key ${extensions} -keyout server.key -out server.pem`,
    );
    const bundle = ['server.key', 'server.pem', 'issuer.pem'].map((name) => readFileSync(files.path(name)));
    writeFileSync(files.path('server-bundle.pem'), Buffer.concat(bundle));
    const jaas = 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="right"; };';
    writeFileSync(files.path('jaas.conf'), jaas);
    [securePort = 0] = await freePorts(1);
    apache = await startApacheEnsemble({
      members: 1,
      classPath,
      ...selectedRelease,
      configuration: [
        `secureClientPort=${securePort}`,
        'secureClientPortAddress=127.0.0.1',
        'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
        `ssl.keyStore.location=${files.path('server-bundle.pem')}`,
        `ssl.trustStore.location=${files.path('ca.pem')}`,
        'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      ],
      systemProperties: [
        'zookeeper.fips-mode=false',
        `java.security.auth.login.config=${files.path('jaas.conf')}`,
      ],
    });
    sshd = await startSshd();
    vi.stubEnv('PATH', sshd.searchPath);
  });
  afterEach(async () => {
    await scope.close();
    expect(sshd.clientPids()).toEqual([]);
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await Promise.all([apache?.close(), sshd?.close()]);
    rmSync(files.folder, { recursive: true });
  });

  const settings = (change: Partial<ConnectionSettings>): ConnectionSettings => ({
    name: 'a',
    servers: apache.connect,
    environment: 'staging',
    protection: 'off',
    tls: null,
    login: null,
    ...change,
  });

  async function open(change: Partial<ConnectionSettings>, secrets: ConnectionSecrets = { password: null }) {
    const opened = await openTarget(settings(change), secrets);
    if (!opened.ok) throw new Error(String(opened.error.what));
    const { servers, tls, tunnel, clientOptions } = opened.value;
    scope.add(async () => tunnel?.close());
    return {
      target: opened.value,
      tunnel,
      srvr: async (index = 0) =>
        inEnglish(
          await sendFourLetterWord(servers[index] ?? { host: '', port: 0 }, {
            word: 'srvr',
            tls,
            tunnel,
            deadlineMs: 10_000,
          }),
        ),
      connect() {
        const client = createZkClient({
          ...clientOptions,
          servers: servers.map(formatServer).join(','),
          connectTimeoutMs: 10_000,
          requestTimeoutMs: 20_000,
          onExpiry: 'renew',
        });
        scope.add(() => client.close());
        return client;
      },
    };
  }

  /** Any client of this process that was due to retry has done so by then, because all use the same backoff. */
  async function untilAnotherClientHasRetried(): Promise<void> {
    let attempts = 0;
    const server = createServer((socket) => {
      attempts += 1;
      socket.destroy();
    }).listen(0, '127.0.0.1');
    scope.add(() => void server.close());
    await once(server, 'listening');
    const { connect } = await open({ servers: `127.0.0.1:${(server.address() as AddressInfo).port}` });
    void connect().exists('/');
    await expect.poll(() => attempts, poll).toBeGreaterThan(5);
  }

  const openTls = (host: string, change: Partial<ConnectionSettings>, verifiesHost = true) =>
    open(
      {
        servers: `${host}:${securePort}`,
        tls: {
          caFile: files.path('trust.p12'),
          certificateFile: files.path('client.p12'),
          keyFile: null,
          verifiesHost,
        },
        ...change,
      },
      { password: 'right', passphrases: { key: 'secret', trustStore: 'trusted' } },
    );
  const login = { scheme: 'sasl', user: 'ann' } as const;
  const serving = { value: { text: expect.stringContaining('Mode: standalone') } };
  const dropTunnel = () => process.kill(sshd.clientPids()[0] ?? Number.NaN, 'SIGKILL');

  it.each(['', 'bastion', 'jumped'])(
    'logs in with PKCS12 stores and SASL through SSH destination "%s"',
    async (ssh) => {
      const { connect, srvr } = await openTls('localhost', { ssh, login });
      const identities = await connect().whoAmI();
      expect(identities.ok ? identities.value : identities.error).toEqual(
        expect.arrayContaining([
          { scheme: 'sasl', id: 'ann' },
          { scheme: 'x509', id: 'CN=client' },
        ]),
      );
      expect(await srvr()).toMatchObject(serving);
    },
  );

  it('verifies the host name through a tunnel, unless that is turned off', async () => {
    const verifying = await openTls('127.0.0.1', { ssh: 'bastion' });
    expect(await verifying.srvr()).toMatchObject({ error: { problem: 'otherHost' } });
    expect(await (await openTls('127.0.0.1', { ssh: 'bastion' }, false)).srvr()).toMatchObject(serving);
  });

  const tlsWith = (caFile: string, certificateFile: string | null) => ({
    caFile: files.path(caFile),
    certificateFile: certificateFile && files.path(certificateFile),
    keyFile: null,
    verifiesHost: true,
  });

  it.each(['issuer.pem', 'server.pem'])('trusts a store that holds only %s', async (caFile) => {
    const { connect } = await open({
      servers: `localhost:${securePort}`,
      tls: tlsWith(caFile, 'client-bundle.pem'),
    });
    expect(await connect().exists('/')).toMatchObject({ ok: true });
  });

  it.each([
    ['tlsRequired', 'the port requires TLS', true, null, null],
    ['noTls', 'the port does not use TLS', false, 'ca.pem', 'client-bundle.pem'],
    ['noCertificate', 'the server requires a TLS client certificate', true, 'ca.pem', null],
    ['untrusted', 'not signed by a trusted CA', true, 'client.pem', 'client-bundle.pem'],
  ])(
    'recognizes %s in the session and in a poll',
    async (cause, text, isSecurePort, caFile, certificateFile) => {
      const port = isSecurePort ? securePort : apache.servers[0]?.clientPort;
      const tls = caFile === null ? null : tlsWith(caFile, certificateFile);
      const ensemble = openEnsemble({ servers: `localhost:${port}`, tls });
      scope.add(() => ensemble.close());
      scope.add(ensemble.onChange(() => undefined));
      const words = expect.stringContaining(text);
      await expect
        .poll(() => inEnglish(ensemble.session), poll)
        .toEqual({ kind: 'connecting', cause, words });
      await expect.poll(() => inEnglish(ensemble.servers.latest[0]?.state), poll).toMatchObject({ words });
    },
  );

  it('sends a rejected SASL password once, even for later clients', async () => {
    const sessionsCreated = async () =>
      /zk_connection_request_count\t(\d+)/.exec(
        await fourLetterWord(apache.servers[0]?.clientPort ?? 0, 'mntr'),
      )?.[1];
    const before = Number(await sessionsCreated());
    const { connect } = await open({ login }, { password: 'wrong' });
    const rejected = {
      error: { code: 'authFailed', what: expect.stringContaining('SASL authentication failed for ann') },
    };
    expect(inEnglish(await connect().exists('/'))).toMatchObject(rejected);
    expect(inEnglish(await connect().exists('/'))).toMatchObject(rejected);
    await untilAnotherClientHasRetried();
    expect(Number(await sessionsCreated())).toBe(before + 1);
  });

  it('reports a server that the SSH host cannot reach', async () => {
    const { srvr } = await open({
      ssh: 'bastion',
      servers: `${apache.connect},127.0.0.1:${await freePorts(1)}`,
    });
    await expect
      .poll(() => srvr(1), poll)
      .toMatchObject({
        error: {
          problem: 'refused',
          message: expect.stringMatching(/^bastion cannot connect .*Connection refused/),
        },
      });
    expect(await srvr(0)).toMatchObject(serving);
  });

  it.each([
    ['wrong-key', 'Permission denied', 'ssh-add'],
    ['unknown-host', 'Host key verification failed', 'verify the host key'],
    ['changed-host', 'The host key has changed', 'verify the host key'],
  ])('fails without a prompt for %s', async (ssh, what, todo) => {
    const before = sshd.connections();
    expect(inEnglish(await openTarget(settings({ ssh }), { password: null }))).toMatchObject({
      error: { what: expect.stringContaining(what), todo: expect.stringContaining(todo) },
    });
    await expect.poll(sshd.connections, poll).toBe(before + 1);
  });

  it('reports a dropped tunnel, never bypasses it, and re-establishes it', async () => {
    const { target, tunnel, connect, srvr } = await open({ ssh: 'bastion' });
    const client = connect();
    expect((await client.exists('/')).ok).toBe(true);
    await sshd.stop();
    dropTunnel();
    await expect
      .poll(() => inEnglish(tunnel?.state), poll)
      .toMatchObject({ kind: 'reconnecting', problem: expect.stringContaining('Connection refused') });
    expect(await srvr()).toMatchObject({ error: { message: 'the SSH tunnel to bastion is down' } });
    expect(client.state.kind).toBe('disconnected');
    expect(await runAdminCommand({ host: '127.0.0.1', port: securePort }, 'srvr', target)).toMatchObject({
      ok: false,
    });
    await sshd.start();
    await expect.poll(async () => (await client.exists('/')).ok, poll).toBe(true);
    expect(tunnel?.state).toEqual({ kind: 'open', problem: null });
  });

  it('stops reconnecting when SSH authentication is rejected', async () => {
    const { tunnel } = await open({ ssh: 'bastion' });
    sshd.authorize('other');
    scope.add(() => sshd.authorize('user'));
    dropTunnel();
    await expect.poll(() => tunnel?.state.kind, poll).toBe('failed');
    const connections = sshd.connections();
    // Another tunnel that reconnects twice has waited for longer than the next attempt of the first would.
    sshd.authorize('user');
    const other = await open({ ssh: 'bastion' });
    for (let drops = 0; drops < 2; drops += 1) {
      const reopened = new Promise<void>((resolve) =>
        other.tunnel?.onChange(() => other.tunnel?.state.kind === 'open' && resolve()),
      );
      dropTunnel();
      await reopened;
    }
    expect(tunnel?.state.kind).toBe('failed');
    expect(sshd.clientPids()).toHaveLength(1);
    await expect.poll(sshd.connections, poll).toBe(connections + 3);
  });
});
