/**
 * The sending side of exactly-once forwarding. Numbers this member's commands, sends them to the leader and
 * resends them in order after a leader change. The store skips duplicates, so clients experience a failover
 * only as a delay.
 *
 *   leader known ──hello──► leader ──welcome(sequence)──► forward(sequence + 1 …)
 */
import { assert } from '#base/assert.ts';
import type { MemberId, Term } from '#base/ids.ts';
import { appendBytesMax, forwardsInFlightBytesMax, forwardsPendingBytesMax } from '#base/limits.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { CommandBody, Origin } from '#engine/store/command.ts';
import { encodeCommand } from '#engine/store/command-codec.ts';
import { isSameOrigin } from '#engine/store/sessions.ts';
import type { Applied } from '#engine/store/store.ts';
import type { PeerMessage } from '../peers/peer-message.ts';
import type { PeerSender } from '../peers/peer-sender.ts';

/** Called once, when the command is applied locally. */
export type ForwardDone = (applied: Applied) => void;

interface Pending {
  readonly encoded: Uint8Array;
  readonly done: ForwardDone;
}

/** Ticks without progress before `hello` is resent. */
const retryTicks = 10;

export class Forwarder {
  readonly #origin: Origin;
  readonly #clock: Clock;
  readonly #sender: Pick<PeerSender, 'send'>;
  /**
   * The command at `#head` has sequence `#applied + 1`. Finished slots are set to null to release their
   * client connections.
   */
  #pending: (Pending | null)[] = [];
  #head = 0;
  #pendingBytes = 0;
  #applied = 0;
  #sent = 0;
  /** Bytes sent to this leader and not yet applied. */
  #sentBytes = 0;
  #leader: MemberId | null = null;
  #term: Term;
  #connected = false;
  #stalledTicks = 0;
  #idleTicks = 0;
  #flushing = false;

  constructor(options: {
    readonly origin: Origin;
    readonly term: Term;
    readonly clock: Clock;
    readonly sender: Pick<PeerSender, 'send'>;
  }) {
    this.#origin = options.origin;
    this.#term = options.term;
    this.#clock = options.clock;
    this.#sender = options.sender;
  }

  get pending(): number {
    return this.#pending.length - this.#head;
  }

  /** Backpressure: connections stop reading requests while this is true. */
  get full(): boolean {
    return this.#pendingBytes >= forwardsPendingBytesMax;
  }

  /** True once the current leader has sent `welcome`. */
  get connected(): boolean {
    return this.#connected;
  }

  /** Ticks without progress while commands are pending, otherwise 0. */
  get stalledTicks(): number {
    return this.#stalledTicks;
  }

  submit(body: CommandBody, done: ForwardDone): void {
    const sequence = this.#applied + this.pending + 1;
    const encoded = encodeCommand({ origin: this.#origin, sequence, body });
    this.#pending.push({ encoded, done });
    this.#pendingBytes += encoded.length;
    this.#flushSoon();
  }

  applied(sequence: number, applied: Applied): void {
    assert(sequence === this.#applied + 1, 'forwarded commands must be applied in order', {
      sequence,
      applied: this.#applied,
    });
    this.#takeNext().done(applied);
  }

  /**
   * Drops the commands covered by an installed snapshot. Their results are unknown, and their clients have
   * already been disconnected.
   */
  snapshotInstalled(sequence: number): void {
    const last = this.#applied + this.pending;
    assert(sequence >= this.#applied && sequence <= last, 'the snapshot sequence is out of range', {
      sequence,
      applied: this.#applied,
      last,
    });
    while (this.#applied < sequence) this.#takeNext();
  }

  leaderChanged(leader: MemberId | null, term: Term): void {
    if (leader === this.#leader && term === this.#term) return;
    this.#leader = leader;
    this.#term = term;
    this.#connected = false;
    this.#sendHello();
  }

  /** Resumes after the last sequence the leader has. Ignores a delayed `welcome` for an earlier boot. */
  handleWelcome(from: MemberId, welcome: Extract<PeerMessage, { readonly kind: 'welcome' }>): void {
    const { term, origin, sequence } = welcome;
    if (from !== this.#leader || term !== this.#term || !isSameOrigin(origin, this.#origin)) return;
    this.#connected = true;
    this.#idleTicks = 0;
    const last = this.#applied + this.pending;
    assert(sequence <= last, 'the leader has commands that were never submitted', { sequence, last });
    this.#sent = Math.max(sequence, this.#applied);
    this.#sentBytes = this.#bytesUpTo(this.#sent);
    this.#flushSoon();
  }

  tick(): void {
    this.#stalledTicks = this.pending === 0 ? 0 : this.#stalledTicks + 1;
    this.#idleTicks += 1;
    const waiting = !this.#connected || this.pending > 0;
    if (waiting && this.#idleTicks >= retryTicks) this.#sendHello();
  }

  /** `stored` is the store's last sequence of this origin. Only the simulator calls this. */
  checkInvariants(stored: number): void {
    const last = this.#applied + this.pending;
    assert(this.#applied === stored, 'a command was applied without a response', {
      applied: this.#applied,
      stored,
    });
    assert(this.#applied <= this.#sent && this.#sent <= last, 'the sent sequence is out of range');
    assert(!this.#connected || this.#leader !== null, 'connected without a leader');
    assert(this.#sentBytes === this.#bytesUpTo(this.#sent), 'sent bytes miscounted');
    assert(this.#pendingBytes === this.#bytesUpTo(last), 'pending bytes miscounted');
  }

  #bytesUpTo(sequence: number): number {
    let bytes = 0;
    for (let at = this.#applied + 1; at <= sequence; at += 1) bytes += this.#encoded(at).length;
    return bytes;
  }

  #takeNext(): Pending {
    const pending = this.#pending[this.#head] ?? null;
    assert(pending !== null, 'applied a command that was never submitted', { applied: this.#applied });
    this.#applied += 1;
    this.#pending[this.#head] = null;
    this.#head += 1;
    this.#pendingBytes -= pending.encoded.length;
    this.#idleTicks = 0;
    this.#stalledTicks = 0;
    if (this.#applied > this.#sent) this.#sent = this.#applied;
    else this.#sentBytes -= pending.encoded.length;
    if (this.#applied + this.pending > this.#sent) this.#flushSoon();
    if (this.#head > 1_024 && this.#head * 2 > this.#pending.length) {
      this.#pending = this.#pending.slice(this.#head);
      this.#head = 0;
    }
    return pending;
  }

  #sendHello(): void {
    this.#idleTicks = 0;
    if (this.#leader === null) return;
    this.#sender.send(this.#leader, { kind: 'hello', term: this.#term, origin: this.#origin });
  }

  #flushSoon(): void {
    if (this.#flushing) return;
    this.#flushing = true;
    this.#clock.soon(() => {
      this.#flushing = false;
      this.flush();
    });
  }

  /** Sends the submitted commands now, rather than at the end of this turn of the event loop. */
  flush(): void {
    if (!this.#connected || this.#leader === null) return;
    const leader = this.#leader;
    const last = this.#applied + this.pending;
    while (this.#connected && this.#sent < last && this.#sentBytes < forwardsInFlightBytesMax) {
      const commands: Uint8Array[] = [];
      for (let bytes = 0; this.#sent < last && bytes < appendBytesMax; ) {
        this.#sent += 1;
        const encoded = this.#encoded(this.#sent);
        commands.push(encoded);
        bytes += encoded.length;
        this.#sentBytes += encoded.length;
      }
      this.#sender.send(leader, { kind: 'forward', term: this.#term, commands });
    }
  }

  #encoded(sequence: number): Uint8Array {
    const pending = this.#pending[this.#head + sequence - this.#applied - 1] ?? null;
    assert(pending !== null, 'a pending command is missing', { sequence });
    return pending.encoded;
  }
}
