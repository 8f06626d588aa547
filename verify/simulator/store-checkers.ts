/** The store and client consistency checkers shared by all clients of a run. */
import type { EnsembleSettings } from '#api/ensemble/settings.ts';
import type { Entry } from '#base/entry.ts';
import { type MemberId, type SessionId, type Term, type Zxid, zxid } from '#base/ids.ts';
import { decodeCommand } from '#engine/store/command-codec.ts';
import type { Applied, Store } from '#engine/store/store.ts';
import { AcknowledgedWrites } from '#features/shared/checkers/acknowledged-writes.ts';
import { AtomicMultis } from '#features/shared/checkers/atomic-multis.ts';
import { CommittedOnly } from '#features/shared/checkers/committed-only.ts';
import { EphemeralOwners } from '#features/shared/checkers/ephemeral-owners.ts';
import { IncreasingSequence } from '#features/shared/checkers/increasing-sequence.ts';
import { checkLinearizable, type Verdict } from '#features/shared/checkers/linearizability/checker.ts';
import { NoEarlyExpiry } from '#features/shared/checkers/no-early-expiry.ts';
import { RealTimeOrder } from '#features/shared/checkers/real-time-order.ts';
import { SameDigest } from '#features/shared/checkers/same-digest.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import { HistoryRecorder } from './history-recorder.ts';
import { ReferenceStore } from './reference-store.ts';
import type { Scheduler } from './scheduler.ts';
import { appendRoot, ephemeralRoot } from './workload.ts';

/** Search budget of the linearizability checker, in clock reads: under a second. */
const searchPollsMax = 200;
/** Maximum search width. Beyond it the verdict is `unknown`, and only the other checkers apply. */
const searchWidthMax = 128;

export class StoreCheckers {
  readonly writes = new AcknowledgedWrites();
  readonly multis = new AtomicMultis();
  readonly order = new RealTimeOrder();
  readonly committed = new CommittedOnly();
  readonly ephemerals = new EphemeralOwners();
  readonly #scheduler: Scheduler;
  #reference = new ReferenceStore();
  #history: HistoryRecorder;
  #digests = new SameDigest();
  #sequence = new IncreasingSequence();
  #zxidBeforeRecovery = zxid(0);
  readonly #sessions = new NoEarlyExpiry();
  #verdict: Verdict | null = null;

  readonly linearizableReads: boolean;

  constructor(scheduler: Scheduler, settings: Pick<EnsembleSettings, 'linearizableReads'>) {
    this.#scheduler = scheduler;
    this.linearizableReads = settings.linearizableReads === 'on';
    this.#history = new HistoryRecorder(scheduler);
  }

  get reference(): ReferenceStore {
    return this.#reference;
  }

  get history(): HistoryRecorder {
    return this.#history;
  }

  /** The highest zxid that any client may have seen. */
  get zxid(): Zxid {
    const now = this.#reference.zxid;
    return now > this.#zxidBeforeRecovery ? now : this.#zxidBeforeRecovery;
  }

  /** Returns the session that the entry has expired, if any. */
  onCommit(entry: Entry): SessionId | null {
    const highestSeen = this.order.startRequest();
    const applied = this.#apply(entry);
    if (entry.kind === 'membership' && applied.zxid <= highestSeen && this.#zxidBeforeRecovery > 0)
      throw new Violation(
        'recovery raises the zxid',
        `zxid is ${applied.zxid}, but a client already saw ${highestSeen}`,
      );
    const atMs = this.#scheduler.nowMs;
    const { openedSession, command } = applied;
    if (command?.body.kind === 'write' && applied.events.length > 0)
      this.#history.committed(command.body.request);
    if (openedSession !== null) {
      this.#sessions.opened(openedSession, this.reference.timeoutMs(openedSession));
    }
    if (applied.closedSessions.length === 0 || entry.kind !== 'command') return null;
    const { body } = decodeCommand(entry.payload);
    if (body.kind !== 'expireSession') return null;
    this.#sessions.expired(body.session, { term: entry.term, atMs });
    return body.session;
  }

  /**
   * Restarts checking from the entries that survived a forced recovery. Later acknowledged writes may be
   * lost, but zxids must not decrease. The history so far is verified separately.
   */
  onForcedRecovery(retained: readonly Entry[]): void {
    this.verifyHistory();
    this.#history = new HistoryRecorder(this.#scheduler);
    const before = this.#reference.children(appendRoot);
    this.#zxidBeforeRecovery = this.zxid;
    this.#reference = new ReferenceStore();
    this.ephemerals.recovered();
    this.#digests = new SameDigest();
    this.#sequence = new IncreasingSequence();
    for (const entry of retained) this.#apply(entry);
    const after = this.#reference.children(appendRoot);
    for (const [path, serial] of before) if (after.get(path) !== serial) this.writes.allowLoss(serial);
  }

  onElected(term: Term): void {
    this.#sessions.elected(term, this.#scheduler.nowMs);
  }

  /** Compares a member's digest with the reference store's. */
  observeStore(member: MemberId, store: Store): void {
    const applied = store.appliedIndex;
    if (applied === 0) return;
    const expected = this.reference.digestAt(applied);
    if (expected !== null) this.#digests.observe('the log', { applied, digest: expected });
    this.#digests.observe(`member ${member}`, { applied, digest: store.digest() });
  }

  checkEphemerals(when: 'underWay' | 'atTheEnd'): void {
    const owners = this.reference.ephemeralsUnder(ephemeralRoot);
    this.ephemerals.verify(owners, this.reference.sessions(), when);
  }

  #apply(entry: Entry): Applied {
    const applied = this.#reference.apply(entry);
    for (const { kind, path } of applied.events) {
      if (kind === 'nodeCreated' && path.startsWith(`${appendRoot}/`))
        this.#sequence.created(appendRoot, path);
    }
    return applied;
  }

  /** Checks that the register operations are linearizable. */
  verifyHistory(): void {
    let polls = 0;
    const result = checkLinearizable(this.history.events, {
      model: 'znode',
      placeOf: this.history.writeOrder(),
      // Count calls instead of time, so that the verdict is independent of machine speed.
      monotonicMs: () => {
        polls += 1;
        return polls;
      },
      budgetMs: searchPollsMax,
      widthMax: searchWidthMax,
    });
    if (!result.ok) throw new Violation('valid history', `${result.error.place}: ${result.error.message}`);
    // A forced recovery starts a new history. The run is inconclusive if any of its histories is.
    if (this.#verdict !== 'unknown') this.#verdict = result.value.verdict;
    if (result.value.verdict === 'illegal') throw new Violation('linearizable', String(result.value.summary));
  }

  /** The linearizability verdict; null before `verifyHistory` runs. */
  get verdict(): Verdict | null {
    return this.#verdict;
  }

  /** Compares client writes with the final tree. No requests may be in flight. */
  verifyWrites(): void {
    const serials = [...this.reference.children(appendRoot).values()];
    this.writes.verify('the log', serials);
    this.multis.verify('the log', new Set(serials));
  }
}
