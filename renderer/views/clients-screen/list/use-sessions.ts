/** Polls all pages of the session list. The interval grows with the page count. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { type RatedSession, withRates } from '#api/tree/session-rates.ts';
import type { SessionList } from '#api/tree/sessions.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useIsPageVisible } from '../../shared/commands/use-polled-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

const pageSize = 1_000;
const pollIntervalMs = 2_000;
/** Added to the interval per page, since each page costs the members a few milliseconds. */
const delayPerPageMs = 500;

export interface SessionsSnapshot {
  /** Null before the first response. */
  readonly sessions: readonly RatedSession[] | null;
  /** Wall-clock time at which the first page was read. */
  readonly atMs: number;
  /** The member that reported the list. */
  readonly source: Pick<SessionList, 'member' | 'leads'> | null;
  readonly failure: Failure | null;
}

const emptySnapshot: SessionsSnapshot = { sessions: null, atMs: 0, source: null, failure: null };

export function useSessions(): { readonly snapshot: SessionsSnapshot; readonly refresh: () => void } {
  const { sendCommand } = useOperations();
  const isVisible = useIsPageVisible();
  const live = useSelect(selectIsLive) && isVisible;
  const [snapshot, setSnapshot] = useState(emptySnapshot);
  const timer = useRef<ReturnType<typeof setTimeout> | null>(null);
  const generation = useRef(0);

  const poll = useCallback(async () => {
    if (timer.current !== null) clearTimeout(timer.current);
    generation.current += 1;
    const startedGeneration = generation.current;
    const pages: SessionList[] = [];
    let after: string | null = null;
    let failure: Failure | null = null;
    do {
      const response: Awaited<ReturnType<typeof sendCommand<'session.list'>>> = await sendCommand(
        'session.list',
        {
          after,
          count: pageSize,
        },
      );
      if (generation.current !== startedGeneration) return;
      if (response.ok) pages.push(response.value);
      else failure = response.error;
      after = response.ok ? response.value.next : null;
    } while (after !== null);
    const [first] = pages;
    if (failure === null && first !== undefined) {
      const sessions = pages.flatMap((page) => page.sessions);
      setSnapshot((before) => ({
        sessions: withRates(sessions, before.sessions ?? []),
        atMs: first.atMs,
        source: first,
        failure: null,
      }));
    } else {
      setSnapshot((before) => ({ ...before, failure }));
    }
    timer.current = setTimeout(() => void poll(), pollIntervalMs + pages.length * delayPerPageMs);
  }, [sendCommand]);

  useEffect(() => {
    if (!live) return;
    void poll();
    return () => {
      generation.current += 1;
      if (timer.current !== null) clearTimeout(timer.current);
    };
  }, [live, poll]);

  return { snapshot, refresh: () => void poll() };
}
