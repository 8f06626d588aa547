// @module-tag slow-file
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { fault } from '#api/faults/faults.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { eventually } from '#control/supervisor/testing/test-ensemble.ts';
import { effectiveFaults } from '#engine/fault-injection/effective-faults.ts';
import { ServerPorts } from '../server-ports.ts';
import { ServerNetwork } from './server-network.ts';

const names = ['1>2 quorum', '1>2 election', '2>1 election', '2 quorum', '2 election', '2 client', 'proxy'];

let ports: Record<string, number>;
let network: ServerNetwork;
let servers: Server[];
/** The sockets that server 2 accepted, and those that the test opened. */
let accepted: End[];
let opened: End[];

class End {
  readonly socket: Socket;
  readonly chunks: Buffer[] = [];
  error: string | null = null;

  constructor(socket: Socket) {
    this.socket = socket.on('data', (chunk: Buffer) => this.chunks.push(chunk));
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      this.error = code ?? null;
    });
  }

  get text(): string {
    return Buffer.concat(this.chunks).toString('latin1');
  }
}

beforeEach(async () => {
  const planned = await freePorts(names.length);
  ports = Object.fromEntries(names.map((name, index) => [name, planned[index] ?? 0]));
  [accepted, opened] = [[], []];
  servers = ['2 quorum', '2 election', '2 client'].map((name) =>
    createServer({ allowHalfOpen: true }, (socket) => accepted.push(new End(socket))).listen(
      portOf(name),
      '127.0.0.1',
    ),
  );
  network = new ServerNetwork(
    [
      { id: 1, clientPort: 0 },
      { id: 2, clientPort: portOf('proxy') },
    ],
    new ServerPorts(ports),
    () => undefined,
  );
  network.serverStarted(2);
  await network.serverReady(2, portOf('2 client'));
});

afterEach(() => {
  network.close();
  for (const { socket } of [...accepted, ...opened]) socket.destroy();
  for (const server of servers) server.close();
});

const portOf = (name: string): number => ports[name] ?? 0;

/** Replaces the fault on server 2; null heals it. */
function inject(settings: object | null): void {
  const active =
    settings === null
      ? []
      : [{ fault: fault.parse(settings), members: [2], peers: null, sinceMs: 0, mended: [] }];
  network.setFaults((id) => effectiveFaults(id, active, [1, 2]));
}

async function dial(name: string): Promise<End> {
  const end = new End(connect({ host: '127.0.0.1', port: portOf(name), allowHalfOpen: true }));
  opened.push(end);
  await once(end.socket, 'connect');
  return end;
}

async function open(name = '1>2 quorum'): Promise<readonly [End, End]> {
  const index = accepted.length;
  return [await dial(name), await eventually('the server accepts', () => accepted[index])];
}

/** Sends data through the client proxy, which peer faults spare. Earlier traffic has arrived by then unless it is held. */
async function sendAsClient(data = Buffer.from('ruok')): Promise<void> {
  const [client, server] = await open('proxy');
  client.socket.end(data);
  await eventually('the client data arrives', () => server.socket.readableEnded);
  server.socket.end();
  await eventually('the client connection closes', () => client.socket.destroyed);
  accepted = accepted.filter((end) => end !== server);
}

describe('a peer link', () => {
  it('delivers what was sent during a partition after healing, then the end of the stream', async () => {
    const [one, two] = await open();
    inject({ kind: 'partition' });
    one.socket.end('ack');
    two.socket.write('ping');
    await sendAsClient();
    expect([one.text, two.text, two.socket.readableEnded]).toEqual(['', '', false]);
    inject(null);
    await eventually('both arrive', () => one.text === 'ping' && two.socket.readableEnded);
    expect(two.text).toBe('ack');
  });

  it('keeps the other direction open during a one-way cut, but completes no new connection', async () => {
    const [one, two] = await open();
    inject({ kind: 'oneWayPartition', direction: 'from' });
    two.socket.write('ping');
    one.socket.write('ack');
    await dial('1>2 quorum');
    await eventually('the open direction delivers', () => two.text === 'ack');
    await sendAsClient();
    expect([one.text, accepted.length]).toEqual(['', 1]);
    inject(null);
    await eventually('the waiting connection completes', () => accepted.length === 2);
  });

  it('discards a connection that was opened and closed during a partition', async () => {
    inject({ kind: 'partition' });
    const abandoned = await dial('1>2 quorum');
    abandoned.socket.end('stale');
    await eventually('the proxy closes it', () => abandoned.socket.destroyed);
    inject(null);
    await sendAsClient();
    expect(accepted).toEqual([]);
  });

  it('blocks a sender during a partition and loses none of its data', async () => {
    const [one, two] = await open();
    const data = Buffer.alloc(32 * 1024 * 1024, 'abcdefg');
    inject({ kind: 'partition' });
    one.socket.end(data);
    await sendAsClient(data);
    expect(one.socket.writableFinished).toBe(false);
    inject(null);
    await eventually('all data arrives', () => two.socket.readableEnded);
    expect(Buffer.concat(two.chunks).equals(data)).toBe(true);
  });

  it('resets both ends and counts the resets as losses', async () => {
    const ends = await open();
    inject({ kind: 'breakConnections', everyMs: 50 });
    await eventually('both are reset', () => ends.every(({ error }) => error === 'ECONNRESET'));
    await eventually('the link is lossy', () => (network.linksOf(1)[0]?.losses ?? 0) >= 3);
  });

  it('replaces the address in an initial election message that arrives in pieces', async () => {
    const initialMessage = (address: string): Buffer => {
      const header = Buffer.alloc(20);
      header.writeBigInt64BE(-65_536n);
      header.writeBigInt64BE(1n, 8);
      header.writeInt32BE(address.length, 16);
      return Buffer.concat([header, Buffer.from(`${address}vote`)]);
    };
    const [one, two] = await open('1>2 election');
    const sent = initialMessage('127.0.0.1:1');
    one.socket.write(sent.subarray(0, 22));
    await sendAsClient();
    one.socket.end(sent.subarray(22));
    await eventually('the message arrives', () => two.socket.readableEnded);
    expect(Buffer.concat(two.chunks)).toEqual(initialMessage(`127.0.0.1:${portOf('2>1 election')}`));
  });

  it('reports an idle link as live, a cut direction as silent and a delay as round trip time', async () => {
    const linkAt = (id: number) => network.linksOf(id)[0];
    inject({ kind: 'oneWayPartition', direction: 'to' });
    await eventually(
      'only server 2 receives nothing',
      () => (linkAt(2)?.heardMsAgo ?? 0) > 600 && (linkAt(1)?.heardMsAgo ?? 600) < 300,
    );
    inject({ kind: 'delayLinks', delayMs: 40 });
    await eventually('the link is slow', () => (linkAt(1)?.roundTripMs ?? 0) >= 80);
    inject(null);
    await eventually('the link is fast', () => (linkAt(1)?.roundTripMs ?? 20) < 20);
  });

  it('refuses connections after the server exits', async () => {
    network.serverExited(2);
    await expect(dial('1>2 quorum')).rejects.toThrow('ECONNREFUSED');
  });
});

describe('client links', () => {
  it('cuts the requested share of the sessions, and no four-letter word', async () => {
    const sessions = [await open('proxy'), await open('proxy')];
    for (const [client] of sessions) client.socket.write('\0');
    await eventually('the sessions start', () => sessions.every(([, server]) => server.text === '\0'));
    inject({ kind: 'clientLinks', mode: 'cut', clients: 0.5 });
    for (const [client] of sessions) client.socket.write('ping');
    const [word, server] = await open('proxy');
    word.socket.end('ruok');
    await eventually('the word arrives', () => server.socket.readableEnded);
    server.socket.end('imok');
    await eventually('the response arrives', () => word.text === 'imok');
    await eventually('the other session delivers', () => sessions[1]?.[1].text === '\0ping');
    expect(sessions.map(([, { text }]) => text)).toEqual(['\0', '\0ping']);
    inject(null);
    await eventually('the held request arrives', () => sessions[0]?.[1].text === '\0ping');
  });
});
