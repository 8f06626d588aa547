// @module-tag slow-file
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { clusterId, incarnation, memberId } from '#base/ids.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import {
  cluster,
  connectAsPeer,
  countClosedConnections,
  encodeFrame,
  freePort,
  id1,
  id2,
  scope,
  secret,
  start,
  startFakePeer,
  startPair,
  until,
  waitForLink,
} from './testing/peers.ts';

afterEach(() => scope.close());

describe('two members', () => {
  it('exchange complete frames in order in both directions', async () => {
    const [first, second] = await startPair();
    await waitForLink(first, { member: second, id: id2 });
    await waitForLink(second, { member: first, id: id1 });
    first.received.length = 0;
    first.network.send(id2, encodeUtf8('last ping'));
    await until('all pings arrive', () => second.received.includes('1: last ping'));
    second.received.length = 0;
    const texts = Array.from({ length: 500 }, (_, i) => `${i} ${'x'.repeat(i % 50 === 0 ? 200_000 : i)}`);
    for (const text of texts) first.network.send(id2, encodeUtf8(text));
    await until('all frames arrive', () => second.received.length === texts.length);
    expect(second.received).toEqual(texts.map((text) => `1: ${text}`));
    second.network.send(id1, new Uint8Array(0));
    await until('an empty frame arrives', () => first.received.includes('2: '));
    expect([first.gone, second.gone, first.logged, second.logged]).toEqual([[], [], [], []]);
  });

  it.each([
    ['another secret', { secret: encodeUtf8('another secret') }],
    ['another cluster', { cluster: clusterId(8) }],
  ])('exchange no frames if one has %s', async (_what, identity) => {
    const failedHandshakes = countClosedConnections();
    const [first, second] = await startPair(identity);
    await until('both have retried the handshake', () => {
      first.network.send(id2, encodeUtf8('to two'));
      second.network.send(id1, encodeUtf8('to one'));
      return failedHandshakes() >= 6;
    });
    expect([first.received, second.received, first.gone, second.gone]).toEqual([[], [], [], []]);
  });

  it('reconnect after one restarts', async () => {
    const [first, second] = await startPair();
    await waitForLink(first, { member: second, id: id2 });
    await waitForLink(second, { member: first, id: id1 });
    await second.stop();
    await until('peerGone is reported', () => first.gone.length > 0);
    const restarted = await start({ self: id2, peer: id1, peerPort: first.port, port: second.port });
    await waitForLink(first, { member: restarted, id: id2 });
    await waitForLink(restarted, { member: first, id: id1 });
    expect(first.gone).toEqual([id2]);
  });

  it('drop frames for an unreachable or unknown peer', async () => {
    const peerPort = await freePort();
    const member = await start({ self: id1, peer: id2, peerPort });
    member.network.send(id2, encodeUtf8('lost'));
    member.network.send(memberId(77), encodeUtf8('to nobody'));
    const peer = await start({ self: id2, peer: id1, peerPort: member.port, port: peerPort });
    await waitForLink(member, { member: peer, id: id2 });
    expect([member.received, peer.received[0]]).toEqual([[], '1: ping']);
  });
});

describe('peer identity', () => {
  it("reports the sender's id and incarnation", async () => {
    const [first, second] = await startPair({ incarnation: incarnation(7) });
    await waitForLink(second, { member: first, id: id1 });
    expect(first.received[0]).toBe('2@7: ping');
  });

  it('accepts frames from a peer with no known address', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const unknownPeer = { id: memberId(9), incarnation: incarnation(900) };
    const socket = await connectAsPeer(
      member.port,
      { cluster, self: unknownPeer.id, incarnation: unknownPeer.incarnation, secret },
      id1,
    );
    socket.write(encodeFrame('hello'));
    await until('the frame arrives', () => member.received.includes('9: hello'));
  });

  it('sends to the incarnation at the address of a peer, although another has connected later', async () => {
    const [current, second] = await startPair();
    await waitForLink(current, { member: second, id: id2 });
    const removed = await start({
      self: id1,
      peer: id2,
      peerPort: second.port,
      identity: { incarnation: incarnation(8) },
    });
    await waitForLink(removed, { member: second, id: id2 });
    await waitForLink(second, { member: current, id: id1 });
    second.network.reply({ id: id1, incarnation: incarnation(8) }, encodeUtf8('last'));
    await until('the reply arrives', () => removed.received.length > 0);
    expect(removed.received).toEqual(['2: last']);
  });

  it('replies only to the addressed incarnation', async () => {
    const first = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const startMember2 = (generation: number) =>
      start({
        self: id2,
        peer: id1,
        peerPort: first.port,
        identity: { incarnation: incarnation(generation) },
      });
    const removed = await startMember2(8);
    const current = await startMember2(9);
    for (const member of [removed, current]) await waitForLink(member, { member: first, id: id1 });
    first.network.reply({ id: id2, incarnation: incarnation(8) }, encodeUtf8('you were removed'));
    first.network.reply({ id: id2, incarnation: incarnation(7) }, encodeUtf8('undeliverable'));
    for (const generation of [8, 9])
      first.network.reply({ id: id2, incarnation: incarnation(generation) }, encodeUtf8('last'));
    await until('the last replies arrive', () =>
      [removed, current].every(({ received }) => received.includes('1: last')),
    );
    expect([removed.received, current.received]).toEqual([['1: you were removed', '1: last'], ['1: last']]);
  });
});

describe('setPeers', () => {
  it('connects to added peers and disconnects from removed ones', async () => {
    const first = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const second = await start({ self: id2, peer: id1, peerPort: first.port });
    first.setPeers([{ id: id2, port: second.port }]);
    await waitForLink(first, { member: second, id: id2 });
    first.setPeers([{ id: id1, port: first.port }]);
    first.network.send(id2, encodeUtf8('nobody is there'));
    first.setPeers([{ id: id2, port: second.port }]);
    await until('a later frame arrives', () => {
      first.network.send(id2, encodeUtf8('added again'));
      return second.received.includes('1: added again');
    });
    expect(second.received).not.toContain('1: nobody is there');
    expect(first.gone).toEqual([]);
  });
});

describe('peerGone', () => {
  it('fires once when a connection closes and the reconnect is refused', async () => {
    const [first, second] = await startPair();
    await waitForLink(first, { member: second, id: id2 });
    await second.stop();
    await until('peerGone is reported', () => first.gone.length > 0);
    const refusals = countClosedConnections();
    await until('two more connections are refused', () => refusals() >= 2);
    expect(first.gone).toEqual([id2]);
  });

  it('does not fire for a peer that was never up', async () => {
    const refusals = countClosedConnections();
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    await until('three connections are refused', () => refusals() >= 3);
    expect(member.gone).toEqual([]);
  });

  it('does not fire for an idle peer', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const links: { readonly socket: Socket; readonly proof: boolean }[] = [];
    const idle = await startFakePeer(
      (socket, proven) => void proven.then((proof) => links.push({ socket, proof })),
    );
    const member = await start({ self: id1, peer: id2, peerPort: idle.port });
    await until('the handshake completes', () => links.length === 1);
    vi.advanceTimersByTime(60_000);
    links[0]?.socket.write(encodeFrame('still here'));
    await until('the connection still delivers', () => member.received.includes('2: still here'));
    expect({ links, gone: member.gone }).toMatchObject({ links: [{ proof: true }], gone: [] });
  });

  it('does not fire if reconnecting succeeds', async () => {
    let connections = 0;
    const breaking = await startFakePeer((socket, proven) => {
      connections += 1;
      void proven.then(() => socket.destroy());
    });
    const member = await start({ self: id1, peer: id2, peerPort: breaking.port });
    await until('the member reconnects', () => connections >= 4);
    expect(member.gone).toEqual([]);
  });

  it('does not fire for a paused peer that accepts connections but never responds', async () => {
    const sockets: Socket[] = [];
    const stopped = createServer({ pauseOnConnect: true }, (socket) => sockets.push(socket));
    await new Promise<void>((resolve) => stopped.listen(0, '127.0.0.1', resolve));
    scope.add(() => {
      for (const socket of sockets) socket.destroy();
      stopped.close();
    });
    const member = await start({ self: id1, peer: id2, peerPort: (stopped.address() as AddressInfo).port });
    await until('the second connection attempt', () => sockets.length >= 2);
    expect(member.gone).toEqual([]);
  });
});
