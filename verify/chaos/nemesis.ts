/** Injects faults at random times, concurrently as far as the fault budget allows. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { ChaosContext } from './context.ts';
import { type Fault, type FaultKind, faultKinds, faults } from './faults.ts';

export class Nemesis {
  readonly counts: Record<FaultKind, number>;
  readonly #context: ChaosContext;
  readonly #random: SeededRandom;
  readonly #kinds: readonly FaultKind[];
  readonly #everyMs: number;
  readonly #active = new Set<Promise<void>>();
  /** Exclusive scopes that have an active fault. */
  readonly #busyScopes = new Set<Fault['scope']>();
  #attempts = 0;

  constructor(options: {
    readonly context: ChaosContext;
    readonly random: SeededRandom;
    readonly kinds: readonly FaultKind[];
    /** Mean time between faults. */
    readonly everyMs: number;
  }) {
    this.#context = options.context;
    this.#random = options.random;
    this.#kinds = options.kinds;
    this.#everyMs = options.everyMs;
    this.counts = Object.fromEntries(faultKinds.map((kind) => [kind, 0])) as Record<FaultKind, number>;
  }

  /** Injects faults until the time is up or the run is aborted, then waits until all are healed. */
  async run(durationMs: number, aborted: Promise<void>): Promise<void> {
    let isStopped = false;
    const stopped = Promise.race([aborted, sleep(durationMs, undefined, { ref: false })]).then(() => {
      isStopped = true;
    });
    while (!isStopped) {
      await Promise.race([stopped, sleep(this.#random.between({ min: 0, max: 2 * this.#everyMs }))]);
      if (!isStopped) this.#injectRandomFault();
    }
    await Promise.all(this.#active);
  }

  #injectRandomFault(): void {
    const weightedKinds = this.#kinds.flatMap((kind) =>
      Array.from({ length: faults[kind].weight }, () => kind),
    );
    const kind = this.#random.pick(weightedKinds);
    const fault = faults[kind];
    this.#attempts += 1;
    // The label seeds the random stream: changing it changes every saved seed.
    const random = this.#random.fork(`strike ${this.#attempts}`);
    if (this.#busyScopes.has(fault.scope)) return;
    const damages = fault.scope === 'disk' || fault.scope === 'membership';
    if (damages && !this.#context.budget.mayDamage) return;
    const victims = this.#context.budget.reserve(fault.victimCount(random, this.#context.members.length), {
      random,
      majority: random.chance(fault.quorumLossChance) ? 'risked' : 'spared',
    });
    if (victims === null) return;
    this.counts[kind] += 1;
    const running = this.#runFault(kind, fault, { victims, random }).finally(() =>
      this.#active.delete(running),
    );
    this.#active.add(running);
  }

  async #runFault(
    kind: FaultKind,
    fault: Fault,
    injection: { readonly victims: readonly number[]; readonly random: SeededRandom },
  ): Promise<void> {
    const durationMs = injection.random.between(fault.durationMs);
    const { log, budget } = this.#context;
    log(`${kind} ${injection.victims.join(',')} for ${durationMs} ms`);
    if (fault.scope === 'links' || fault.scope === 'membership') this.#busyScopes.add(fault.scope);
    const heal = await fault.inject(this.#context, injection);
    await sleep(durationMs);
    await heal();
    this.#busyScopes.delete(fault.scope);
    budget.release(injection.victims);
    log(`${kind} ${injection.victims.join(',')} healed`);
  }
}
