/** Starts a drill and opens its console. */
import type { CommandInput } from '#api/commands.ts';
import { entryRoutes } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { selectLaunchedRun } from './run-selectors.ts';

/** Without a drill, the server picks a surprise. */
const defaults = {
  drill: null,
  operator: 'person',
  autopilot: false,
  seed: null,
  holdMs: null,
  waitsForBegin: true,
} as const;

export function useStartDrill() {
  const { visitConsole } = useOperations();
  const { state, send } = useCommand('drill.start');
  const isBusy = useSelect((current) => selectLaunchedRun(current) !== null);
  async function start(request: Partial<CommandInput<'drill.start'>>): Promise<void> {
    const started = await send({ ...defaults, ...request });
    if (started.ok) visitConsole(started.value.console, entryRoutes.overview);
  }
  // It stays true after success, while the page navigates away.
  const isStarting = state.kind === 'running' || state.kind === 'done';
  return { state, start, isStarting, isBusy };
}
