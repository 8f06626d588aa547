/** Pages through past changes to a subtree, reading the members' logs first and then backups. */
import { useCallback, useEffect, useState } from 'react';
import type { PastOperation } from '#api/history/past-operations.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export interface PastChangesResult {
  readonly changes: readonly PastOperation[];
  readonly state: 'loading' | 'done';
  readonly failure: Failure | null;
  /** Loads older changes. Null if there are none. */
  readonly loadMore: (() => void) | null;
}

interface LoadedPages {
  readonly acts: readonly PastOperation[];
  /** Last zxid of the next (older) page, or null at the end. */
  readonly next: string | null;
}

export function usePastChanges({
  what,
  path,
}: {
  readonly what: 'deleted' | 'any';
  readonly path: string;
}): PastChangesResult {
  const { sendCommand } = useOperations();
  const live = useSelect(selectIsLive);
  const [loaded, setLoaded] = useState<LoadedPages>({ acts: [], next: null });
  const [state, setState] = useState<'loading' | 'done'>('loading');
  const [failure, setFailure] = useState<Failure | null>(null);

  const loadPage = useCallback(
    async (before: string | null, isCurrent: () => boolean) => {
      setState('loading');
      const response = await sendCommand('moment.list', { what, path, before });
      if (!isCurrent()) return;
      setState('done');
      if (!response.ok) return setFailure(response.error);
      const { acts, since } = response.value;
      setFailure(null);
      setLoaded((previous) => ({
        acts: before === null ? acts : [...previous.acts, ...acts],
        next: since === null || since === '0' ? null : since,
      }));
    },
    [sendCommand, what, path],
  );

  useEffect(() => {
    if (!live) return;
    let isActive = true;
    void loadPage(null, () => isActive);
    return () => {
      isActive = false;
    };
  }, [live, loadPage]);

  const { acts, next } = loaded;
  const loadMore = next === null ? null : () => void loadPage(String(BigInt(next) + 1n), () => true);
  return { changes: acts, state, failure, loadMore };
}
