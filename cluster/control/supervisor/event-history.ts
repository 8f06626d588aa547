/** Stores recent events with consecutive sequence numbers from 1. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { Stop } from '#base/scope.ts';

/** About one hour of a busy drill. */
const eventsKeptMax = 5_000;

/** `atMs` dates an event that has happened before it could be reported. */
export type NewEvent = Omit<EnsembleEvent, 'sequence' | 'atMs'> & { readonly atMs?: number };

export class EventHistory {
  readonly #nowMs: () => number;
  readonly #listeners = new Set<(event: EnsembleEvent) => void>();
  #events: EnsembleEvent[] = [];
  #last = 0;

  constructor(options: { readonly nowMs: () => number }) {
    this.#nowMs = options.nowMs;
  }

  add(event: NewEvent, atMs = event.atMs ?? this.#nowMs()): void {
    this.#last += 1;
    const numbered = { ...event, sequence: this.#last, atMs };
    this.#events.push(numbered);
    // Dropped in bulk, so that a full history does not copy itself at each event.
    if (this.#events.length >= eventsKeptMax * 2) this.#events = this.#events.slice(-eventsKeptMax);
    for (const listener of this.#listeners) listener(numbered);
  }

  /** The events kept with a sequence above `sequence`, oldest first. */
  after(sequence: number): readonly EnsembleEvent[] {
    const retained = this.#events.slice(-eventsKeptMax);
    const first = retained[0]?.sequence ?? 1;
    return retained.slice(Math.max(0, sequence + 1 - first));
  }

  subscribe(listener: (event: EnsembleEvent) => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
