/** A harness for testing command forwarding end to end in virtual time. */
import type { Entry } from '#base/entry.ts';
import { incarnation, logIndex, type MemberId, memberId, type Term, term } from '#base/ids.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { CommandBody, Origin } from '#engine/store/command.ts';
import { createStore } from '#engine/store/store.ts';
import { SimClock } from '#verify/simulator/clock.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import { Forwarder } from '../forwarding/forwarder.ts';
import { CommandIntake } from '../forwarding/intake.ts';
import type { PeerMessage } from '../peers/peer-message.ts';

export const origin: Origin = { member: memberId(1), incarnation: incarnation(5), life: 3 };
const two = memberId(2);
const three = memberId(3);
export const noBytes = new Uint8Array(0);
export const nullTrace = { emit: () => undefined };

/** The password length controls the size of the command. */
export function createSession(size = 16): CommandBody {
  return { kind: 'createSession', timeoutMs: 10_000, password: new Uint8Array(size) };
}

interface FaultRates {
  readonly loss: number;
  readonly duplication: number;
  readonly delayMaxMs: number;
  readonly refusal: number;
}

/** One origin and two alternating leaders on a network that drops, duplicates and reorders messages. */
export class ForwardingHarness {
  readonly scheduler = new Scheduler();
  readonly done: number[] = [];
  readonly store = createStore();
  readonly #clock = new SimClock(this.scheduler);
  readonly #random: SeededRandom;
  readonly #faults: FaultRates;
  readonly #forwarder: Forwarder;
  readonly #intakes: ReadonlyMap<MemberId, CommandIntake>;
  #leader: MemberId = two;
  #term: Term = term(1);
  /** The current leader's uncommitted proposals. */
  #proposed: Uint8Array[] = [];
  #submitted = 0;

  constructor(random: SeededRandom, faults: FaultRates) {
    this.#random = random;
    this.#faults = faults;
    const clock = this.#clock;
    this.#forwarder = new Forwarder({
      origin,
      term: term(0),
      clock,
      sender: { send: (to, message) => this.#transmit(() => this.#toLeader(to, message)) },
    });
    const intakeOf = (member: MemberId): [MemberId, CommandIntake] => [
      member,
      new CommandIntake({
        sessionTracker: { touch: () => true },
        store: this.store,
        clock,
        trace: nullTrace,
        propose: (payloads) => this.#propose(member, payloads),
        isCommitting: () => this.#proposed.length > 0,
        sender: { send: (_to, message) => this.#transmit(() => this.#toOrigin(member, message)) },
      }),
    ];
    this.#intakes = new Map([intakeOf(two), intakeOf(three)]);
    clock.every(10, () => this.#tick());
    clock.every(3, () => this.#commit(this.#random.below(8)));
    this.#elect(two);
  }

  get pending(): number {
    return this.#forwarder.pending;
  }

  submit(): void {
    const number = this.#submitted;
    this.#submitted += 1;
    this.#forwarder.submit(createSession(), () => this.done.push(number));
  }

  /** Commits a random prefix of the proposals, drops the rest and elects the other member. */
  changeLeader(): void {
    this.#commit(this.#random.below(this.#proposed.length + 1));
    this.#intakes.get(this.#leader)?.close();
    this.#elect(this.#leader === two ? three : two);
  }

  run(durationMs: number): void {
    const untilMs = this.scheduler.nowMs + durationMs;
    while (this.scheduler.runNext(untilMs));
  }

  #elect(member: MemberId): void {
    this.#leader = member;
    this.#term = term(this.#term + 1);
    this.#proposed = [];
    const elected = this.#term;
    this.#intakes.get(member)?.elected(elected);
    this.#forwarder.leaderChanged(member, elected);
    this.#clock.after(this.#random.between({ min: 0, max: 60 }), () => {
      if (elected !== this.#term) return;
      this.#apply({ kind: 'noop', payload: noBytes });
      this.#intakes.get(member)?.open(elected);
    });
  }

  #tick(): void {
    this.#forwarder.tick();
    for (const intake of this.#intakes.values()) intake.tick();
  }

  #propose(member: MemberId, payloads: readonly Uint8Array[]): boolean {
    if (member !== this.#leader || this.#random.chance(this.#faults.refusal)) return false;
    this.#proposed.push(...payloads.map((payload) => payload.slice()));
    return true;
  }

  #commit(count: number): void {
    for (const payload of this.#proposed.splice(0, count)) this.#apply({ kind: 'command', payload });
    this.#intakes.get(this.#leader)?.proposeIfCommitted();
  }

  #apply(entry: Pick<Entry, 'kind' | 'payload'>): void {
    const index = logIndex(this.store.appliedIndex + 1);
    const applied = this.store.apply({ index, term: this.#term, ...entry });
    if (applied.command !== null) this.#forwarder.applied(applied.command.sequence, applied);
  }

  #transmit(deliver: () => void): void {
    if (this.#random.chance(this.#faults.loss)) return;
    const copies = this.#random.chance(this.#faults.duplication) ? 2 : 1;
    for (let copy = 0; copy < copies; copy += 1)
      this.#clock.after(this.#random.between({ min: 0, max: this.#faults.delayMaxMs }), deliver);
  }

  #toLeader(to: MemberId, message: PeerMessage): void {
    const intake = this.#intakes.get(to);
    if (message.kind === 'hello') intake?.hello(origin.member, message.term, message.origin);
    if (message.kind === 'forward') intake?.forward(origin.member, message.term, message.commands);
  }

  #toOrigin(from: MemberId, message: PeerMessage): void {
    if (message.kind === 'welcome') this.#forwarder.handleWelcome(from, message);
  }
}
