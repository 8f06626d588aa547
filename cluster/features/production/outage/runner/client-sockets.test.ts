import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { sampleMember } from '../repair-plan/testing/sample-situation.ts';
import { parseSockets, socketScript } from './client-sockets.ts';

const siteAt = (port: number) => ({
  ...sampleMember(1).site,
  client: { host: '', port: String(port), isLoopbackOnly: false },
});

it('tells a connection that lasts from one that the server has closed', { tags: ['linux'] }, async () => {
  const server = createServer((socket) => socket.once('data', () => socket.end())).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const [lasting, rejected] = [connect(port, '127.0.0.1'), connect(port, '127.0.0.1')];
  onTestFinished(() => {
    lasting.destroy();
    server.close();
  });
  rejected.resume().write('x');
  await once(rejected, 'close');
  const { stdout } = await promisify(execFile)('sh', ['-c', socketScript(siteAt(port), 0)]);
  const sockets = parseSockets(stdout, siteAt(port));
  expect(sockets.map(({ address, life }) => `${address} ${life}`).sort()).toEqual([
    '127.0.0.1 closed',
    '127.0.0.1 lasting',
  ]);
  expect(sockets.find(({ life }) => life === 'lasting')?.port).toBe(lasting.localPort);
});

it('gives a server none of the connections to the same port of another address on its host', () => {
  const output = 'last 0100000A:0885 0900000A:C350 01\nlast 0200000A:0885 0900000A:C351 01\n';
  const portsAt = (address: string) =>
    parseSockets(output, { ...siteAt(2181), listeners: [{ address, port: 2181 }] }).map(({ port }) => port);
  expect(['10.0.0.2', '0.0.0.0'].map(portsAt)).toEqual([[50_001], [50_000, 50_001]]);
});

it('gives an IPv4 client of an IPv6 socket its own address, and finds a connection between two samples', () => {
  const mapped = '0000000000000000FFFF0000';
  const output = `between ${mapped}0100000A:0885 ${mapped}0900000A:C350 01\nlast 0100000A:0885 0900000A:C351 01\n`;
  expect(parseSockets(output, siteAt(2181))).toEqual([
    { kind: 'plain', address: '10.0.0.9', port: 50_000, localAddress: '10.0.0.1', life: 'brief' },
    { kind: 'plain', address: '10.0.0.9', port: 50_001, localAddress: '10.0.0.1', life: 'opened' },
  ]);
});
