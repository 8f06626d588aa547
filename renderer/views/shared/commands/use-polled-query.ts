/** Repeats a query only while its page is visible. */
import { useSyncExternalStore } from 'react';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { type QueryHandle, useQuery } from './use-query.ts';

function subscribe(onChange: () => void): () => void {
  document.addEventListener('visibilitychange', onChange);
  return () => document.removeEventListener('visibilitychange', onChange);
}

export function useIsPageVisible(): boolean {
  return useSyncExternalStore(subscribe, () => !document.hidden);
}

/** A paused query keeps its response, and runs only if it has none. */
export function usePolledQuery<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  options: { readonly everyMs: number; readonly isEnabled?: boolean; readonly isPaused?: boolean },
): QueryHandle<CommandOutput<Name>> {
  const { everyMs, isEnabled = true, isPaused = false } = options;
  const isVisible = useIsPageVisible();
  const isHeld = useSelect(({ queries }) => isPaused && selectQuery(queries, name, input).last !== null);
  return useQuery(name, input, { everyMs, isEnabled: isEnabled && isVisible && !isHeld });
}
