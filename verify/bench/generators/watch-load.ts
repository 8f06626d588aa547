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
  const stopwatch = new Stopwatch(sessions * keys * rounds);
  const watchers = new WatcherGroup();
  await watchers.open(ports, sessions);
  const writer = await openSession(ports[0] ?? 0, sessions);
  writer.resume();
  const paths = Array.from({ length: keys }, (_, index) => `${folder}/key-${index}`);
  const setWatches = Buffer.concat(
    paths.map((path) => encodeRequest({ kind: 'getData', path, watch: true })),
  );
  const write = Buffer.concat(
    paths.map((path) => encodeRequest({ kind: 'setData', path, data, version: -1 })),
  );
  for (let round = 0; round < rounds; round += 1) {
    const armed = watchers.waitForPackets(sessions * keys, () => undefined);
    watchers.broadcast(setWatches);
    await armed;
    await stopwatch.measure(async () => {
      const sentMs = performance.now();
      const notified = watchers.waitForPackets(sessions * keys, () =>
        stopwatch.add(performance.now() - sentMs),
      );
      writer.write(write);
      await notified;
    });
  }
  await watchers.close();
  await closeSession(writer);
  return stopwatch.result();
}

/** A group of sessions that only counts incoming packets. */
class WatcherGroup {
  readonly #sockets: Socket[] = [];
  #onPacket: () => void = () => undefined;
  #onClose: () => void = () => undefined;

  async open(ports: readonly number[], count: number): Promise<void> {
    await inParallel({ count, parallel }, async (index) => {
      const socket = await openSession(ports[index % ports.length] ?? 0, index);
      const scanner = new ReplyScanner();
      socket.on('data', (chunk) => {
        for (let remaining = scanner.push(chunk); remaining > 0; remaining -= 1) this.#onPacket();
      });
      socket.on('close', () => this.#onClose());
      this.#sockets.push(socket);
    });
  }

  broadcast(bytes: Uint8Array): void {
    for (const socket of this.#sockets) socket.write(bytes);
  }

  /** Resolves after `count` more packets across all sessions. Rejects on disconnect or timeout. */
  waitForPackets(count: number, onPacket: () => void): Promise<void> {
    return new Promise((resolve, reject) => {
      let remaining = count;
      const timer = setTimeout(
        () => reject(new Error(`timed out waiting for ${remaining} of ${count} responses or events`)),
        packetsTimeoutMs,
      );
      this.#onClose = () => reject(new Error('a server closed the connection of a watcher'));
      this.#onPacket = () => {
        onPacket();
        remaining -= 1;
        if (remaining > 0) return;
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async close(): Promise<void> {
    this.#onClose = () => undefined;
    await inParallel({ count: this.#sockets.length, parallel }, async (index) => {
      const socket = this.#sockets[index];
      if (socket !== undefined) await closeSession(socket);
    });
  }
}
