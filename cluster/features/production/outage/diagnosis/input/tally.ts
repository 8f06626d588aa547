/** Counts what one program has logged, for the summary. Unlike observations, repeated events are all kept. */
import type { Entry, LoggedEvent, LogTally, Signature } from './evidence.ts';

const eventsMax = 50_000;
const warningKindsMax = 500;
const exampleLengthMax = 400;

export class Tally implements LogTally {
  readonly events: LoggedEvent[] = [];
  readonly warnings = new Map<string, { readonly example: string; count: number }>();
  isComplete = true;

  add(
    { text, at, level, isLogged, run }: Entry,
    matches: readonly { readonly signature: Signature }[],
  ): void {
    for (const {
      signature: { event },
    } of matches) {
      if (event === undefined || at === null) continue;
      if (this.events.length < eventsMax) this.events.push({ event, at, run });
      else this.isComplete = false;
    }
    if (isLogged && (level === 'warn' || level === 'error'))
      this.#addWarning(text.slice(0, Math.min(text.indexOf('\n'), exampleLengthMax)));
  }

  /** Messages that differ only in times, ids and addresses are the same warning. */
  #addWarning(example: string): void {
    const kind = example.replace(/\d[\da-fx]*/g, '');
    const known = this.warnings.get(kind);
    if (known !== undefined) known.count += 1;
    else if (this.warnings.size < warningKindsMax) this.warnings.set(kind, { example, count: 1 });
    else this.isComplete = false;
  }
}
