import { expect, it, vi } from 'vitest';
import { fail, ok } from '#base/result.ts';
import { noZnode } from '#features/shared/znodes/client/znode-failures.ts';
import { treeHandlers } from './handlers.ts';

it("records Muster's own deletions for a repeated import, but not one that was rejected", async () => {
  const noteDeletion = vi.fn((_roots: readonly string[]) => ok(null));
  const remove = async ({ path }: { path: string }) => (path === '/a' ? ok(null) : fail(noZnode(path)));
  const partial = (fields: object) => Object.assign(Object.create(null), fields);
  const tree = partial({ noteDeletion, start: () => ok({ id: 1 }) });
  const handlers = treeHandlers(tree, partial({}), { znodes: partial({ remove }), session: partial({}) });
  for (const path of ['/a', '/b']) await handlers['znode.delete']({ path, version: -1 });
  await handlers['tree.begin']({ kind: 'delete', paths: ['/c'], seen: '1', withBackup: false });
  expect(noteDeletion.mock.calls).toEqual([[['/a']], [['/c']]]);
});
