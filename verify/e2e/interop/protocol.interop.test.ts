/** Sends the same handshakes, four-letter words and SASL tokens to three-member ensembles of Muster and ZooKeeper. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { SaslLogin } from '#client/sasl-login.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { createSaslUser } from '#engine/store/sasl-digest.ts';
import { md5Hex } from '#engine/store/testing/sasl-response.ts';
import { opcodes, reservedXids } from '#engine/store/wire/opcodes.ts';
import {
  frame,
  int32,
  int64,
  nextReplyHeader,
  openSession,
  RawSocket,
  request,
  text,
} from '../testing/raw-socket.ts';

const apache = findApache();
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const passwords = { bob: 'secret', ann: 'naïve', li: '密码' };

interface Ports {
  readonly leader: number;
  readonly follower: number;
}

async function byRole(ports: readonly number[]): Promise<Ports> {
  const modes = await Promise.all(ports.map((port) => fourLetterWord(port, 'srvr')));
  const find = (mode: string) => ports[modes.findIndex((lines) => lines.includes(`Mode: ${mode}`))] ?? 0;
  return { leader: find('leader'), follower: find('follower') };
}

/** Returns the distinct lines with numbers, dates and paths masked. "No value" markers are preserved. */
function normalize(response: string): readonly string[] {
  const layout = response
    .replace(/^(Zookeeper version:|data\w*Dir=|version=).*$/gm, '$1')
    .replace(/^\d+ expire at \w{3} \w{3} \d\d [\d:]{8} \w+ \d{4}:\n/gm, '')
    .replace(/0x(?!f{16})[0-9a-f]+/g, '0x')
    .replace(/(Proposal sizes.*: ).*/, '$1')
    .replace(/lresp=0,/g, 'lresp=never,')
    .replace(/\d+/g, '0');
  return [...new Set(layout.split('\n'))].sort();
}

const roundTrip = (socket: RawSocket, packet: Uint8Array) => nextReplyHeader(socket.send(packet));
const exists = (path: string) => request(1, opcodes.exists, text(path), Buffer.of(1));
const setRoot = request(2, opcodes.setData, text('/'), text(''), int32(-1));

async function close(socket: RawSocket): Promise<void> {
  await socket.startPinging().send(request(99, opcodes.closeSession)).closed();
}

async function login(port: number, edit: (response: string) => string, nc = '00000001'): Promise<boolean> {
  const { socket } = await openSession(port);
  const challenge = String(await socket.send(request(0, opcodes.sasl, text(''))).frame());
  const nonce = /nonce="([^"]+)"/.exec(challenge)?.[1];
  const secret = createHash('md5').update('bob:zk-sasl-md5:secret').digest();
  const session = md5Hex(Buffer.concat([secret, Buffer.from(`:${nonce}:abc`)]));
  const digest = md5Hex(`${session}:${nonce}:${nc}:abc:auth:${md5Hex('AUTHENTICATE:zookeeper/zk-sasl-md5')}`);
  const response = `charset=utf-8,username="bob",realm="zk-sasl-md5",nonce="${nonce}",nc=${nc},cnonce="abc",qop=auth,digest-uri="zookeeper/zk-sasl-md5",response=${digest}`;
  const answer = await socket.send(request(0, opcodes.sasl, text(edit(response)))).frame();
  socket.socket.destroy();
  return String(answer).includes('rspauth=');
}

describe.skipIf(!apache.ok)(apache.ok ? 'protocol' : `protocol: skipped, ${apache.error}`, () => {
  let zookeeper: ApacheEnsemble;
  let apachePorts: Ports;
  let musterPorts: Ports;

  async function compare<Observed>(observe: (ports: Ports) => Promise<Observed>): Promise<Observed> {
    const [actual, expected] = await Promise.all([observe(musterPorts), observe(apachePorts)]);
    expect(actual).toEqual(expected);
    return actual;
  }

  beforeAll(async () => {
    const jaas = join(ensembles.folder(), 'jaas.conf');
    const users = Object.entries(passwords);
    const entries = users.map(([name, password]) => `user_${name}="${password}"`).join(' ');
    writeFileSync(
      jaas,
      `Server { org.apache.zookeeper.server.auth.DigestLoginModule required ${entries}; };`,
    );
    zookeeper = await startApacheEnsemble({
      members: 3,
      tickMs: 2_000,
      systemProperties: [`java.security.auth.login.config=${jaas}`],
    });
    const saslUsers = users.map(([name, password]) => createSaslUser(name, password));
    const muster = await ensembles.startHealthy({ settings: { identities: { saslUsers } } });
    apachePorts = await byRole(zookeeper.servers.map(({ clientPort }) => clientPort));
    musterPorts = await byRole(muster.view().members.map(({ clientPort }) => clientPort));
  });

  afterAll(async () => {
    await zookeeper?.close();
    await ensembles.cleanUp();
  });

  it.each(['follower', 'leader'] as const)(
    'matches four-letter word output in every connection state: %s',
    async (role) => {
      await compare(async ({ [role]: port }) => {
        const observed: Record<string, readonly string[]> = {};
        const record = async (state: string): Promise<void> => {
          for (const word of [
            'ruok',
            'isro',
            'srvr',
            'conf',
            'dirs',
            'stat',
            'cons',
            'dump',
            'wchs',
            'wchc',
            'wchp',
          ])
            observed[`${word}, ${state}`] = normalize(await fourLetterWord(port, word));
        };
        await record('no client');
        const idle = await new RawSocket(port).connected();
        await record('before the handshake');
        idle.socket.destroy();
        const first = await openSession(port);
        await record('new session');
        const { socket } = await openSession(port, first.session);
        await record('resumed session');
        await roundTrip(socket, request(reservedXids.ping, opcodes.ping));
        await record('after a ping');
        await roundTrip(socket, exists('/'));
        await record('after a read');
        await roundTrip(
          socket,
          request(reservedXids.auth, opcodes.auth, int32(0), text('digest'), text('a:b')),
        );
        await record('after auth');
        await fourLetterWord(port, 'crst');
        await fourLetterWord(port, 'srst');
        await record('after a reset');
        await close(socket);
        return observed;
      });
    },
  );

  const handshakeSuffixes = {
    'before 3.4': [],
    '3.4 and later': [0],
    'read-only allowed': [1],
    'trailing bytes': [0, 7],
  };
  it.each(Object.entries(handshakeSuffixes))('matches handshake responses: %s', async (_, tail) => {
    const variants = [
      { session: 0n, timeoutMs: 10_000, password: text('\0'.repeat(16)) },
      { session: 0n, timeoutMs: 0, password: text('') },
      { session: 0n, timeoutMs: 999_999, password: int32(-1) },
      { session: 0x7123456789abcdefn, timeoutMs: 10_000, password: text('x'.repeat(16)) },
      { session: 77n, timeoutMs: 10_000, password: text('') },
    ];
    for (const { session, timeoutMs, password } of variants)
      await compare(async ({ follower }) => {
        const socket = new RawSocket(follower);
        const response = await socket
          .send(frame(int32(0), int64(0n), int32(timeoutMs), int64(session), password, Buffer.from(tail)))
          .frame();
        socket.socket.destroy();
        return { bytes: response?.length, head: response?.toString('hex', 0, 8), readOnly: response?.[36] };
      });
  });

  it('keeps the old connection of a moved session open until it writes', async () => {
    const observed = await compare(async ({ leader, follower }) => {
      const first = await openSession(follower);
      const second = await openSession(leader, first.session);
      await roundTrip(second.socket.startPinging(), setRoot);
      const responses = [
        await roundTrip(first.socket.startPinging(), exists('/')),
        await roundTrip(first.socket, setRoot),
        await roundTrip(second.socket, setRoot),
      ];
      await close(second.socket);
      return responses.map((response) => response?.error ?? 'closed');
    });
    expect(observed).toEqual([0, 'closed', 0]);
  });

  it.each<[string, boolean, (response: string) => string]>([
    ['a plain response', true, (response) => response],
    ['no qop', true, (response) => response.replace('qop=auth,', '')],
    ['no charset', true, (response) => response.replace('charset=utf-8,', '')],
    ['upper-case names', true, (response) => response.replace('username', 'UserName')],
    ['white space', true, (response) => response.replaceAll(',', ' ,\r\n\t')],
    ['empty elements', true, (response) => `,${response.replaceAll(',', ',,')},`],
    ['unknown directives', true, (response) => `x_1=a,x_1="b,c",${response}`],
    ['quoted tokens', true, (response) => response.replace('qop=auth', 'qop="auth"')],
    ['a repeated directive', false, (response) => `username="ann",${response}`],
    ['no realm', false, (response) => response.replace('realm="zk-sasl-md5",', '')],
  ])('matches the outcome of a SASL login with %s', async (_, isValid, edit) => {
    expect(await compare(({ follower }) => login(follower, edit))).toBe(isValid);
  });

  it('rejects a SASL nonce count other than 1', async () => {
    expect(await compare(({ follower }) => login(follower, String, '00000002'))).toBe(false);
  });

  it.each(Object.entries(passwords))('logs %s in with the password %s', async (user, password) => {
    const outcome = await compare(async ({ follower }) => {
      const { socket } = await openSession(follower);
      const client = new SaslLogin({ user, password });
      const exchange = async (packet: Uint8Array) =>
        client.receive((await socket.send(packet).frame()) ?? Buffer.of());
      let last = client.start();
      while (last.kind === 'send') last = await exchange(last.packet);
      socket.socket.destroy();
      return last.kind;
    });
    expect(outcome).toBe('done');
  });
});
