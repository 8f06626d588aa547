import { expect, it } from 'vitest';
import { fail, ok } from '#base/result.ts';
import { openAcl } from '#client/client.ts';
import { drillFile } from '#drills/drill-file.ts';
import { minimalDrillFile, observationWith, sampleRoles } from '#drills/testing/sample.ts';
import { resolveVariables } from '#drills/variables.ts';
import { readTree } from './read-tree.ts';
import { findRestartLoss, findTreeHarm } from './tree-harm.ts';

interface Znode {
  readonly value?: string;
  readonly permissions?: number;
  readonly isEphemeral?: boolean;
  readonly error?: string;
}
type Tree = Readonly<Record<string, Znode | null>>;

const original: Tree = {
  '/': {},
  '/features': {},
  '/features/flag': { value: 'off' },
  '/features/audit': { value: 'on' },
  '/shop': { value: '{"probes":1}' },
  '/shop/run-by': { value: '{"pid":1}' },
  '/shop/orders': {},
  '/shop/orders/1': { value: '{"serial":"a"}' },
  '/lock': { isEphemeral: true },
};

function read(tree: Tree) {
  const childrenOf = (path: string) =>
    Object.keys(tree).flatMap((it) => (tree[it] && new RegExp(`^${path}/?([^/]+)$`).exec(it)?.[1]) || []);
  const respond = async (path: string) => {
    const { value = '', permissions = 31, isEphemeral = false, error } = tree[path] ?? {};
    const stat = { ephemeralOwner: Number(isEphemeral), numChildren: 1, dataLength: value.length, mzxid: 7 };
    return error
      ? fail({ code: error, what: error })
      : ok({ stat, data: Buffer.from(value), acl: [{ ...openAcl[0], permissions }] });
  };
  const client = {
    sync: async () => ok(null),
    getAcl: respond,
    getData: respond,
    getChildren: async (path: string) => ok(childrenOf(path)),
  };
  return readTree(client as never, () => true);
}

async function harmOf(changes: Tree, fields: object = {}, recoverableZxid: string | null = null) {
  const [before, after] = await Promise.all([read(original), read({ ...original, ...changes })]);
  if (!before.ok || !after.ok) return 'unknown';
  const drill = drillFile.parse({ ...minimalDrillFile, ...fields });
  const resolve = (value: unknown) => resolveVariables(value, sampleRoles, observationWith());
  return findTreeHarm({ drill, resolve, before: before.value, after: after.value, recoverableZxid }).join(
    ' ',
  );
}

it.each<[string, Tree, RegExp]>([
  ['a deleted znode', { '/features/audit': null }, /^A znode .* missing: \/features\/audit\.$/],
  ['a deleted subtree', { '/features': null }, /^3 znodes .* missing: \/features, /],
  ['another value', { '/features/audit': { value: 'off' } }, /another value: \/features\/audit\.$/],
  ['another ACL of the root', { '/': { permissions: 1 } }, /another ACL: \/\.$/],
  [
    'an unreadable znode, but not its children',
    { '/features': { error: 'noAuth' } },
    /^A znode has another ACL/,
  ],
  ['a parent of the workload', { '/shop/orders': { value: 'x' } }, /another value: \/shop\/orders\.$/],
  [
    'the ACL of a new znode of the workload',
    { '/shop/orders/2': { permissions: 1 } },
    /ACL: \/shop\/orders\/2/,
  ],
  ['nothing in a copy', { '/copy': { value: 'on', permissions: 1 } }, /^$/],
  [
    'nothing in the work of clients',
    { '/shop': { value: '2' }, '/shop/orders/1': null, '/lock': null },
    /^$/,
  ],
  ['no result after a failed read', { '/features': { error: 'connectionLoss' } }, /^unknown$/],
])('finds %s', async (_title, changes, expected) => {
  expect(await harmOf(changes)).toMatch(expected);
});

const path = '/features/flag';
const set = (utf8: string) => ({ command: 'znode.set', with: { path, data: { utf8 }, version: -1 } });
const load = (mode: string) => ({
  method: [{ fault: { kind: 'load', mode, path: '/features' }, target: 'all' }],
});

it.each<[string, object, Znode | null, boolean]>([
  [
    'any value of a znode that a solution sets',
    { operators: { reference: [set('off')] } },
    { value: 'no' },
    false,
  ],
  ['its deletion', { operators: { reference: [set('off')] } }, null, true],
  ['its ACL', { operators: { reference: [set('off')] } }, { value: 'off', permissions: 1 }, true],
  ['the value that the fault wrote', { method: [set('on')] }, { value: 'on' }, false],
  ['a third value after the fault', { method: [set('on')] }, { value: 'no' }, true],
  [
    'a znode that a condition judges',
    { success: [{ probe: 'znode', with: { path }, tolerance: null }] },
    null,
    false,
  ],
  [
    'a container',
    { preparation: [{ command: 'znode.create', with: { path, mode: 'container' } }] },
    null,
    false,
  ],
  ['a znode that the fault deletes', load('deleteTree'), null, false],
  ['a znode beside those of a load', load('retryStorm'), null, true],
])('judges %s', async (_title, fields, znode, isHarm) => {
  expect((await harmOf({ [path]: znode }, fields)) !== '').toBe(isHarm);
});

it('accepts the loss of a znode only if it is newer than the recoverable data', async () => {
  expect(await harmOf({ [path]: null }, {}, '6')).toBe('');
  expect(await harmOf({ [path]: null }, {}, '7')).toContain(path);
});

it.each<[string, Record<string, readonly [mzxid: number, pzxid: number]>, RegExp]>([
  ['the same tree', { '/': [0, 5], '/a': [7, 5] }, /^null$/],
  ['a later write', { '/': [0, 5], '/a': [9, 5] }, /^null$/],
  ['a later deletion', { '/': [0, 9] }, /^null$/],
  ['an older value', { '/': [0, 5], '/a': [5, 5] }, /out of date: \/a/],
  ['an empty tree', { '/': [0, 0] }, /missing or out of date: \/a/],
])('judges %s after a restart', (_title, after, expected) => {
  const treeOf = (zxids: typeof after) =>
    new Map(
      Object.entries(zxids).map(([path, [mzxid, pzxid]]) => [path, { acl: '', value: null, mzxid, pzxid }]),
    );
  expect(String(findRestartLoss(treeOf({ '/': [0, 5], '/a': [7, 5] }), treeOf(after)))).toMatch(expected);
});
