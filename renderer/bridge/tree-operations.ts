/** Tree operations: paging, path completion, search and bulk jobs. */
import type { ListingRequest } from '../../cluster/api/tree-listing.ts';
import { hitsListedMax, type SearchRequest, type TreeWork } from '../../cluster/api/tree-work.ts';
import { baseName, parentPath } from '../format/znode-path.ts';
import type { Failure } from '../store/failure.ts';
import type { Store } from '../store/store.ts';
import { filterOf } from '../store/tree.ts';
import { isPageWanted, pageSize } from '../store/tree-pages.ts';
import type { BrowserContext } from './browser-context.ts';
import type { Channel } from './channel.ts';
import type { Operations } from './operations.ts';

const lookPeriodMs = 200;
/** Jobs keep running on the server while the console is disconnected. */
const lookAgainMs = 1_000;
const completionsMax = 50;
const searchAttemptsMax = 10;

export type TreeOperations = Pick<
  Operations,
  'loadPage' | 'locate' | 'complete' | 'search' | 'beginWork' | 'stopWork'
>;

interface Parts {
  readonly store: Store;
  readonly channel: Channel;
  readonly context: BrowserContext;
}

export function treeOperations(parts: Parts): TreeOperations {
  const { store, channel } = parts;
  return {
    loadPage(path, page) {
      if (isPageWanted(store.getState().tree.directories.get(path), page)) void loadPage(parts, path, page);
    },
    locate: (path) => void locate(parts, path),
    async complete(typed) {
      const path = typed.lastIndexOf('/') <= 0 ? '/' : typed.slice(0, typed.lastIndexOf('/'));
      const filter = typed.slice(typed.lastIndexOf('/') + 1);
      const input = { ...plain, path, limit: completionsMax, filter, filterAt: 'start' } as const;
      const answer = await channel.command('tree.children', input);
      return answer.ok ? answer.value.children : [];
    },
    search: (request) => void search(parts, request),
    async beginWork(work: TreeWork) {
      const begun = await channel.command('tree.begin', work);
      if (!begun.ok) {
        store.dispatch({ kind: 'job.refused', work, failure: begun.error });
        return begun;
      }
      store.dispatch({ kind: 'job.started', work, id: begun.value.id });
      void follow(parts, begun.value.id);
      return begun;
    },
    stopWork: (id) => void channel.command('tree.giveUp', { id }),
  };
}

const plain: Omit<ListingRequest, 'path'> = {
  ...{ offset: 0, limit: pageSize, order: 'name', filter: '', filterAt: 'anywhere', around: null },
};

async function loadPage({ store, channel }: Parts, path: string, page: number): Promise<void> {
  const { tree } = store.getState();
  const { order } = tree;
  const filter = filterOf(tree, path);
  store.dispatch({ kind: 'page.requested', path, page });
  const input = { ...plain, path, offset: page * pageSize, order, filter };
  const answer = await channel.command('tree.children', input);
  if (answer.ok) store.dispatch({ kind: 'page.loaded', page, content: answer.value, order, filter });
  else store.dispatch({ kind: 'page.failed', path, page, failure: answer.error });
}

/** Loads the page of the parent's children that contains this znode. */
async function locate({ store, channel }: Parts, path: string): Promise<void> {
  const { tree } = store.getState();
  const { order } = tree;
  const parent = parentPath(path);
  const filter = filterOf(tree, parent);
  const input = { ...plain, path: parent, order, filter, around: baseName(path) };
  const answer = await channel.command('tree.children', input);
  if (!answer.ok) return;
  const page = answer.value.offset / pageSize;
  store.dispatch({ kind: 'page.loaded', page, content: answer.value, order, filter });
}

async function search(parts: Parts, request: SearchRequest): Promise<void> {
  const { store, channel, context } = parts;
  const before = store.getState().treeWorks.search;
  if (before !== null && before.view?.state === 'running')
    void channel.command('tree.giveUp', { id: before.id });
  let begun = await channel.command('tree.search', request);
  // Searches are read-only, so retrying after a connection failure is safe.
  for (let made = 1; made < searchAttemptsMax && !begun.ok && isCutOff(begun.error); made += 1) {
    await pauseOf(context, lookAgainMs);
    begun = await channel.command('tree.search', request);
  }
  if (!begun.ok) {
    store.dispatch({ kind: 'search.refused', request, failure: begun.error });
    return;
  }
  store.dispatch({ kind: 'search.started', request, id: begun.value.id });
  void follow(parts, begun.value.id);
}

function pauseOf(context: BrowserContext, spanMs: number): Promise<void> {
  return new Promise((settle) => void context.after(spanMs, settle));
}

function isCutOff({ code }: Failure): boolean {
  return code === 'notConnected' || code === 'deadline' || code === 'outcomeUnknown';
}

/** Polls until the job ends or is dismissed. */
async function follow({ store, channel, context }: Parts, id: number): Promise<void> {
  for (;;) {
    const { search: shown, works } = store.getState().treeWorks;
    if (shown?.id !== id && !works.some((work) => work.id === id)) return;
    const after = shown?.id === id ? Math.min(shown.hits.length, hitsListedMax) : 0;
    const answer = await channel.command('tree.progress', { id, after });
    if (answer.ok) {
      store.dispatch({ kind: 'job.updated', view: answer.value });
      if (answer.value.state !== 'running') return;
      await pauseOf(context, lookPeriodMs);
      continue;
    }
    store.dispatch({ kind: 'job.pollFailed', id, failure: answer.error });
    if (!isCutOff(answer.error)) return;
    await pauseOf(context, lookAgainMs);
  }
}
