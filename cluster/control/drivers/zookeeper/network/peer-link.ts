/**
 * The network from one server to another, shared by their quorum and election connections. Two followers exchange
 * nothing between elections, so the link is measured with probes that take the same path as the servers' data.
 */

import { healthyLink, type LinkFault } from '#api/faults/definition/member-faults.ts';
import type { Stop } from '#base/scope.ts';
import {
  combineEffects,
  type LinkDependencies,
  type LinkEffects,
} from '#engine/fault-injection/faulty-link.ts';
import { TcpPath, TcpStream } from '#engine/fault-injection/tcp-path.ts';

export const probePeriodMs = 250;
/** Probes pause while this many have not arrived. */
const pendingProbesMax = 64;
/** The lowest of the recent transit times is reported, so that one retransmission does not make a link slow. */
const transitSamples = 4;
const lossWindowMs = 10_000;
const lossesMax = 100;
const probe = new Uint8Array(0);

export class PeerLink {
  readonly path: TcpPath;
  readonly #clock: LinkDependencies['clock'];
  readonly #resetConnections: () => void;
  readonly #probes: TcpStream;
  readonly #probesSentAtMs: number[] = [];
  #transitsMs: readonly number[] = [];
  #lossesAtMs: readonly number[] = [];
  #heardAtMs: number | null = null;
  #resets: { readonly everyMs: number; readonly stop: Stop } | null = null;

  constructor(dependencies: LinkDependencies, resetConnections: () => void) {
    const ignore = () => undefined;
    this.#clock = dependencies.clock;
    this.#resetConnections = resetConnections;
    this.path = new TcpPath(dependencies, () => this.#recordLoss());
    this.#probes = new TcpStream(this.path, {
      data: () => this.#probeArrived(),
      end: ignore,
      drained: ignore,
    });
  }

  setFaults(faults: readonly LinkFault[]): void {
    const effects = faults.reduce<LinkEffects>(combineEffects, healthyLink);
    this.path.setEffects(effects);
    const everyMs = effects.resetEveryMs;
    if (everyMs === (this.#resets?.everyMs ?? null)) return;
    this.#resets?.stop();
    const reset = () => {
      this.#recordLoss();
      this.#resetConnections();
    };
    this.#resets = everyMs === null ? null : { everyMs, stop: this.#clock.every(everyMs, reset) };
    if (everyMs !== null) reset();
  }

  sendProbe(): void {
    if (this.#probesSentAtMs.length >= pendingProbesMax) return;
    this.#probesSentAtMs.push(this.#clock.monotonicMs());
    this.#probes.write(probe);
  }

  get heardMsAgo(): number | null {
    return this.#heardAtMs === null ? null : this.#clock.monotonicMs() - this.#heardAtMs;
  }

  /** Includes the time that the servers' data is waiting for bandwidth. Null until a probe has arrived. */
  get transitMs(): number | null {
    return this.#transitsMs.length === 0 ? null : Math.min(...this.#transitsMs);
  }

  /** Retransmissions and resets in the last ten seconds. */
  get losses(): number {
    const sinceMs = this.#clock.monotonicMs() - lossWindowMs;
    return this.#lossesAtMs.filter((atMs) => atMs > sinceMs).length;
  }

  close(): void {
    this.#resets?.stop();
    this.#probes.close();
  }

  #probeArrived(): void {
    const nowMs = this.#clock.monotonicMs();
    const waiting = [...this.path.streams].flatMap(({ waitingSinceMs }) => waitingSinceMs ?? []);
    const oldestMs = Math.min(this.#probesSentAtMs.shift() ?? nowMs, ...waiting);
    this.#heardAtMs = nowMs;
    this.#transitsMs = [...this.#transitsMs, nowMs - oldestMs].slice(-transitSamples);
  }

  #recordLoss(): void {
    this.#lossesAtMs = [...this.#lossesAtMs, this.#clock.monotonicMs()].slice(-lossesMax);
  }
}
