/** State selectors. They return stored references or primitives to avoid needless renders. */

import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { areClientsFailing } from '#api/workload/client-failures.ts';
import { chrootOf, formatConnectString, parseConnectString } from '#base/connect-string.ts';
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

/** The default engine before the first snapshot. A remote ensemble uses ZooKeeper's terms. */
export const selectEngine = (state: AppState): EngineName =>
  state.ensemble.view?.engine ?? ((state.remote ?? state.copies) === null ? defaultEngine : 'zookeeper');

/** An unassisted drill withholds findings, so their absence does not mean that the ensemble is healthy. */
export const selectIsUnassisted = (state: AppState): boolean => state.ensemble.view?.unassisted === true;

/** The path in the first pane. */
export const selectPath = ({ selection }: AppState): string => pathOf(selection.panes[0].znode) ?? '/';

/** The ensemble name; null before the first snapshot. */
export const selectName = (state: AppState): string | null =>
  state.ensemble.view?.name ??
  state.remote?.connection.name ??
  state.copies?.copies.map(({ name }) => name).join(', ') ??
  null;

/** The console shows copies of data directories instead of an ensemble. */
export const selectShowsFiles = (state: AppState): boolean => state.run.facts?.purpose === 'copies';

/** Empty before the first snapshot. */
export function selectConnectString({ ensemble, remote }: AppState): string {
  if (ensemble.view !== null) return ensemble.view.connect;
  const parsed = parseConnectString(remote?.connection.servers ?? '');
  return parsed.ok ? formatConnectString(parsed.value) : '';
}

export const selectIsLive = (state: AppState): boolean => state.connection.kind === 'connected';

/** The replay position; null when the view is live. */
export const selectReplayTime = ({ route }: AppState): number | null =>
  route.screen === 'overview' ? (route.at ?? null) : null;

/** Whether the ensemble appears to serve clients. Watches do not fire while it does not. */
export const selectIsServed = ({ ensemble, remote }: AppState): boolean => {
  if (remote !== null) return remote.session.kind === 'connected';
  const level = ensemble.view?.health.level;
  return level === undefined || level === 'healthy' || level === 'degraded';
};

export const selectTheme = (state: AppState): 'light' | 'dark' => {
  const { chosen, systemTheme } = state.preferences;
  return chosen.theme === 'system' ? systemTheme : chosen.theme;
};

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

export const selectAreClientsFailing = ({ workload }: AppState): boolean =>
  workload.view !== null && areClientsFailing(workload.view);

/** Empty without a chroot. */
export const selectChroot = ({ remote }: AppState): string =>
  remote === null ? '' : chrootOf(remote.connection.servers);

/** The console shows the local ensemble, and not a drill, a rehearsal or a remote cluster. */
export const selectIsPractice = ({ run }: AppState) => run.facts?.purpose === 'ensemble';

export const selectIsAutopilotOn = ({ ensemble }: AppState): boolean =>
  ensemble.view?.autopilot.policies.some(({ on }) => on) === true;

/** The profile that the user has chosen for the experiments, or else that of the running workload. */
export const selectTraffic = ({ frame, workload: { view } }: AppState) =>
  frame.traffic ?? (view?.state === 'running' ? view.request?.profile : undefined) ?? 'mixed';

/** The moment that the Znodes screen shows; null for the present and on other screens. */
export const selectPast = ({ tree }: AppState) => tree.past;

/** The tree of a finished drill run is shown. Its sessions and files are not those of this console's ensemble. */
export const selectShowsRun = ({ tree }: AppState): boolean => tree.past !== null && tree.past.run !== null;
