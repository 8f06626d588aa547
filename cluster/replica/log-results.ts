/** Caches the results of recent log entries. Plain successes are implied to save memory. */
import type { LogResult } from '../api/log.ts';
import type { Entry } from '../base/entry.ts';
import type { LogIndex } from '../base/ids.ts';
import type { AppliedAnswer } from '../zk/apply-command.ts';
import type { MultiPartAnswer } from '../zk/requests.ts';
import type { Applied } from '../zk/store.ts';

/** Limits the cache to a few megabytes. */
const rememberedMax = 20_000;
/** Digits at the end of a sequential znode's name. */
const sequenceDigits = 10;

const done: LogResult = { kind: 'done' };
const nothing: LogResult = { kind: 'void' };

export class LogResults {
  readonly #remembered = new Map<LogIndex, LogResult>();
  /** The first index with a known result. Null until an entry is applied. */
  #knownFrom: number | null = null;

  applied(entry: Entry, applied: Applied): void {
    this.#knownFrom ??= entry.index;
    if (entry.kind !== 'command') return;
    const result = applied.command === null ? nothing : remarkable(applied.command.answer);
    if (result === null) return;
    this.#remembered.set(entry.index, result);
    if (this.#remembered.size <= rememberedMax) return;
    const [oldest] = this.#remembered.keys();
    if (oldest === undefined) return;
    this.#remembered.delete(oldest);
    this.#knownFrom = oldest + 1;
  }

  jumped(to: LogIndex): void {
    this.#remembered.clear();
    this.#knownFrom = to + 1;
  }

  /** Null if the result is unknown. */
  of(index: LogIndex, applied: LogIndex): LogResult | null {
    if (index > applied || this.#knownFrom === null || index < this.#knownFrom) return null;
    return this.#remembered.get(index) ?? done;
  }
}

/** Returns null for a plain success. */
function remarkable(answer: AppliedAnswer): LogResult | null {
  switch (answer.kind) {
    case 'error':
      return { kind: 'refused', error: answer.error, part: null };
    case 'multi':
      return refusalIn(answer.parts);
    case 'created':
      return isNumbered(answer.path) ? { kind: 'created', path: answer.path } : null;
    case 'sessionKept':
      return nothing;
    case 'restoreRefused':
      return { kind: 'refused', error: answer.kind, part: null };
    default:
      return null;
  }
}

/** The first error identifies the failed operation; earlier operations were rolled back. */
function refusalIn(parts: readonly MultiPartAnswer[]): LogResult | null {
  for (const [part, answer] of parts.entries()) {
    if (answer.kind === 'error') return { kind: 'refused', error: answer.error, part };
  }
  return null;
}

function isNumbered(path: string): boolean {
  for (let at = path.length - sequenceDigits; at < path.length; at += 1) {
    const unit = path.charCodeAt(at);
    if (!(unit >= 0x30 && unit <= 0x39)) return false;
  }
  return true;
}
