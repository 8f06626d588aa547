import { assert, expect, it } from 'vitest';
import { ok } from '#base/result.ts';
import { continuesSample, takeSample } from './znode-sample.ts';

const empty = {
  czxid: 0,
  ctimeMs: 0,
  mzxid: 0,
  mtimeMs: 0,
  pzxid: 0,
  version: 0,
  cversion: 0,
  numChildren: 0,
};

/** The tree after these transactions, such as `+/a` (create), `=/a` (set) and `-/a` (delete). */
function treeOf(transactions: string, startMs = 0) {
  const stats = new Map([['/', { ...empty }]]);
  const parentOf = (path: string) => path.slice(0, path.lastIndexOf('/')) || '/';
  for (const [index, word] of transactions.split(' ').filter(Boolean).entries()) {
    const [kind, path, zxid, timeMs] = [word[0], word.slice(1), index + 1, startMs + index];
    const [own, parent] = [stats.get(path), stats.get(parentOf(path))];
    assert(parent !== undefined);
    if (kind === '=' && own) Object.assign(own, { mzxid: zxid, mtimeMs: timeMs, version: own.version + 1 });
    else {
      const numChildren = parent.numChildren + (kind === '+' ? 1 : -1);
      Object.assign(parent, { pzxid: zxid, cversion: parent.cversion + 1, numChildren });
      if (kind === '-') stats.delete(path);
      else stats.set(path, { ...empty, czxid: zxid, mzxid: zxid, ctimeMs: timeMs, mtimeMs: timeMs });
    }
  }
  const childrenOf = (path: string) =>
    [...stats.keys()].flatMap((it) => (it !== '/' && parentOf(it) === path ? it.replace(/.*\//, '') : []));
  return {
    exists: async (path: string) => ok(stats.get(path) ?? null),
    getChildren: async (path: string) => ok(childrenOf(path)),
  } as unknown as Parameters<typeof takeSample>[0];
}

const history = '+/a +/a/x +/b =/a +/a/y';

it.each<[string, boolean, string, number?]>([
  ['is unchanged', true, history],
  ['has later writes', true, `${history} =/a +/c +/a/z`],
  ['was emptied by a client', true, `${history} -/a/x -/a/y -/a -/b`],
  ['has recreated znodes', true, `${history} -/a/x +/a/x -/b +/b`],
  ['is empty', false, ''],
  ['lacks the last creation', false, '+/a +/a/x +/b =/a'],
  ['lacks a change', false, '+/a +/a/x +/b =/b +/a/y'],
  ['continues an old copy with other znodes', false, '+/a +/a/x +/b =/a +/a/z +/a/w'],
  ['was built again in the same way', false, history, 9_000],
])('finds whether a tree that %s continues the sample: %s', async (_, isContinued, transactions, startMs) => {
  const sample = await takeSample(treeOf(history));
  assert(sample?.length === 5);
  expect(await continuesSample(treeOf(transactions, startMs), sample)).toBe(isContinued);
});
