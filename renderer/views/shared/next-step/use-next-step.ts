/** The server's next step in the repair of the ensemble. */
import { useEffect } from 'react';
import type { NextStep } from '#api/recovery/next-step.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import { selectEnsemble, selectIsUnassisted } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../commands/use-query.ts';

const pollMs = 500;

/** A problem begins with an event, so the step is polled only while there is one. */
export function useNextStep(): NextStep | null {
  const isEnabled = !useSelect(selectIsUnassisted);
  const isOpen = useSelect(
    (state) =>
      selectEnsemble(state)?.health.level !== 'healthy' ||
      Boolean(selectQuery(state.queries, 'recovery.next', {}).last?.value),
  );
  const { query, refetch } = useQuery('recovery.next', {}, { everyMs: isOpen ? pollMs : null, isEnabled });
  const lastEvent = useSelect(({ eventList }) => (isOpen || !isEnabled ? 0 : eventList.last));
  useEffect(() => {
    if (lastEvent > 0) refetch();
  }, [lastEvent, refetch]);
  return (isEnabled && query.last?.value) || null;
}
