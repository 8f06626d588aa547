/** The explained failures of this ensemble, oldest first. */
import { useEffect } from 'react';
import type { FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import { selectQuery } from '../../store/queries.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useQuery } from '../use-query.ts';

const input = { run: null };
const pollMs = 500;

/** A failure begins with a timeline event, so the list is polled only while one is not over. */
export function useFailures(): readonly FailureExplanation[] {
  const isOpen = useSelect(
    ({ queries }) => selectQuery(queries, 'explanation.list', input).last?.value.at(-1)?.isOver === false,
  );
  const { query, refetch } = useQuery('explanation.list', input, { everyMs: isOpen ? pollMs : null });
  const lastEvent = useSelect(({ timeline }) => (isOpen ? 0 : timeline.last));
  useEffect(() => {
    if (lastEvent > 0) refetch();
  }, [lastEvent, refetch]);
  return query.last?.value ?? [];
}
