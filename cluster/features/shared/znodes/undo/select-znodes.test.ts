import { expect, it } from 'vitest';
import { permissionBits } from '#api/tree/acl.ts';
import { openAcl } from '#engine/store/acl.ts';
import type { Acl, Stat } from '#engine/store/records.ts';
import type { CurrentZnode } from './read-current.ts';
import type { SavedZnode } from './saved-write.ts';
import { selectZnodes, type UndoState } from './select-znodes.ts';

const writeZxid = 10;
const world = (permissions: number): readonly Acl[] => [{ scheme: 'world', id: 'anyone', permissions }];
const onlyBob: readonly Acl[] = [{ scheme: 'digest', id: 'bob:hash', permissions: 31 }];
const masked: readonly Acl[] = [{ scheme: 'digest', id: 'bob:x', permissions: 31 }];
/** Only the user `bob` has these permissions. */
const without = (permission: number) => [...world(31 & ~permission), ...onlyBob];

const old = (rest: Partial<SavedZnode['old']> = {}) => ({
  digest: 'old',
  acl: openAcl,
  version: 3,
  aversion: 0,
  sequence: 0,
  ...rest,
});
const value = { digest: 'new', version: 4 };
const changed: SavedZnode = { change: 'changed', old: old(), value };
const created: SavedZnode = { change: 'created', value, acl: { acl: openAcl, version: 0 } };
const deleted: SavedZnode = { change: 'deleted', old: old() };
const changedAcl = (acl: readonly Acl[], before: readonly Acl[] = openAcl): SavedZnode => ({
  change: 'changed',
  old: old({ digest: undefined, acl: before }),
  acl: { acl, version: 1 },
});

function znode(
  rest: Partial<CurrentZnode> = {},
  stat: Partial<Record<keyof Stat, number>> = {},
): CurrentZnode {
  const fields = { czxid: 1, version: 4, aversion: 0, ephemeralOwner: 0, numChildren: 0, ...stat };
  return { stat: fields as unknown as Stat, acl: openAcl, digest: 'new', ...rest };
}
const newer = { czxid: writeZxid + 1 };
const hidden = znode({ stat: null, acl: null, digest: 'hidden' });

/** Returns the actions and the obstacle for `/app/a`. */
function decide(
  saved: SavedZnode,
  now?: CurrentZnode,
  rest: Partial<UndoState> = {},
  parent = znode(),
): string {
  const current = new Map(Object.entries({ '/': znode(), '/app': parent, ...(now && { '/app/a': now }) }));
  const decision = selectZnodes({
    saved: {
      zxid: writeZxid,
      lastZxid: writeZxid + 5,
      isEnded: true,
      isComplete: true,
      znodes: new Map([['/app/a', saved]]),
      confirmed: new Set(),
    },
    current,
    setByOthers: { value: new Set(), acl: new Set() },
    deletedAgain: new Set(),
    identities: [],
    overwrites: false,
    keepsVersions: false,
    createsParents: false,
    ...rest,
  }).get('/app/a');
  return [...(decision?.actions ?? []), decision?.obstacle ?? []].flat().join();
}

const overwrites = { overwrites: true };

it.each<[string, string, ...Parameters<typeof decide>]>([
  ['its own value', 'value', changed, znode()],
  ['a value that it cannot read', 'undoDenied', changed, znode({ digest: 'hidden' }), overwrites],
  ['a znode that it cannot see', 'undoDenied', changed, hidden, overwrites],
  ['a value without WRITE', 'undoDenied', changed, znode({ acl: without(permissionBits.write) })],
  ['a value without ADMIN', 'value', changed, znode({ acl: without(permissionBits.admin) })],
  [
    'a value that an address may write',
    'value',
    changed,
    znode({ acl: [...world(permissionBits.read), { scheme: 'ip', id: '192.0.2.1', permissions: 31 }] }),
  ],
  ['a value beside a later ACL', 'value', changed, znode({ acl: world(3) }, { aversion: 1 })],
  ['its own ACL', 'acl', changedAcl(world(17)), znode({ acl: world(17) })],
  ['a later ACL', 'changedSince', changedAcl(world(17)), znode({ acl: [...world(17), ...onlyBob] })],
  ['an ACL without ADMIN', 'undoDenied', changedAcl(world(3)), znode({ acl: world(3) })],
  ['an ACL that was saved without its hashes', 'notSaved', changedAcl(openAcl, masked), znode()],
  [
    'a missing znode of which only the ACL was saved',
    'changedSince',
    changedAcl(world(17)),
    undefined,
    overwrites,
  ],
  ['a znode that it created', 'delete', created, znode({}, newer)],
  ['that znode after its deletion', '', created, undefined],
  [
    'that znode without DELETE',
    'undoDenied',
    created,
    znode({}, newer),
    {},
    znode({ acl: without(permissionBits.delete) }),
  ],
  ['a deleted znode', 'create', deleted, undefined],
  [
    'a deleted znode without CREATE',
    'undoDenied',
    deleted,
    undefined,
    {},
    znode({ acl: without(permissionBits.create) }),
  ],
  [
    'a deleted znode below an ephemeral one',
    'changedSince',
    deleted,
    undefined,
    {},
    znode({}, { ephemeralOwner: 7 }),
  ],
  ['a deleted znode that was not saved', 'notSaved', { change: 'deleted' }, undefined],
  ['a successor of that znode', 'notSaved', { change: 'deleted' }, znode({}, newer), overwrites],
  ['that znode if it was never deleted', '', { change: 'deleted' }, znode(), overwrites],
  ['a new ephemeral znode in its place', '', { change: 'deleted', isEphemeral: true }, znode({}, newer)],
  [
    'a successor with another ACL',
    'changedSince',
    deleted,
    znode({ digest: 'old', acl: world(17) }, { ...newer, aversion: 1 }),
  ],
  [
    'an ephemeral znode that it did not delete',
    'changedSince',
    deleted,
    znode({}, { ephemeralOwner: 7 }),
    overwrites,
  ],
  ['a lower version', '', deleted, znode({ digest: 'old' }, { ...newer, version: 0 })],
  [
    'a lower version on request',
    'version',
    deleted,
    znode({ digest: 'old' }, { ...newer, version: 0 }),
    { keepsVersions: true },
  ],
  ['a higher version on request', '', deleted, znode({ digest: 'old' }, newer), { keepsVersions: true }],
])('an undo decides on %s: "%s"', (_, expected, ...args) => {
  expect(decide(...args)).toBe(expected);
});

it.each([
  ['has stayed with a newer value', 1, 'delete'],
  ['was created again with another value', writeZxid + 9, 'lastCopies'],
])('an undo decides on a copy whose original %s', (_, czxid, expected) => {
  const current = new Map([
    ['/app', znode()],
    ['/app/a', znode({}, newer)],
    ['/original', znode({ digest: 'other' }, { czxid })],
  ]);
  expect(decide(created, undefined, { current, copies: { from: '/original', to: '/app/a' } })).toBe(expected);
});
