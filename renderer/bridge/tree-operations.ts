/** Tree operations: paging, path completion, search and bulk jobs. */

import type { ListingRequest } from '#api/tree/tree-listing.ts';
import { hitsListedMax, type SearchRequest, type TreeWriteRequest } from '#api/tree/tree-operations.ts';
import { parentPath } from '#base/path.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { ofRun, pastKey } from '#renderer/store/past-route.ts';
import type { Store } from '#renderer/store/store.ts';
import { filterText } from '#renderer/store/tree.ts';
import { needsPage, pageSize } from '#renderer/store/tree-pages.ts';
import type { BrowserContext } from './browser-context.ts';
import type { Channel } from './channel.ts';
import type { Operations } from './operations.ts';

const pollIntervalMs = 200;
/** Jobs keep running on the server while the console is disconnected. */
const retryDelayMs = 1_000;
const completionsMax = 50;
const searchAttemptsMax = 10;

export type TreeOperations = Pick<
  Operations,
  'loadPage' | 'locate' | 'complete' | 'search' | 'startTreeJob' | 'cancelTreeJob'
>;

interface Dependencies {
  readonly store: Store;
  readonly channel: Channel;
  readonly context: BrowserContext;
}

export function treeOperations(dependencies: Dependencies): TreeOperations {
  const { store, channel } = dependencies;
  return {
    loadPage(path, page) {
      if (needsPage(store.getState().tree.directories.get(path), page))
        void loadPage(dependencies, path, page);
    },
    locate: (path) => void locate(dependencies, path),
    async complete(prefix) {
      const path = prefix.lastIndexOf('/') <= 0 ? '/' : prefix.slice(0, prefix.lastIndexOf('/'));
      const filter = prefix.slice(prefix.lastIndexOf('/') + 1);
      const input = { ...defaultListing, path, limit: completionsMax, filter, filterAt: 'start' } as const;
      const response = await listChildren(dependencies, input, { isCompared: false });
      return response.ok ? response.value.children : [];
    },
    search: (request) => void search(dependencies, request),
    async startTreeJob(work: TreeWriteRequest) {
      const started = await (work.kind === 'acl'
        ? channel.command('tree.setAcls', work)
        : channel.command('tree.begin', work));
      if (!started.ok) {
        store.dispatch({ kind: 'job.refused', work, failure: started.error });
        return started;
      }
      store.dispatch({ kind: 'job.started', work, id: started.value.id });
      void pollJob(dependencies, started.value.id);
      return started;
    },
    cancelTreeJob: (id) => void channel.command('tree.giveUp', { id }),
  };
}

const defaultListing: Omit<ListingRequest, 'path'> = {
  offset: 0,
  limit: pageSize,
  order: 'name',
  filter: '',
  filterAt: 'anywhere',
  around: null,
};

/** Lists them at the moment that the screen shows. */
function listChildren({ store, channel }: Dependencies, input: ListingRequest, { isCompared = true } = {}) {
  const { past } = store.getState().tree;
  if (past === null || past.at === null) return channel.command('tree.children', input);
  const against = isCompared ? (past.against ?? 'now') : null;
  return channel.command('history.children', { ...input, ...ofRun(past), at: past.at, against });
}

async function loadPage(dependencies: Dependencies, path: string, page: number): Promise<void> {
  const { store } = dependencies;
  const { tree } = store.getState();
  const moment = pastKey(tree.past);
  const { order } = tree;
  const filter = filterText(tree, path);
  store.dispatch({ kind: 'page.requested', path, page });
  const input = { ...defaultListing, path, offset: page * pageSize, order, filter };
  const response = await listChildren(dependencies, input);
  if (response.ok)
    store.dispatch({ kind: 'page.loaded', page, content: response.value, order, filter, moment });
  else store.dispatch({ kind: 'page.failed', path, page, failure: response.error, moment });
}

/** Loads the page of the parent's children that contains this znode. */
async function locate(dependencies: Dependencies, path: string): Promise<void> {
  const { store } = dependencies;
  const { tree } = store.getState();
  const moment = pastKey(tree.past);
  const { order } = tree;
  const parent = parentPath(path);
  const filter = filterText(tree, parent);
  const input = { ...defaultListing, path: parent, order, filter, around: baseName(path) };
  const response = await listChildren(dependencies, input);
  if (!response.ok) return;
  const page = response.value.offset / pageSize;
  store.dispatch({ kind: 'page.loaded', page, content: response.value, order, filter, moment });
}

async function search(dependencies: Dependencies, request: SearchRequest): Promise<void> {
  const { store, channel, context } = dependencies;
  const previous = store.getState().treeJobs.search;
  if (previous !== null && previous.view?.state === 'running')
    void channel.command('tree.giveUp', { id: previous.id });
  let started = await channel.command('tree.search', request);
  // Searches are read-only, so retrying after a connection failure is safe.
  for (
    let attempt = 1;
    attempt < searchAttemptsMax && !started.ok && isConnectionFailure(started.error);
    attempt += 1
  ) {
    await sleep(context, retryDelayMs);
    started = await channel.command('tree.search', request);
  }
  if (!started.ok) {
    store.dispatch({ kind: 'search.refused', request, failure: started.error });
    return;
  }
  store.dispatch({ kind: 'search.started', request, id: started.value.id });
  void pollJob(dependencies, started.value.id);
}

function sleep(context: BrowserContext, delayMs: number): Promise<void> {
  return new Promise((resolve) => void context.after(delayMs, resolve));
}

function isConnectionFailure({ code }: Failure): boolean {
  return code === 'notConnected' || code === 'deadline' || code === 'outcomeUnknown';
}

/** Polls until the job ends or is dismissed. */
async function pollJob({ store, channel, context }: Dependencies, id: number): Promise<void> {
  for (;;) {
    const { search: activeSearch, jobs } = store.getState().treeJobs;
    if (activeSearch?.id !== id && !jobs.some((work) => work.id === id)) return;
    const after = activeSearch?.id === id ? Math.min(activeSearch.hits.length, hitsListedMax) : 0;
    const response = await channel.command('tree.progress', { id, after });
    if (response.ok) {
      store.dispatch({ kind: 'job.updated', view: response.value });
      if (response.value.state !== 'running') return;
      await sleep(context, pollIntervalMs);
      continue;
    }
    store.dispatch({ kind: 'job.pollFailed', id, failure: response.error });
    if (!isConnectionFailure(response.error)) return;
    await sleep(context, retryDelayMs);
  }
}
