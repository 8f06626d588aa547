// @module-tag slow-file
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { replaceJob } from './replace-job.ts';

let folder: string;
let servers: Server[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-replace-'));
  servers = [];
  writeFileSync(join(folder, 'tree'), '/app=color=red\n');
});
afterEach(() => {
  for (const server of servers) server.close().closeAllConnections();
  rmSync(folder, { recursive: true, force: true });
});

/** Starts a fake admin server that responds after reading the request. Returns its port. */
async function startMember(respond: (response: ServerResponse) => void): Promise<number> {
  const server = createServer((request, response) => {
    request.resume().on('end', () => respond(response));
  });
  servers.push(server);
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  return (server.address() as AddressInfo).port;
}

const replace = (...ports: number[]) =>
  replaceJob({ source: { kind: 'file', file: join(folder, 'tree') }, ports, credential: 'a:b' });

const startAcceptingMember = () => startMember((response) => response.end('{"last_zxid":7,"error":null}'));

it('tries the next member when the connection is refused', async () => {
  const closedPort = await startAcceptingMember();
  await new Promise((closed) => servers.pop()?.close(closed));
  expect(await replace(closedPort, await startAcceptingMember())).toEqual({ ok: true, value: { zxid: '7' } });
});

it('retries when no member accepts the upload in the first round', async () => {
  let requestCount = 0;
  const server = createServer((request, response) => {
    requestCount += 1;
    if (requestCount === 1) request.socket.resetAndDestroy();
    else request.resume().on('end', () => response.end('{"last_zxid":7,"error":null}'));
  });
  servers.push(server);
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const closedPort = await startAcceptingMember();
  await new Promise((closed) => servers.pop()?.close(closed));
  // The upload must exceed the socket buffers to be incomplete at the reset.
  const lines = Array.from({ length: 300 }, (_, index) => `/app/${index}=color=${'red'.repeat(10_000)}\n`);
  writeFileSync(join(folder, 'tree'), lines.join(''));
  expect(await replace((server.address() as AddressInfo).port, closedPort)).toMatchObject({ ok: true });
  expect(requestCount).toBe(2);
});

it.each([
  ['ended', (response: ServerResponse) => void response.destroy()],
  ['timed out', (response: ServerResponse) => void response.writeHead(504).end('{"error":"late"}')],
])('does not try another member when the first %s after the complete upload', async (_, respond) => {
  let requestCount = 0;
  const otherPort = await startMember((response) => {
    requestCount += 1;
    response.end('{"last_zxid":7,"error":null}');
  });
  expect(await replace(await startMember(respond), otherPort)).toMatchObject({
    ok: false,
    error: { code: 'outcomeUnknown' },
  });
  expect(requestCount).toBe(0);
});
