/** Polls the saved remote connections and navigates to their consoles. */
import type { CommandOutput } from '#api/commands.ts';
import { availableScreens } from '#renderer/store/abilities.ts';
import type { QueryState } from '#renderer/store/queries.ts';
import type { Route } from '#renderer/store/route.ts';
import { routeForOtherEnsemble } from '#renderer/store/route.ts';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

const pollIntervalMs = 5_000;

export type SavedConnection = CommandOutput<'connection.list'>[number];

export interface Connections {
  readonly saved: readonly SavedConnection[];
  readonly query: QueryState<readonly SavedConnection[]>;
  readonly refresh: () => void;
  /** Navigates to the connection's console, opening the connection first if needed. */
  readonly goTo: (connection: SavedConnection) => void;
  /** Navigates to the console at `address`. */
  readonly enter: (address: string, to?: Route) => void;
}

const noConnections: readonly SavedConnection[] = [];

export function useConnections(): Connections {
  const { visitConsole, dispatch } = useOperations();
  const route = useSelect(selectRoute);
  const { query, refetch } = useQuery('connection.list', {}, { everyMs: pollIntervalMs });
  const enter = (address: string, to?: Route) =>
    visitConsole(address, to ?? routeForOtherEnsemble(route, availableScreens('foreign')));
  return {
    saved: query.last?.value ?? noConnections,
    query,
    refresh: refetch,
    enter,
    goTo: ({ id, address }) =>
      address === null
        ? dispatch({ kind: 'frame.changed', change: { connections: { kind: 'open', id } } })
        : enter(address),
  };
}
