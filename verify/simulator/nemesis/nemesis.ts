/** Injects and heals faults, and triggers operator actions, at random points in virtual time. */
import { type FaultKind, faultKinds } from '../fault-kinds.ts';
import type { SimOptions } from '../options.ts';
import type { FaultContext, Heal } from './context.ts';
import * as disks from './disk-faults.ts';
import * as links from './network-faults.ts';
import { Operator } from './operator.ts';
import * as processes from './process-faults.ts';

const durationMinMs = 50;
const durationMaxMs = 6_000;

export class Nemesis {
  readonly operator: Operator;
  readonly #context: FaultContext;
  readonly #weightedKinds: readonly FaultKind[];
  readonly #faultEveryMs: number;
  readonly #pending = new Set<Heal>();
  #active = true;

  constructor(context: FaultContext, options: SimOptions) {
    this.#context = context;
    this.#faultEveryMs = options.faultEveryMs;
    this.#weightedKinds = faultKinds.flatMap((kind) =>
      Array.from({ length: options.faults[kind] }, () => kind),
    );
    this.operator = new Operator(context, options.settings.elections);
    this.#scheduleNext();
  }

  /** Heals all faults and stops injecting new ones. */
  heal(): void {
    const { network, ensemble, trace } = this.#context;
    trace.log('heal');
    for (const heal of this.#pending) heal();
    this.#pending.clear();
    this.#active = false;
    network.heal();
    for (const member of ensemble.members) {
      member.resume();
      member.start();
    }
    this.operator.finish();
  }

  #scheduleNext(): void {
    const { random, scheduler } = this.#context;
    scheduler.after(random.between({ min: 1, max: 2 * this.#faultEveryMs }), () => {
      if (!this.#active) return;
      this.#injectRandom();
      this.#scheduleNext();
    });
  }

  #injectRandom(): void {
    const { random, scheduler, trace } = this.#context;
    if (this.#weightedKinds.length === 0) return;
    const kind = random.pick(this.#weightedKinds);
    const durationMs = random.between({ min: durationMinMs, max: durationMaxMs });
    const heal = this.#inject(kind);
    if (heal === null) return;
    this.#pending.add(heal);
    scheduler.after(durationMs, () => {
      if (!this.#pending.delete(heal)) return;
      trace.log(`mend ${kind}`);
      heal();
    });
  }

  /** Returns null if there is nothing to heal. */
  #inject(kind: FaultKind): Heal | null {
    const context = this.#context;
    switch (kind) {
      case 'crash':
        return processes.crash(context);
      case 'crashLoop':
        return processes.crashLoop(context);
      case 'powerCut':
        return processes.powerCut(context);
      case 'tornWrite':
        return processes.tornWrite(context);
      case 'blackout':
        return processes.blackout(context);
      case 'pause':
        return processes.pause(context);
      case 'lateTicks':
        return processes.lateTicks(context);
      case 'crashPoint':
        return processes.crashPoint(context);
      case 'stalledApply':
        return processes.stalledApply(context);
      case 'clockJump':
        return processes.clockJump(context);
      case 'clockDrift':
        return processes.clockDrift(context);
      case 'partition':
        return links.partition(context);
      case 'oneWay':
        return links.oneWay(context);
      case 'ring':
        return links.ring(context);
      case 'reset':
        return links.reset(context);
      case 'slowLink':
        return links.slowLink(context);
      case 'flaky':
        return links.flaky(context);
      case 'badLink':
        return links.badLink(context);
      case 'clientCut':
        return links.clientCut(context);
      case 'clientSlow':
        return links.clientSlow(context);
      case 'lostSync':
        return disks.lostSync(context);
      case 'bitFlip':
        return disks.bitFlip(context);
      case 'amnesia':
        return disks.amnesia(context);
      case 'slowDisk':
        return disks.slowDisk(context);
      case 'fullDisk':
        return disks.fullDisk(context);
      case 'ioError':
        return disks.ioError(context);
      default:
        this.operator.perform(kind);
        return null;
    }
  }
}
