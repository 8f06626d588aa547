/** The console's root state and reducer. */

import type { DrillRunView } from '#api/drills/drills.ts';
import type { CopiesView } from '#api/outage/data-copies.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import type { Action, Places } from './action.ts';
import { type ChangeWatchState, reduceChangeWatch } from './change-watch.ts';
import { type ConnectionState, initialConnection, lastInstance, reduceConnection } from './connection.ts';
import { type DiagnosisState, initialDiagnosis } from './diagnosis.ts';
import type { Drafts } from './draft.ts';
import { type EnsembleState, initialEnsemble, reduceEnsemble } from './ensemble.ts';
import { type EventListState, initialEventList, reduceEventList } from './event-list.ts';
import { type FileDrafts, reduceFileDrafts } from './file-drafts.ts';
import { type FrameState, initialFrame } from './frame.ts';
import { initialLog, type LogState, reduceLog } from './log.ts';
import { initialMetrics, type MetricsState, reduceMetrics } from './metrics.ts';
import { type Notice, reduceNotices } from './notices.ts';
import { noPlaces, reducePlaces } from './places.ts';
import { type PreferencesState, reducePreferences } from './preferences.ts';
import { type QueryCache, reduceQueries } from './queries.ts';
import { entryRoutes, type Route } from './route.ts';
import { initialRun, type RunState, reduceRun } from './run.ts';
import { initialSelection, reduceSelection, resetPanes, type SelectionState } from './selection.ts';
import { share } from './share.ts';
import { initialShell, reduceShell, type ShellState } from './shell.ts';
import { initialTree, reduceTree, type TreeState } from './tree.ts';
import { initialTreeJobs, reduceTreeJobs, type TreeJobsState } from './tree-jobs.ts';
import { initialWorkload, reduceWorkload, type WorkloadState } from './workload.ts';
import { type PendingWrites, reducePendingWrites } from './write-confirmation.ts';
import { reduceDrafts } from './znode-edit.ts';

export interface AppState {
  /** The server's wall-clock time, updated once a second. Used to compute ages. */
  readonly nowMs: number;
  readonly connection: ConnectionState;
  readonly run: RunState;
  readonly route: Route;
  readonly preferences: PreferencesState;
  readonly shortcutsOpen: boolean;
  readonly frame: FrameState;
  readonly ensemble: EnsembleState;
  /** Set instead of `ensemble.view` when connected to a remote ensemble. */
  readonly remote: RemoteEnsembleView | null;
  /** Set instead of both in a console that shows copies of data directories. */
  readonly copies: CopiesView | null;
  readonly pendingWrites: PendingWrites;
  readonly eventList: EventListState;
  readonly notices: readonly Notice[];
  readonly tree: TreeState;
  readonly treeJobs: TreeJobsState;
  readonly places: Places;
  readonly selection: SelectionState;
  readonly drafts: Drafts;
  readonly changeWatch: ChangeWatchState | null;
  readonly log: LogState;
  readonly workload: WorkloadState;
  readonly metrics: MetricsState;
  /** The drill run that owns this ensemble, or the last one started from this console. */
  readonly drill: DrillRunView | null;
  readonly diagnosis: DiagnosisState;
  readonly shell: ShellState;
  readonly fileDrafts: FileDrafts;
  /** Cached query responses. */
  readonly queries: QueryCache;
}

export function initialState(preferences: PreferencesState, nowMs: number): AppState {
  return {
    nowMs,
    connection: initialConnection,
    run: initialRun,
    route: entryRoutes.overview,
    preferences,
    shortcutsOpen: false,
    frame: initialFrame,
    ensemble: initialEnsemble,
    remote: null,
    copies: null,
    pendingWrites: [],
    eventList: initialEventList,
    notices: [],
    tree: initialTree,
    treeJobs: initialTreeJobs,
    places: noPlaces,
    selection: initialSelection,
    drafts: new Map(),
    changeWatch: null,
    log: initialLog,
    workload: initialWorkload,
    metrics: initialMetrics,
    drill: null,
    diagnosis: initialDiagnosis,
    shell: initialShell,
    fileDrafts: new Map(),
    queries: new Map(),
  };
}

export function reduce(state: AppState, action: Action): AppState {
  const anotherRun = isNewInstance(state, action);
  const current = anotherRun ? clearInstanceState(state) : state;
  return {
    nowMs: action.kind === 'clock.ticked' ? action.nowMs : current.nowMs,
    connection: reduceConnection(current.connection, action),
    run: reduceRun(current.run, { action, anotherRun }),
    route: action.kind === 'route.changed' ? action.route : current.route,
    preferences: reducePreferences(current.preferences, action),
    shortcutsOpen: action.kind === 'shortcuts.toggled' ? action.open : current.shortcutsOpen,
    frame: action.kind === 'frame.changed' ? { ...current.frame, ...action.change } : current.frame,
    ensemble: reduceEnsemble(current.ensemble, action),
    copies: action.kind === 'copies.updated' ? action.copies : current.copies,
    remote: action.kind === 'remote.updated' ? share(current.remote, action.foreign) : current.remote,
    pendingWrites: reducePendingWrites(current.pendingWrites, action),
    eventList: reduceEventList(current.eventList, action),
    notices: reduceNotices(current.notices, action),
    tree: reduceTree(current.tree, action),
    treeJobs: reduceTreeJobs(current.treeJobs, action),
    places: reducePlaces(current.places, action),
    selection: reduceSelection(current.selection, action),
    drafts: reduceDrafts(current.drafts, action),
    changeWatch: reduceChangeWatch(current.changeWatch, action),
    log: reduceLog(current.log, action),
    workload: reduceWorkload(current.workload, action),
    metrics: reduceMetrics(current.metrics, action),
    drill: action.kind === 'drill.updated' ? action.run : current.drill,
    diagnosis:
      action.kind === 'diagnosis.changed' ? { ...current.diagnosis, ...action.change } : current.diagnosis,
    shell: reduceShell(current.shell, action),
    fileDrafts: reduceFileDrafts(current.fileDrafts, action),
    queries: reduceQueries(current.queries, action),
  };
}

function isNewInstance(state: AppState, action: Action): boolean {
  const previous = lastInstance(state.connection);
  return action.kind === 'connection.opened' && previous !== null && previous !== action.instance;
}

/** Discards data from the previous server instance. Drafts and UI choices are kept. */
function clearInstanceState(state: AppState): AppState {
  return {
    ...state,
    frame: { ...state.frame, experiment: null },
    ensemble: initialEnsemble,
    remote: null,
    copies: null,
    eventList: { ...initialEventList, filter: state.eventList.filter },
    tree: { ...initialTree, expanded: state.tree.expanded },
    selection: resetPanes(state.selection),
    log: { ...initialLog, following: state.log.following },
    workload: initialWorkload,
    metrics: initialMetrics,
    drill: null,
    queries: new Map(),
  };
}
