/** The trace of a run. Lines are always hashed, to verify determinism, and optionally passed to a callback. */
import { hex, type MemberId } from '#base/ids.ts';
import type { Trace } from '#engine/ports/trace.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import type { Scheduler } from './scheduler.ts';

/** A member emits these events only if its store has diverged. */
const divergenceEvents: ReadonlySet<string> = new Set(['diverged', 'fenced']);

export class SimTrace {
  readonly #scheduler: Scheduler;
  readonly #onLine: ((line: string) => void) | null;
  #low = 0x811c9dc5;
  #high = 0x1000193;
  #lines = 0;
  /** Member events, counted by name. */
  readonly events: Record<string, number> = {};

  constructor(options: { readonly scheduler: Scheduler; readonly keep: ((line: string) => void) | null }) {
    this.#scheduler = options.scheduler;
    this.#onLine = options.keep;
  }

  get lines(): number {
    return this.#lines;
  }

  get hash(): string {
    return `${hex(this.#high >>> 0)}:${hex(this.#low >>> 0)}`;
  }

  log(text: string): void {
    const line = `${this.#scheduler.nowMs.toFixed(3)} ${text}`;
    this.#lines += 1;
    for (let i = 0; i < line.length; i += 1) {
      const unit = line.charCodeAt(i);
      this.#low = Math.imul(this.#low ^ unit, 0x01000193);
      this.#high = Math.imul(this.#high ^ unit, 0x85ebca6b) + this.#low;
    }
    this.#onLine?.(line);
  }

  forMember(member: MemberId): Trace {
    return {
      emit: (level, event, fields = {}) => {
        this.events[event] = (this.events[event] ?? 0) + 1;
        if (divergenceEvents.has(event)) {
          throw new Violation(
            'no divergence',
            `member ${member} reported ${event} ${JSON.stringify(fields)}`,
          );
        }
        const pairs = Object.entries(fields).map(([name, value]) => `${name}=${String(value)}`);
        this.log([`${member}:`, level, event, ...pairs].join(' '));
      },
    };
  }
}
