/** The context and helpers shared by all simulated faults. */

import type { Entry } from '#base/entry.ts';
import type { LogIndex } from '#base/ids.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { SimClient } from '../client.ts';
import type { SimEnsemble } from '../ensemble.ts';
import type { FaultCounts, FaultKind } from '../fault-kinds.ts';
import type { SimMember } from '../member.ts';
import type { SimNetwork } from '../network.ts';
import type { Scheduler } from '../scheduler.ts';
import type { SimTrace } from '../trace.ts';
import type { DamageBudget } from './damage-budget.ts';

export interface FaultContext {
  readonly ensemble: SimEnsemble;
  readonly clients: readonly SimClient[];
  readonly network: SimNetwork;
  readonly scheduler: Scheduler;
  readonly random: SeededRandom;
  readonly trace: SimTrace;
  readonly budget: DamageBudget;
  readonly counts: FaultCounts;
  /** Reports the survivor's log and last index after a forced recovery. */
  readonly onForcedRecovery: (lastKept: LogIndex, log: readonly Entry[]) => void;
  /** Registers an asynchronous task. If it rejects, the run fails. */
  readonly runInBackground: (work: Promise<void>) => void;
  /** Highest index that any member committed. */
  readonly committed: () => number;
}

/** Heals a fault. Safe to call if the fault has already ended. */
export type Heal = () => void;

export function recordFault(context: FaultContext, kind: FaultKind, detail: string): void {
  context.counts[kind] += 1;
  context.trace.log(`fault ${kind}: ${detail}`);
}

export function pickRunning({ ensemble, random }: FaultContext): SimMember | null {
  const running = ensemble.members.filter(({ state }) => state === 'up');
  return running.length === 0 ? null : random.pick(running);
}
