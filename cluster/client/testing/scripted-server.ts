/** Mock server with scripted responses, for testing the client against server faults. */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { createFrameSplitter } from '#base/frames.ts';
import { sessionId, zxid } from '#base/ids.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import type { Stat } from '#engine/store/records.ts';
import { encodeConnectResponse } from '#engine/store/wire/connect.ts';
import { encodeReply, type ResponseBody } from '#engine/store/wire/reply.ts';
import { type DecodedRequest, decodeRequest } from '#engine/store/wire/request.ts';
import { openAcl } from '../client.ts';

export interface ScriptedServer {
  readonly servers: string;
  /** Requests so far, pings included, over all connections. */
  readonly requests: readonly DecodedRequest[];
  /** Size of each socket read, to observe request batching. */
  readonly reads: readonly number[];
  /** Connections so far that asked for a session. */
  readonly handshakes: number;
  /** Closes the current connections and keeps listening. */
  disconnect(): void;
  close(): Promise<void>;
}

/** Returns a response, raw bytes, `close` to end the connection, or null to send nothing. */
export type Script = (request: DecodedRequest) => ResponseBody | Uint8Array | 'close' | null;

export async function startScriptedServer(options: {
  readonly script: Script;
  readonly grantedTimeoutMs?: number;
  /** Replaces the response to the handshake with this number, counted from 1. */
  readonly handshake?: (number: number, acceptsReadOnly: boolean) => Uint8Array | 'close';
  readonly handshakeDelayMs?: number;
  /** The response to `srvr`. */
  readonly srvr?: string;
}): Promise<ScriptedServer> {
  const { script, grantedTimeoutMs = 4_000, srvr = '' } = options;
  const { handshake = () => grant({ timeoutMs: grantedTimeoutMs }) } = options;
  let handshakes = 0;
  const requests: DecodedRequest[] = [];
  const reads: number[] = [];
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    const splitter = createFrameSplitter({ frameBytesMax: clientFrameBytesMax });
    let isConnected = false;
    socket.on('error', () => socket.destroy());
    socket.on('close', () => sockets.delete(socket));
    socket.on('data', (bytes) => {
      if (isConnected) reads.push(bytes.length);
      else if (bytes[0] !== 0) return void socket.end(String(bytes).startsWith('srvr') ? srvr : '');
      const frames = splitter.push(bytes);
      for (const frame of frames.ok ? frames.value : []) {
        if (socket.writableEnded) return;
        if (isConnected) respond(socket, frame);
        else {
          handshakes += 1;
          const response = handshake(handshakes, frame.at(-1) === 1);
          if (options.handshakeDelayMs === undefined) send(socket, response);
          else setTimeout(() => send(socket, response), options.handshakeDelayMs);
        }
        isConnected = true;
      }
    });
  });

  function respond(socket: Socket, frame: Uint8Array): void {
    const decoded = decodeRequest(frame);
    if (!decoded.ok) throw new Error(decoded.error.reason);
    requests.push(decoded.value);
    const response = script(decoded.value);
    if (response instanceof Uint8Array || response === 'close') send(socket, response);
    else if (response !== null) {
      socket.write(encodeReply({ xid: decoded.value.xid, zxid: zxid(requests.length), response }));
    }
  }

  function disconnect(): void {
    for (const socket of sockets) socket.destroy();
  }

  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  const port = address !== null && typeof address === 'object' ? address.port : 0;
  return {
    servers: `127.0.0.1:${port}`,
    requests,
    reads,
    get handshakes() {
      return handshakes;
    },
    disconnect,
    close: async () => {
      disconnect();
      await once(server.close(), 'close');
    },
  };
}

function send(socket: Socket, response: Uint8Array | 'close'): void {
  if (response === 'close') socket.end();
  else socket.write(response);
}

/** A handshake response that grants a session. */
export function grant({ timeoutMs = 4_000, id = 7, readOnly = false, protocolVersion = 0 } = {}): Uint8Array {
  const password = new Uint8Array(16).fill(1);
  const packet = Buffer.from(
    encodeConnectResponse({ timeoutMs, sessionId: sessionId(id), password, readOnly }),
  );
  packet.writeInt32BE(protocolVersion, 4);
  return packet;
}

export const emptyStat = {
  czxid: 0,
  mzxid: 0,
  pzxid: 0,
  ctimeMs: 0,
  mtimeMs: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: 0,
  dataLength: 0,
  numChildren: 0,
} as Stat;

/** Answers reads as if every path were an empty znode without children. */
export const emptyZnodes: Script = ({ request }) => {
  switch (request.kind) {
    case 'sync':
      return { kind: 'synced', path: request.path };
    case 'exists':
      return { kind: 'stat', stat: emptyStat };
    case 'getData':
      return { kind: 'data', data: new Uint8Array(0), stat: emptyStat };
    case 'getAcl':
      return { kind: 'acl', acl: openAcl, stat: emptyStat };
    case 'whoAmI':
      return { kind: 'identities', identities: [] };
    case 'getChildren':
      return { kind: 'children', names: [], stat: request.withStat ? emptyStat : null };
    default:
      return { kind: 'empty' };
  }
};
