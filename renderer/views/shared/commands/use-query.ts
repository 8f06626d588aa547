/** Runs a query on mount, after each reconnect and optionally at an interval. */
import { useCallback, useEffect } from 'react';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { type QueryState, queryKey, selectQuery } from '#renderer/store/queries.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../context/operations-context.tsx';

export interface QueryHandle<Value> {
  readonly query: QueryState<Value>;
  readonly refetch: () => void;
}

export function useQuery<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  {
    everyMs = null,
    isEnabled = true,
  }: { readonly everyMs?: number | null; readonly isEnabled?: boolean } = {},
): QueryHandle<CommandOutput<Name>> {
  const { read } = useOperations();
  const live = useSelect(selectIsLive) && isEnabled;
  const key = queryKey(name, input);
  const query = useSelect((state) => selectQuery(state.queries, name, input));
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` covers `name` and `input`.
  const refetch = useCallback(() => void read(name, input), [read, key]);

  useEffect(() => {
    if (!live) return;
    refetch();
    if (everyMs === null) return;
    const timer = setInterval(refetch, everyMs);
    return () => clearInterval(timer);
  }, [live, refetch, everyMs]);

  return { query, refetch };
}
