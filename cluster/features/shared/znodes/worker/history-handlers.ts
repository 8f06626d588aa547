/** Answers the commands that read the past of a tree. ACLs do not apply, as for anyone who has the files. */

import type { CommandInput } from '#api/commands.ts';
import { epochOf } from '#api/history/log-ranges.ts';
import type { TreeChange } from '#api/tree/tree-history.ts';
import { historyDataBytesMax, type PastChange, type ZnodeHistory } from '#api/tree/znode-commands.ts';
import { parseId } from '#base/ids.ts';
import { fail, ok } from '#base/result.ts';
import { dispatchCommand, type Handlers } from '#control/console-server/handlers.ts';
import { fromPastTree, type LoadedTree } from '#features/shared/tree-files/worker/load-tree.ts';
import { findFate, listAllChanges, listChanges } from '#features/shared/tree-history/worker/list-changes.ts';
import { locate, readOverview } from '#features/shared/tree-history/worker/locate.ts';
import type { TreeHistory } from '#features/shared/tree-history/worker/tree-history.ts';
import { ChildrenPages } from '#features/shared/znodes/client/children-pages.ts';
import { encodeBytes, statView } from '#features/shared/znodes/client/znode-convert.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { treeHistoryErrors } from '#i18n/messages/tree-history.en.ts';
import { listComparedChildren } from './compared-children.ts';
import { originalStat } from './owner-target.ts';
import { lifetimeOf, loadedTreeHandlers } from './tree-handlers.ts';

/** With `isLive`, the history goes on until the present time. */
export function historyHandlers(history: TreeHistory, { isLive = false } = {}) {
  /** Sorting a long list of children takes longer than a step. An order by stat is valid for one moment only. */
  const caches = new Map<string, { readonly key: string; readonly pages: ChildrenPages }>();
  const pagesFor = (use: string, key: string): ChildrenPages => {
    const cached = caches.get(use);
    const current = cached?.key === key ? cached : { key, pages: new ChildrenPages() };
    caches.set(use, current);
    return current.pages;
  };
  const momentOf = (at: string | null) => (at === null || at === 'now' ? null : Number(at));
  const readZnode = (path: string, at: string | null) =>
    history.withTrees([momentOf(at)], (past) => describe(fromPastTree(past), path));
  return {
    async 'history.read'({ spanMs }) {
      const overview = await readOverview(history, { spanMs, nowMs: isLive ? Date.now() : null });
      void history.readAll();
      return ok(overview);
    },
    'history.locate': async (input) => ok(await locate(history, input)),
    async 'history.changes'({ client, ...request }) {
      const session = client === undefined ? undefined : parseId(client);
      if (session === null) return fail(treeHistoryErrors.notSession({ client: client ?? '' }));
      return ok(await listChanges(history, { ...request, sessions: session ? [session] : request.sessions }));
    },
    'history.fate': async ({ path, at }) => ok(await findFate(history, path, momentOf(at))),
    'history.znode': async ({ path, at }) => ok(await readZnode(path, at)),
    'history.children'({ at, against, ...request }) {
      const key = request.order === 'name' ? '' : at;
      if (against === null)
        return history.withTrees([Number(at)], (past) =>
          loadedTreeHandlers(fromPastTree(past), pagesFor('plain', key))['tree.children'](request),
        );
      return history.withTrees([Number(at), momentOf(against)], (shown, other) => {
        const pages = pagesFor('compared', `${key} ${other.zxid}`);
        return listComparedChildren(
          { shown: fromPastTree(shown), other: fromPastTree(other), pages },
          request,
        );
      });
    },
    'history.send': ({ at, name, input }) =>
      history.withTrees([Number(at)], (past) =>
        dispatchCommand(
          loadedTreeHandlers(fromPastTree(past), pagesFor('send', at)),
          { name, input },
          copiesErrors.readOnly,
        ),
      ),
    'history.table': ({ at, ...request }) =>
      history.withTrees([Number(at)], (past) =>
        loadedTreeHandlers(fromPastTree(past), pagesFor('table', ''))['tree.table'](request),
      ),
    async 'znode.getAt'({ path, zxid }) {
      const znode = await readZnode(path, zxid);
      return ok(znode && { version: znode.stat.version, data: znode.data, acl: znode.acl });
    },
    'znode.history': async (input) => ok(await readVersions(history, input)),
  } satisfies Handlers;
}

function describe(loaded: LoadedTree, path: string) {
  const znode = loaded.tree.get(path);
  if (znode === undefined) return null;
  const stat = statView(originalStat(loaded, znode));
  const data = encodeBytes(znode.data ?? new Uint8Array());
  return { path, stat, data, acl: [...znode.acl.acl], nature: lifetimeOf(znode) };
}

/** The changes of one znode with their whole values, which drill files can read. */
async function readVersions(
  history: TreeHistory,
  { path, count }: CommandInput<'znode.history'>,
): Promise<ZnodeHistory> {
  const { changes, more, oldest, upTo } = await listAllChanges(history, path, count);
  const versions: PastChange[] = [];
  let bytes = 0;
  for (const change of changes) {
    bytes += change.after?.sizeBytes ?? 0;
    const znode =
      change.after === null || bytes > historyDataBytesMax
        ? null
        : await history.withTrees([Number(change.zxid)], (past) => describe(fromPastTree(past), path));
    versions.push({ ...toPastChange(change), data: znode?.data ?? null });
  }
  const reach = { index: oldest.first === 0 ? 0 : oldest.firstIndex, zxid: String(oldest.first) };
  return { path, changes: versions, more, reach, upTo: String(upTo) };
}

function toPastChange(change: TreeChange): Omit<PastChange, 'data'> {
  const { kind: what, zxid, index, atMs, operation, session, origin, version } = change;
  const sizeBytes = (change.after ?? change.before)?.sizeBytes ?? 0;
  return {
    what,
    zxid,
    index,
    term: epochOf(Number(zxid)),
    atMs,
    operation,
    session,
    origin,
    version,
    sizeBytes,
  };
}
