/** Tracks last contact, round-trip time and probe loss for each peer. */
import type { MemberId } from '../../base/ids.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Post } from './post.ts';

const lossWindowMs = 10_000;
/** About 30 seconds of probes. */
const awaitedMax = 64;

interface Link {
  heardMs: number | null;
  roundTripMs: number | null;
  /** Tokens of unanswered probes, oldest first. */
  awaited: number[];
  /** When losses were detected. Links preserve order, so a skipped token is a lost probe. */
  lossesMs: number[];
  /** The peer's process appears to have exited, and no message has arrived since. */
  gone: boolean;
}

export interface LinkReport {
  readonly id: MemberId;
  readonly heardMsAgo: number | null;
  readonly roundTripMs: number | null;
  /** Probe losses in the last ten seconds. Consecutive lost probes count once. */
  readonly losses: number;
}

export class Links {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #post: Pick<Post, 'send'>;
  readonly #links = new Map<MemberId, Link>();
  /** When each removed member last contacted this one. */
  readonly #knockedMs = new Map<MemberId, number>();

  constructor(options: {
    readonly clock: Pick<Clock, 'monotonicMs'>;
    readonly post: Pick<Post, 'send'>;
  }) {
    this.#clock = options.clock;
    this.#post = options.post;
  }

  setPeers(peers: readonly MemberId[]): void {
    for (const known of this.#links.keys()) if (!peers.includes(known)) this.#links.delete(known);
    for (const peer of peers) {
      if (!this.#links.has(peer))
        this.#links.set(peer, { heardMs: null, roundTripMs: null, awaited: [], lossesMs: [], gone: false });
    }
  }

  heard(from: MemberId): void {
    const link = this.#links.get(from);
    if (link === undefined) return;
    link.heardMs = this.#clock.monotonicMs();
    link.gone = false;
  }

  knocked(from: MemberId): void {
    this.#knockedMs.set(from, this.#clock.monotonicMs());
  }

  knocks(): readonly { readonly id: MemberId; readonly heardMsAgo: number }[] {
    const nowMs = this.#clock.monotonicMs();
    return [...this.#knockedMs].map(([id, atMs]) => ({ id, heardMsAgo: nowMs - atMs }));
  }

  /** Called when the transport detects that the peer's process has exited. */
  gone(peer: MemberId): void {
    const link = this.#links.get(peer);
    if (link !== undefined) link.gone = true;
  }

  isGone(peer: MemberId): boolean {
    return this.#links.get(peer)?.gone ?? true;
  }

  /** The token is the send time in microseconds. */
  probe(): void {
    const token = Math.round(this.#clock.monotonicMs() * 1_000);
    for (const [peer, { awaited }] of this.#links) {
      awaited.push(token);
      if (awaited.length > awaitedMax) awaited.shift();
      this.#post.send(peer, { kind: 'probe', token });
    }
  }

  replied(from: MemberId, token: number): void {
    const link = this.#links.get(from);
    const nowMs = this.#clock.monotonicMs();
    const roundTripMs = nowMs - token / 1_000;
    if (link === undefined || roundTripMs < 0) return;
    link.roundTripMs = roundTripMs;
    const at = link.awaited.indexOf(token);
    if (at > 0) link.lossesMs = [...recent(link.lossesMs, nowMs), nowMs];
    link.awaited.splice(0, at + 1);
  }

  report(): readonly LinkReport[] {
    const nowMs = this.#clock.monotonicMs();
    return [...this.#links].map(([id, { heardMs, roundTripMs, lossesMs }]) => ({
      id,
      heardMsAgo: heardMs === null ? null : nowMs - heardMs,
      roundTripMs,
      losses: recent(lossesMs, nowMs).length,
    }));
  }
}

function recent(lossesMs: readonly number[], nowMs: number): readonly number[] {
  return lossesMs.filter((atMs) => nowMs - atMs < lossWindowMs);
}
