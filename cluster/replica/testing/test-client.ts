/** An in-memory ZooKeeper client that sends requests or raw bytes and records all responses. */
import { assert } from '../../base/assert.ts';
import { ByteReader, ByteWriter } from '../../base/bytes.ts';
import { createFrameSplitter } from '../../base/frames.ts';
import { type Zxid, zxid } from '../../base/ids.ts';
import { decodeUtf8 } from '../../base/utf8.ts';
import type { ClientHandler } from '../../ports/client-link.ts';
import type { ClientRequest } from '../../zk/requests.ts';
import {
  decodeConnectResponse,
  encodeConnectRequest,
  noSession,
  type ServerHello,
  type SessionCredentials,
} from '../../zk/wire/connect-client.ts';
import type { ReplyAnswer } from '../../zk/wire/reply.ts';
import { errorOfCode, readAnswer, readReplyHeader } from '../../zk/wire/reply-client.ts';
import { appendRequest } from '../../zk/wire/request-client.ts';
import type { Replica } from '../replica.ts';

const pingXid = -2;

export class TestClient {
  /** Output received without a handshake, such as the response to a four-letter word. */
  text = '';
  welcome: ServerHello | null = null;
  /** Packets received after the handshake. Watch events have a null body. */
  readonly heard: { readonly xid: number; readonly zxid: Zxid; readonly answer: ReplyAnswer | null }[] = [];
  closed = false;
  paused = false;
  /** Set this to simulate a slow reader. */
  unreadBytes = 0;
  /** While true, received bytes count as unread until `readAll`. */
  readsLater = false;
  readonly #handler: ClientHandler;
  readonly #splitter = createFrameSplitter({ frameBytesMax: 64 * 1024 * 1024 });
  readonly #asked = new Map<number, ClientRequest>();
  #spoke = false;
  #xid = 0;

  constructor(replica: Replica, certificateSubject: string | null = null) {
    const client = this;
    this.#handler = replica.accept({
      remoteAddress: '127.0.0.1',
      certificateSubject,
      label: 'test',
      get unsentBytes() {
        return client.unreadBytes;
      },
      send: (bytes) => {
        if (this.readsLater) this.unreadBytes += bytes.length;
        this.#received(bytes.slice());
      },
      pauseReading: () => {
        this.paused = true;
      },
      resumeReading: () => {
        this.paused = false;
      },
      close: () => {
        this.closed = true;
      },
    });
  }

  get session(): SessionCredentials {
    assert(this.welcome !== null, 'the client has no session');
    return this.welcome.session;
  }

  /** The response kind, error name or `event` for each packet received. */
  get outcomes(): readonly string[] {
    return this.heard.map(({ answer }) =>
      answer === null ? 'event' : answer.kind === 'error' ? answer.error : answer.kind,
    );
  }

  send(bytes: Uint8Array): void {
    this.#handler.received(bytes);
  }

  readAll(): void {
    this.unreadBytes = 0;
    this.#handler.drained();
  }

  leave(): void {
    this.#handler.closed();
  }

  connect(hello: {
    readonly session?: SessionCredentials;
    readonly lastZxidSeen?: number;
    readonly timeoutMs?: number;
    readonly readOnly?: boolean;
  }): void {
    this.send(this.hello(hello));
  }

  hello(hello: Parameters<TestClient['connect']>[0]): Uint8Array {
    this.#spoke = true;
    return encodeConnectRequest({
      lastZxidSeen: zxid(hello.lastZxidSeen ?? 0),
      timeoutMs: hello.timeoutMs ?? 10_000,
      session: hello.session ?? noSession,
      readOnly: hello.readOnly ?? false,
    });
  }

  /** Sends the requests in one write, with consecutive xids. */
  ask(...requests: readonly ClientRequest[]): void {
    this.send(this.packet(...requests));
  }

  packet(...requests: readonly ClientRequest[]): Uint8Array {
    const writer = new ByteWriter();
    for (const request of requests) {
      if (request.kind !== 'ping') this.#xid += 1;
      const xid = request.kind === 'ping' ? pingXid : this.#xid;
      this.#asked.set(xid, request);
      appendRequest(writer, { xid, request });
    }
    return writer.finish();
  }

  #received(bytes: Uint8Array): void {
    assert(!this.closed, 'the server wrote to a closed connection');
    if (!this.#spoke) {
      this.text += decodeUtf8(bytes);
      return;
    }
    const split = this.#splitter.push(bytes);
    assert(split.ok, 'the server sent an invalid frame');
    for (const frame of split.value) {
      if (this.welcome === null) this.#welcomed(frame);
      else this.#answered(new ByteReader(frame));
    }
  }

  #welcomed(frame: Uint8Array): void {
    const decoded = decodeConnectResponse(frame);
    assert(decoded.ok, 'the server sent an invalid connect response');
    this.welcome = decoded.value;
  }

  #answered(reader: ByteReader): void {
    const { xid, zxid: at, errorCode } = readReplyHeader(reader);
    const request = this.#asked.get(xid);
    const error = { kind: 'error', error: errorOfCode(errorCode) } as const;
    const answer = request === undefined ? null : errorCode === 0 ? readAnswer(reader, request) : error;
    this.heard.push({ xid, zxid: at, answer });
  }
}
