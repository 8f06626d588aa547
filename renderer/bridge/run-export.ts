/** Reads everything that the local ensemble keeps of its run, and the whole process logs, page by page. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import {
  type ProcessLogEntry,
  type ProcessLogQuery,
  processLogPageEntriesMax,
} from '#api/history/process-logs.ts';
import { eventsPerResponseMax } from '#base/limits.ts';
import { ok, type Result } from '#base/result.ts';
import type { Failure } from '#renderer/store/failure.ts';
import type { Operations } from './operations.ts';

type Send = Operations['sendCommand'];
type Read<Value> = Promise<Result<Value, Failure>>;

/** The same limit as that of `muster logs --count`. */
export const exportedLogEntriesMax = 100_000;
/** As in `muster explain`. The groups of an account count all its clients. */
const clientsListedMax = 1_000;
const clientLanes = 50;

/** The newest entries that match, oldest first. */
export async function readProcessLogs(
  send: Send,
  filter: ProcessLogQuery,
): Read<{ readonly entries: readonly ProcessLogEntry[]; readonly isComplete: boolean }> {
  const pages: (readonly ProcessLogEntry[])[] = [];
  let cursor: ProcessLogQuery['cursor'];
  for (let left = exportedLogEntriesMax; left > 0; ) {
    const limit = Math.min(left, processLogPageEntriesMax);
    const page = await send('processLog.read', { ...filter, direction: 'older', cursor, limit });
    if (!page.ok) return page;
    pages.unshift(page.value.entries);
    if (!page.value.hasMore) return ok({ entries: pages.flat(), isComplete: true });
    left -= page.value.entries.length;
    cursor = page.value.older;
  }
  return ok({ entries: pages.flat(), isComplete: false });
}

async function readEvents(
  send: Send,
): Read<{ readonly entries: readonly EnsembleEvent[]; readonly isComplete: boolean }> {
  const entries: EnsembleEvent[] = [];
  for (;;) {
    const page = await send('timeline.read', { after: entries.at(-1)?.sequence ?? 0, isPaged: true });
    if (!page.ok) return page;
    entries.push(...page.value);
    if (page.value.length < eventsPerResponseMax)
      return ok({ entries, isComplete: (entries[0]?.sequence ?? 1) === 1 });
  }
}

async function readFailures(send: Send): Read<readonly object[]> {
  const accounts = await send('account.read', { id: null, all: true, count: clientsListedMax });
  if (!accounts.ok) return accounts;
  const failures: object[] = [];
  for (const failure of accounts.value) {
    const lanes = await send('lanes.read', {
      failure: failure.id,
      fromMs: null,
      toMs: null,
      clients: clientLanes,
    });
    if (!lanes.ok) return lanes;
    failures.push({ ...failure, lanes: lanes.value });
  }
  return ok(failures);
}

/** `describe` gives the sentence of an event. `docs/reference/accounts.md` lists the fields. */
export async function readRun(send: Send, describe: (event: EnsembleEvent) => string): Read<object> {
  const [ensemble, faults, failures, events] = await Promise.all([
    send('ensemble.read', {}),
    send('fault.list', {}),
    readFailures(send),
    readEvents(send),
  ]);
  if (!ensemble.ok) return ensemble;
  if (!faults.ok) return faults;
  if (!failures.ok) return failures;
  if (!events.ok) return events;
  const logs = await readProcessLogs(send, {});
  if (!logs.ok) return logs;
  return ok({
    exportedAtMs: Date.now(),
    ensemble: ensemble.value,
    faults: faults.value,
    failures: failures.value,
    events: {
      ...events.value,
      entries: events.value.entries.map((event) => ({ ...event, text: describe(event) })),
    },
    processLogs: logs.value,
  });
}
