/** Fuzz targets for both directions of the ZooKeeper client protocol. */
import { ByteReader } from '#base/bytes.ts';
import { createFrameSplitter } from '#base/frames.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { openAcl } from '#engine/store/acl.ts';
import { parseConnectionPrefix } from '#engine/store/admin/four-letter-words.ts';
import { admit } from '#engine/store/admit.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { ChunkBuilder } from '#engine/store/restore/chunk-builder.ts';
import { SnapshotFileReader } from '#engine/store/snapshot-file/file-reader.ts';
import { create, logWith } from '#engine/store/testing/log.ts';
import { TestRestore } from '#engine/store/testing/restore.ts';
import { snapshotFileOf } from '#engine/store/testing/snapshot-file.ts';
import { decodeConnectRequest } from '#engine/store/wire/connect.ts';
import { decodeConnectResponse } from '#engine/store/wire/connect-client.ts';
import { readReplyHeader, readResponseBody } from '#engine/store/wire/reply-client.ts';
import { decodeRequest } from '#engine/store/wire/request.ts';
import { readWatchEvent } from '#engine/store/wire/watch-event.ts';
import { connectRequest, frame, int32, int64, request, text } from '../raw-socket.ts';
import { requestBodies } from '../request-bodies.ts';
import type { FuzzedDecoder } from './fuzz.ts';

const lengthBytes = 4;
const frames = requestBodies.map(({ opcode, body }) => request(7, opcode, body));
const stat = Buffer.alloc(68, 1);
const data = new Uint8Array(3);

/** Requests with valid reply bodies. The xid of a reply is its index in this list. */
const exchanges: readonly (readonly [ClientRequest, readonly Buffer[]])[] = [
  [
    { kind: 'create', wantsStat: true, path: '/a', data, acl: openAcl, mode: 'persistent' },
    [text('/a'), stat],
  ],
  [{ kind: 'exists', path: '/a', watch: false }, [stat]],
  [{ kind: 'getData', path: '/a', watch: false }, [text('data'), stat]],
  [{ kind: 'getAcl', path: '/a' }, [int32(1), int32(31), text('world'), text('anyone'), stat]],
  [
    { kind: 'getChildren', path: '/a', watch: false, withStat: true },
    [int32(2), text('/a'), text('/b'), stat],
  ],
  [
    { kind: 'multi', parts: [] },
    [int32(1), Buffer.of(0), int32(-1), text('/a'), int32(-1), Buffer.of(1), int32(-1)],
  ],
  [{ kind: 'whoAmI' }, [int32(1), text('ip'), text('127.0.0.1')]],
  [{ kind: 'getEphemerals', prefix: '/' }, [int32(1), text('/a')]],
];
const responses = exchanges.map(([, parts], at) => Buffer.concat([int32(at), int64(9n), int32(0), ...parts]));

/** Copies pooled Node buffers so that samples, like mutated inputs, own their memory. */
const copyBuffers = (buffers: readonly Buffer[]): readonly Uint8Array[] =>
  buffers.map((bytes) => Uint8Array.from(bytes));

const { log } = logWith(create('/a', { data: 'x' }), create('/a/b', { mode: 'container' }));
const restored = new ChunkBuilder({ latest: log.store.zxid });
new SnapshotFileReader({ znode: (znode) => restored.add(znode) }).push(snapshotFileOf(log.store));
restored.seal();

export const clientDecoders: readonly FuzzedDecoder[] = [
  {
    name: 'snapshots to restore',
    samples: [snapshotFileOf(log.store)],
    read: (input) => {
      const reader = new SnapshotFileReader({ znode: () => undefined });
      reader.push(input);
      reader.finish();
    },
  },
  {
    name: 'restore chunks',
    samples: [restored.take() ?? new Uint8Array(0)],
    // Chunks are already committed when they are decoded, so members must handle any content.
    read: (input) => {
      const restore = new TestRestore(log);
      restore.send(input);
      restore.commit();
    },
  },
  {
    name: 'client requests',
    samples: copyBuffers(frames.map((bytes) => bytes.subarray(lengthBytes))),
    read: (input) => {
      const decoded = decodeRequest(input);
      if (!decoded.ok) return;
      const { request: clientRequest } = decoded.value;
      if (
        clientRequest.kind === 'create' ||
        clientRequest.kind === 'multi' ||
        clientRequest.kind === 'setAcl'
      )
        admit(clientRequest, []);
    },
  },
  {
    name: 'connect requests',
    samples: copyBuffers([connectRequest().subarray(lengthBytes)]),
    read: (input) => void decodeConnectRequest(input),
  },
  {
    name: 'stream framing',
    samples: copyBuffers([Buffer.concat(frames), frame(Buffer.alloc(100))]),
    read: (input) => {
      const splitter = createFrameSplitter({ frameBytesMax: 1_000 });
      const cut = (input[0] ?? 0) % 16;
      for (let at = 0; at < input.length; at += cut + 1) splitter.push(input.subarray(at, at + cut + 1));
    },
  },
  {
    name: 'four-letter words',
    samples: ['ruok', 'mntr', 'stat', 'gtmk'].map(encodeUtf8),
    read: (input) => void parseConnectionPrefix(input),
  },
  {
    name: 'connect responses',
    samples: copyBuffers([
      Buffer.concat([int32(0), int32(4_000), int64(5n), text('x'.repeat(16)), Buffer.of(0)]),
    ]),
    read: (input) => void decodeConnectResponse(input),
  },
  {
    name: 'server replies',
    samples: copyBuffers(responses),
    read: (input) => {
      const reader = new ByteReader(input);
      const { xid } = readReplyHeader(reader);
      const clientRequest = exchanges[Math.abs(xid) % exchanges.length]?.[0];
      if (clientRequest !== undefined) readResponseBody(reader, clientRequest);
    },
  },
  {
    name: 'watch events',
    samples: copyBuffers([Buffer.concat([int32(1), int32(3), text('/a')])]),
    read: (input) => void readWatchEvent(new ByteReader(input)),
  },
];
