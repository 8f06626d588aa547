/** Measures watch fan-out: one write notifies many sessions. */
import type { Socket } from 'node:net';
import type { LoadResult, WatchLoad } from './load-plan.ts';
import { ReplyScanner } from './reply-scanner.ts';
import { closeSession, encodeRequest, inParallel, openSession } from './session-socket.ts';
import { Stopwatch } from './stopwatch.ts';

/** Sessions opened and closed at a time. */
const parallel = 256;
const packetsTimeoutMs = 60_000;
const data = new Uint8Array(100);

export async function runWatches({ ports, sessions, folder, keys, rounds }: WatchLoad): Promise<LoadResult> {
  const watch = new Stopwatch(sessions * keys * rounds);
  const crowd = new Crowd();
  await crowd.open(ports, sessions);
  const writer = await openSession(ports[0] ?? 0, sessions);
  writer.resume();
  const paths = Array.from({ length: keys }, (_, at) => `${folder}/key-${at}`);
  const ask = Buffer.concat(paths.map((path) => encodeRequest({ kind: 'getData', path, watch: true })));
  const write = Buffer.concat(
    paths.map((path) => encodeRequest({ kind: 'setData', path, data, version: -1 })),
  );
  for (let round = 0; round < rounds; round += 1) {
    const armed = crowd.packets(sessions * keys, () => undefined);
    crowd.send(ask);
    await armed;
    await watch.during(async () => {
      const sentMs = performance.now();
      const told = crowd.packets(sessions * keys, () => watch.add(performance.now() - sentMs));
      writer.write(write);
      await told;
    });
  }
  await crowd.close();
  await closeSession(writer);
  return watch.result();
}

/** A group of sessions that only counts incoming packets. */
class Crowd {
  readonly #sockets: Socket[] = [];
  #received: () => void = () => undefined;
  #lost: () => void = () => undefined;

  async open(ports: readonly number[], count: number): Promise<void> {
    await inParallel({ count, parallel }, async (at) => {
      const socket = await openSession(ports[at % ports.length] ?? 0, at);
      const scanner = new ReplyScanner();
      socket.on('data', (chunk) => {
        for (let left = scanner.push(chunk); left > 0; left -= 1) this.#received();
      });
      socket.on('close', () => this.#lost());
      this.#sockets.push(socket);
    });
  }

  send(bytes: Uint8Array): void {
    for (const socket of this.#sockets) socket.write(bytes);
  }

  /** Resolves after `count` more packets across all sessions. Rejects on disconnect or timeout. */
  packets(count: number, each: () => void): Promise<void> {
    return new Promise((resolve, reject) => {
      let left = count;
      const late = setTimeout(
        () => reject(new Error(`timed out waiting for ${left} of ${count} responses or events`)),
        packetsTimeoutMs,
      );
      this.#lost = () => reject(new Error('a server closed the connection of a watcher'));
      this.#received = () => {
        each();
        left -= 1;
        if (left > 0) return;
        clearTimeout(late);
        resolve();
      };
    });
  }

  async close(): Promise<void> {
    this.#lost = () => undefined;
    await inParallel({ count: this.#sockets.length, parallel }, async (at) => {
      const socket = this.#sockets[at];
      if (socket !== undefined) await closeSession(socket);
    });
  }
}
