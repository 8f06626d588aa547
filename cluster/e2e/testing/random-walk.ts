/**
 * Sends random requests from several clients and records responses and watch events in order. The seed
 * determines the requests, so the transcripts of two ensembles can be compared.
 */
import { ByteReader, ByteWriter } from '../../base/bytes.ts';
import { configPath } from '../../base/path.ts';
import { createSeededRandom } from '../../base/seeded-random.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import type { ClientRequest } from '../../zk/requests.ts';
import { type Pick, paths, pickRead, pickWrite } from '../../zk/testing/requests.ts';
import { reservedXids } from '../../zk/wire/opcodes.ts';
import { errorOfCode, readAnswer, readReplyHeader } from '../../zk/wire/reply-client.ts';
import { appendRequest } from '../../zk/wire/request-client.ts';
import { readWatchEvent } from '../../zk/wire/watch-event.ts';
import type { Answers } from './compare.ts';
import { openSession, type RawSocket } from './raw-socket.ts';

const credentials = ['super:test', 'super:test', 'super:test', 'ann:secret', 'bob:secret'];
/** Each of the first three clients uses one watch mode, because modes replace each other in ZooKeeper 3.8. */
const watchersOf = ['once', 'persistent', 'persistentRecursive'] as const;
const reopenEvery = 40;
/** ZooKeeper's default maximum, so that sessions do not expire on a busy machine. */
const timeoutMs = 40_000;

export async function walkAtRandom(
  ports: readonly number[],
  { steps, seed }: { steps: number; seed: string },
): Promise<Answers> {
  const random = createSeededRandom(seed);
  const pick: Pick = (items) => random.pick(items);
  const told = new Transcript();
  const portOf = (client: number): number => ports[client % ports.length] ?? 0;
  const clients = await Promise.all(
    credentials.map((credential, at) => Client.open(portOf(at), { credential, told })),
  );
  const answers = new Map<string, string>();
  for (let step = 1; step <= steps; step += 1) {
    const at = random.below(clients.length);
    const asking = clients[at];
    if (asking === undefined) continue;
    const isLeaving = step % reopenEvery === 0;
    const asked: ClientRequest = isLeaving
      ? { kind: 'closeSession' }
      : drawElsewhere(pick, watchersOf[at] ?? null);
    const answer = await asking.ask(asked);
    const events = [];
    for (const client of clients) if (!isLeaving || client !== asking) events.push(await client.events());
    // The ephemeral znodes of a session are deleted in arbitrary order.
    const seen = isLeaving ? events.map((some) => [...some].sort()) : events;
    answers.set(`${step}. client ${at} ${told.text(asked)}`, `${answer} ${JSON.stringify(seen)}`);
    if (isLeaving) clients[at] = await Client.open(portOf(at), { credential: credentials[at] ?? '', told });
  }
  for (const client of clients) await client.ask({ kind: 'closeSession' });
  return answers;
}

/** Avoids the configuration znode, which differs between ensembles. */
function drawElsewhere(pick: Pick, watches: Parameters<typeof draw>[1]): ClientRequest {
  for (;;) {
    const request = draw(pick, watches);
    if (!JSON.stringify(request).includes(configPath)) return request;
  }
}

/** Only superusers call `exists`, which requires READ permission in Muster but not in ZooKeeper 3.8. */
function draw(pick: Pick, watches: (typeof watchersOf)[number] | null): ClientRequest {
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

  text(value: unknown): string {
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
  readonly #told: Transcript;
  #xid = 0;
  /** The zxid of the latest response. */
  #zxid = 0;
  #events: string[] = [];

  private constructor(socket: RawSocket, told: Transcript) {
    this.#socket = socket;
    this.#told = told;
  }

  static async open(
    port: number,
    { credential, told }: { credential: string; told: Transcript },
  ): Promise<Client> {
    const { socket } = await openSession(port, { timeoutMs });
    const client = new Client(socket.pinging(), told);
    await client.ask({ kind: 'auth', scheme: 'digest', credential: encodeUtf8(credential) });
    return client;
  }

  async ask(request: ClientRequest): Promise<string> {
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
        this.#told.newestZxid = Math.max(this.#told.newestZxid, zxid);
        return errorCode === 0 ? this.#told.text(readAnswer(reader, request)) : errorOfCode(errorCode);
      }
    }
  }

  /** Waits for the server to apply every write, then drains the watch events, which precede that response. */
  async events(): Promise<readonly string[]> {
    const { newestZxid } = this.#told;
    do await this.ask({ kind: 'exists', path: '/', watch: false });
    while (this.#zxid < newestZxid);
    return this.#events.splice(0);
  }
}
