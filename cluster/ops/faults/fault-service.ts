/**
 * Where everything is broken on purpose, and brought back: each of the 25 kinds of fault through one door, on
 * record before it strikes, with an exact undo. `heal(null)` is the kill switch: it may be pulled at any
 * moment, again and again, and proves by probes that nothing is left.
 */
import type { ApiError } from '../../api/errors.ts';
import type { FaultPlan, LinkWay } from '../../api/fault-plans.ts';
import type { FaultRecord, FaultRequest, HealReport, SiteRepair } from '../../api/faults.ts';
import { type DisplayText, joinText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { feltBy } from '../../fault/felt-faults.ts';
import { BackgroundTasks } from '../../supervisor/background-tasks.ts';
import { closing, invalidInput } from '../../supervisor/failures.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import { nextLook } from '../membership/environment.ts';
import { attempt } from './attempt.ts';
import { cutPower } from './cut-power.ts';
import { cutRequests, isCut, isInForce, sideRequest } from './cut-requests.ts';
import { activeFaultOf } from './fault-entry.ts';
import { faultEvent } from './fault-events.ts';
import { FaultInHand } from './fault-in-hand.ts';
import { FaultJournal } from './fault-journal.ts';
import type { FaultSite } from './fault-site.ts';
import { followProcesses } from './follow-processes.ts';
import { foreseeFault } from './foresee-fault.ts';
import { endLoad, HarmfulLoads } from './harmful-loads.ts';
import { Injections } from './injections.ts';
import { clearLeftovers } from './leftovers.ts';
import { sidesOf } from './partition.ts';
import { planFault } from './plan-fault.ts';
import { proveHealed, verdictOf } from './prove.ts';
import { repairSite } from './repair-site.ts';
import { ScheduledFaults } from './scheduled-faults.ts';
import { isOver } from './still-owed.ts';
import { strike } from './strike.ts';
import { undoDeeds } from './undo.ts';
import { type Graveyard, Zombies } from './zombie.ts';

/** After a start with leftovers: an election, and members that load what they know. */
const leaderTimeoutMs = 60_000;

export interface FaultServiceOptions extends Omit<FaultSite, 'zombies' | 'loads'>, Graveyard {
  readonly event: (event: NewEvent) => void;
}

export class FaultService {
  readonly #site: FaultSite;
  readonly #event: FaultServiceOptions['event'];
  readonly #journal: FaultJournal;
  readonly #injections = new Injections();
  readonly #timers = new Map<string, NodeJS.Timeout[]>();
  /** One undoing at a time: each leaves what the next may rely on. */
  #undoing: Promise<unknown> = Promise.resolve();
  readonly #beingUndone = new Set<string>();
  /** Undone without being asked, once, until somebody heals. */
  readonly #seenOver = new Set<string>();
  /** Who belonged to the ensemble when members were last told what they feel. */
  #toldOf = '';
  readonly #backgroundTasks: BackgroundTasks;
  readonly schedule: ScheduledFaults;

  constructor(options: FaultServiceOptions) {
    const dataFolder = options.ensembleStore.path;
    this.#site = {
      ...options,
      zombies: new Zombies(options),
      loads: new HarmfulLoads({ ...options, dataFolder }),
    };
    this.#event = options.event;
    this.#journal = new FaultJournal(dataFolder);
    this.#backgroundTasks = new BackgroundTasks(options.event);
    this.schedule = new ScheduledFaults(this, this.#backgroundTasks);
    options.onChange(() => this.#look());
  }

  /** Undoes what a killed supervisor left, before any member runs. */
  async begin(): Promise<void> {
    const read = this.#journal.load();
    const lines = read.ok ? await clearLeftovers(this.#journal, this.#site.ensembleStore) : [read.error];
    if (lines.length === 0) return;
    this.#event({
      kind: 'faultsCleared',
      level: 'warn',
      member: null,
      facts: { done: joinText(lines, '; ') },
    });
    if (this.#journal.open.length > 0) void this.#backgroundTasks.run(() => this.#healWhenLed());
  }

  /** Every fault of this run, oldest first, the healed ones too. */
  list(): readonly FaultRecord[] {
    return this.#journal.all.map(({ record }) => record);
  }

  plan(request: FaultRequest): FaultPlan {
    return foreseeFault(this.#site, request);
  }

  /** Settles when it has struck. What cannot strike as asked strikes nobody. */
  async inject(request: FaultRequest): Promise<Result<FaultRecord, ApiError>> {
    if (this.#site.isClosing()) return fail(closing());
    const planned = planFault(this.#site, { request, id: this.#journal.nextId(), nowMs: Date.now() });
    if (!planned.ok) return planned;
    const kept = this.#journal.keep(planned.value);
    if (!kept.ok) return kept;
    const hand = new FaultInHand(planned.value.record.id, this.#journal);
    const struck = await this.#injections.during(hand, () => this.#strike(hand));
    if (!struck.ok || hand.isCalledOff || this.#isOver(hand)) await this.#undo([hand]);
    else this.#setTimers(hand);
    return struck.ok ? ok(hand.entry.record) : struck;
  }

  /** Heals one fault, or, with null, everything, and then looks whether anything is still felt. */
  async heal(id: string | null): Promise<Result<HealReport, ApiError>> {
    if (this.#site.isClosing()) return fail(closing());
    if (id !== null && this.#journal.get(id) === null)
      return fail(invalidInput(faultsMessages.thereNoFault({ id })));
    if (id === null) this.schedule.halt();
    this.#seenOver.clear();
    this.#journal.catchUp();
    const hands = this.#openHands.filter((hand) => id === null || hand.id === id);
    const stuck = await this.#undo(hands);
    if (id === null) {
      const facts = { faults: hands.length - stuck.size };
      this.#tell({ kind: 'healed', level: 'info', member: null, facts });
    }
    return ok({
      healed: hands.flatMap((hand) => (stuck.has(hand.id) ? [] : [hand.id])),
      stuck: [...stuck].map(([fault, reason]) => ({ id: fault, reason })),
      probes: id === null ? [...(await proveHealed(this.#site, this.#journal))] : [],
    });
  }

  /** `heal(null)` for who only wants to know whether everything is as it should be. */
  async healAll(): Promise<Result<null, ApiError>> {
    const report = await this.heal(null);
    return report.ok ? verdictOf(report.value) : report;
  }

  /** Mends what is broken of a kind at a place, as somebody on site would, and says where something was wrong. */
  async repair(request: SiteRepair): Promise<Result<{ readonly mended: DisplayText[] }, ApiError>> {
    const hands = this.#openHands;
    const mended = await repairSite(this.#site, { request, hands, spread: () => this.#spread() });
    this.#look();
    return mended;
  }

  /** Cuts every link between members of different groups, and no other; who is in no group is alone. */
  async partition(groups: readonly (readonly number[])[]): Promise<Result<null, ApiError>> {
    const sides = sidesOf(this.#site.memberProcesses.ids, groups);
    if (!sides.ok) return fail(invalidInput(sides.error));
    return this.#cut(sides.value.map(sideRequest));
  }

  async cutLinks(links: readonly LinkWay[]): Promise<Result<null, ApiError>> {
    const wanted = cutRequests(links, this.#site.memberProcesses.ids);
    return wanted.ok ? this.#cut(wanted.value) : fail(invalidInput(wanted.error));
  }

  /** Nothing else is cut after that; what stays cut is so all the time. */
  async #cut(requests: readonly FaultRequest[]): Promise<Result<null, ApiError>> {
    const before = this.#openHands.filter(({ entry }) => isCut(entry));
    const kept = before.filter(({ entry }) => requests.some((request) => isInForce(request, entry)));
    for (const request of requests) {
      if (kept.some(({ entry }) => isInForce(request, entry))) continue;
      const injected = await this.inject(request);
      if (!injected.ok) return injected;
    }
    await this.#undo(before.filter((hand) => !kept.includes(hand)));
    return ok(null);
  }

  /** Sends harmful clients away, and removes what they wrote if members still serve. */
  async endLoads(): Promise<void> {
    const hands = this.#openHands.filter(({ entry }) => entry.record.request.fault.kind === 'load');
    await Promise.all(hands.map((hand) => endLoad(this.#site, hand)));
  }

  /** Once no member runs any more. */
  async close(): Promise<void> {
    this.schedule.halt();
    for (const timer of [...this.#timers.values()].flat()) clearTimeout(timer);
    await this.#injections.callOff(this.#injections.hands);
    await this.#undoing;
    await Promise.all([this.#site.zombies.close(), this.endLoads()]);
    await clearLeftovers(this.#journal, this.#site.ensembleStore);
  }

  get #openHands(): readonly FaultInHand[] {
    return this.#journal.open.map(({ record }) => this.#inHand(record.id));
  }

  #inHand(id: string): FaultInHand {
    return this.#injections.get(id) ?? new FaultInHand(id, this.#journal);
  }

  async #strike(hand: FaultInHand): Promise<Result<null, ApiError>> {
    await this.#spread();
    // Chance may spare everybody.
    const struck = hand.members.length === 0 ? ok(null) : await attempt(() => strike(this.#site, hand));
    if (struck.ok) this.#tell(faultEvent('faultInjected', hand.entry.record));
    return struck;
  }

  /** Tells every member what it feels of the faults that are active now. */
  async #spread(): Promise<void> {
    const { memberProcesses } = this.#site;
    followProcesses(memberProcesses, this.#openHands);
    this.#toldOf = memberProcesses.ids.join();
    const active = this.#journal.open.map(activeFaultOf);
    // A member that does not answer reads it later; whether it is felt, probes tell.
    await memberProcesses.setFaults((id) => feltBy(id, active, memberProcesses.ids));
  }

  /** Returns why some are stuck, by fault. */
  async #undo(hands: readonly FaultInHand[]): Promise<ReadonlyMap<string, DisplayText>> {
    for (const { id } of hands) this.#beingUndone.add(id);
    try {
      const [striking] = await Promise.all([this.#injections.callOff(hands), this.#lift(hands)]);
      const undone = this.#undoing.then(() => this.#undoNow(hands.filter(({ id }) => !striking.has(id))));
      // Should it fail, that is told to who asked for it; the next one is tried all the same.
      this.#undoing = Promise.allSettled([undone]);
      return new Map([...striking, ...(await undone)]);
    } finally {
      for (const { id } of hands) this.#beingUndone.delete(id);
    }
  }

  /** Conditions end at once, whatever else is being injected or undone. */
  async #lift(hands: readonly FaultInHand[]): Promise<void> {
    const open = hands.filter(({ entry }) => entry.record.state !== 'healed');
    if (open.length === 0 || this.#site.isClosing()) return;
    followProcesses(this.#site.memberProcesses, open);
    for (const hand of open) {
      for (const timer of this.#timers.get(hand.id) ?? []) clearTimeout(timer);
      this.#timers.delete(hand.id);
      hand.mend([...hand.members, ...this.#site.memberProcesses.ids]);
    }
    await this.#spread();
  }

  async #undoNow(wanted: readonly FaultInHand[]): Promise<ReadonlyMap<string, DisplayText>> {
    // At the end everything is undone at rest.
    if (this.#site.isClosing()) return new Map();
    const hands = wanted.filter(({ entry }) => entry.record.state !== 'healed').reverse();
    const stuck = await undoDeeds(this.#site, hands);
    for (const hand of hands) {
      const reason = stuck.get(hand.id);
      if (reason === undefined) hand.close();
      else hand.stick(reason);
      const { record } = hand.entry;
      this.#tell(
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
    const timers = endsAtMs === null ? [] : [after(endsAtMs - Date.now(), () => this.#undo([hand]))];
    const { fault } = request;
    if (fault.kind === 'lieAboutSync' && fault.powerCutAfterMs !== null)
      timers.push(after(fault.powerCutAfterMs, () => this.#cutPower(hand)));
    this.#timers.set(hand.id, timers);
  }

  async #cutPower(hand: FaultInHand): Promise<void> {
    await this.#injections.during(hand, () => cutPower(this.#site, hand, () => this.#spread()));
    // Healed meanwhile: whoever did that may not have waited for it.
    if (hand.isCalledOff) await this.#undo([hand]);
  }

  /** Follows who comes, goes and ends; strikes off what is over by itself, or because somebody saw to it. */
  #look(): void {
    const hands = this.#openHands;
    followProcesses(this.#site.memberProcesses, hands);
    const over = hands.filter((hand) => this.#isOver(hand));
    for (const { id } of over) this.#seenOver.add(id);
    if (over.length > 0) void this.#backgroundTasks.run(() => this.#undo(over));
    // Links with who is new are a part of what was struck, and those of who is gone are not.
    else if (hands.length > 0 && this.#site.memberProcesses.ids.join() !== this.#toldOf)
      void this.#backgroundTasks.run(() => this.#spread());
  }

  #isOver({ id, entry }: FaultInHand): boolean {
    const isBusy = this.#injections.get(id) !== null || this.#beingUndone.has(id);
    return !isBusy && !this.#seenOver.has(id) && isOver(this.#site, entry);
  }

  /** What an earlier run left and only a working ensemble can undo. */
  async #healWhenLed(): Promise<void> {
    const { view, isClosing } = this.#site;
    const untilMs = performance.now() + leaderTimeoutMs;
    while (view().leader === null && !isClosing() && performance.now() < untilMs) await nextLook(this.#site);
    if (!isClosing()) await this.#undo(this.#openHands);
  }

  /** In a drill nobody is told. */
  #tell(event: NewEvent): void {
    if (this.#site.drill === null) this.#event(event);
  }
}
