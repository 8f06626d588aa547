/**
 * Schemas for subscriptions. The server sends a snapshot, which replaces the client's state, and then deltas.
 * `revision` increases by one per message, so that the client can detect missing ones.
 */
import { z } from 'zod';
import { drillRunView } from './drills/drills.ts';
import { ensembleView } from './ensemble/ensemble.ts';
import { ensembleEvent } from './history/ensemble-event.ts';
import { logPage } from './history/log.ts';
import { metricUpdate } from './history/metrics.ts';
import { member } from './member-id.ts';
import { copiesMax, copiesView } from './outage/data-copies.ts';
import { remoteEnsembleView } from './remote/connections.ts';
import { childrenWatch, znodePath, znodeWatch } from './tree/znode.ts';
import { changesScope, changesWatch } from './tree/znode-changes.ts';
import { workloadView } from './workload/workload.ts';

/** Entries per member in a log snapshot or delta. */
export const logTailEntriesMax = 200;

export const view = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('ensemble') }),
  /** Resumes after this sequence number; 0 starts with the oldest retained event. */
  z.object({ kind: z.literal('events'), after: z.number().int().nonnegative() }),
  /** Tails the logs of these members. */
  z.object({
    kind: z.literal('log'),
    members: z.array(member).min(1).max(copiesMax),
    /** Limits each page to the last entries. */
    count: z.number().int().min(1).max(logTailEntriesMax).optional(),
  }),
  /** One znode's value and stat. */
  z.object({ kind: z.literal('znode'), path: znodePath }),
  /** Notifies that the children changed; `znode.children` returns the pages. */
  z.object({ kind: z.literal('children'), path: znodePath }),
  /** Changes to a znode or subtree, with old and new data. */
  changesScope.extend({ kind: z.literal('changes') }),
  z.object({ kind: z.literal('workload') }),
  z.object({ kind: z.literal('drill') }),
  /** Up to one day of metrics. */
  z.object({ kind: z.literal('metrics') }),
  /** The status of a remote ensemble. */
  z.object({ kind: z.literal('foreign') }),
  /** The comparison of opened data directories. */
  z.object({ kind: z.literal('copies') }),
]);
export type View = z.infer<typeof view>;

export const viewSnapshot = z.discriminatedUnion('view', [
  z.object({ view: z.literal('ensemble'), ensemble: ensembleView }),
  z.object({
    view: z.literal('events'),
    events: z.array(ensembleEvent),
    /** The number of requested events that are no longer retained. */
    missed: z.number(),
  }),
  /** Often empty: each member's page follows as a delta when the member responds. */
  z.object({ view: z.literal('log'), pages: z.array(logPage) }),
  z.object({ view: z.literal('znode'), znode: znodeWatch }),
  z.object({ view: z.literal('children'), children: childrenWatch }),
  z.object({ view: z.literal('changes'), watch: changesWatch }),
  z.object({ view: z.literal('workload'), workload: workloadView }),
  z.object({ view: z.literal('drill'), run: drillRunView.nullable() }),
  /** The last few minutes; older samples follow as deltas. */
  z.object({ view: z.literal('metrics'), metrics: metricUpdate }),
  z.object({ view: z.literal('foreign'), foreign: remoteEnsembleView }),
  z.object({ view: z.literal('copies'), copies: copiesView }),
]);
export type ViewSnapshot = z.infer<typeof viewSnapshot>;

export const viewDelta = z.discriminatedUnion('view', [
  /** The complete value. It is only a few kilobytes for seven members, so a diff is not worthwhile. */
  z.object({ view: z.literal('ensemble'), ensemble: ensembleView }),
  z.object({ view: z.literal('events'), events: z.array(ensembleEvent) }),
  /**
   * The entries replace the client's entries from their first index on, because an uncommitted tail can be
   * overwritten. An empty page updates only the indexes. A gap means that entries were skipped.
   */
  z.object({ view: z.literal('log'), page: logPage }),
  z.object({ view: z.literal('znode'), znode: znodeWatch }),
  z.object({ view: z.literal('children'), children: childrenWatch }),
  z.object({ view: z.literal('changes'), watch: changesWatch }),
  /** `seconds` contains only new samples, to be appended. All other fields are complete. */
  z.object({ view: z.literal('workload'), workload: workloadView }),
  z.object({ view: z.literal('drill'), run: drillRunView.nullable() }),
  z.object({ view: z.literal('metrics'), metrics: metricUpdate }),
  z.object({ view: z.literal('foreign'), foreign: remoteEnsembleView }),
  z.object({ view: z.literal('copies'), copies: copiesView }),
]);
export type ViewDelta = z.infer<typeof viewDelta>;
