/** Like `useQuery`, but ignores responses cached before the component mounted, which may be stale. */
import { useState } from 'react';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { type QueryHandle, useQuery } from './use-query.ts';

export function useFreshQuery<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
): QueryHandle<CommandOutput<Name>> & { readonly response: CommandOutput<Name> | null } {
  const nowMs = useSelect(selectNow);
  const [sinceMs] = useState(nowMs);
  const { query, refetch } = useQuery(name, input);
  const { last } = query;
  return {
    query,
    refetch,
    response: last !== null && last.atMs >= sinceMs ? last.value : null,
  };
}
