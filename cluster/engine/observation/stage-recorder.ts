/** Records when a member has appended, stored and committed each range of its log, for the trace of a write. */

import { logIndex } from '#base/ids.ts';
import type { CoreState } from '#engine/consensus/state.ts';
import type { StepRecorder } from './step-recorder.ts';

export const logStages = ['appended', 'stored', 'committed'] as const;

/** A stamp has the position of its stage, its first and its last zxid, and the machine's monotonic time. */
export const stampLength = 4;
const numbersMax = stampLength * 100_000;

export class StageRecorder {
  /** The first index of a term that has begun before the retained log, if it is known. */
  earlyTermStart: (term: number) => number | null = () => null;
  readonly #monotonicMs: () => number;
  #stamps: number[] = [];
  #termStart = { term: -1, index: 0 };

  constructor(monotonicMs: () => number) {
    this.#monotonicMs = monotonicMs;
  }

  /** The result has the same effects as `runStep`. */
  observe(runStep: StepRecorder['step']): StepRecorder['step'] {
    return (core, input) => {
      const { commit, log, durability } = core;
      const { last } = log;
      const { persisted } = durability;
      const effects = runStep(core, input);
      if (core.log.last > last) this.#stamp(0, core, { after: last, to: core.log.last });
      if (core.durability.persisted > persisted)
        this.#stamp(1, core, { after: persisted, to: core.durability.persisted });
      if (core.commit > commit) this.#stamp(2, core, { after: commit, to: core.commit });
      return effects;
    };
  }

  take(): Float64Array {
    const taken = Float64Array.from(this.#stamps);
    this.#stamps = [];
    return taken;
  }

  /** The entries of a snapshot get no stamp. */
  #stamp(stage: number, core: CoreState, { after, to }: Record<'after' | 'to', number>): void {
    if (after + 1 < core.log.first || this.#stamps.length >= numbersMax) return;
    const first = this.#zxidOf(core, after + 1);
    const last = to === after + 1 ? first : this.#zxidOf(core, to);
    if (last !== null) this.#stamps.push(stage, first ?? last - (last % 2 ** 32), last, this.#monotonicMs());
  }

  #zxidOf({ log }: CoreState, index: number): number | null {
    const term = log.termAt(logIndex(index));
    if (term === null) return null;
    if (term !== this.#termStart.term) {
      let [low, high] = [log.first - 1, index];
      while (low < high) {
        const middle = Math.floor((low + high) / 2);
        if (log.termAt(logIndex(middle)) === term) high = middle;
        else low = middle + 1;
      }
      const start = low < log.first ? this.earlyTermStart(term) : low;
      if (start === null) return null;
      this.#termStart = { term, index: start };
    }
    return term * 2 ** 32 + index - this.#termStart.index;
  }
}
