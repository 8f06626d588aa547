/**
 * Sends random requests from several clients and records responses and watch events in order. The seed
 * determines the requests, so the transcripts of two ensembles can be compared.
 */
import { ByteReader, ByteWriter } from '#base/bytes.ts';
import { configPath } from '#base/path.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { type Pick, paths, pickRead, pickWrite } from '#engine/store/testing/requests.ts';
import { reservedXids } from '#engine/store/wire/opcodes.ts';
import { errorOfCode, readReplyHeader, readResponseBody } from '#engine/store/wire/reply-client.ts';
import { appendRequest } from '#engine/store/wire/request-client.ts';
import { readWatchEvent } from '#engine/store/wire/watch-event.ts';
import type { Responses } from './compare.ts';
import { openSession, type RawSocket } from './raw-socket.ts';

const credentials = ['super:test', 'super:test', 'super:test', 'ann:secret', 'bob:secret'];
/** Each of the first three clients uses one watch mode, because modes replace each other in ZooKeeper 3.8. */
const watchModes = ['once', 'persistent', 'persistentRecursive'] as const;
const reopenEvery = 40;
/** ZooKeeper's default maximum, so that sessions do not expire on a busy machine. */
const timeoutMs = 40_000;

export async function sendRandomRequests(
  ports: readonly number[],
  { steps, seed }: { steps: number; seed: string },
): Promise<Responses> {
  const random = createSeededRandom(seed);
  const pick: Pick = (items) => random.pick(items);
  const transcript = new Transcript();
  const portOf = (client: number): number => ports[client % ports.length] ?? 0;
  const clients = await Promise.all(
    credentials.map((credential, index) => Client.open(portOf(index), { credential, transcript })),
  );
  const responses = new Map<string, string>();
  for (let step = 1; step <= steps; step += 1) {
    const index = random.below(clients.length);
    const sender = clients[index];
    if (sender === undefined) continue;
    const isClosing = step % reopenEvery === 0;
    const request: ClientRequest = isClosing
      ? { kind: 'closeSession' }
      : drawComparableRequest(pick, watchModes[index] ?? null);
    const response = await sender.send(request);
    const events = [];
    for (const client of clients) if (!isClosing || client !== sender) events.push(await client.events());
    // The ephemeral znodes of a session are deleted in arbitrary order.
    const normalized = isClosing ? events.map((clientEvents) => [...clientEvents].sort()) : events;
    responses.set(
      `${step}. client ${index} ${transcript.format(request)}`,
      `${response} ${JSON.stringify(normalized)}`,
    );
    if (isClosing)
      clients[index] = await Client.open(portOf(index), { credential: credentials[index] ?? '', transcript });
  }
  for (const client of clients) await client.send({ kind: 'closeSession' });
  return responses;
}

/** Avoids the configuration znode, which differs between ensembles. */
function drawComparableRequest(pick: Pick, watches: Parameters<typeof drawRequest>[1]): ClientRequest {
  for (;;) {
    const request = drawRequest(pick, watches);
    if (!JSON.stringify(request).includes(configPath)) return request;
  }
}

/** Only superusers call `exists`, which requires READ permission in Muster but not in ZooKeeper 3.8. */
function drawRequest(pick: Pick, watches: (typeof watchModes)[number] | null): ClientRequest {
  const path = pick(paths);
  if (watches === null) {
    const read = pickRead(pick);
    return pick([true, true, false]) || read.kind === 'exists' ? pickWrite(pick) : read;
  }
  const parts = [
    { kind: 'getData', path, watch: false },
    { kind: 'getChildren', path: pick(paths), watch: false, withStat: false },
  ] as const;
  // ZooKeeper 3.8 partially removes a persistent watch when the type is `data` or `children`.
  const watcherKind = watches === 'once' ? pick(['children', 'data', 'any'] as const) : 'any';
  const setsWatch: ClientRequest =
    watches === 'once'
      ? pick([
          { kind: 'exists', path, watch: true },
          { kind: 'getData', path, watch: true },
          { kind: 'getChildren', path, watch: true, withStat: pick([true, false]) },
        ] as const)
      : { kind: 'addWatch', path, mode: watches };
  const others = [
    { kind: 'getAllChildrenNumber', path },
    { kind: 'getEphemerals', prefix: path },
    { kind: 'multiRead', parts },
    { kind: pick(['checkWatches', 'removeWatches'] as const), path, watcherKind },
  ] as const;
  return pick([setsWatch, setsWatch, pick(others), pickWrite(pick), pickWrite(pick), pickRead(pick)]);
}

/** Formats values with server-specific fields normalized. */
class Transcript {
  /** The highest zxid in any response. */
  newestZxid = 0;
  readonly #zxids = new Map<number, number>();

  format(value: unknown): string {
    return JSON.stringify(value, (key, part) => {
      if (part instanceof Uint8Array) return `bytes ${Buffer.from(part).toString('latin1')}`;
      if (key === 'ctimeMs' || key === 'mtimeMs' || key === 'foreignOwner') return undefined;
      if (key === 'ephemeralOwner') return part === 0 ? 'nobody' : 'somebody';
      if (key === 'names' || key === 'paths') return [...part].sort();
      return /^[cmp]zxid$/.test(key) ? this.#ordinal(part) : part;
    });
  }

  /** Numbers zxids in order of first appearance. */
  #ordinal(zxid: number): number {
    const known = this.#zxids.get(zxid) ?? this.#zxids.size;
    this.#zxids.set(zxid, known);
    return known;
  }
}

class Client {
  readonly #socket: RawSocket;
  readonly #transcript: Transcript;
  #xid = 0;
  /** The zxid of the latest response. */
  #zxid = 0;
  #events: string[] = [];

  private constructor(socket: RawSocket, transcript: Transcript) {
    this.#socket = socket;
    this.#transcript = transcript;
  }

  static async open(
    port: number,
    { credential, transcript }: { credential: string; transcript: Transcript },
  ): Promise<Client> {
    const { socket } = await openSession(port, { timeoutMs });
    const client = new Client(socket.startPinging(), transcript);
    await client.send({ kind: 'auth', scheme: 'digest', credential: encodeUtf8(credential) });
    return client;
  }

  async send(request: ClientRequest): Promise<string> {
    const writer = new ByteWriter();
    this.#xid += 1;
    appendRequest(writer, { xid: this.#xid, request });
    this.#socket.send(writer.finish());
    for (;;) {
      const frame = await this.#socket.frame();
      if (frame === null) return 'closed';
      const reader = new ByteReader(frame);
      const { xid, errorCode, zxid } = readReplyHeader(reader);
      if (xid === reservedXids.watchEvent) {
        const { kind, path } = readWatchEvent(reader);
        this.#events.push(`${kind} ${path}`);
      } else {
        this.#zxid = zxid;
        this.#transcript.newestZxid = Math.max(this.#transcript.newestZxid, zxid);
        return errorCode === 0
          ? this.#transcript.format(readResponseBody(reader, request))
          : errorOfCode(errorCode);
      }
    }
  }

  /** Waits for the server to apply every write, then drains the watch events, which precede that response. */
  async events(): Promise<readonly string[]> {
    const { newestZxid } = this.#transcript;
    do await this.send({ kind: 'exists', path: '/', watch: false });
    while (this.#zxid < newestZxid);
    return this.#events.splice(0);
  }
}
