/**
 * The leader's side of forwarding. Accepts each origin's commands once and in order, timestamps them and
 * proposes them. It opens only after the leader has applied its no-op, because only then does the store have
 * every origin's last sequence from earlier terms.
 *
 * Commands that arrive while entries are being committed wait for that commit, or for the next tick, and are then
 * proposed together. This reduces latency under load, because each proposal costs every member several messages
 * and an fsync.
 */
import { assert } from '#base/assert.ts';
import type { MemberId, Term } from '#base/ids.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { ConsensusStatus } from '#engine/ports/consensus.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { Origin } from '#engine/store/command.ts';
import { decodeOrigin, sessionAttachedBy, stampCommands } from '#engine/store/command-codec.ts';
import type { Store } from '#engine/store/store.ts';
import type { PeerSender } from '../peers/peer-sender.ts';
import type { SessionTracker } from '../sessions/session-tracker.ts';

interface OriginProgress {
  readonly life: number;
  /** The next expected sequence. */
  readonly next: number;
}

/** Consecutive commands of one origin. */
interface Forward {
  readonly from: MemberId;
  readonly commands: readonly Uint8Array[];
}

type Origins = Map<number, OriginProgress>;

type IntakeState =
  | { readonly kind: 'closed' }
  /** Elected, but the no-op is not applied yet, so `hello` messages are deferred. */
  | { readonly kind: 'opening'; readonly term: Term; readonly deferredHellos: Map<MemberId, Origin> }
  | { readonly kind: 'open'; readonly term: Term; readonly origins: Origins; readonly waiting: Forward[] };

export class CommandIntake {
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #trace: Trace;
  readonly #sessionTracker: Pick<SessionTracker, 'touch'>;
  readonly #propose: (payloads: readonly Uint8Array[]) => boolean;
  readonly #isCommitting: () => boolean;
  readonly #sender: Pick<PeerSender, 'send'>;
  #state: IntakeState = { kind: 'closed' };
  #lastTimeMs = 0;
  /** Limits resend requests to one per origin per tick. */
  readonly #gapsReported = new Set<number>();

  constructor(options: {
    readonly store: Store;
    readonly clock: Clock;
    readonly trace: Trace;
    readonly sessionTracker: Pick<SessionTracker, 'touch'>;
    readonly propose: (payloads: readonly Uint8Array[]) => boolean;
    /** Whether the log has uncommitted entries. */
    readonly isCommitting: () => boolean;
    readonly sender: Pick<PeerSender, 'send'>;
  }) {
    this.#store = options.store;
    this.#clock = options.clock;
    this.#trace = options.trace;
    this.#sessionTracker = options.sessionTracker;
    this.#propose = options.propose;
    this.#isCommitting = options.isCommitting;
    this.#sender = options.sender;
  }

  elected(term: Term): void {
    this.#state = { kind: 'opening', term, deferredHellos: new Map() };
  }

  /** Call once the no-op of `term` is applied. */
  open(term: Term): void {
    const deferredHellos =
      this.#state.kind === 'opening' ? this.#state.deferredHellos : new Map<MemberId, Origin>();
    this.#state = { kind: 'open', term, origins: new Map(), waiting: [] };
    for (const [from, origin] of deferredHellos) this.hello(from, term, origin);
  }

  close(): void {
    this.#state = { kind: 'closed' };
  }

  /** The term in which this member accepts commands as leader, or null. */
  get openTerm(): Term | null {
    return this.#state.kind === 'open' ? this.#state.term : null;
  }

  /** Responds with the origin's last accepted sequence. */
  hello(from: MemberId, term: Term, origin: Origin): void {
    const state = this.#state;
    if (state.kind === 'closed' || state.term !== term) return;
    if (state.kind === 'opening') {
      state.deferredHellos.set(from, origin);
      return;
    }
    const progress = this.#progress(state.origins, origin);
    // Ignore a delayed message from an earlier boot.
    if (progress.life !== origin.life) return;
    this.#sender.send(from, { kind: 'welcome', term, origin, sequence: progress.next - 1 });
  }

  /** `commands` are consecutive and share one origin. */
  forward(from: MemberId, term: Term, commands: readonly Uint8Array[]): void {
    const state = this.#state;
    if (state.kind !== 'open' || state.term !== term) return;
    state.waiting.push({ from, commands });
    this.proposeIfCommitted();
  }

  /** Call whenever the commit index may have advanced. */
  proposeIfCommitted(): void {
    if (this.#state.kind === 'open' && !this.#isCommitting()) this.#proposeWaiting();
  }

  tick(): void {
    this.#gapsReported.clear();
    this.#proposeWaiting();
  }

  /** Checks that commands are accepted only by the leader, in its current term. Only the simulator calls this. */
  checkInvariants({ role, term }: ConsensusStatus): void {
    const state = this.#state;
    assert((state.kind !== 'closed') === (role === 'leader'), 'only the leader accepts commands', { role });
    assert(state.kind === 'closed' || state.term === term, 'accepting commands for another term', { term });
  }

  #proposeWaiting(): void {
    const state = this.#state;
    if (state.kind !== 'open' || state.waiting.length === 0) return;
    const advanced: Origins = new Map();
    const fresh: Uint8Array[] = [];
    for (const forward of state.waiting.splice(0))
      for (const command of this.#selectFresh(forward, state, advanced)) fresh.push(command);
    if (fresh.length === 0) return;
    for (const command of fresh) this.#touchAttached(command);
    if (!this.#propose(stampCommands(this.#timeMs(), fresh))) {
      this.#trace.emit('debug', 'forwardsRefused', { commands: fresh.length });
      return;
    }
    for (const [incarnation, progress] of advanced) state.origins.set(incarnation, progress);
  }

  /** Skips duplicates and requests a resend after a gap. `advanced` collects the progress to save on success. */
  #selectFresh(
    { from, commands }: Forward,
    { term, origins }: { readonly term: Term; readonly origins: Origins },
    advanced: Origins,
  ): readonly Uint8Array[] {
    if (commands[0] === undefined) return [];
    const { origin, sequence: first } = decodeOrigin(commands[0]);
    const known = this.#progress(origins, origin);
    if (origin.life !== known.life) return [];
    const selected = advanced.get(origin.incarnation);
    const progress = selected?.life === origin.life ? selected : known;
    if (first > progress.next) {
      if (this.#gapsReported.has(origin.incarnation)) return [];
      this.#gapsReported.add(origin.incarnation);
      this.#sender.send(from, { kind: 'welcome', term, origin, sequence: progress.next - 1 });
      return [];
    }
    const fresh = commands.slice(progress.next - first);
    advanced.set(origin.incarnation, { life: origin.life, next: progress.next + fresh.length });
    return fresh;
  }

  /** Keeps a session from expiring while the command that resumes it is being committed. */
  #touchAttached(command: Uint8Array): void {
    const session = sessionAttachedBy(command);
    if (session !== null) this.#sessionTracker.touch(session);
  }

  #progress(origins: Origins, origin: Origin): OriginProgress {
    const known = origins.get(origin.incarnation);
    if (known !== undefined && known.life >= origin.life) return known;
    const progress = { life: origin.life, next: this.#store.lastSequence(origin) + 1 };
    origins.set(origin.incarnation, progress);
    return progress;
  }

  /** Wall-clock time, clamped so that it never decreases. */
  #timeMs(): number {
    this.#lastTimeMs = Math.max(this.#lastTimeMs, this.#clock.wallMs());
    return this.#lastTimeMs;
  }
}
