/** Round-trip and fuzz tests for the wire codec. */
// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteReader, ByteWriter, MalformedInput } from '#base/bytes.ts';
import { zxid } from '#base/ids.ts';
import { sampleSize } from '#build/sample-size.ts';
import type { WatchEventKind } from '../records.ts';
import type { ClientRequest } from '../requests.ts';
import { anySession, anyZxid, data, exchange, int32, path, request } from '../testing/exchanges.ts';
import { decodeConnectRequest, encodeConnectResponse } from './connect.ts';
import { decodeConnectResponse, encodeConnectRequest, sessionIdOf } from './connect-client.ts';
import { encodeReply } from './reply.ts';
import { errorOfCode, readReplyHeader, readResponseBody } from './reply-client.ts';
import { decodeRequest } from './request.ts';
import { appendRequest } from './request-client.ts';
import { encodeWatchEvent, readWatchEvent } from './watch-event.ts';

describe('requests', () => {
  it('survive a round trip', () => {
    fc.assert(
      fc.property(int32, request, (xid, sent) => {
        const decoded = decodeRequest(requestFrame(xid, sent));
        expect(decoded).toMatchObject({ ok: true, value: { xid, request: sent } });
      }),
      { numRuns: sampleSize({ quick: 50, full: 500 }) },
    );
  });

  it('fail if truncated, reporting the xid when a reply is possible', () => {
    fc.assert(
      fc.property(int32, request, fc.nat(), (xid, sent, at) => {
        const frame = requestFrame(xid, sent);
        const length = at % frame.length;
        const decoded = decodeRequest(frame.subarray(0, length));
        const isUnanswerable = length < 8 || sent.kind === 'auth' || sent.kind === 'sasl';
        if (!decoded.ok) expect(decoded.error.xid).toBe(isUnanswerable ? null : xid);
        if (sent.kind !== 'unsupported') expect(decoded.ok).toBe(false);
      }),
      { numRuns: sampleSize({ quick: 50, full: 500 }) },
    );
  });

  it('never make the decoder throw, even if random or mutated', () => {
    fc.assert(
      fc.property(
        fc.oneof(fc.uint8Array({ maxLength: 200 }), mutated(request.map((r) => requestFrame(1, r)))),
        (bytes) => {
          decodeRequest(bytes);
          decodeConnectRequest(bytes);
        },
      ),
      { numRuns: sampleSize({ quick: 300, full: 3_000 }) },
    );
  });

  it('fail on a huge vector length before allocating', () => {
    const frame = requestFrame(1, {
      kind: 'setWatches',
      relativeZxid: zxid(1),
      data: [],
      exist: [],
      child: [],
      persistent: [],
      persistentRecursive: [],
    });
    frame.set([0x7f, 0xff, 0xff, 0xff], 16);
    expect(decodeRequest(frame)).toEqual({
      ok: false,
      error: { xid: 1, reason: 'impossible vector length 2147483647' },
    });
  });

  it.each(['reconfig', 'ping'])('cannot contain %s in a multi', (name) => {
    const frame = requestFrame(5, { kind: 'multi', parts: [{ kind: 'check', path: '/a', version: 0 }] });
    const opcode = name === 'reconfig' ? 16 : 11;
    frame.set([0, 0, 0, opcode], 8);
    expect(decodeRequest(frame)).toEqual({
      ok: false,
      error: { xid: 5, reason: `operation ${opcode} cannot be part of a multi` },
    });
  });
});

describe('replies', () => {
  it('survive a round trip', () => {
    fc.assert(
      fc.property(int32, anyZxid, exchange(), (xid, at, [sent, response]) => {
        const reader = new ByteReader(encodeReply({ xid, zxid: at, response }).subarray(4));
        const header = readReplyHeader(reader);
        expect(header.xid).toBe(xid);
        expect(header.zxid).toBe(at);
        const { errorCode } = header;
        const read =
          errorCode === 0 ? readResponseBody(reader, sent) : { kind: 'error', error: errorOfCode(errorCode) };
        expect(read).toEqual(response);
        expect(reader.remaining).toBe(0);
      }),
      { numRuns: sampleSize({ quick: 50, full: 500 }) },
    );
  });

  it('throw only MalformedInput if random or mutated', () => {
    const written = exchange().map(
      ([sent, response]) => [sent, encodeReply({ xid: 1, zxid: zxid(1), response }).subarray(4)] as const,
    );
    const corrupt = fc.oneof(
      fc.tuple(request, fc.uint8Array({ maxLength: 200 })),
      written.chain(([sent, bytes]) => mutated(fc.constant(bytes)).map((bad) => [sent, bad] as const)),
    );
    fc.assert(
      fc.property(corrupt, ([sent, bytes]) => {
        decodeConnectResponse(bytes);
        try {
          const reader = new ByteReader(bytes);
          readReplyHeader(reader);
          readResponseBody(reader, sent);
          readWatchEvent(reader);
        } catch (failure) {
          expect(failure).toBeInstanceOf(MalformedInput);
        }
      }),
      { numRuns: sampleSize({ quick: 300, full: 3_000 }) },
    );
  });
});

describe('watch events', () => {
  it('survive a round trip', () => {
    const kind = fc.constantFrom<WatchEventKind>(
      'nodeCreated',
      'nodeDeleted',
      'nodeDataChanged',
      'nodeChildrenChanged',
    );
    fc.assert(
      fc.property(fc.record({ kind, path }), fc.option(anyZxid), (event, at) => {
        const reader = new ByteReader(encodeWatchEvent(event, at).subarray(4));
        expect(readReplyHeader(reader)).toEqual({ xid: -1, zxid: at ?? 0, errorCode: 0 });
        expect(readWatchEvent(reader)).toEqual(event);
      }),
    );
  });
});

describe('the handshake', () => {
  it('survives a round trip in both directions', () => {
    fc.assert(
      fc.property(anySession, anyZxid, int32, data, (sessionId, lastZxidSeen, timeoutMs, password) => {
        const response = { timeoutMs, sessionId, password, readOnly: false };
        const hello = decodeConnectResponse(encodeConnectResponse(response).subarray(4));
        expect(hello.ok && { ...hello.value, session: sessionIdOf(hello.value.session) }).toEqual({
          timeoutMs,
          session: sessionId,
          readOnly: false,
        });
        if (!hello.ok) return;
        const { session } = hello.value;
        const packet = encodeConnectRequest({ lastZxidSeen, timeoutMs, session });
        expect(decodeConnectRequest(packet.subarray(4))).toEqual({
          ok: true,
          value: { protocolVersion: 0, lastZxidSeen, timeoutMs, sessionId, password, readOnly: false },
        });
      }),
    );
  });

  it('maps an out-of-range session ID to a nonexistent session', () => {
    const packet = encodeConnectRequest({
      lastZxidSeen: zxid(0),
      timeoutMs: 1,
      session: { id: new Uint8Array(8).fill(0xff), password: new Uint8Array(16) },
    });
    const decoded = decodeConnectRequest(packet.subarray(4));
    expect(decoded.ok && decoded.value.sessionId).toBe(Number.MAX_SAFE_INTEGER);
  });
});

function requestFrame(xid: number, sent: ClientRequest): Uint8Array {
  const writer = new ByteWriter();
  appendRequest(writer, { xid, request: sent });
  return writer.finish().slice(4);
}

/** Overwrites a few bytes and may truncate the result. */
function mutated(valid: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Uint8Array> {
  const edits = fc.array(fc.tuple(fc.nat(), fc.constantFrom(0, 1, 0x7f, 0x80, 0xff)), { maxLength: 4 });
  return fc.tuple(valid, edits, fc.nat({ max: 8 })).map(([bytes, changes, cut]) => {
    const copy = bytes.slice(0, Math.max(0, bytes.length - cut));
    for (const [at, value] of changes) if (copy.length > 0) copy[at % copy.length] = value;
    return copy;
  });
}
