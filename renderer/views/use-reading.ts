/** Runs a query on mount, after each reconnect and optionally at an interval. */
import { useCallback, useEffect } from 'react';
import type { CommandInput, CommandName, CommandOutput } from '../../cluster/api/commands.ts';
import { questionOf, type Reading, readingOf } from '../store/reading.ts';
import { selectIsLive } from '../store/selectors.ts';
import { useSelect } from '../store/store-context.tsx';
import { useOperations } from './operations-context.tsx';

export interface Asked<Value> {
  readonly reading: Reading<Value>;
  readonly again: () => void;
}

export function useReading<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  { everyMs = null }: { readonly everyMs?: number | null } = {},
): Asked<CommandOutput<Name>> {
  const { read } = useOperations();
  const live = useSelect(selectIsLive);
  const question = questionOf(name, input);
  const reading = useSelect((state) => readingOf(state.readings, name, input));
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` covers `name` and `input`.
  const again = useCallback(() => void read(name, input), [read, question]);

  useEffect(() => {
    if (!live) return;
    again();
    if (everyMs === null) return;
    const timer = setInterval(again, everyMs);
    return () => clearInterval(timer);
  }, [live, again, everyMs]);

  return { reading, again };
}
