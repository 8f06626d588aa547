/** The store and client consistency checkers shared by all clients of a run. */
import type { EnsembleSettings } from '../api/settings.ts';
import type { Entry } from '../base/entry.ts';
import { type MemberId, type Term, type Zxid, zxid } from '../base/ids.ts';
import { AcknowledgedWrites } from '../check/acknowledged-writes.ts';
import { CommittedOnly } from '../check/committed-only.ts';
import { EphemeralOwners } from '../check/ephemeral-owners.ts';
import { judgeHistory, type Verdict } from '../check/linearizability/judge.ts';
import { RealTimeOrder } from '../check/real-time-order.ts';
import { SameDigest } from '../check/same-digest.ts';
import { SequenceRises } from '../check/sequence-rises.ts';
import { SessionsKept } from '../check/sessions-kept.ts';
import { Violation } from '../check/violation.ts';
import { WholeMultis } from '../check/whole-multis.ts';
import { decodeCommand } from '../zk/command-codec.ts';
import type { Applied, Store } from '../zk/store.ts';
import { HistoryRecorder } from './history-recorder.ts';
import { Reference } from './reference.ts';
import type { Scheduler } from './scheduler.ts';
import { appendedUnder, ephemeralUnder } from './workload.ts';

/** Search budget of the linearizability checker, in clock reads: under a second. */
const judgingPollsMax = 200;
/** Maximum search width. Beyond it the verdict is `unknown`, and only the other checkers apply. */
const judgingWidthMax = 128;

export class Judges {
  readonly writes = new AcknowledgedWrites();
  readonly multis = new WholeMultis();
  readonly order = new RealTimeOrder();
  readonly committed = new CommittedOnly();
  readonly ephemerals = new EphemeralOwners();
  readonly #scheduler: Scheduler;
  #reference = new Reference();
  #history: HistoryRecorder;
  #digests = new SameDigest();
  #sequence = new SequenceRises();
  #zxidBefore = zxid(0);
  readonly #sessions = new SessionsKept();
  #verdict: Verdict | null = null;

  readonly readsAreFresh: boolean;

  constructor(scheduler: Scheduler, settings: Pick<EnsembleSettings, 'linearizableReads'>) {
    this.#scheduler = scheduler;
    this.readsAreFresh = settings.linearizableReads === 'on';
    this.#history = new HistoryRecorder(scheduler);
  }

  get reference(): Reference {
    return this.#reference;
  }

  get history(): HistoryRecorder {
    return this.#history;
  }

  /** The highest zxid that any client may have seen. */
  get zxid(): Zxid {
    const now = this.#reference.zxid;
    return now > this.#zxidBefore ? now : this.#zxidBefore;
  }

  commit(entry: Entry): void {
    const known = this.order.begin();
    const applied = this.#apply(entry);
    if (entry.kind === 'membership' && applied.zxid <= known && this.#zxidBefore > 0)
      throw new Violation(
        'recovery raises the zxid',
        `zxid is ${applied.zxid}, but a client already saw ${known}`,
      );
    const atMs = this.#scheduler.nowMs;
    const { openedSession } = applied;
    if (openedSession !== null) {
      this.#sessions.opened(openedSession, this.reference.timeoutMs(openedSession));
    }
    if (applied.closedSessions.length > 0 && entry.kind === 'command') {
      const { body } = decodeCommand(entry.payload);
      if (body.kind === 'expireSession') this.#sessions.expired(body.session, { term: entry.term, atMs });
    }
  }

  /**
   * Restarts checking from the entries that survived a forced recovery. Later acknowledged writes may be
   * lost, but zxids must not decrease. The history so far is verified separately.
   */
  recovered(kept: readonly Entry[]): void {
    this.verifyHistory();
    this.#history = new HistoryRecorder(this.#scheduler);
    const before = this.#reference.children(appendedUnder);
    this.#zxidBefore = this.zxid;
    this.#reference = new Reference();
    this.ephemerals.recovered();
    this.#digests = new SameDigest();
    this.#sequence = new SequenceRises();
    for (const entry of kept) this.#apply(entry);
    const after = this.#reference.children(appendedUnder);
    for (const [path, serial] of before) if (after.get(path) !== serial) this.writes.mayBeLost(serial);
  }

  elected(term: Term): void {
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
    const found = this.reference.ephemeralsUnder(ephemeralUnder);
    this.ephemerals.verify(found, this.reference.sessions(), when);
  }

  #apply(entry: Entry): Applied {
    const applied = this.#reference.committed(entry);
    for (const { kind, path } of applied.events) {
      if (kind === 'nodeCreated' && path.startsWith(`${appendedUnder}/`))
        this.#sequence.created(appendedUnder, path);
    }
    return applied;
  }

  /** Checks that the register operations are linearizable. */
  verifyHistory(): void {
    let polls = 0;
    const judged = judgeHistory(this.history.events, {
      model: 'znode',
      // Count calls instead of time, so that the verdict is independent of machine speed.
      monotonicMs: () => {
        polls += 1;
        return polls;
      },
      budgetMs: judgingPollsMax,
      widthMax: judgingWidthMax,
    });
    if (!judged.ok) throw new Violation('valid history', `${judged.error.place}: ${judged.error.message}`);
    this.#verdict = judged.value.verdict;
    if (judged.value.verdict === 'illegal') throw new Violation('linearizable', String(judged.value.summary));
  }

  /** The linearizability verdict; null before `verifyHistory` runs. */
  get verdict(): Verdict | null {
    return this.#verdict;
  }

  /** Compares client writes with the final tree. No requests may be in flight. */
  verifyWrites(): void {
    const serials = [...this.reference.children(appendedUnder).values()];
    this.writes.verify('the log', serials);
    this.multis.verify('the log', new Set(serials));
  }
}
