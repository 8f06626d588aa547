/** Derived reads. Each returns a stored reference or a primitive, so that an unchanged part redraws nothing. */
import type { EnsembleView, MemberView } from '../../cluster/api/ensemble.ts';
import { formatConnectString, parseConnectString } from '../../cluster/base/connect-string.ts';
import { pathOf } from './selection.ts';
import type { AppState } from './state.ts';

const noMembers: readonly MemberView[] = [];

export const selectNow = (state: AppState): number => state.nowMs;
export const selectConnection = (state: AppState) => state.connection;
export const selectRoute = (state: AppState) => state.route;
export const selectPreferences = (state: AppState) => state.preferences.chosen;
export const selectEnsemble = (state: AppState): EnsembleView | null => state.ensemble.view;
export const selectMembers = (state: AppState): readonly MemberView[] =>
  state.ensemble.view?.members ?? noMembers;

/** The znode that the tree and the path are about. */
export const selectPath = ({ selection }: AppState): string => pathOf(selection.panes[0].znode) ?? '/';

/** What the ensemble is called; null: nothing was seen of it yet. */
export const selectName = (state: AppState): string | null =>
  state.ensemble.view?.name ?? state.foreign?.connection.name ?? null;

/** ZooKeeper's connection string; empty before anything was seen. */
export function selectConnectString({ ensemble, foreign }: AppState): string {
  if (ensemble.view !== null) return ensemble.view.connect;
  const parsed = parseConnectString(foreign?.connection.servers ?? '');
  return parsed.ok ? formatConnectString(parsed.value) : '';
}

/** Whether what is shown is current: connected, and something was seen since. */
export const selectIsLive = (state: AppState): boolean => state.connection.kind === 'connected';

/** The moment of the ensemble's past that is looked at; null: the present. */
export const selectPastMoment = ({ route }: AppState): number | null =>
  route.screen === 'overview' ? (route.at ?? null) : null;

/** Whether clients are served, as far as is known; while they are not, watches are silent. */
export const selectIsServed = ({ ensemble, foreign }: AppState): boolean => {
  if (foreign !== null) return foreign.session.kind === 'connected';
  const level = ensemble.view?.health.level;
  return level === undefined || level === 'healthy' || level === 'degraded';
};

/** The theme to draw with. */
export const selectTheme = (state: AppState): 'light' | 'dark' => {
  const { chosen, systemTheme } = state.preferences;
  return chosen.theme === 'system' ? systemTheme : chosen.theme;
};

/** The contrast to draw with. */
export const selectContrast = (state: AppState): 'normal' | 'high' => {
  const { chosen, systemContrast } = state.preferences;
  return chosen.contrast === 'system' ? systemContrast : chosen.contrast;
};

/** Pairs of members whose link is cut in at least one direction. */
export function cutPairs(members: readonly MemberView[]): number {
  const pairs = [...cutLinks(members)].map((link) => link.split('>').sort().join());
  return new Set(pairs).size;
}

/** Directed links that are cut, each once, as `from>to`. */
export function cutLinks(members: readonly MemberView[]): ReadonlySet<string> {
  const cut = new Set<string>();
  for (const { id, blocked } of members) {
    for (const to of blocked.to) cut.add(`${id}>${to}`);
    for (const from of blocked.from) cut.add(`${from}>${id}`);
  }
  return cut;
}
