/** Takes a planned fault through injection, propagation to the members, expiry and undo. */
import type { ApiError } from '../../api/errors.ts';
import type { FaultRecord } from '../../api/faults.ts';
import { type DisplayText } from '../../base/i18n/message.ts';
import { ok, type Result } from '../../base/result.ts';
import { feltBy } from '../../fault/felt-faults.ts';
import { BackgroundTasks } from '../../supervisor/background-tasks.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import { attempt } from './attempt.ts';
import { cutPower } from './cut-power.ts';
import { activeFaultOf, type FaultEntry } from './fault-entry.ts';
import { faultEvent } from './fault-events.ts';
import { FaultInHand } from './fault-in-hand.ts';
import { FaultJournal } from './fault-journal.ts';
import type { FaultSite } from './fault-site.ts';
import { followProcesses } from './follow-processes.ts';
import { Injections } from './injections.ts';
import { isOver } from './still-owed.ts';
import { strike } from './strike.ts';
import { undoDeeds } from './undo.ts';

interface LifecycleOptions {
readonly journal: FaultJournal;
readonly backgroundTasks: BackgroundTasks;
readonly emit: (event: NewEvent) => void;
}

export class FaultLifecycle {
readonly #site: FaultSite;
readonly #journal: FaultJournal;
readonly #backgroundTasks: BackgroundTasks;
readonly #emit: LifecycleOptions['emit'];
  readonly #injections = new Injections();
  readonly #timers = new Map<string, NodeJS.Timeout[]>();
  /** Undo operations are serialized, because each may depend on the result of the previous one. */
  #undoing: Promise<unknown> = Promise.resolve();
  readonly #beingUndone = new Set<string>();
  /** Faults already undone automatically. If that failed, they are not retried until the next `heal`. */
  readonly #seenOver = new Set<string>();
  /** The member IDs at the last `propagate`. */
  #toldOf = '';

constructor(site: FaultSite, { journal, backgroundTasks, emit }: LifecycleOptions) {
this.#site = site; this.#journal = journal; this.#backgroundTasks = backgroundTasks; this.#emit = emit;
}

async inject(entry: FaultEntry): Promise<Result<FaultRecord, ApiError>> {
    const kept = this.#journal.keep(entry);
    if (!kept.ok) return kept;
    const hand = new FaultInHand(entry.record.id, this.#journal);
    const struck = await this.#injections.during(hand, () => this.#strike(hand));
    if (!struck.ok || hand.isCalledOff || this.#isOver(hand)) await this.undo([hand]);
    else this.#setTimers(hand);
    return struck.ok ? ok(hand.entry.record) : struck;
}

allowRetries(): void { this.#seenOver.clear(); }

async close(): Promise<void> {
    for (const timer of [...this.#timers.values()].flat()) clearTimeout(timer);
    await this.#injections.callOff(this.#injections.hands);
    await this.#undoing;
}

  get openFaults(): readonly FaultInHand[] {
    return this.#journal.open.map(({ record }) => this.#inHand(record.id));
  }

  #inHand(id: string): FaultInHand {
    return this.#injections.get(id) ?? new FaultInHand(id, this.#journal);
  }

  async #strike(hand: FaultInHand): Promise<Result<null, ApiError>> {
    await this.propagate();
    // With a probability below 1, no member may have been selected.
    const struck = hand.members.length === 0 ? ok(null) : await attempt(() => strike(this.#site, hand));
    if (struck.ok) this.#emit(faultEvent('faultInjected', hand.entry.record));
    return struck;
  }

  /** Sends each member the faults currently in effect on it. */
  async propagate(): Promise<void> {
    const { memberProcesses } = this.#site;
    followProcesses(memberProcesses, this.openFaults);
    this.#toldOf = memberProcesses.ids.join();
    const active = this.#journal.open.map(activeFaultOf);
    // An unresponsive member reads the update later. The heal probes check the actual effect.
    await memberProcesses.setFaults((id) => feltBy(id, active, memberProcesses.ids));
  }

  /** Returns the reason for each stuck fault, by fault ID. */
  async undo(hands: readonly FaultInHand[]): Promise<ReadonlyMap<string, DisplayText>> {
    for (const { id } of hands) this.#beingUndone.add(id);
    try {
      const [striking] = await Promise.all([this.#injections.callOff(hands), this.#lift(hands)]);
      const undone = this.#undoing.then(() => this.#undoNow(hands.filter(({ id }) => !striking.has(id))));
      // A rejection reaches this caller and must not block the queue.
      this.#undoing = Promise.allSettled([undone]);
      return new Map([...striking, ...(await undone)]);
    } finally {
      for (const { id } of hands) this.#beingUndone.delete(id);
    }
  }

  /** Clears link, disk and other ongoing effects without waiting for the undo queue. */
  async #lift(hands: readonly FaultInHand[]): Promise<void> {
    const open = hands.filter(({ entry }) => entry.record.state !== 'healed');
    if (open.length === 0 || this.#site.isClosing()) return;
    followProcesses(this.#site.memberProcesses, open);
    for (const hand of open) {
      for (const timer of this.#timers.get(hand.id) ?? []) clearTimeout(timer);
      this.#timers.delete(hand.id);
      hand.mend([...hand.members, ...this.#site.memberProcesses.ids]);
    }
    await this.propagate();
  }

  async #undoNow(wanted: readonly FaultInHand[]): Promise<ReadonlyMap<string, DisplayText>> {
    // During shutdown, `clearLeftovers` undoes the faults offline.
    if (this.#site.isClosing()) return new Map();
    const hands = wanted.filter(({ entry }) => entry.record.state !== 'healed').reverse();
    const stuck = await undoDeeds(this.#site, hands);
    for (const hand of hands) {
      const reason = stuck.get(hand.id);
      if (reason === undefined) hand.close();
      else hand.stick(reason);
      const { record } = hand.entry;
      this.#emit(
        reason === undefined
          ? faultEvent('faultHealed', record)
          : faultEvent('faultStuck', record, { reason }),
      );
    }
    return stuck;
  }

  #setTimers(hand: FaultInHand): void {
    const { endsAtMs, request } = hand.entry.record;
    const after = (delayMs: number, act: () => Promise<unknown>): NodeJS.Timeout =>
      setTimeout(() => void this.#backgroundTasks.run(act), Math.max(0, delayMs));
    const timers = endsAtMs === null ? [] : [after(endsAtMs - Date.now(), () => this.undo([hand]))];
    const { fault } = request;
    if (fault.kind === 'lieAboutSync' && fault.powerCutAfterMs !== null)
      timers.push(after(fault.powerCutAfterMs, () => this.#cutPower(hand)));
    this.#timers.set(hand.id, timers);
  }

  async #cutPower(hand: FaultInHand): Promise<void> {
    await this.#injections.during(hand, () => cutPower(this.#site, hand, () => this.propagate()));
    // A concurrent heal may have timed out waiting for the power cut.
    if (hand.isCalledOff) await this.undo([hand]);
  }

  /** Tracks process exits and membership changes, and closes faults that no longer have any effect. */
  reconcile(): void {
    const hands = this.openFaults;
    followProcesses(this.#site.memberProcesses, hands);
    const over = hands.filter((hand) => this.#isOver(hand));
    for (const { id } of over) this.#seenOver.add(id);
    if (over.length > 0) void this.#backgroundTasks.run(() => this.undo(over));
    // The set of affected links depends on the membership.
    else if (hands.length > 0 && this.#site.memberProcesses.ids.join() !== this.#toldOf)
      void this.#backgroundTasks.run(() => this.propagate());
  }

  #isOver({ id, entry }: FaultInHand): boolean {
    const isBusy = this.#injections.get(id) !== null || this.#beingUndone.has(id);
    return !isBusy && !this.#seenOver.has(id) && isOver(this.#site, entry);
  }

}
