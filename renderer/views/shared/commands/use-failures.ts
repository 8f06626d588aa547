/** The explained failures of this ensemble, oldest first. */

import { useEffect } from 'react';
import type { FailureAccount } from '#api/history/accounts.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import { selectIsPractice } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from './use-query.ts';

const input = { run: null };
const pollMs = 500;

/** A failure begins with an event, so the list is polled only while an account is changing. */
export function useFailures(): readonly FailureAccount[] {
  const isEnabled = useSelect(selectIsPractice);
  const isOpen = useSelect(
    ({ queries }) =>
      selectQuery(queries, 'account.list', input).last?.value.some(({ account }) => account.isChanging) ===
      true,
  );
  const { query, refetch } = useQuery('account.list', input, {
    everyMs: isOpen ? pollMs : null,
    isEnabled,
  });
  const lastEvent = useSelect(({ eventList }) => (isOpen || !isEnabled ? 0 : eventList.last));
  useEffect(() => {
    if (lastEvent > 0) refetch();
  }, [lastEvent, refetch]);
  return query.last?.value ?? [];
}

const none: readonly FailureAccount[] = [];

/** The latest response to `useFailures`. A component that selects it renders only when an account changes. */
export const selectFailures = ({ queries }: AppState) =>
  selectQuery(queries, 'account.list', input).last?.value ?? none;

export const hasLostData = ({ account }: FailureAccount) =>
  account.data.some(({ kind }) => kind !== 'discarded');
