/** Shortens a process log by folding repeated entries and the frames of stack traces. */

import type { ProcessLogEntry } from '#api/history/process-logs.ts';

export interface FoldedEntry extends ProcessLogEntry {
  readonly repeats?: { readonly count: number; readonly firstMs: number };
}

/** ZooKeeper's election backs off to one attempt a minute. */
const repeatGapMsMax = 65_000;

/**
 * Keeps the last of a member's similar entries, so that an error that persists stays at the end. Warnings and errors
 * often alternate. Other entries are folded only if consecutive, which preserves the sequence of role changes.
 */
export function foldRepeats(entries: readonly ProcessLogEntry[]): readonly FoldedEntry[] {
  const kept = new Set<FoldedEntry>();
  const latest = new Map<string, FoldedEntry>();
  const previousKeys = new Map<number, string>();
  for (const entry of entries) {
    const { member, level, text, at } = entry;
    const key = `${member} ${level} ${patternOf(text)}`;
    const earlier = latest.get(key);
    const mayFold = level === 'warn' || level === 'error' || previousKeys.get(member) === key;
    let folded: FoldedEntry = entry;
    if (earlier !== undefined && mayFold && at - earlier.at <= repeatGapMsMax) {
      const { count = 1, firstMs = earlier.at } = earlier.repeats ?? {};
      folded = { ...entry, repeats: { count: count + 1, firstMs } };
      kept.delete(earlier);
    }
    kept.add(folded);
    latest.set(key, folded);
    previousKeys.set(member, key);
  }
  return [...kept];
}

/** Omits zxids, sessions, ports, durations and other numbers. The id of a peer or a server stays. */
function patternOf(text: string): string {
  // Each expiry concerns another client, so it is no repetition.
  if (/session.*expir|expir.*session/i.test(text)) return text;
  return text.replace(
    /\b((?:to|from|member|server|leader|peer|sid|id)[ .:=]+\d{1,3}\b)|0x[\da-f]+|-?\d+/gi,
    (_number, id?: string) => id ?? '#',
  );
}

/** The exception and its `Caused by` lines remain. */
export function withoutFrames(text: string): string {
  return text.replace(/\n[ \t]+(at |\.\.\. \d+ ).*/g, '');
}
