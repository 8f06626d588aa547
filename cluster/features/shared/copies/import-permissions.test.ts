import { expect, it } from 'vitest';
import { parseAclList } from '#api/tree/acl.ts';
import { zxid } from '#base/ids.ts';
import { noOwner } from '#engine/store/owner.ts';
import { Tree } from '#engine/store/tree.ts';
import { initialFields } from '#engine/store/znode-fields.ts';
import { findLowerVersions, findRestrictions } from './import-permissions.ts';

/** Each znode is `PATH:PERMISSIONS:DATA:VERSION`, with the permissions that everyone has. */
function treeOf(znodes: string): Tree {
  const tree = new Tree();
  for (const znode of `/:cdrwa ${znodes}`.trim().split(' ')) {
    const [path = '', permissions, data = '', version = 0] = znode.split(':');
    const acl = tree.internAcl(parseAclList(`world:anyone:${permissions}`) ?? []);
    tree.load({
      path,
      data: Buffer.from(data),
      acl,
      fields: { ...initialFields({ zxid: zxid(1), timeMs: 0 }, noOwner), version: Number(version) },
    });
  }
  return tree;
}

it.each([
  ['added', '/a:r', '/a:r /a/b:r', 'create /a'],
  ['added', '/a:c', '/a:c /a/b:w', 'read /a/b'],
  ['added', '', '/a:r /a/b:r', ''],
  ['changed', '/a:r /a/b:r:1', '/a:r /a/b:r:2', 'write /a/b'],
  ['changed', '/a:r /a/b:rw', '/a:r /a/b:r', 'admin /a/b'],
  ['changed', '/a:r /a/b:rw:1', '/a:r /a/b:rw:2', ''],
  ['deleted', '/a:r /a/b:r', '', 'delete /a'],
  ['changedInBoth', '/a:r /a/b:r:1', '/a:r /a/b:r:2', ''],
] as const)('finds what `/a/b` needs if it was %s (%s)', (change, kept, written, expected) => {
  const changes = new Map([['/a/b', { change, expected: null }]]);
  const found = findRestrictions(changes, { kept: treeOf(kept), written: treeOf(written) });
  expect(found.map(({ permission, path }) => `${permission} ${path}`).join()).toBe(expected);
});

it.each([
  ['added', '', '/a:r::1001', ['/a']],
  ['changed', '/a:r::5', '/a:r::1006', ['/a']],
  ['changed', '/a:r::5', '/a:r::1005', []],
  ['changedInBoth', '/a:r::5', '/a:r::1006', []],
] as const)('finds a version that is too high (%s, from %s to %s)', (change, kept, written, expected) => {
  const changes = new Map([['/a', { change, expected: null }]]);
  expect(findLowerVersions(changes, { kept: treeOf(kept), written: treeOf(written) })).toEqual(expected);
});
