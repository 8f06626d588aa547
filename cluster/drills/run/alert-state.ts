/** Follows the condition of one alert over time. */

/** An alert resolves once its condition has been clear for this long. */
const resolveDelayMs = 2_000;

export class AlertState {
  /** A condition that never failed is no evidence of a recovery, so it stays `inactive`. */
  #state: 'inactive' | 'firing' | 'resolved' = 'inactive';
  #clearSinceMs: number | null = null;

  get hasFired(): boolean {
    return this.#state !== 'inactive';
  }

  get isResolved(): boolean {
    return this.#state === 'resolved';
  }

  update(isClear: boolean, nowMs: number): void {
    if (isClear && !this.hasFired) return;
    this.#clearSinceMs = isClear ? (this.#clearSinceMs ?? nowMs) : null;
    this.#state = nowMs - (this.#clearSinceMs ?? nowMs) >= resolveDelayMs ? 'resolved' : 'firing';
  }
}
