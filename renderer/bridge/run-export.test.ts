import { expect, it } from 'vitest';
import type { ProcessLogQuery } from '#api/history/process-logs.ts';
import { ok } from '#base/result.ts';
import type { Operations } from './operations.ts';
import { exportedLogEntriesMax, readProcessLogs } from './run-export.ts';

/** A log whose entries have their positions as times. */
const logOf = (length: number) =>
  (async (_name: string, { cursor, limit = 0 }: ProcessLogQuery) => {
    const to = cursor?.['log'] ?? length;
    const from = Math.max(0, to - limit);
    const entries = Array.from({ length: to - from }, (_, index) => ({ at: from + index }));
    return ok({ entries, older: { log: from }, hasMore: from > 0 });
  }) as Operations['sendCommand'];

it.each([
  [2_500, { first: 0, count: 2_500, isComplete: true }],
  [exportedLogEntriesMax + 7, { first: 7, count: exportedLogEntriesMax, isComplete: false }],
])(
  'reads every page of %i log entries in order, or says that the oldest are missing',
  async (length, expected) => {
    const read = await readProcessLogs(logOf(length), {});
    const { entries, isComplete } = read.ok ? read.value : { entries: [], isComplete: null };
    expect({ first: entries[0]?.at, count: entries.length, isComplete }).toEqual(expected);
    expect(entries.every(({ at }, index) => at === expected.first + index)).toBe(true);
  },
);
