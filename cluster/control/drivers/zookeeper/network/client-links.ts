/** Cuts or delays a share of one server's client connections (fault F13). Four-letter words are not affected. */

import { type ClientFaults, healthyLink, noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { affectsNewConnection } from '#engine/fault-injection/client-faults.ts';
import type { LinkDependencies } from '#engine/fault-injection/faulty-link.ts';
import { FaultySessions } from '#engine/fault-injection/session-faults.ts';
import { TcpPath } from '#engine/fault-injection/tcp-path.ts';
import type { ConnectionObserver } from '#engine/observation/connection-observer.ts';
import type { TrafficObserver } from '#engine/observation/traffic-observer.ts';
import type { ConnectionRoute } from './proxy-connection.ts';

export class ClientLinks {
  readonly traffic: TrafficObserver;
  readonly sessions = new FaultySessions();
  readonly #dependencies: LinkDependencies;
  /** The path of each client connection, oldest first. It serves both directions. */
  readonly #paths = new Set<TcpPath>();
  readonly #observers = new WeakMap<TcpPath, ConnectionObserver>();
  #faults: ClientFaults = noMemberFaults.clients;

  constructor(dependencies: LinkDependencies, traffic: TrafficObserver) {
    this.traffic = traffic;
    this.#dependencies = dependencies;
  }

  createRoute(targetPort: number): ConnectionRoute {
    const path = new TcpPath(this.#dependencies);
    let isFirstChunk = true;
    const inspect = (chunk: Buffer): Buffer => {
      // A frame's length prefix starts with a zero byte; a four-letter word starts with a letter.
      if (isFirstChunk && chunk[0] === 0) this.#register(path, chunk);
      isFirstChunk = false;
      return chunk;
    };
    return {
      targetPort,
      retryMs: 0,
      forward: path,
      back: path,
      inspect,
      filter: (address, disconnect) => {
        const observer = this.traffic.observe(address);
        this.#observers.set(path, observer);
        return this.sessions.filter(observer, disconnect);
      },
      onClose: () => this.#paths.delete(path),
    };
  }

  setFaults(faults: ClientFaults): void {
    if (faults.share === this.#faults.share && faults.delayMs === this.#faults.delayMs) return;
    this.#faults = faults;
    for (const [index, path] of [...this.#paths].entries())
      this.#apply(path, this.#affectedCount(index + 1) > this.#affectedCount(index));
  }

  #register(path: TcpPath, handshake: Uint8Array): void {
    this.#paths.add(path);
    if (this.#faults.share === 0) return;
    const affected = [...this.#paths].filter(({ isImpaired }) => isImpaired).length;
    const wanted = this.#affectedCount(this.#paths.size);
    this.#apply(path, affectsNewConnection(handshake, { affected, wanted }));
  }

  #apply(path: TcpPath, isAffected: boolean): void {
    const { delayMs } = this.#faults;
    this.#observers.get(path)?.setCut(isAffected && delayMs === null);
    path.setEffects(
      isAffected ? { ...healthyLink, cut: delayMs === null, delayMs: delayMs ?? 0 } : healthyLink,
    );
  }

  #affectedCount(connections: number): number {
    return Math.round(this.#faults.share * connections);
  }
}
