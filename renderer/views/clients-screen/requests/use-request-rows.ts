/** Polls the latest requests. A paused list can be extended by older ones. */

import { useState } from 'react';
import type { CommandOutput } from '#api/commands.ts';
import { type RequestFilter, requestRowsMax } from '#api/traffic/requests.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { joinPages, oldestId } from './request-lines.ts';

type Page = CommandOutput<'request.list'>;

const pollMs = 1_000;
const pageRows = { latest: 60, older: 500 };
const shownRowsMax = 10_000;

export function useRequestRows(
  filter: RequestFilter & { readonly fromMs: number | null; readonly toMs: number | null },
  { isPaused, isScrolled }: { readonly isPaused: boolean; readonly isScrolled: boolean },
) {
  const { sendCommand } = useOperations();
  const input = { ...filter, after: null, before: null, count: pageRows.latest };
  const { query } = usePolledQuery('request.list', input, {
    everyMs: pollMs,
    isPaused: isPaused || isScrolled,
  });
  const [extended, setExtended] = useState<Page | null>(null);
  const [failure, setFailure] = useState<Failure | null>(null);
  if (!isPaused && extended !== null) setExtended(null);
  const page = extended ?? query.last?.value;

  async function extend(later: Page | null, count: number): Promise<Page | null> {
    const response = await sendCommand('request.list', { ...input, before: later && oldestId(later), count });
    setFailure(response.ok ? null : response.error);
    if (!response.ok) return null;
    return later === null ? response.value : joinPages(response.value, later);
  }

  return {
    page,
    failure: query.kind === 'failed' ? query.failure : failure,
    /** Null if the list cannot be extended. */
    loadOlder:
      page?.hasMore && page.rows.length < shownRowsMax
        ? async () => setExtended((await extend(page, pageRows.older)) ?? page)
        : null,
    /** The record is bounded, and each page is older than the one before. Returns null after a failure. */
    async readAll(): Promise<Page | null> {
      let all = await extend(null, requestRowsMax);
      while (all?.hasMore) all = await extend(all, requestRowsMax);
      return all;
    },
  };
}
