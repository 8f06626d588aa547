/** Like `useQuery`, but ignores responses cached before the component mounted, which may be stale. */
import { useState } from 'react';
import type { CommandInput, CommandName, CommandOutput } from '../../cluster/api/commands.ts';
import { selectNow } from '../store/selectors.ts';
import { useSelect } from '../store/store-context.tsx';
import { type QueryHandle, useReading } from './use-reading.ts';

export function useAnswer<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
): QueryHandle<CommandOutput<Name>> & { readonly answer: CommandOutput<Name> | null } {
  const nowMs = useSelect(selectNow);
  const [sinceMs] = useState(nowMs);
  const { reading: query, again: refetch } = useReading(name, input);
  const { last } = query;
  return {
    reading: query,
    again: refetch,
    answer: last !== null && last.atMs >= sinceMs ? last.value : null,
  };
}
