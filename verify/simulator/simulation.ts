/**
 * Runs a deterministic simulation of members, clients and faults from one seed. It checks safety during the
 * faults, then heals them and checks liveness.
 */

import type { Entry } from '#base/entry.ts';
import { clusterId, type LogIndex, type MemberId } from '#base/ids.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import type { Replica } from '#engine/replica/replica.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import { SimClient } from './client.ts';
import { ConsensusCheckers } from './consensus-checkers.ts';
import { SimEnsemble } from './ensemble.ts';
import { noFaults } from './fault-kinds.ts';
import type { SimMember } from './member.ts';
import type { FaultContext } from './nemesis/context.ts';
import { DamageBudget } from './nemesis/damage-budget.ts';
import { Nemesis } from './nemesis/nemesis.ts';
import { SimNetwork } from './network.ts';
import { drawOptions, type SimOptions } from './options.ts';
import { classifyFailure, type RunOutcome, type RunReport } from './outcome.ts';
import type { RunRequest } from './request.ts';
import { Scheduler } from './scheduler.ts';
import { StoreCheckers } from './store-checkers.ts';
import { SimTrace } from './trace.ts';

/** The unit of `RunRequest.ticks`. */
const tickMs = 10;
/** Virtual time allowed for a healed ensemble to converge and serve every client. */
const progressDeadlineMs = 120_000;
/** Interval between checks of sessions, ephemeral znodes and every member's invariants. */
const sweepMs = 2_000;

/** Throws a `Violation` or an `AssertionFailure` if an invariant is violated. */
export async function runSeed(
  request: RunRequest,
  trace: ((line: string) => void) | null,
): Promise<RunReport> {
  return await new Simulation(request, trace).run();
}

/** Like `runSeed`, but returns failures instead of throwing. */
export async function tryRun(
  request: RunRequest,
  trace: ((line: string) => void) | null,
): Promise<RunOutcome> {
  let simulation: Simulation | null = null;
  try {
    simulation = new Simulation(request, trace);
    return { kind: 'passed', report: await simulation.run() };
  } catch (error) {
    const { virtualMs, faults } = simulation?.report() ?? { virtualMs: 0, faults: noFaults() };
    return { kind: 'failed', failure: { request, ...classifyFailure(error), virtualMs, faults } };
  }
}

class Simulation {
  readonly #request: RunRequest;
  readonly #options: SimOptions;
  readonly #scheduler = new Scheduler();
  readonly #trace: SimTrace;
  readonly #checkers: StoreCheckers;
  readonly #consensus: ConsensusCheckers;
  readonly #network: SimNetwork;
  readonly #ensemble: SimEnsemble;
  readonly #clients: readonly SimClient[];
  readonly #context: FaultContext;
  readonly #nemesis: Nemesis;
  #backgroundError: { readonly thrown: unknown } | null = null;
  readonly #lastChecked = new Map<MemberId, { readonly replica: Replica; readonly applied: LogIndex }>();

  constructor(request: RunRequest, onLine: ((line: string) => void) | null) {
    this.#request = request;
    const random = createSeededRandom(request.seed);
    const options = drawOptions(random.fork('options'), request);
    this.#options = options;
    const scheduler = this.#scheduler;
    this.#trace = new SimTrace({ scheduler, keep: onLine });
    this.#trace.log(`options ${JSON.stringify(options)}`);
    this.#checkers = new StoreCheckers(scheduler, options.settings);
    this.#consensus = new ConsensusCheckers({
      engine: request.engine,
      onCommit: (entry) => this.#onCommit(entry),
      onElected: (term) => this.#checkers.onElected(term),
      isDamaged: (member) => this.#ensemble.member(member).damaged,
    });
    this.#network = new SimNetwork({
      scheduler,
      random: random.fork('network'),
      behaviour: options.network,
      observe: (from, to, frame) => this.#consensus.onSend(from, to, frame),
    });
    this.#ensemble = this.#bootstrap(random.fork('members'));
    this.#clients = this.#createClients(random);
    const committed = () => this.#consensus.logs.length;
    this.#context = {
      ensemble: this.#ensemble,
      clients: this.#clients,
      network: this.#network,
      scheduler,
      random: random.fork('nemesis'),
      trace: this.#trace,
      budget: new DamageBudget(this.#ensemble, committed),
      counts: noFaults(),
      committed,
      onForcedRecovery: (lastKept, log) => this.#onForcedRecovery(lastKept, log),
      runInBackground: (work) =>
        void work.catch((error: unknown) => {
          this.#backgroundError = { thrown: error };
        }),
    };
    this.#nemesis = new Nemesis(this.#context, options);
  }

  async run(): Promise<RunReport> {
    await this.#runFor(this.#request.ticks * tickMs);
    await this.#healAndVerify();
    return this.report();
  }

  report(): RunReport {
    return {
      seed: this.#request.seed,
      options: this.#options,
      traceHash: this.#trace.hash,
      traceLines: this.#trace.lines,
      virtualMs: this.#scheduler.nowMs,
      elections: this.#consensus.elections,
      entries: this.#consensus.logs.length,
      writes: this.#checkers.writes.counts,
      faults: this.#context.counts,
      history: { verdict: this.#checkers.verdict, events: this.#checkers.history.events.length },
      events: this.#trace.events,
      frames: this.#network.counts,
    };
  }

  #bootstrap(random: SeededRandom): SimEnsemble {
    return new SimEnsemble(
      this.#options.members,
      {
        engine: this.#request.engine,
        cluster: clusterId(random.fork('cluster').below(2 ** 32)),
        scheduler: this.#scheduler,
        network: this.#network,
        trace: this.#trace,
        settings: this.#options.settings,
        tickMs: this.#options.tickMs,
        stepped: (identity, step) => this.#consensus.onStep(identity, step),
        gone: (id) => this.#consensus.onExit(id),
      },
      { random, membership: () => this.#checkers.reference.membership },
    );
  }

  #createClients(random: SeededRandom): readonly SimClient[] {
    return Array.from({ length: this.#options.clients }, (_, i) => {
      const name = `client${i + 1}`;
      return new SimClient({
        ...this.#options,
        name,
        scheduler: this.#scheduler,
        random: random.fork(name),
        hosts: () => this.#ensemble.members,
        checkers: this.#checkers,
        trace: this.#trace,
      });
    });
  }

  /**
   * Advances virtual time and runs the checkers. Yields to microtasks once per tick. Their order is
   * deterministic because nothing in the simulator waits for real time.
   */
  async #runFor(durationMs: number): Promise<void> {
    const untilMs = this.#scheduler.nowMs + durationMs;
    let sweepAtMs = this.#scheduler.nowMs + sweepMs;
    for (let nextCheckMs = this.#scheduler.nowMs + tickMs; ; ) {
      while (this.#scheduler.runNext(Math.min(nextCheckMs, untilMs)));
      for (const member of this.#ensemble.members) this.#observeStore(member);
      if (this.#scheduler.nowMs >= sweepAtMs) {
        for (const { replica } of this.#ensemble.members) replica?.checkInvariants();
        this.#checkers.checkEphemerals('underWay');
        this.#context.budget.releaseRepaired();
        sweepAtMs += sweepMs;
      }
      await null;
      if (this.#backgroundError !== null) throw this.#backgroundError.thrown;
      if (nextCheckMs >= untilMs) return;
      nextCheckMs += tickMs;
    }
  }

  #observeStore({ id, replica }: SimMember): void {
    if (replica === null) return;
    const applied = replica.store.appliedIndex;
    const previous = this.#lastChecked.get(id);
    if (previous?.replica === replica && previous.applied === applied) return;
    this.#lastChecked.set(id, { replica, applied });
    replica.checkInvariants();
    this.#checkers.observeStore(id, replica.store);
  }

  #onCommit(entry: Entry): void {
    const expired = this.#checkers.onCommit(entry);
    if (expired !== null) for (const client of this.#clients) client.checkDisconnectedFrom(expired);
  }

  #onForcedRecovery(lastKept: LogIndex, log: readonly Entry[]): void {
    this.#checkers.onForcedRecovery(this.#consensus.logs.rollBack(lastKept, log));
    this.#lastChecked.clear();
    for (const client of this.#clients) client.resetWorkload();
  }

  async #healAndVerify(): Promise<void> {
    this.#nemesis.heal();
    const responsesBefore = this.#clients.map((client) => client.responses);
    await this.#until('every client receives a response', () =>
      this.#clients.every((client, i) => client.responses > (responsesBefore[i] ?? 0)),
    );
    for (const client of this.#clients) client.finish();
    await this.#until('all requests complete', () => this.#clients.every((client) => client.finished));
    await this.#until('all members converge', () => this.#hasConverged());
    this.#checkers.checkEphemerals('atTheEnd');
    this.#checkers.verifyWrites();
    this.#checkers.verifyHistory();
  }

  async #until(description: string, condition: () => boolean): Promise<void> {
    const untilMs = this.#scheduler.nowMs + progressDeadlineMs;
    while (!condition()) {
      if (this.#scheduler.nowMs >= untilMs)
        throw new Violation(
          'progress',
          `timed out after ${progressDeadlineMs} ms waiting until ${description}: ${this.#ensemble.describe()}`,
        );
      await this.#runFor(tickMs);
    }
  }

  /** Whether every current member is running, repaired and has applied all committed entries. */
  #hasConverged(): boolean {
    const current = this.#ensemble.currentMembers;
    const { voters, outgoing } = this.#ensemble.membership;
    if (outgoing.length > 0 || current.length < voters.length || this.#nemesis.operator.busy) return false;
    return current.every(({ replica }) => {
      if (replica === null || replica.status.repairing) return false;
      return replica.store.appliedIndex === this.#consensus.logs.length;
    });
  }
}
