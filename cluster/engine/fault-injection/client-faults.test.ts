import { describe, expect, it } from 'vitest';
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';
import { encodePacket } from '#engine/store/wire/packet.ts';
import { SimClock } from '#verify/simulator/clock.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import { FaultyClients } from './client-faults.ts';

/** Both ends of a client connection. Each end records what it receives. */
class Connection {
  readonly toClient: string[] = [];
  readonly toMember: string[] = [];
  readonly client: ClientHandler;
  member: ClientLink | null = null;
  isCut = false;

  constructor(clients: FaultyClients) {
    const socket: ClientLink = {
      remoteAddress: '127.0.0.1',
      certificateSubject: null,
      label: 'test',
      unsentBytes: 0,
      send: (bytes) => void this.toClient.push(String(bytes[0])),
      pauseReading: () => void this.toClient.push('pause'),
      resumeReading: () => void this.toClient.push('resume'),
      close: () => void this.toClient.push('end'),
    };
    this.client = clients.accept(
      socket,
      (link) => {
        this.member = link;
        return {
          received: (bytes) => void this.toMember.push(String(bytes[1])),
          drained: () => void this.toMember.push('drained'),
          closed: () => void this.toMember.push('closed'),
        };
      },
      (isCut) => {
        this.isCut = isCut;
      },
    );
  }

  /** Sends one byte in each direction. */
  exchange(number: number): void {
    this.client.received(Uint8Array.of(0, number));
    this.member?.send(Uint8Array.of(number));
  }
}

function setUp() {
  const scheduler = new Scheduler();
  const clients = new FaultyClients(new SimClock(scheduler));
  const run = (forMs: number): void => {
    const untilMs = scheduler.nowMs + forMs;
    while (scheduler.runNext(untilMs));
  };
  /** Opens connections and sends the first bytes of a session handshake. */
  const connect = (count: number) =>
    Array.from({ length: count }, () => {
      const connection = new Connection(clients);
      connection.client.received(Uint8Array.of(0, 0));
      connection.toMember.length = 0;
      return connection;
    });
  const deliveryPattern = (connections: readonly Connection[], number: number): string => {
    for (const connection of connections) connection.exchange(number);
    run(0);
    return connections.map(({ toMember }) => (toMember.includes(String(number)) ? 'x' : '-')).join('');
  };
  return { clients, run, connect, deliveryPattern };
}

describe('client link faults', () => {
  it('delivers immediately when no fault is set', () => {
    const [connection] = setUp().connect(1);
    connection?.exchange(1);
    connection?.client.closed();
    expect(connection).toMatchObject({ toMember: ['1', 'closed'], toClient: ['1'] });
  });

  it('affects the requested share of existing and new connections', () => {
    const { clients, connect, deliveryPattern } = setUp();
    const existing = connect(4);
    clients.setFaults({ share: 0.5, delayMs: null });
    expect(deliveryPattern(existing, 1)).toBe('-x-x');
    expect(deliveryPattern(connect(4), 2)).toBe('---x');
    clients.setFaults({ share: 1, delayMs: null });
    expect(deliveryPattern(existing, 3)).toBe('----');
    clients.setFaults({ share: 0, delayMs: 0 });
    expect(deliveryPattern(existing, 4)).toBe('xxxx');
  });

  it('tells each connection whether it is cut', () => {
    const { clients, connect } = setUp();
    const connections = connect(2);
    clients.setFaults({ share: 0.5, delayMs: null });
    expect(connections.map(({ isCut }) => isCut)).toEqual([true, false]);
    clients.setFaults({ share: 1, delayMs: 100 });
    expect(connections.map(({ isCut }) => isCut)).toEqual([false, false]);
  });

  it('affects a reconnecting client and spares the others', () => {
    const { clients, connect, deliveryPattern } = setUp();
    const [first, second] = connect(2);
    clients.setFaults({ share: 0.5, delayMs: null });
    first?.client.closed();
    const reconnected = connect(1);
    expect(deliveryPattern([...reconnected, ...(second === undefined ? [] : [second])], 1)).toBe('-x');
  });

  it('affects every client that resumes a session, however many do so at once', () => {
    const { clients, deliveryPattern } = setUp();
    clients.setFaults({ share: 0.5, delayMs: 9_000 });
    const request = encodePacket((writer) => {
      writer.writeInt32(0);
      writer.writeInt64(0);
      writer.writeInt32(4_000);
      writer.writeInt64(7);
    });
    const resumed = Array.from({ length: 6 }, () => new Connection(clients));
    for (const { client } of resumed) client.received(request);
    expect(deliveryPattern(resumed, 1)).toBe('------');
  });

  it('drops the connect request of a client that gives up before it arrives', () => {
    const { clients, connect, run } = setUp();
    clients.setFaults({ share: 1, delayMs: 9_000 });
    const [connection] = connect(1);
    connection?.client.closed();
    run(9_000);
    expect(connection?.toMember).toEqual(['closed']);
  });

  it('delays data and the close event, in order', () => {
    const { clients, connect, run } = setUp();
    const [connection] = connect(1);
    clients.setFaults({ share: 1, delayMs: 5_000 });
    connection?.exchange(1);
    run(100);
    connection?.exchange(2);
    connection?.member?.close('closedByServer');
    run(4_899);
    expect(connection).toMatchObject({ toMember: [], toClient: [] });
    run(1);
    expect(connection).toMatchObject({ toMember: ['1'], toClient: ['1'] });
    run(100);
    expect(connection).toMatchObject({ toMember: ['1', '2', 'drained'], toClient: ['1', '2', 'end'] });
  });

  it('delivers buffered data before new data after healing', () => {
    const { clients, connect, run } = setUp();
    const [connection] = connect(1);
    clients.setFaults({ share: 1, delayMs: null });
    connection?.exchange(1);
    run(60_000);
    clients.setFaults({ share: 0, delayMs: 0 });
    connection?.exchange(2);
    run(0);
    expect(connection?.toMember.filter((event) => event !== 'drained')).toEqual(['1', '2']);
    expect(connection?.toClient).toEqual(['1', '2']);
  });

  it('hides a disconnect while the link is cut and drops the buffered data', () => {
    const { clients, connect, run } = setUp();
    const [connection] = connect(1);
    clients.setFaults({ share: 1, delayMs: null });
    connection?.exchange(1);
    connection?.client.closed();
    run(60_000);
    expect(connection?.toMember).toEqual([]);
    clients.setFaults({ share: 0, delayMs: 0 });
    run(0);
    expect(connection).toMatchObject({ toMember: ['closed'], toClient: [] });
  });

  it('stops reading from a client when the window is full', () => {
    const { clients, connect, run } = setUp();
    clients.setFaults({ share: 1, delayMs: 10 });
    const [connection] = connect(1);
    connection?.client.received(new Uint8Array(200_000));
    expect(connection?.toClient).toEqual([]);
    connection?.client.received(new Uint8Array(200_000));
    expect(connection?.toClient).toEqual(['pause']);
    run(10);
    expect(connection?.toClient.at(-1)).toBe('resume');
  });
});
