/**
 * Applies link faults to TCP streams in one direction (faults F06 to F13). A stream is never changed, so a cut
 * holds its data until healing, as TCP retransmits it, and a lost segment delays itself and all that follow.
 */

import { healthyLink } from '#api/faults/definition/member-faults.ts';
import type { Stop } from '#base/scope.ts';
import type { LinkDependencies, LinkEffects } from './faulty-link.ts';

/** Emulates the TCP window: the sender must pause while a stream holds more than this. */
export const windowBytes = 256 * 1024;
const segmentBytesMax = 16 * 1024;
/** A throttled stream sends this often, so that streams share the bandwidth. */
const throttledSegmentsPerSecond = 20;
/** Linux's limits for the retransmission timeout, which doubles after each loss of a segment. */
const retransmitMinMs = 200;
const retransmitMaxMs = 120_000;

export interface StreamReceiver {
  data(bytes: Uint8Array): void;
  /** Follows all data. */
  end(): void;
  /** The stream has room again after `write` returned false. */
  drained(): void;
}

/** The state that all streams from one host to another share. */
export class TcpPath {
  readonly dependencies: LinkDependencies;
  readonly streams = new Set<TcpStream>();
  readonly #onLoss: () => void;
  #effects: LinkEffects = healthyLink;
  /** When the segments that are being sent on a throttled path will have left. */
  #freeAtMs = 0;
  isImpaired = false;

  constructor(dependencies: LinkDependencies, onLoss: () => void = () => undefined) {
    this.dependencies = dependencies;
    this.#onLoss = onLoss;
  }

  get isCut(): boolean {
    return this.#effects.cut || this.#effects.loss === 1;
  }

  get segmentBytes(): number {
    const rate = this.#effects.bytesPerSecond ?? Number.POSITIVE_INFINITY;
    return Math.min(segmentBytesMax, Math.ceil(rate / throttledSegmentsPerSecond));
  }

  /** Data that has not arrived is sent again under the new conditions. */
  setEffects(effects: LinkEffects): void {
    const keys = ['cut', 'delayMs', 'jitterMs', 'loss', 'bytesPerSecond'] as const;
    if (keys.every((key) => effects[key] === this.#effects[key])) return;
    this.#effects = effects;
    this.isImpaired = keys.some((key) => effects[key] !== healthyLink[key]);
    this.#freeAtMs = 0;
    for (const stream of [...this.streams]) stream.resend();
  }

  /** Returns when a segment that is sent now will have left the sender, and when it will arrive. */
  transmit(bytes: number, nowMs: number): { readonly sentAtMs: number; readonly arrivesAtMs: number } {
    const { bytesPerSecond, delayMs, jitterMs } = this.#effects;
    let sentAtMs = nowMs;
    if (bytesPerSecond !== null && bytes > 0) {
      sentAtMs = Math.max(nowMs, this.#freeAtMs) + (bytes * 1_000) / bytesPerSecond;
      this.#freeAtMs = sentAtMs;
    }
    const transitMs = delayMs + this.dependencies.random.below(jitterMs + 1) + this.#retransmissionMs();
    return { sentAtMs, arrivesAtMs: sentAtMs + transitMs };
  }

  #retransmissionMs(): number {
    const isLost = () => this.dependencies.random.below(1_000_000) < this.#effects.loss * 1_000_000;
    let totalMs = 0;
    for (let timeoutMs = retransmitMinMs; timeoutMs <= retransmitMaxMs && isLost(); timeoutMs *= 2)
      totalMs += timeoutMs;
    if (totalMs > 0) this.#onLoss();
    return totalMs;
  }
}

interface Segment {
  /** Null is the end of the stream. */
  readonly bytes: Uint8Array | null;
  readonly writtenAtMs: number;
}

/** Timers overflow at about 24 days, so long waits are split. */
const sleepMaxMs = 3_600_000;

/** One direction of a connection. */
export class TcpStream {
  readonly #path: TcpPath;
  readonly #receiver: StreamReceiver;
  #unsent: Segment[] = [];
  #inFlight: (Segment & { readonly arrivesAtMs: number })[] = [];
  #heldBytes = 0;
  #nextSendAtMs = 0;
  #cancelTimer: Stop | null = null;

  constructor(path: TcpPath, receiver: StreamReceiver) {
    this.#path = path;
    this.#receiver = receiver;
    path.streams.add(this);
  }

  /** When the oldest data that has not arrived was written; null if there is none. */
  get waitingSinceMs(): number | null {
    return (this.#inFlight[0] ?? this.#unsent[0])?.writtenAtMs ?? null;
  }

  /** Returns false if the sender must wait for `drained`. */
  write(bytes: Uint8Array): boolean {
    if (!this.#path.isImpaired && this.waitingSinceMs === null) {
      this.#receiver.data(bytes);
      return true;
    }
    this.#heldBytes += bytes.length;
    this.#add(bytes);
    return this.#heldBytes <= windowBytes;
  }

  end(): void {
    this.#add(null);
  }

  /** Discards the data that has not arrived. The connection must be closed, or it would have a gap. */
  close(): void {
    this.#path.streams.delete(this);
    this.#unsent = [];
    this.#inFlight = [];
    this.#cancelTimer?.();
  }

  resend(): void {
    this.#unsent = [...this.#inFlight.splice(0), ...this.#unsent];
    this.#nextSendAtMs = 0;
    this.#advance();
  }

  #add(bytes: Uint8Array | null): void {
    if (!this.#path.streams.has(this)) return;
    this.#unsent.push({ bytes, writtenAtMs: this.#path.dependencies.clock.monotonicMs() });
    this.#advance();
  }

  #advance(): void {
    const { clock } = this.#path.dependencies;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    if (this.#path.isCut) return;
    const nowMs = clock.monotonicMs();
    this.#send(nowMs);
    this.#deliver(nowMs);
    const nextAtMs = Math.min(
      this.#inFlight[0]?.arrivesAtMs ?? Number.POSITIVE_INFINITY,
      this.#unsent.length > 0 ? this.#nextSendAtMs : Number.POSITIVE_INFINITY,
    );
    if (nextAtMs === Number.POSITIVE_INFINITY) return;
    this.#cancelTimer = clock.after(Math.min(sleepMaxMs, nextAtMs - nowMs), () => this.#advance());
  }

  #send(nowMs: number): void {
    const { segmentBytes } = this.#path;
    while (this.#nextSendAtMs <= nowMs) {
      const next = this.#unsent.shift();
      if (next === undefined) return;
      const bytes = next.bytes?.subarray(0, segmentBytes) ?? null;
      if (next.bytes !== null && next.bytes.length > segmentBytes)
        this.#unsent.unshift({ ...next, bytes: next.bytes.subarray(segmentBytes) });
      const { sentAtMs, arrivesAtMs } = this.#path.transmit(bytes?.length ?? 0, nowMs);
      this.#nextSendAtMs = sentAtMs;
      this.#inFlight.push({ ...next, bytes, arrivesAtMs });
    }
  }

  /** Only the oldest segment is delivered, so one that is late delays the rest. */
  #deliver(nowMs: number): void {
    const wasFull = this.#heldBytes > windowBytes;
    for (
      let next = this.#inFlight[0];
      next !== undefined && next.arrivesAtMs <= nowMs;
      next = this.#inFlight[0]
    ) {
      this.#inFlight.shift();
      this.#heldBytes -= next.bytes?.length ?? 0;
      if (next.bytes === null) this.#receiver.end();
      else this.#receiver.data(next.bytes);
    }
    if (wasFull && this.#heldBytes <= windowBytes) this.#receiver.drained();
  }
}
