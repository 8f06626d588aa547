/** All store actions. Reducers have no other input, so actions carry their own timestamps. */

import type { CommandName } from '#api/commands.ts';
import type { DrillRunView } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { LogPage } from '#api/history/log.ts';
import type { MetricUpdate } from '#api/history/metrics.ts';
import type { ConsolePurpose } from '#api/messages.ts';
import type { CopiesView } from '#api/outage/data-copies.ts';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import type { ChildOrder, ChildrenListing } from '#api/tree/tree-listing.ts';
import type { SearchRequest, TreeOperationView, TreeWriteRequest } from '#api/tree/tree-operations.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { ChildrenWatch, ZnodeWatch } from '#api/tree/znode.ts';
import type { ChangesScope, ChangesWatch } from '#api/tree/znode-changes.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Content } from '#renderer/format/value-content.ts';
import type { DecodedValue } from './decoded-value.ts';
import type { DiagnosisState } from './diagnosis.ts';
import type { Drafts, ValueView } from './draft.ts';
import type { EventFilter } from './event-filter.ts';
import type { Failure } from './failure.ts';
import type { FrameState } from './frame.ts';
import type { Operation } from './operation.ts';
import type { PreferenceChange } from './preference-values.ts';
import type { Route } from './route.ts';

/** Times are wall-clock milliseconds on the server's clock. */
export type Action =
  | { readonly kind: 'clock.ticked'; readonly nowMs: number }
  | { readonly kind: 'connection.tokenMissing' }
  | { readonly kind: 'connection.refused' }
  | {
      readonly kind: 'connection.opened';
      readonly instance: string;
      readonly dataFolder: string;
      readonly purpose: ConsolePurpose;
      readonly startedAtMs: number;
      readonly atMs: number;
    }
  | {
      readonly kind: 'connection.lost';
      readonly closing: boolean;
      readonly retryAtMs: number;
      readonly atMs: number;
    }
  /** The server dropped updates because the page was too slow. A new snapshot follows. */
  | { readonly kind: 'connection.updatesDropped'; readonly atMs: number }
  | { readonly kind: 'route.changed'; readonly route: Route }
  | { readonly kind: 'preference.changed'; readonly change: PreferenceChange }
  | { readonly kind: 'systemTheme.changed'; readonly theme: 'light' | 'dark' }
  | { readonly kind: 'systemContrast.changed'; readonly contrast: 'normal' | 'high' }
  | { readonly kind: 'frame.changed'; readonly change: Partial<FrameState> }
  | { readonly kind: 'diagnosis.changed'; readonly change: Partial<DiagnosisState> }
  | { readonly kind: 'shortcuts.toggled'; readonly open: boolean }
  // Ensemble state and history.
  | { readonly kind: 'ensemble.updated'; readonly ensemble: EnsembleView; readonly atMs: number }
  | { readonly kind: 'copies.updated'; readonly copies: CopiesView }
  | { readonly kind: 'remote.updated'; readonly foreign: RemoteEnsembleView }
  | { readonly kind: 'write.queued'; readonly write: PendingWrite }
  | { readonly kind: 'writes.resolved' }
  | { readonly kind: 'timeline.replaced'; readonly events: readonly EnsembleEvent[] }
  | { readonly kind: 'timeline.continued'; readonly events: readonly EnsembleEvent[] }
  | { readonly kind: 'timeline.filtered'; readonly filter: EventFilter }
  | { readonly kind: 'workload.replaced'; readonly workload: WorkloadView; readonly atMs: number }
  /** `workload.seconds` contains only new samples. */
  | { readonly kind: 'workload.continued'; readonly workload: WorkloadView; readonly atMs: number }
  | { readonly kind: 'drill.updated'; readonly run: DrillRunView | null }
  | { readonly kind: 'metrics.replaced'; readonly update: MetricUpdate }
  | { readonly kind: 'metrics.continued'; readonly update: MetricUpdate }
  // Shell.
  | { readonly kind: 'shell.typed'; readonly text: string }
  | { readonly kind: 'shell.printed'; readonly lines: readonly Omit<ShellLine, 'id'>[] }
  | { readonly kind: 'shell.cleared' }
  // Cached queries.
  | { readonly kind: 'query.started'; readonly key: string }
  | {
      readonly kind: 'query.succeeded';
      readonly key: string;
      readonly value: unknown;
      readonly atMs: number;
    }
  | {
      readonly kind: 'query.failed';
      readonly key: string;
      readonly failure: Failure;
      readonly atMs: number;
    }
  // Tracked operations.
  | {
      readonly kind: 'operation.started';
      readonly id: number;
      readonly operation: Operation;
      readonly atMs: number;
    }
  | {
      readonly kind: 'operation.finished';
      readonly id: number;
      readonly atMs: number;
      readonly warnings?: readonly TreeWarning[] | undefined;
    }
  | {
      readonly kind: 'operation.failed';
      readonly id: number;
      readonly failure: Failure;
      readonly atMs: number;
    }
  | { readonly kind: 'notice.dismissed'; readonly id: number }
  /** `text` is null when the draft is saved or discarded. */
  | {
      readonly kind: 'file.edited';
      readonly file: string;
      readonly text: string | null;
      readonly version?: string | undefined;
    }
  | { readonly kind: 'file.saved'; readonly file: string; readonly text: string; readonly version: string }
  // Znode tree.
  | { readonly kind: 'directory.expanded'; readonly path: string }
  | { readonly kind: 'directory.collapsed'; readonly path: string }
  | { readonly kind: 'directory.refreshed'; readonly path: string }
  | { readonly kind: 'directory.watched'; readonly watch: ChildrenWatch }
  | { readonly kind: 'directory.failed'; readonly path: string; readonly failure: Failure }
  | { readonly kind: 'page.requested'; readonly path: string; readonly page: number }
  /** `order` and `filter` are those of the request. */
  | {
      readonly kind: 'page.loaded';
      readonly page: number;
      readonly content: ChildrenListing;
      /** The `pastKey` of the request, unless that was for the present. */
      readonly moment?: string;
      readonly order: ChildOrder;
      readonly filter: string;
    }
  /** The page may have changed in a way that does not trigger a watch. */
  | { readonly kind: 'page.expired'; readonly path: string; readonly page: number }
  /** Clears the directory's change markers. */
  | { readonly kind: 'directory.marksCleared'; readonly path: string }
  | { readonly kind: 'tree.ordered'; readonly order: ChildOrder }
  | { readonly kind: 'tree.filtered'; readonly filter: TreeFilter | null }
  | { readonly kind: 'tree.chosen'; readonly paths: ReadonlySet<string> }
  // Search and bulk jobs.
  | { readonly kind: 'search.started'; readonly request: SearchRequest; readonly id: number }
  | { readonly kind: 'search.refused'; readonly request: SearchRequest; readonly failure: Failure }
  | { readonly kind: 'search.cleared' }
  | { readonly kind: 'job.started'; readonly work: TreeWriteRequest; readonly id: number }
  | { readonly kind: 'job.refused'; readonly work: TreeWriteRequest; readonly failure: Failure }
  | { readonly kind: 'job.updated'; readonly view: TreeOperationView }
  | { readonly kind: 'job.pollFailed'; readonly id: number; readonly failure: Failure }
  | { readonly kind: 'job.dismissed'; readonly id: number }
  | { readonly kind: 'znode.written' }
  | { readonly kind: 'places.changed'; readonly places: Places }
  | {
      readonly kind: 'page.failed';
      readonly path: string;
      readonly page: number;
      readonly failure: Failure;
      readonly moment?: string;
    }
  // Znode panes.
  | {
      readonly kind: 'znode.updated';
      readonly path: string;
      readonly znode: ZnodeWatch;
      readonly atMs: number;
    }
  | { readonly kind: 'znode.failed'; readonly path: string; readonly failure: Failure }
  /** `pane` is a 0-based index. */
  | { readonly kind: 'znodeTab.chosen'; readonly pane: number; readonly tab: ZnodeTab }
  | { readonly kind: 'pane.entered'; readonly pane: number }
  // Subtree change watch.
  | { readonly kind: 'watch.started'; readonly scope: ChangesScope }
  | { readonly kind: 'watch.ended' }
  | { readonly kind: 'watch.updated'; readonly watch: ChangesWatch }
  | { readonly kind: 'watch.failed'; readonly failure: Failure }
  /** Marks all changes as seen. */
  | { readonly kind: 'watch.viewed' }
  // Value drafts.
  /** With `content`, such as an earlier version, the draft opens in the review stage. */
  | {
      readonly kind: 'edit.started';
      readonly base: DecodedValue;
      readonly content?: Content;
      readonly view?: ValueView;
    }
  | { readonly kind: 'edit.typed'; readonly path: string; readonly content: Content }
  | { readonly kind: 'edit.viewed'; readonly path: string; readonly view: ValueView }
  | { readonly kind: 'edit.reviewed'; readonly path: string }
  | { readonly kind: 'edit.reopened'; readonly path: string }
  | { readonly kind: 'edit.submitted'; readonly path: string }
  | { readonly kind: 'edit.committed'; readonly path: string }
  | { readonly kind: 'edit.discarded'; readonly path: string }
  | { readonly kind: 'edit.responseLost'; readonly path: string }
  /** `theirs` is null if the znode was deleted. */
  | { readonly kind: 'edit.conflicted'; readonly path: string; readonly theirs: DecodedValue | null }
  | {
      readonly kind: 'edit.failed';
      readonly path: string;
      readonly failure: Failure;
      readonly isWritten: false | 'unknown';
    }
  | { readonly kind: 'edit.rebased'; readonly theirs: DecodedValue; readonly content: Content }
  /** Dispatched after a page reload. */
  | { readonly kind: 'edits.restored'; readonly drafts: Drafts }
  // Member logs.
  | { readonly kind: 'log.replaced'; readonly pages: readonly LogPage[]; readonly atMs: number }
  | { readonly kind: 'log.continued'; readonly page: LogPage; readonly atMs: number }
  | { readonly kind: 'log.requested'; readonly member: number; readonly chunk: number }
  | { readonly kind: 'log.loaded'; readonly chunk: number; readonly page: LogPage }
  | {
      readonly kind: 'log.failed';
      readonly member: number;
      readonly chunk: number;
      readonly failure: Failure;
    }
  | { readonly kind: 'log.followed'; readonly following: boolean };

/** A write that is waiting for the operator's confirmation. */
export interface PendingWrite {
  readonly command: CommandName;
  /** The first path, if the write affects several. */
  readonly path: string;
}

/** A line in the shell transcript. */
export interface ShellLine {
  readonly id: number;
  /** `typed` lines are shown after a prompt. `hint` lines are in the UI language. */
  readonly kind: 'typed' | 'output' | 'failure' | 'hint';
  readonly text: DisplayText;
}

/** Filters the children of `path` to names that contain `text`. */
export interface TreeFilter {
  readonly path: string;
  readonly text: string;
}

/** The tabs of a znode pane. */
export type ZnodeTab = 'data' | 'acl' | 'changes' | 'watchers' | 'stat' | 'difference';

export interface Favourite {
  readonly path: string;
  readonly name: string;
}

export interface Places {
  readonly favourites: readonly Favourite[];
  /** Newest first. */
  readonly recent: readonly string[];
}
