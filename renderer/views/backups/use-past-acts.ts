/** Pages through past changes to a subtree, reading the members' logs first and then backups. */
import { useCallback, useEffect, useState } from 'react';
import type { PastAct } from '../../../cluster/api/moments.ts';
import type { Failure } from '../../store/failure.ts';
import { selectIsLive } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';

export interface PastActsFound {
  readonly acts: readonly PastAct[];
  readonly state: 'looking' | 'done';
  readonly failure: Failure | null;
  /** Loads older changes. Null if there are none. */
  readonly more: (() => void) | null;
}

interface Found {
  readonly acts: readonly PastAct[];
  /** Last zxid of the next (older) page, or null at the end. */
  readonly next: string | null;
}

export function usePastActs({
  what,
  path,
}: {
  readonly what: 'deleted' | 'any';
  readonly path: string;
}): PastActsFound {
  const { ask } = useOperations();
  const live = useSelect(selectIsLive);
  const [found, setFound] = useState<Found>({ acts: [], next: null });
  const [state, setState] = useState<'looking' | 'done'>('looking');
  const [failure, setFailure] = useState<Failure | null>(null);

  const look = useCallback(
    async (before: string | null, isWanted: () => boolean) => {
      setState('looking');
      const answer = await ask('moment.list', { what, path, before });
      if (!isWanted()) return;
      setState('done');
      if (!answer.ok) return setFailure(answer.error);
      const { acts, since } = answer.value;
      setFailure(null);
      setFound((known) => ({
        acts: before === null ? acts : [...known.acts, ...acts],
        next: since === null || since === '0' ? null : since,
      }));
    },
    [ask, what, path],
  );

  useEffect(() => {
    if (!live) return;
    let wanted = true;
    void look(null, () => wanted);
    return () => {
      wanted = false;
    };
  }, [live, look]);

  const { acts, next } = found;
  const more = next === null ? null : () => void look(String(BigInt(next) + 1n), () => true);
  return { acts, state, failure, more };
}
