/** Polls all pages of the session list. The interval grows with the page count. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { SessionList, SessionView } from '../../../cluster/api/sessions.ts';
import type { Failure } from '../../store/failure.ts';
import { selectIsLive } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';

const pageSize = 1_000;
const everyMs = 2_000;
/** Added to the interval per page, since each page costs the members a few milliseconds. */
const everyPageMs = 500;

export interface KnownSessions {
  /** Null before the first response. */
  readonly sessions: readonly SessionView[] | null;
  /** Wall-clock time at which the first page was read. */
  readonly atMs: number;
  /** The member that reported the list. */
  readonly source: Pick<SessionList, 'member' | 'leads'> | null;
  readonly failure: Failure | null;
}

const unknown: KnownSessions = { sessions: null, atMs: 0, source: null, failure: null };

export function useSessions(): { readonly known: KnownSessions; readonly again: () => void } {
  const { ask } = useOperations();
  const live = useSelect(selectIsLive);
  const [known, setKnown] = useState(unknown);
  const timer = useRef<ReturnType<typeof setTimeout> | null>(null);
  const run = useRef(0);

  const read = useCallback(async () => {
    if (timer.current !== null) clearTimeout(timer.current);
    run.current += 1;
    const mine = run.current;
    const pages: SessionList[] = [];
    let after: string | null = null;
    let failure: Failure | null = null;
    do {
      const answer: Awaited<ReturnType<typeof ask<'session.list'>>> = await ask('session.list', {
        after,
        count: pageSize,
      });
      if (run.current !== mine) return;
      if (answer.ok) pages.push(answer.value);
      else failure = answer.error;
      after = answer.ok ? answer.value.next : null;
    } while (after !== null);
    const [first] = pages;
    if (failure === null && first !== undefined) {
      const sessions = pages.flatMap((page) => page.sessions);
      setKnown({ sessions, atMs: first.atMs, source: first, failure: null });
    } else {
      setKnown((before) => ({ ...before, failure }));
    }
    timer.current = setTimeout(() => void read(), everyMs + pages.length * everyPageMs);
  }, [ask]);

  useEffect(() => {
    if (!live) return;
    void read();
    return () => {
      run.current += 1;
      if (timer.current !== null) clearTimeout(timer.current);
    };
  }, [live, read]);

  return { known, again: () => void read() };
}
